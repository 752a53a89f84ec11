/** The messages that reveal members' names, IDs and settings. */

import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { goMillis } from '#analysis/logs/time.ts';

/** The ID of every member that starts with etcd's default peer URL and token. */
export const DEFAULT_MEMBER_ID = '8e9e05c52164694d';

/** k3s and RKE2 first run a temporary server on a copy of the data in this directory. */
export const TEMPORARY_DIRECTORY = /\/etcd-tmp\b/;

/** Drops the settings of that server, which are not the member's. */
export const withoutTemporaryServer = (flags: Record<string, string>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(flags).filter(
      ([flag, value]) =>
        flag === 'name' ||
        !(TEMPORARY_DIRECTORY.test(flags['data-dir'] ?? '') || /:(?:2399|2400)\b/.test(value)),
    ),
  );

const LOGGED_FLAGS = [
  'data-dir',
  'wal-dir',
  'heartbeat-interval',
  'election-timeout',
  'snapshot-count',
  'initial-advertise-peer-urls',
  'listen-peer-urls',
  'advertise-client-urls',
  'listen-client-urls',
  'initial-cluster',
  'initial-cluster-state',
  'initial-cluster-token',
  'quota-backend-bytes',
  'max-request-bytes',
  'force-new-cluster',
  'pre-vote',
  'auto-compaction-mode',
  'auto-compaction-retention',
];

/** capnslog's names for flags. */
const FLAG_BY_LABEL: Readonly<Record<string, string>> = {
  'data dir': 'data-dir',
  'dedicated WAL dir': 'wal-dir',
  heartbeat: 'heartbeat-interval',
  election: 'election-timeout',
  'snapshot count': 'snapshot-count',
  'advertise client URLs': 'advertise-client-urls',
  'initial advertise peer URLs': 'initial-advertise-peer-urls',
  'initial cluster': 'initial-cluster',
};

/** etcdmain/etcd.go, since 3.5. */
export const COMMAND_LINE: LogMessage = { pattern: /^Running: ?$/, fields: { args: 'args' } };

/** embed/etcd.go, with zap. */
export const SERVER_SETTINGS: LogMessage = {
  pattern: /^starting an etcd server/,
  fields: {
    selfName: 'name',
    version: 'etcd-version',
    hasData: 'member-initialized',
    ...Object.fromEntries(LOGGED_FLAGS.map((flag) => [flag, flag])),
  },
};

/** etcdmain/etcd.go, with capnslog. */
export const VERSION: LogMessage = { pattern: /^etcd Version: (?<version>\d[\w.+-]*)/ };

/** pkg/flags/flag.go. */
const VARIABLE: LogMessage = {
  pattern: /^recognized and used environment variable(?: (?<variable>ETCD_\w+)=(?<value>.*))?/,
  fields: { variable: 'variable-name', value: 'variable-value' },
};

/** etcdserver/config.go in 3.3, embed/etcd.go in 3.4. */
export const NAME: LogMessage = { pattern: /^name = (?<selfName>\S+)$/ };

/** etcdserver/raft.go, and bootstrap.go in 3.6. */
export const MEMBER_START: LogMessage = {
  pattern:
    /^(?:(?:re)?starting|(?<forced>forcing) restart(?: of)?) (?:local )?member(?: (?<selfId>[0-9a-f]+) in cluster (?<clusterId>[0-9a-f]+)|$)/,
  fields: { clusterId: 'cluster-id' },
};

/** membership/cluster.go, when it applies the first entries, a later change or a snapshot. */
export const MEMBER_ADDED: LogMessage = {
  pattern:
    /^(?<recovered>recovered\/)?added member(?: (?<peerId>[0-9a-f]+) \[(?<peerUrls>[^\]]*)\] to cluster (?<clusterId>[0-9a-f]+))?/,
  fields: {
    peerId: ['added-peer-id', 'recovered-remote-peer-id'],
    peerUrls: ['added-peer-peer-urls', 'recovered-remote-peer-urls'],
    clusterId: 'cluster-id',
  },
};

/** etcdserver/config.go in 3.3, embed/etcd.go in 3.4. */
export const SETTING: LogMessage = {
  pattern:
    /^(?<label>data dir|dedicated WAL dir|heartbeat|election|snapshot count|advertise client URLs|initial advertise peer URLs|initial cluster) = (?<value>\S+)$/,
};

const ATTRIBUTES = { attributes: 'local-member-attributes', clusterId: 'cluster-id' };

