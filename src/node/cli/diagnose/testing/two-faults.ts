/** Shared by the tests that compare the advice for two faults with that for each alone. */

import { diagnoseText, type TestInput } from '#analysis/diagnose/testing/diagnose-text.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { planProcedures } from '#analysis/findings/procedures/plan.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { assertDefined } from '#base/assert.ts';

/** A message that each rule reports. */
export const FAULTS: Readonly<Record<string, string>> = {
  'disk-full': 'failed to defragment: no space left on device',
  'disk-io-error': 'failed to commit tx: input/output error',
  'data-dir-denied': 'failed to list data directory: open /srv/kv: permission denied',
  'files-exhausted': 'failed to purge wal file: too many open files',
  'memory-exhausted': 'failed to commit tx: cannot allocate memory',
  'wal-checksum': 'discovery failed: walpb: crc mismatch',
  'wal-record': 'discovery failed: unexpected block type 0',
  'snap-file': 'failed to read a snap file: snap: crc mismatch',
  'wal-incomplete': 'failed to open WAL: wal: file not found',
  'wal-unreadable': 'failed to repair WAL: unexpected EOF',
  'db-header': 'failed to open database: invalid database',
  'db-pages': 'page 77 already freed',
  'db-behind-snapshot': 'failed to recover v3 backend from snapshot',
  'db-crash': 'fatal error: fault',
  'db-contents': 'range failed to find revision pair',
  'db-not-opened': 'failed to open database',
  'data-dir-empty': 'tocommit(812) is out of range [lastIndex(0)].',
  'data-dir-older': 'tocommit(812) is out of range [lastIndex(640)].',
  'already-bootstrapped': 'discovery failed: member 7c1e has already been bootstrapped',
  'files-deleted': 'failed to purge wal file: open /srv/kv/member/wal: no such file or directory',
  'inconsistent-at-start': 'discovery failed: 7c1e found data inconsistency with peers',
  'snapshot-not-applied': 'failed to restore mvcc store',
  'snapshot-index-mismatch': 'unexpected committed entry index',
  'membership-duplicate-name': 'two member with same name found',
  'membership-not-applied': 'failed to update; member unknown',
  'removed-member-started': 'the member has been permanently removed from the cluster',
  'version-downgrade': 'cluster cannot be downgraded',
  'start-member-count': 'discovery failed: member count is unequal',
  'start-compaction': 'failed to verify flags: unknown auto-compaction-mode',
};

/** Two faults happen together, or hours apart. */
export const GAPS = [500, 3 * 3_600_000];
export const START = Date.parse('2025-05-06T10:00:00Z');

export const line = (time: number, msg: string | undefined, fields: object = {}): string =>
  `${JSON.stringify({ level: 'warn', ts: new Date(time).toISOString(), caller: 'etcdserver/server.go:1', msg, ...fields })}\n`;

export const repairsOf = (finding: Finding): ProcedureId[] =>
  finding.isOver === true
    ? []
    : planProcedures(STEPS_BY_RULE.get(finding.rule)?.procedures ?? [], finding).map(
        ({ id }) => id,
      );

export const findingOf = (id: string, input: TestInput): Finding => {
  const { findings } = diagnoseText(input);
  return assertDefined(
    findings.find(({ rule }) => rule === id),
    `${id} among ${findings.map(({ rule }) => rule).join()}`,
  );
};
