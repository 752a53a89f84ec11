/** Output of `etcd --help`. */

import { releaseOf } from '#base/etcd-version.ts';
import {
  flagNames,
  isNoopFlag,
  flagKindOf,
  type EtcdFlagKind,
} from '#terminal/etcd-flags/flag-table.ts';
import { featureGatesOf } from '#etcd/api/settings/gates.ts';
import { SETTINGS } from '#etcd/api/settings/values.ts';

/** Printed to stderr when the command line cannot be parsed. */
export const USAGE = `Usage:

  etcd [flags]
    Run a member of an etcd cluster until Ctrl-C.

  etcd --config-file FILE
    Run a member configured by a YAML file. Other flags and ETCD_* variables are ignored.

  etcd --version
    Print the version.

  etcd -h | --help
    List the flags.
`;

const PLACEHOLDERS: Readonly<Record<EtcdFlagKind, string>> = {
  string: 'TEXT',
  bool: '',
  ignored: '',
  uint: 'NUMBER',
  int: 'NUMBER',
  duration: 'TIME',
  urls: 'URL,…',
  'cluster-state': 'new|existing',
};

/** Descriptions of the flags that the table of settings does not describe. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  name: "the member's name, default 'default'",
  'data-dir': "the member's data directory, default 'NAME.etcd'",
  'listen-peer-urls': 'URLs that accept peer connections, default http://localhost:2380',
  'initial-advertise-peer-urls':
    'URLs that peers use to reach this member, default http://localhost:2380',
  'listen-client-urls': 'URLs that accept client connections, default http://localhost:2379',
  'advertise-client-urls':
    'URLs that clients use to reach this member, default http://localhost:2379',
  'initial-cluster':
    'all members of a new cluster: NAME=URL,NAME=URL; defaults to this member only',
  'initial-cluster-state': "'new', or 'existing' to join after etcdctl member add",
  'initial-cluster-token': 'token that distinguishes this cluster from others',
  'force-new-cluster': 'start a one-member cluster from the existing data',
  'auto-compaction-mode': "'periodic' or 'revision'",
  'auto-compaction-retention':
    'history to keep, as hours, a duration or a revision count; 0 keeps everything',
  'log-outputs': 'comma-separated log destinations: stderr, stdout or file paths',
};

const gateList = (profile: string): string =>
  [
    'A=true,B=false, with these gates:',
    ...featureGatesOf(profile).map(
      ({ name, stage }) => `${name} (${stage}, default ${stage === 'beta'})`,
    ),
  ].join('\n        ');

/** Formats the flag list for stdout. */
export function flagList(profile: string): string {
  const line = (name: string): string => {
    const kind = flagKindOf(name, profile) ?? 'string';
    const head = `  --${name}${PLACEHOLDERS[kind] === '' ? '' : ` ${PLACEHOLDERS[kind]}`}`;
    if (name === 'feature-gates') return `${head}\n      ${gateList(profile)}`;
    const help = SETTINGS.find(({ flag }) => flag === name)?.help ?? DESCRIPTIONS[name];
    if (help === undefined) return head;
    return `${head}\n      ${typeof help === 'string' ? help : help(releaseOf(profile))}`;
  };
  const names = flagNames(profile).filter((name) => name !== 'version' && name !== 'config-file');
  const idle = names.filter(isNoopFlag).map((name) => `--${name}`);
  return `Flags (or environment variables, such as ETCD_INITIAL_CLUSTER for --initial-cluster):\n\n${names
    .filter((name) => !isNoopFlag(name))
    .map(line)
    .join(
      '\n',
    )}\n\nThese flags are accepted but have no effect on a simulated member:\n\n  ${idle.join(' ')}\n`;
}
