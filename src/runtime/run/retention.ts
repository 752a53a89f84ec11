/** Decides which stored runs are kept. */

import { SAVED_BYTES_MAX, UNNAMED_RUNS_MAX, type SavedRun } from '#protocol/saved-runs.ts';

/** A run's record in the list. Only the tab that has the run writes it. */
export interface RunSummary extends Omit<SavedRun, 'name' | 'openIn' | 'isStored'> {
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
}

/** Returns whether a run has anything that the user would miss. */
export const hasWork = ({ name, isChanged, origin }: ListedRun): boolean =>
  name !== '' || isChanged || origin.type === 'file' || origin.type === 'copy';

/** Returns whether a run stays after the user has moved on to another one. */
export const isLasting = (run: ListedRun): boolean =>
  run.name !== '' || (hasWork(run) && !run.hasRealData);

/** Returns the run that the plain address opens. */
export const lastOwnRun = (runs: readonly ListedRun[]): ListedRun | undefined =>
  runs
    .filter(({ usedAt }) => usedAt !== undefined)
    .toSorted((a, b) => (a.usedAt ?? 0) - (b.usedAt ?? 0))
    .at(-1);

/**
 * Returns the runs to delete.
 * @param runs from the most recently changed
 * @param open the runs that a tab has
 */
export function expiredRuns(
  runs: readonly ListedRun[],
  open: ReadonlySet<string>,
): readonly ListedRun[] {
  const last = lastOwnRun(runs);
  // The page has just told the user that these are kept.
  const replaced = new Set(runs.filter(({ id }) => open.has(id)).map(({ replaces }) => replaces));
  const isSpared = (run: ListedRun): boolean =>
    run.name !== '' || run === last || open.has(run.id) || (replaced.has(run.id) && isLasting(run));
  const newest = runs.filter((run) => run.name === '' && isLasting(run)).slice(0, UNNAMED_RUNS_MAX);
  const kept = new Set(runs.filter(isSpared));
  let bytes = [...kept].reduce((sum, run) => sum + run.bytes, 0);
  for (const run of newest.filter((each) => !isSpared(each))) {
    bytes += run.bytes;
    if (bytes <= SAVED_BYTES_MAX) kept.add(run);
  }
  return runs.filter((run) => !kept.has(run));
}
