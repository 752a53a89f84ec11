/** Derives how the stored runs are listed: which version of each is current, and unique names. */

import { textStart } from '#base/text/shorten.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { givenNameOf, versionOf, type RunVersion } from '#runtime/run/run-version.ts';
import { standingsOf, type Standing } from '#runtime/run/version.ts';
import { dateText } from '#protocol/date-text.ts';
import { RUN_NAME_MAX } from '#protocol/saved-runs.ts';

export interface ArrangedRun extends ListedRun {
  readonly version: RunVersion;
  /** The name that the page shows, and that links use. */
  readonly listedName: string;
  /** Undefined for the version that plans play. `current` is that one's row. */
  readonly standing?: Standing<ArrangedRun> | undefined;
}

/** Returns an unused name that adds a date or a number to `given`. */
export function freeName(given: string, taken: ReadonlySet<string>, at?: number): string {
  for (let count = at === undefined ? 2 : 1; ; count++) {
    const suffix = `${at === undefined ? '' : ` (${dateText(at)})`}${count > 1 ? ` (${count})` : ''}`;
    const name = textStart(given, RUN_NAME_MAX - suffix.length) + suffix;
    if (!taken.has(name)) return name;
  }
}

/** @param listed from the most recently edited */
export function arrangeRuns<T extends ListedRun>(
  listed: readonly T[],
): readonly (T & ArrangedRun)[] {
  const runs = listed.map((run) => ({
    ...run,
    version: versionOf(run),
    listedName: run.name,
    standing: undefined,
  }));
  // A run gets its ID with its first name. Among undated versions, the first to arrive stays.
  const identified = runs.filter(({ name, naming }) => name !== '' || naming?.id !== undefined);
  const standings = standingsOf(identified.toReversed());
  const named = runs.filter(({ name }) => name !== '');
  const current = named.filter((run) => !standings.has(run));
  const taken = new Set(current.map(({ name }) => name));
  const holders = new Map(current.toReversed().map((run) => [run.name, run]));
  // Earlier releases, or two tabs at once, can give two runs one name.
  const renamed = named.filter((run) => holders.get(run.name) !== run);
  const isEarlier = (run: (typeof runs)[number]): boolean => standings.get(run)?.type === 'earlier';
  for (const run of renamed.toSorted((a, b) => Number(isEarlier(a)) - Number(isEarlier(b)))) {
    const at = standings.has(run) ? run.version.editedAt : undefined;
    taken.add((run.listedName = freeName(givenNameOf(run), taken, at)));
  }
  return runs.map((run) => (standings.has(run) ? { ...run, standing: standings.get(run) } : run));
}

/** Returns the named runs that plans can play. */
export const currentRuns = (runs: readonly ArrangedRun[]): readonly ArrangedRun[] =>
  runs.filter(({ name, standing }) => name !== '' && standing === undefined);

/** Returns all stored versions of a run, including itself. */
export function versionsOf(run: ArrangedRun, runs: readonly ArrangedRun[]): readonly ArrangedRun[] {
  const currentOf = ({ id, standing }: ArrangedRun): string => standing?.current.id ?? id;
  return runs.filter((each) => currentOf(each) === currentOf(run));
}
