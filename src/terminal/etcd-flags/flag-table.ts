/**
 * The flags of the `etcd` command, their value types, and which ones have no effect on a simulated
 * member.
 */

import { processRules } from '#etcd/api/releases/rules.ts';
import { SETTINGS, type Setting } from '#etcd/api/settings/values.ts';

/** A flag's value type, as parsed by Go's flag package or etcd's custom flag types. */
export type EtcdFlagKind =
  | 'string'
  | 'bool'
  | 'uint'
  | 'int'
  | 'duration'
  | 'urls'
  | 'cluster-state'
  | 'ignored';

const kinds = (kind: EtcdFlagKind, names: string): readonly (readonly [string, EtcdFlagKind])[] =>
  names.split(' ').map((name) => [name, kind]);

/** Returns the flags that define a setting, under their 3.5 names. */
export function settingFlags({
  type,
  flag,
}: Setting): readonly (readonly [string, EtcdFlagKind])[] {
  switch (type) {
    case 'gate':
    case 'name':
      return [];
    case 'compaction':
      return kinds('string', 'auto-compaction-mode auto-compaction-retention');
    case 'choice':
    case 'file':
    case 'jwt':
      return kinds('string', flag);
    case 'millis':
      return kinds('uint', flag);
    default:
      return kinds(type, flag);
  }
}

/** Flags that have the same effect as in etcd. */
const SUPPORTED_FLAGS: ReadonlyMap<string, EtcdFlagKind> = new Map([
  ...kinds('string', 'name data-dir initial-cluster initial-cluster-token config-file'),
  ...kinds(
    'urls',
    'listen-peer-urls initial-advertise-peer-urls listen-client-urls advertise-client-urls',
  ),
  ...kinds('cluster-state', 'initial-cluster-state'),
  ...kinds('bool', 'force-new-cluster version'),
  ...SETTINGS.filter(({ isListedAsNoop }) => isListedAsNoop !== true).flatMap(settingFlags),
  ...kinds(
    'string',
    'discovery discovery-fallback discovery-srv discovery-srv-name log-level log-format log-outputs',
  ),
]);

/**
 * etcd's remaining flags, which have no effect unless a setting defines them. Certificate
 * revocation, proxies and log rotation are not simulated.
 */
const NOOP_FLAGS: ReadonlyMap<string, EtcdFlagKind> = new Map([
  ...kinds('string', 'wal-dir cors host-whitelist cipher-suites discovery-proxy'),
  ...kinds('string', 'proxy logger log-package-levels log-rotation-config-json'),
  ...kinds(
    'string',
    'client-crl-file client-cert-allowed-hostname client-cert-file client-key-file',
  ),
  ...kinds('string', 'peer-cert-allowed-cn peer-cert-allowed-hostname peer-crl-file'),
  ...kinds(
    'string',
    'peer-client-cert-file peer-client-key-file tls-min-version tls-max-version experimental-enable-v2v3 v2-deprecation',
  ),
  ...kinds('string', 'backend-bbolt-freelist-type experimental-distributed-tracing-address'),
  ...kinds(
    'string',
    'experimental-distributed-tracing-service-name experimental-distributed-tracing-instance-id',
  ),
  ...kinds('urls', 'listen-client-http-urls'),
  ...kinds('bool', 'debug enable-pprof enable-log-rotation unsafe-no-fsync'),
  ...kinds(
    'bool',
    'initial-election-tick-advance enable-grpc-gateway socket-reuse-port socket-reuse-address',
  ),
  ...kinds(
    'bool',
    'experimental-peer-skip-client-san-verification experimental-enable-distributed-tracing experimental-memory-mlock',
  ),
  ...kinds('bool', 'experimental-txn-mode-write-with-shared-buffer'),
  ...kinds(
    'uint',
    'max-snapshots max-wals bcrypt-cost proxy-failure-wait proxy-refresh-interval proxy-dial-timeout',
  ),
  ...kinds(
    'uint',
    'proxy-write-timeout proxy-read-timeout self-signed-cert-validity experimental-bootstrap-defrag-threshold-megabytes',
  ),
  ...kinds('int', 'experimental-distributed-tracing-sampling-rate'),
  ...kinds(
    'duration',
    'experimental-warning-unary-request-duration warning-unary-request-duration experimental-downgrade-check-time',
  ),
  ...kinds('duration', 'raft-read-timeout raft-write-timeout'),
  ...kinds('string', 'log-output experimental-backend-bbolt-freelist-type'),
  // Flags from etcd 0.4. They are still accepted and don't consume the next argument.
  ...kinds(
    'ignored',
    'cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer max-retry-attempts',
  ),
  ...kinds('ignored', 'peer-heartbeat-interval peer-election-timeout retry-interval snapshot v vv'),
]);

/** Flags that only dropped the `experimental-` prefix in 3.6. */
export const FLAGS_RENAMED_IN_3_6: readonly string[] = [
  'corrupt-check-time',
  'compaction-batch-limit',
  'compaction-sleep-interval',
  'compact-hash-check-time',
  'watch-progress-notify-interval',
  'warning-apply-duration',
  'bootstrap-defrag-threshold-megabytes',
  'memory-mlock',
  'snapshot-catchup-entries',
  'downgrade-check-time',
  'enable-distributed-tracing',
  'distributed-tracing-address',
  'distributed-tracing-service-name',
  'distributed-tracing-instance-id',
  'distributed-tracing-sampling-rate',
  'peer-skip-client-san-verification',
];

