/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM =
  ' Interrupt a working member only while the others have a quorum without it.';

export const NOT_COMPARED = 'Users and roles are not compared, so check them after the repair.';
