import { quotingFreeForm, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { DATA_LOSS_RULES } from '#analysis/diagnose/rules/storage/data-loss.ts';
import { DATABASE_RULES } from '#analysis/diagnose/rules/storage/database.ts';
import { EMPTY_MAJORITY } from '#analysis/diagnose/rules/storage/empty-majority.ts';
import { FILE_SYSTEM_RULES } from '#analysis/diagnose/rules/storage/file-system.ts';
import { INCONSISTENCY_RULES } from '#analysis/diagnose/rules/storage/inconsistency.ts';
import { restartedEmptyRules } from '#analysis/diagnose/rules/storage/restarted-empty.ts';
import { snapshotRules } from '#analysis/diagnose/rules/storage/snapshots.ts';
import { STALE_MAJORITY } from '#analysis/diagnose/rules/storage/stale-majority.ts';
import { withTemporaryCopy } from '#analysis/diagnose/rules/storage/temporary-copy.ts';
import { WAL_RULES } from '#analysis/diagnose/rules/storage/wal.ts';

const DAMAGE_RULES = [
  ...withTemporaryCopy({ id: 'wal-temporary-copy', cause: 'wal-damaged' }, WAL_RULES),
  ...withTemporaryCopy({ id: 'db-temporary-copy', cause: 'db-damaged' }, DATABASE_RULES),
  ...DATA_LOSS_RULES,
];

export const STORAGE_RULES: readonly Rule[] = [
  ...FILE_SYSTEM_RULES,
  EMPTY_MAJORITY,
  STALE_MAJORITY,
  ...DAMAGE_RULES,
  ...restartedEmptyRules([
    ...FILE_SYSTEM_RULES.filter(({ cause }) => cause === 'disk-failing'),
    ...DAMAGE_RULES,
  ]),
  ...INCONSISTENCY_RULES,
  // `db-not-opened` has no repair, so it must not replace a failed snapshot.
  ...snapshotRules(DAMAGE_RULES.filter(({ id }) => id !== 'db-not-opened')).map(quotingFreeForm),
];