/** etcdserver/server.go. A starting member's first proposal was committed. */
export const PUBLISHED: LogMessage = {
  pattern:
    /^published (?:local member|\{Name:(?:(?<selfName>\S+) (?:ClientURLs:\[(?<clientUrls>[^\]]*)\]\}(?: to cluster (?<clusterId>[0-9a-f]+))?)?)?)/,
  unquotedFields: ATTRIBUTES,
};

const CLOSING_FIELDS = {
  selfName: 'name',
  'data-dir': 'data-dir',
  'initial-advertise-peer-urls': 'advertise-peer-urls',
  'advertise-client-urls': 'advertise-client-urls',
};

/** embed/etcd.go */
export const SERVER_CLOSING: LogMessage = {
  pattern: /^closing etcd server/,
  unquotedFields: CLOSING_FIELDS,
};

/** rafthttp/transport.go, with zap. */
export const REMOTE_PEER_ADDED: LogMessage = {
  pattern: /^added remote peer/,
  fields: { peerId: 'remote-peer-id' },
  unquotedFields: { peerUrls: 'remote-peer-urls' },
};

/** The messages that a process logs before its name. */
export const BEFORE_NAME: readonly LogMessage[] = [COMMAND_LINE, VERSION, VARIABLE];

export const IDENTIFYING_MESSAGES: readonly LogMessage[] = [
  ...BEFORE_NAME,
  SERVER_SETTINGS,
  NAME,
  SETTING,
  MEMBER_START,
  MEMBER_ADDED,
  PUBLISHED,
  SERVER_CLOSING,
  REMOTE_PEER_ADDED,
  // etcdserver/server.go
  { pattern: /^(?:failed to|stopped) publish /, fields: ATTRIBUTES },
  { pattern: /^starting server\.\.\. \[version: (?<version>\d[\w.+-]*)/ },
  {
    pattern: /^starting etcd server$/,
    fields: { version: 'local-server-version', clusterId: 'cluster-id' },
  },
  // embed/etcd.go
  { pattern: /^closed etcd server/, fields: CLOSING_FIELDS },
  { pattern: /^starting with client TLS/, fields: { clientTls: 'tls-info' } },
  { pattern: /^ClientTLS: (?<clientTls>cert = .*)/ },
];

const flagOfVariable = (variable: string): string =>
  variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');

/** Returns the flags in a command line whose words are joined with commas. */
const flagsOfArguments = (args: string): (readonly [string, string])[] =>
  args
    .split(/,--?(?=[a-z])/)
    .slice(1)
    .map((words) => {
      const end = words.search(/[=,]/);
      return end < 0 ? [words, 'true'] : [words.slice(0, end), words.slice(end + 1)];
    });

/** etcd logs these as durations, but the flags take milliseconds. */
const inFlagSyntax = (flag: string, value: string): string =>
  /^(?:heartbeat-interval|election-timeout)$/.test(flag) && value.endsWith('s')
    ? `${goMillis(value)}`
    : value;

/** Returns the settings that an identifying message reveals about its writer, including `name`. */
export function flagsOf({ values }: Pick<Occurrence, 'values'>): Record<string, string> {
  const { args, variable, label, value, attributes, clientTls = '' } = values;
  const published = /^\{Name:(\S+) ClientURLs:\[([^\]]*)/.exec(attributes ?? '');
  const pairs: (readonly [string | undefined, string | undefined])[] = [
    ...LOGGED_FLAGS.map((flag) => [flag, values[flag]] as const),
    ...flagsOfArguments(args ?? ''),
    [variable === undefined ? FLAG_BY_LABEL[label ?? ''] : flagOfVariable(variable), value],
    ...['cert', 'key', 'trusted-ca'].map(
      (name) =>
        [`${name}-file`, new RegExp(`(?:^|, )${name} = ([^,]*)`).exec(clientTls)?.[1]] as const,
    ),
    ['name', values.selfName ?? published?.[1]],
    ['advertise-client-urls', (values.clientUrls ?? published?.[2])?.replaceAll(' ', ',')],
  ];
  return Object.fromEntries(
    pairs.flatMap(([flag, text]) =>
      flag === undefined || text === undefined || text === ''
        ? []
        : [[flag, inFlagSyntax(flag, text)]],
    ),
  );
}

/** Returns the names and URLs in the value of `--initial-cluster`. */
export const parseInitialCluster = (text: string | undefined): { name: string; url: string }[] =>
  (text ?? '').split(',').flatMap((entry) => {
    const [name, url] = entry.trim().split('=');
    return name === undefined || url === undefined ? [] : [{ name, url }];
  });

/** Splits a list of URLs, as in a flag or a logged value. */
export const urlsIn = (text: string | undefined): string[] => text?.match(/[^, ]+/g) ?? [];
