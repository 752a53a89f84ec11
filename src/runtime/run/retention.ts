/** Decides which stored runs are kept. Only the user deletes a run that has their work. */

import type { Naming } from '#runtime/run/run-version.ts';
import type { Edits } from '#runtime/run/version.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';

/** Describes a run in its own records (own-summary.ts) and in the list. */
export interface RunSummary extends Omit<
  SavedRun,
  'name' | 'openIn' | 'isStored' | 'refusal' | 'standing' | 'earlier'
> {
  /** Whether it came from a link or a run file. Such a run is never the user's last own run. */
  readonly isShared: boolean;
  readonly isChanged: boolean;
  /** When it last became the run that the plain address opens, in ms since 1970. */
  readonly usedAt?: number | undefined;
  /** The run that Undo returns to from the start of this one. */
  readonly replaces?: string | undefined;
  /** The ID that an earlier release or a file gave it. The one in its naming takes precedence. */
  readonly lineage?: string | undefined;
  /** The edits of its contents. Undefined until the first one that this release records. */
  readonly edits?: Edits | undefined;
}

export interface ListedRun extends RunSummary {
  readonly name: string;
  /** Whether it has ever had a name. Clearing a name is no request to delete the run. */
  readonly wasNamed?: boolean;
  /** Whether the row was copied from the run's own records. Earlier releases never did that. */
  readonly isConfirmed?: boolean;
  readonly naming?: Naming | undefined;
}

/** Returns whether a run has anything that the user would miss. */
export const hasWork = ({ name, wasNamed, isChanged, origin }: ListedRun): boolean =>
  name !== '' || wasNamed === true || isChanged || origin.type === 'file' || origin.type === 'copy';

/** Returns whether a run stays after the user has moved on to another one. */
export const isLasting = (run: ListedRun): boolean =>
  run.name !== '' || (hasWork(run) && !run.hasRealData);

/** Returns the run that the plain address opens. */
export const lastOwnRun = <T extends ListedRun>(runs: readonly T[]): T | undefined =>
  runs
    .filter(({ usedAt }) => usedAt !== undefined)
    .toSorted((a, b) => (a.usedAt ?? 0) - (b.usedAt ?? 0))
    .at(-1);

/**
 * Returns the runs to delete, unless a tab has them.
 * @param hasMovedOn whether another of the user's runs has just taken the last one's place. Real
 * keys then do not wait for that run to become the last own run.
 */
export function expiredRuns(runs: readonly ListedRun[], hasMovedOn = false): readonly ListedRun[] {
  const last = lastOwnRun(runs);
  const isSpared = (run: ListedRun): boolean => run === last && !(hasMovedOn && run.hasRealData);
  return runs.filter((run) => !isSpared(run) && !isLasting(run));
}
