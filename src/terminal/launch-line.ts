/** Converts {@link LaunchFlags} back to an `etcd` command line. */

import { DEFAULT_PROFILE } from '#base/etcd-version.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { gateOf } from '#etcd/api/settings/gates.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import type { AutoCompaction, SettingValue } from '#etcd/api/settings/definition.ts';
import {
  flattenSettings,
  SETTINGS,
  type Setting,
  type SettingField,
} from '#etcd/api/settings/values.ts';

const duration = (micros: number): string =>
  micros % 1_000_000 === 0 ? `${micros / 1_000_000}s` : `${micros / 1000}ms`;

/** Scenarios may expect the output of `ps`, which lists these just before `--auth-token-ttl`. */
const MOVED: readonly SettingField[] = [
  'stopGrpcOnDefrag',
  'metricsUrls',
  'extensiveMetrics',
  'sharedTxnBuffer',
  'memberLocalAddr',
  'skipV2Check',
];
const PRINTED_SETTINGS = SETTINGS.filter(({ field }) => !MOVED.includes(field)).flatMap((setting) =>
  setting.field === 'authTokenTtlSeconds'
    ? [...MOVED.flatMap((moved) => SETTINGS.filter(({ field }) => field === moved)), setting]
    : [setting],
);

/**
 * Returns the command line for the given flags, starting with `etcd`.
 * @param profile The release that has to accept the flags.
 */
export function launchArgv(
  flags: LaunchFlags,
  profile: string = DEFAULT_PROFILE,
): readonly string[] {
  const words = ['etcd'];
  const add = (name: string, value: string | undefined): void => {
    if (value !== undefined) words.push(`--${name}`, value);
  };
  add('name', flags.name);
  add('data-dir', flags.dataDir);
  add('listen-peer-urls', flags.listenPeerUrls?.join(','));
  add('initial-advertise-peer-urls', flags.peerUrls?.join(','));
  add('listen-client-urls', flags.listenClientUrls?.join(','));
  add('advertise-client-urls', flags.clientUrls?.join(','));
  add(
    'initial-cluster',
    flags.initialCluster
      ?.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`))
      .join(','),
  );
  add('initial-cluster-token', flags.initialClusterToken);
  add('initial-cluster-state', flags.initialClusterState);
  if (flags.forceNewCluster === true) words.push('--force-new-cluster');
  const values = flattenSettings(flags);
  const args = PRINTED_SETTINGS.flatMap((s) => settingArgs(s, values[s.field]));
  return [...words, ...(processRules(profile).hasExperimentalFlags ? args : args.map(stableArg))];
}

/** Rewrites `--experimental-NAME=VALUE` with the flag or the gate that replaced it. */
function stableArg(arg: string): string {
  const [, flag = '', value] = /^--([^=]+)=(.*)/s.exec(arg) ?? [];
  const gate = gateOf(flag);
  return gate === undefined
    ? arg.replace(/^--experimental-/, '--')
    : `--feature-gates=${gate}=${value}`;
}

function settingArgs(setting: Setting, value: SettingValue | undefined): readonly string[] {
  if (value === undefined) return [];
  if (typeof value === 'object')
    return [
      `--auto-compaction-mode=${value.mode === 'off' ? 'periodic' : value.mode}`,
      `--auto-compaction-retention=${retentionText(value)}`,
    ];
  switch (setting.type) {
    case 'choice':
      return value === true ? [`--${setting.flag}=${setting.choice}`] : [];
    case 'name':
      return [];
    case 'gate':
      return [`--feature-gates=${setting.gate}=${value}`];
    case 'millis':
      return [`--${setting.flag}=${Number(value) / 1000}`];
    case 'duration':
      return [`--${setting.flag}=${duration(Number(value))}`];
    default:
      return [`--${setting.flag}=${value}`];
  }
}

function retentionText(auto: AutoCompaction): string {
  if (auto.mode === 'off') return '0';
  return auto.mode === 'periodic' ? duration(auto.retentionMicros) : `${auto.retentionRevisions}`;
}
