/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM =
  ' Interrupt a working member only while the others have a quorum without it.';

export const NOT_COMPARED = 'Users and roles are not compared, so check them after the repair.';

export const SCRATCH_NEEDS =
  'The comparison needs up to 8 times the database’s size in memory, and 5 times plus ' +
  '300 MB on disk. This deletes any earlier `etcd-compare`. The new one will hold all ' +
  'keys and values, so delete it after the repair.';

/** The results of a comparison that pose no choice. */
export const ORDINARY_RESULTS =
  'Act on the result. `identical`: continue, because no key differs. `later changes`: ' +
  'continue, because newer values and expired leases are normal. `missing keys`: ' +
  'continue even if you are unsure, because deletions are normal, the member’s copy is ' +
  'kept, and rebuilding from it drops all later writes.';

export const UNOPENED =
  ' Cannot be opened: continue, because nothing can be rebuilt from that database.';

export const SNAPSHOT_MEMORY = ' The member that sends it needs a few hundred MB of free memory.';