/** No-op flags that exist only in some releases. */
const ONLY_34 = [
  'debug',
  'log-output',
  'log-package-levels',
  'experimental-backend-bbolt-freelist-type',
];
const FROM_35 = [
  'backend-bbolt-freelist-type client-cert-file client-key-file peer-client-cert-file peer-client-key-file self-signed-cert-validity',
  'enable-log-rotation log-rotation-config-json listen-client-http-urls raft-read-timeout raft-write-timeout v2-deprecation',
  'socket-reuse-address socket-reuse-port tls-max-version tls-min-version experimental-bootstrap-defrag-threshold-megabytes',
  'experimental-enable-distributed-tracing experimental-distributed-tracing-address experimental-distributed-tracing-instance-id',
  'experimental-distributed-tracing-sampling-rate experimental-distributed-tracing-service-name experimental-downgrade-check-time',
  'experimental-memory-mlock experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer',
].flatMap((names) => names.split(' '));
const FROM_36 = [
  'log-format',
  'experimental-warning-unary-request-duration',
  'warning-unary-request-duration',
];

/**
 * Deviation: both 3.4 and 3.5 accept every flag that has an effect, so that scripts relying on them
 * keep working.
 */
const without = (names: readonly string[]): ReadonlyMap<string, EtcdFlagKind> =>
  new Map([...SUPPORTED_FLAGS, ...NOOP_FLAGS].filter(([name]) => !names.includes(name)));
const OF_34 = without([...FROM_35, ...FROM_36]);
const OF_35 = without([...ONLY_34, ...FROM_36]);

/** Flags removed in 3.6. */
const REMOVED: ReadonlySet<string> = new Set(
  (
    'enable-v2 experimental-enable-v2v3 proxy proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout ' +
    'experimental-max-learners'
  ).split(' '),
);

/** Flags added in 3.6 that have an effect. */
const SUPPORTED_FLAGS_3_6: ReadonlyMap<string, EtcdFlagKind> = new Map([
  ...kinds('string', 'feature-gates discovery-endpoints discovery-token'),
  ...kinds('int', 'max-learners'),
]);
/** Flags added in 3.6 that have no effect. */
const NOOP_FLAGS_3_6: ReadonlyMap<string, EtcdFlagKind> = new Map([
  ...kinds(
    'string',
    'discovery-cert discovery-key discovery-cacert discovery-user discovery-password',
  ),
  ...kinds(
    'duration',
    'discovery-dial-timeout discovery-request-timeout discovery-keepalive-time discovery-keepalive-timeout',
  ),
  ...kinds('bool', 'discovery-insecure-transport discovery-insecure-skip-tls-verify'),
]);

const OF_36: ReadonlyMap<string, EtcdFlagKind> = new Map([
  ...[...SUPPORTED_FLAGS, ...NOOP_FLAGS].filter(
    ([name]) => !REMOVED.has(name) && !ONLY_34.includes(name),
  ),
  ...FLAGS_RENAMED_IN_3_6.flatMap((name): readonly (readonly [string, EtcdFlagKind])[] => {
    const kind =
      SUPPORTED_FLAGS.get(`experimental-${name}`) ?? NOOP_FLAGS.get(`experimental-${name}`);
    return kind === undefined ? [] : [[name, kind]];
  }),
  ...SUPPORTED_FLAGS_3_6,
  ...NOOP_FLAGS_3_6,
]);

/** 3.7 removed the experimental flags and v2 discovery. */
const OF_37: ReadonlyMap<string, EtcdFlagKind> = new Map(
  [...OF_36].filter(([name]) => !/^experimental-|^discovery(?:-proxy)?$/.test(name)),
);

const FLAG_SETS = { '3.4': OF_34, '3.5': OF_35, '3.6': OF_36, '3.7': OF_37 };

/** The flags of {@link FLAG_SETS} that the real release rejects. */
const BORROWED = {
  '3.4': /^experimental-(?:max-learners|snapshot-catchup-|compact-hash-check-|compaction-sleep-)/,
  '3.5': /^experimental-max-learners/,
  '3.6': undefined,
  '3.7': undefined,
};

export const isBorrowedFlag = (name: string, profile: string): boolean =>
  BORROWED[processRules(profile).flagSet]?.test(name) === true;

const flagsOf = (profile: string): ReadonlyMap<string, EtcdFlagKind> =>
  FLAG_SETS[processRules(profile).flagSet];

/** Returns a flag's value type, or undefined if this etcd release lacks the flag. */
export const flagKindOf = (name: string, profile: string): EtcdFlagKind | undefined =>
  flagsOf(profile).get(name);

/** Returns whether a flag is accepted but has no effect. */
export const isNoopFlag = (name: string): boolean =>
  [name, `experimental-${name}`].some(
    (flag) => (NOOP_FLAGS.has(flag) || NOOP_FLAGS_3_6.has(flag)) && !SUPPORTED_FLAGS.has(flag),
  );

/** Returns all flag names of a release, supported ones first. */
export const flagNames = (profile: string): readonly string[] => [...flagsOf(profile).keys()];
