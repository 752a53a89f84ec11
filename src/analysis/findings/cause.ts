/** The causes that a diagnosis can name. Scripts depend on these names, so keep them. */

/**
 * In order of rank: a cause that can lead to another comes before it. A member that cannot start
 * explains an unreachable peer, which explains a lost quorum, which explains slow requests.
 */
export const CAUSES = [
  'disk-full',
  'file-permissions',
  'port-in-use',
  'version-mismatch',
  'wal-damaged',
  'db-damaged',
  'disk-failing',
  'member-removed',
  'data-lost',
  'cluster-id-mismatch',
  'separate-clusters',
  'peer-url-changed',
  'tls',
  'bad-config',
  'out-of-memory',
  'file-limit',
  'membership-conflict',
  'snapshot-failed',
  'data-inconsistent',
  'quota-full',
  'unknown-alarm',
  'member-stalled',
  'disk-slow',
  'stopped-from-outside',
  'crashed',
  'network',
  'learner-stuck',
  'no-quorum',
  'member-not-serving',
  'member-down',
  'clock-drift',
  'auth',
  'client-api-missing',
  'request-too-large',
  'client-cannot-connect',
  'requests-slow',
  'client-timeout',
  'member-change-rejected',
  'defrag-failed',
  'revision-compacted',
  'program-crashed',
] as const;

export type Cause = (typeof CAUSES)[number];

/** Causes that leave a member unable to run with its data. */
export const UNUSABLE_DATA: readonly Cause[] = [
  'wal-damaged',
  'db-damaged',
  'disk-failing',
  'data-lost',
  'member-removed',
];
