/** Flags, variables and configuration files that etcd rejects before it touches its data. */

import { replacementValues } from '#analysis/diagnose/config/replacements.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';
import { releaseOrder } from '#analysis/findings/setup.ts';
import { REMOVED_FLAGS } from '#terminal/etcd-flags/removed-flags.ts';

const UNKNOWN_FLAG = failure({
  id: 'start-unknown-flag',
  cause: 'bad-config',
  // Go's flag package. A simulated member logs the message as the reason for a failed start.
  messages: [
    {
      pattern:
        /^(?:failed to start etcd: )?flag provided but not defined: --?(?<flag>[\w.][\w.-]*)/,
    },
  ],
});

/** Names the replacement if 3.7 removed the flag. */
function withReplacement({ members }: Facts, found: Detection): Detection {
  const name = String(found.values?.['flag']);
  // The failed start logs no version, so this is the version that the member ran before.
  const version = members.find((member) => member.name === found.member)?.version;
  // Before 3.6, the flag is more likely too new than too old.
  const isOld = releaseOrder(version) < releaseOrder('3.6');
  const isRemoved = REMOVED_FLAGS.has(name) && !isOld;
  const values = isRemoved ? replacementValues([{ name, source: 'flag' }]) : { otherFlag: name };
  return { ...found, values: { ...found.values, ...values } };
}

export const FLAG_RULES: readonly Rule[] = [
  {
    ...UNKNOWN_FLAG,
    detect: (facts) => UNKNOWN_FLAG.detect(facts).map((one) => withReplacement(facts, one)),
  },
  failure({
    id: 'start-invalid-value',
    cause: 'bad-config',
    // Go's flag package
    messages: [
      { pattern: /^invalid (?:boolean )?value ".{0,500}" for (?:flag )?-(?<flag>[\w-]+)/ },
      { pattern: /^flag needs an argument: -(?<flag>[\w-]+)/ },
    ],
  }),
  failure({
    id: 'start-invalid-variable',
    cause: 'bad-config',
    // pkg/flags/flag.go
    messages: [{ pattern: /invalid value ".{0,500}" for (?<variable>ETCD_\w+)/, speakers }],
  }),
  failure({
    id: 'start-stray-argument',
    cause: 'bad-config',
    // etcdmain/config.go
    messages: [{ pattern: /['"] is not a valid flag/ }, { pattern: /^bad flag syntax: / }],
  }),
  failure({
    id: 'start-variable-conflict',
    cause: 'bad-config',
    // pkg/flags/flag.go, since 3.4. etcd 3.3 only reports that the variable is unused.
    messages: [
      {
        pattern: /conflicting environment variable (?:"(?<variable>\w+)" )?is shadowed/,
        fields: { variable: 'environment-variable' },
        speakers,
      },
    ],
  }),
  failure({
    id: 'start-config-file',
    cause: 'bad-config',
    // embed/config.go
    messages: [
      { pattern: /error converting YAML to JSON(?:: yaml: line (?<line>\d+))?/ },
      { pattern: /error unmarshaling JSON: / },
      {
        pattern:
          /^(?:failed to verify|error verifying) flags. (?:open|read) (?<path>[^\s:]+): [ni]/,
      },
    ],
  }),
  failure({
    id: 'start-election-timeout',
    cause: 'bad-config',
    // embed/config.go
    messages: [
      { pattern: /--election-timeout\[(?<election>\d+ms)\] (?:should be|is too long)/, speakers },
      { pattern: /5 times as --heartbeat-interval\[(?<heartbeat>\d+ms)/, speakers },
      { pattern: /--(?:election-timeout|heartbeat-interval) must be >0/, speakers },
    ],
  }),
  failure({
    id: 'start-advertise-missing',
    cause: 'bad-config',
    // embed/config.go
    messages: [{ pattern: /--advertise-client-urls is required when/, speakers }],
  }),
  failure({
    id: 'start-listen-host-name',
    cause: 'bad-config',
    // embed/config.go
    messages: [{ pattern: /expected IP in URL for binding(?: \((?<url>[^()]+)\))?/, speakers }],
  }),
  failure({
    id: 'start-invalid-url',
    cause: 'bad-config',
    // embed/config.go and pkg/types/urls.go. The flag package's errors name the flag instead.
    messages: [
      { pattern: /(?:cluster|flags|etcd|failed)[:,] URL (?:scheme must|address does|must not)/ },
      { pattern: /-urls "[^"]*" must be "host:port"|unexpected error setting up [a-z-]+-urls/ },
      { pattern: /error setting up initial cluster: parse / },
    ],
  }),
  failure({
    id: 'start-compaction',
    cause: 'bad-config',
    // embed/config.go and etcd.go
    messages: [
      {
        pattern: /error parsing CompactionRetention|un(?:known|defined) auto-compaction/,
        speakers,
      },
    ],
  }),
];
