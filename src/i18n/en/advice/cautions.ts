/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM =
  ' Interrupt a working member only while the others have a quorum without it.';

export const SCRATCH_NEEDS =
  'The comparison needs up to 12 times the database’s size in memory, and 9 times plus ' +
  '300 MB on disk. This deletes any earlier `etcd-compare`. The new one will hold all ' +
  'keys and values, so delete it once you have the keys that you need.';

export const SNAPSHOT_MEMORY = ' The member that sends it needs a few hundred MB of free memory.';

export const NO_SAFE_REPAIR =
  'no safe repair. Keep every member’s data directory and WAL, and all copies and backups.';

export const NO_BACKUP =
  ' Without such a backup, stop here. If a member has an undamaged database with some of your ' +
  'keys, even an older one, use `--procedure rebuild-from-member`. Otherwise, there is ' +
  NO_SAFE_REPAIR;
