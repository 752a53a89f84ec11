/** Makes this tab the owner of a run that it has locked (ownership.ts). */

import { becomeOwner, isTaken, latestOwner, ownedRecords, resign } from '#runtime/run/ownership.ts';
import { holdsRun, RunStore } from '#runtime/run/store.ts';
import type { StoredResult } from '#runtime/run/stored-run.ts';
import type { LockedRecords, RecordStorage } from '#runtime/workers/environment.ts';

/** A run that this tab has locked, and may write. */
export interface OwnedRun {
  readonly records: LockedRecords;
  readonly store: RunStore;
  /** This tab's number among the run's owners. */
  readonly owner: number;
}

export interface LoadedRun extends OwnedRun {
  readonly stored: StoredResult;
  /** Set if the browser has refused to record the new owner, so that the run can only be read. */
  readonly refusal?: { readonly error: unknown } | undefined;
}

export type OnRefused = (error: unknown) => void;

/** Reads a run without becoming its owner. */
export const readRun = (records: RecordStorage): Promise<StoredResult> =>
  new RunStore(records, () => undefined).load();

/** Takes over and reads a run. Resolves to undefined if another tab has taken it first. */
export async function loadRun(
  records: LockedRecords,
  onRefused: OnRefused,
): Promise<LoadedRun | undefined> {
  let owner = 0;
  let refusal: LoadedRun['refusal'];
  try {
    owner = await latestOwner(records);
    await becomeOwner(records, owner + 1);
    owner++;
  } catch (error) {
    refusal = { error };
  }
  if (isTaken(refusal?.error)) {
    records.close();
    return undefined;
  }
  const store = new RunStore(ownedRecords(records, owner), onRefused);
  const unreadable = (error: unknown) => ({ type: 'broken', detail: String(error) }) as const;
  return { records, store, owner, refusal, stored: await store.load().catch(unreadable) };
}

/** Leaves a run that cannot be opened as it was before {@link loadRun}. */
export async function abandonRun({ records, owner, refusal }: LoadedRun): Promise<void> {
  if (refusal === undefined) await resign(records, owner).catch(() => undefined);
  records.close();
}

/**
 * Takes the place of a run that is about to be written whole. Resolves to undefined if that would
 * overwrite what another tab has stored there.
 * @param known this tab's owner number when it last had the run, if it ever did
 */
export async function claimRun(
  records: LockedRecords,
  known: number | undefined,
  onRefused: OnRefused,
): Promise<OwnedRun | undefined> {
  try {
    const previous = await latestOwner(records);
    if (previous !== known && (await holdsRun(records))) {
      records.close();
      return undefined;
    }
    const owner = previous + 1;
    await becomeOwner(records, owner);
    const store = new RunStore(ownedRecords(records, owner), onRefused);
    // The store must know the old records in order to replace them.
    if (previous === known) await store.load();
    return { records, store, owner };
  } catch (error) {
    records.close();
    if (isTaken(error)) return undefined;
    throw error;
  }
}
