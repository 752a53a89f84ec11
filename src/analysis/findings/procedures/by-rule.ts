/** The procedures that each rule offers. They are alternatives, and the safest comes first. */

import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';

type Offer = readonly [procedures: readonly ProcedureId[], rules: readonly string[]];

const OFFERS: readonly Offer[] = [
  [
    ['replace-member', 'rebuild-from-member', 'restore-backup'],
    [
      'data-dir-empty',
      'data-dir-older',
      'already-bootstrapped',
      'files-deleted',
      'db-header',
      'db-pages',
      'db-behind-snapshot',
      'db-fault',
      'db-crash',
      'db-contents',
      'db-temporary-copy',
      'wal-temporary-copy',
      'disk-io-error',
      'snap-file',
      'wal-checksum',
      'wal-record',
      'wal-incomplete',
      'wal-unreadable',
      'wal-truncated',
    ],
  ],
  [
    ['replace-inconsistent-member', 'restore-backup'],
    ['inconsistent-at-start', 'hash-mismatch', 'status-corrupt-alarm'],
  ],
  [
    ['add-member'],
    [
      'removed-member-started',
      'removed-member-no-id',
      'removed-member-rejected',
      'start-member-count',
    ],
  ],
  [
    ['move-member', 'rebuild-from-member'],
    [
      'cluster-id-rejected',
      'clusters-running-apart',
      'restarted-alone',
      'status-separate-clusters',
      'status-several-leaders',
      'config-different-tokens',
      'config-different-peers',
      'config-separate-clusters',
      'config-force-new-cluster',
      'config-duplicate-name',
    ],
  ],
  [
    ['rebuild-from-member', 'restore-backup'],
    ['quorum-lost', 'status-no-leader', 'restarted-empty'],
  ],
  [['rebuild-from-member'], ['status-unstarted-members']],
  [['replace-member'], ['peer-disconnected']],
  [['restore-backup'], ['version-downgrade']],
  [
    ['update-peer-url'],
    [
      'peer-dns',
      'peer-no-route',
      'peer-timeout',
      'peer-refused',
      'start-member-urls',
      'tls-scheme',
      'config-mixed-schemes',
      'config-local-peer-url',
    ],
  ],
  [['reclaim-space'], ['quota-exceeded', 'status-nospace-alarm', 'status-at-quota', 'disk-full']],
];

export const PROCEDURES_BY_RULE: ReadonlyMap<string, readonly ProcedureId[]> = new Map(
  OFFERS.flatMap(([procedures, rules]) => rules.map((rule) => [rule, procedures] as const)),
);
