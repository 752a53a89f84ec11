/** Decides which stored runs are kept. Only the user deletes a run that has their work. */

import type { SavedRun } from '#protocol/saved-runs.ts';

/** A run's record in the list. Only the tab that has the run writes it. */
export interface RunSummary extends Omit<SavedRun, 'name' | 'openIn' | 'isStored' | 'refusal'> {
  /** Whether it came from a link or a run file. Such a run is never the user's last own run. */
  readonly isShared: boolean;
  readonly isChanged: boolean;
  /** When it last became the run that the plain address opens, in ms since 1970. */
  readonly usedAt?: number | undefined;
  /** The run that Undo returns to from the start of this one. */
  readonly replaces?: string | undefined;
}

export interface ListedRun extends RunSummary {
  readonly name: string;
  /** Whether it has ever had a name. Clearing a name is no request to delete the run. */
  readonly wasNamed?: boolean;
}

/** Returns whether a run has anything that the user would miss. */
export const hasWork = ({ name, wasNamed, isChanged, origin }: ListedRun): boolean =>
  name !== '' || wasNamed === true || isChanged || origin.type === 'file' || origin.type === 'copy';

/** Returns whether a run stays after the user has moved on to another one. */
export const isLasting = (run: ListedRun): boolean =>
  run.name !== '' || (hasWork(run) && !run.hasRealData);

/** Returns the run that the plain address opens. */
export const lastOwnRun = (runs: readonly ListedRun[]): ListedRun | undefined =>
  runs
    .filter(({ usedAt }) => usedAt !== undefined)
    .toSorted((a, b) => (a.usedAt ?? 0) - (b.usedAt ?? 0))
    .at(-1);

/** Returns the runs to delete, unless a tab has them. */
export function expiredRuns(runs: readonly ListedRun[]): readonly ListedRun[] {
  const last = lastOwnRun(runs);
  return runs.filter((run) => run !== last && !isLasting(run));
}
