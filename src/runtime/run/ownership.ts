/**
 * Lets only one tab write a run, on any origin. The tab that opens a run becomes its next owner by
 * adding an empty `owner-N` record, and each write of owner N requires that `owner-(N+1)` does not
 * exist. The browser checks that in the write's own transaction.
 */

import { EMPTY_BYTES } from '#base/bytes.ts';
import type { RecordStorage } from '#runtime/workers/environment.ts';

export const OWNER_PREFIX = 'owner-';

const ownerName = (owner: number): string => `${OWNER_PREFIX}${owner}`;

/** Returns the number of the run's latest owner, or 0 if it has had none. */
export const latestOwner = async (records: RecordStorage): Promise<number> =>
  (await records.read(OWNER_PREFIX)).size;

/** Makes the writes of all earlier owners fail. Rejects if another tab has taken that number. */
export const becomeOwner = (records: RecordStorage, owner: number): Promise<void> =>
  records.write(new Map([[ownerName(owner), EMPTY_BYTES]]), [ownerName(owner)]);

/** Returns the records as an owner writes them. */
export const ownedRecords = (records: RecordStorage, owner: number): RecordStorage => ({
  ...records,
  write: (changes, absent = []) => records.write(changes, [...absent, ownerName(owner + 1)]),
});

/** Undoes {@link becomeOwner}, so that a run that cannot be opened stays as it was. */
export const resign = (records: RecordStorage, owner: number): Promise<void> =>
  ownedRecords(records, owner).write(new Map([[ownerName(owner), undefined]]));

/**
 * Returns whether a write failed because another tab has taken the run, or has deleted it, which
 * closes its database.
 */
export const isTaken = (error: unknown): boolean =>
  error instanceof Error && ['ConstraintError', 'InvalidStateError'].includes(error.name);
