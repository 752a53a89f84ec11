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
    The same with all flags from a YAML file; other flags and ETCD_* variables are then ignored.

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
  'data-dir': "its data directory, default 'NAME.etcd'",
  'listen-peer-urls': 'where it listens for other members, default http://localhost:2380',
  'initial-advertise-peer-urls': 'where the others find it, default http://localhost:2380',
  'listen-client-urls': 'where it listens for clients, default http://localhost:2379',
  'advertise-client-urls': 'where clients find it, default http://localhost:2379',
  'initial-cluster': 'all members of a new cluster: NAME=URL,NAME=URL; default itself alone',
  'initial-cluster-state': "'new', or 'existing' for one that was added with etcdctl member add",
  'initial-cluster-token': 'a word that tells one cluster from another',
  'force-new-cluster': 'start a one-member cluster from the existing data',
  'auto-compaction-mode': "'periodic' or 'revision'",
  'auto-compaction-retention':
    'how much history is kept: hours or a time, or revisions; 0 keeps all',
  'log-outputs': 'where the log goes: stderr, stdout or files, with commas between them',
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
  return `Flags (each also as a variable: --initial-cluster is ETCD_INITIAL_CLUSTER):\n\n${names
    .filter((name) => !isNoopFlag(name))
    .map(line)
    .join('\n')}\n\nAccepted, without an effect on a simulated member:\n\n  ${idle.join(' ')}\n`;
}
