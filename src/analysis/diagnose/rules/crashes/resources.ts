/** Members that run out of memory or file descriptors. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { SERVING, STARTED_ALONE } from '#analysis/diagnose/facts/starts.ts';
import {
  ANY_SPEAKER,
  FATAL_MESSAGES,
  fatalLinesOfEtcd,
  namesEtcd,
} from '#analysis/diagnose/rules/crashes/fatal-lines.ts';
import {
  aboutPod,
  aboutUnit,
  describedStates,
  either,
  IMAGE,
  withHost,
} from '#analysis/diagnose/rules/crashes/supervisors.ts';
import { unresolved } from '#analysis/diagnose/rules/recurring.ts';
import { groupBy } from '#base/group-by.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  failure,
  firstThatApplies,
  reportErrors,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';

/** The kernel, systemd and `kubectl get pods`. "etcd invoked oom-killer" is not a kill. */
const OOM_KILL: LogMessage = {
  pattern: either([
    /ut of memory[^:]{0,40}: Kill(?:ed)? process \d+ \(etcd\)/,
    /Killed process \d+ \(etcd\).{0,20} total-vm|oom-kill:.{0,2000}task=etcd,/,
    /reaped process \d+ \(etcd\)|victim process: etcd,/,
    aboutUnit(/Failed with result 'oom-kill'|Active: .{0,50}oom-kill/),
    aboutUnit(/.{0,60}killed by the OOM killer|systemd-oomd killed/),
    aboutPod(/\d\/\d +OOMKilled/),
  ]),
  when: namesEtcd,
  speakers: ANY_SPEAKER,
};

/** Go's runtime, in any program */
const NO_HEAP = /^(?:fatal error|runtime): .{0,20}(?:out of memory|cannot allocate memory)/;

/** mvcc/backend/batch_tx.go. bbolt maps the file again as it grows. */
const NO_MAPPING: LogMessage = {
  pattern: /(?:failed to|cannot) (?:commit|begin) tx.{0,200}cannot allocate memory/,
};

const allocationErrors = (facts: Facts): Occurrence[] => [
  ...facts.occurrences(NO_MAPPING),
  ...fatalLinesOfEtcd(facts).filter(({ text }) => NO_HEAP.test(text)),
];

const CONTAINER_KILLED: LogMessage = { pattern: /^Reason: +OOMKilled$/, speakers };

const kills = (facts: Facts): Occurrence[] =>
  withHost([...facts.occurrences(OOM_KILL), ...describedStates(facts, CONTAINER_KILLED)]);

const OOM_INVOKED: LogMessage = {
  pattern: /(?:^|\s)etcd invoked oom-killer/,
  speakers: ANY_SPEAKER,
};
const ANY_VICTIM: LogMessage = {
  pattern: /Kill(?:ed)? process \d+ \(|oom-kill:.{0,2000}task=|reaped process \d+ \(/,
  speakers: ANY_SPEAKER,
  isGeneric: true,
};

/** Returns the kernel's reports that are cut off before they name the killed process. */
function withoutVictim(facts: Facts): Occurrence[] {
  if (kills(facts).length > 0) return [];
  return unresolved(facts.occurrences(OOM_INVOKED), facts.occurrences(ANY_VICTIM));
}

const memoryRule = (
  id: string,
  messages: readonly LogMessage[],
  errorsOf: (facts: Facts) => Occurrence[],
  isCertain = true,
): Rule => ({
  id,
  cause: 'out-of-memory',
  messages: [...messages, SERVING, STARTED_ALONE],
  detect: (facts) =>
    [...groupBy(errorsOf(facts), ({ member }) => member).values()].map((errors) => ({
      ...reportErrors(facts, errors, 'out-of-memory'),
      isCertain,
    })),
});

export const RESOURCE_RULES: readonly Rule[] = [
  memoryRule('memory-killed', [OOM_KILL, IMAGE, CONTAINER_KILLED], kills),
  memoryRule('memory-exhausted', [NO_MAPPING, ...FATAL_MESSAGES], allocationErrors),
  memoryRule(
    'memory-victim-unknown',
    [OOM_INVOKED, ANY_VICTIM, OOM_KILL, IMAGE, CONTAINER_KILLED],
    withoutVictim,
    false,
  ),
  ...firstThatApplies([
    failure({
      id: 'files-exhausted',
      cause: 'file-limit',
      messages: [
        { pattern: /too many open files/, when: ({ isGuess }) => !isGuess },
        {
          pattern:
            /(?:accept tcp \S{1,60}:23(?:79|80): |\/member\/(?:wal|snap)).{0,80}too many open files/,
          speakers,
        },
      ],
    }),
    failure({
      id: 'files-nearly-exhausted',
      cause: 'file-limit',
      isSymptom: true,
      // etcdserver/metrics.go
      messages: [
        {
          pattern:
            /80%+ of (?:the )?file descriptor(?:s are| limit is) used(?: \[used = (?<used>\d+), limit = (?<limit>\d+))?/,
          fields: { used: 'used', limit: 'limit' },
        },
      ],
    }),
  ]),
];
