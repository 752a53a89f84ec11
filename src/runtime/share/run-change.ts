/** Tells the user what a file has done to the stored runs. */

import { currentRuns, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import { givenNameOf } from '#runtime/run/run-version.ts';
import { includes } from '#runtime/run/version.ts';
import type { GivenRun } from '#runtime/share/place-run.ts';
import type { RunChange } from '#protocol/shared-run.ts';

/**
 * Describes the effect of a file's run, unless there is nothing to say.
 * @param placed the added run or the twin, after the whole file has been stored
 */
export function changeOf(
  run: GivenRun,
  placed: ArrangedRun,
  before: readonly ArrangedRun[],
  after: readonly ArrangedRun[],
): RunChange | undefined {
  const { id, listedName: name, standing, version } = placed;
  if (run.name === '') return undefined;
  if (standing !== undefined) {
    const type = standing.type === 'earlier' ? 'earlier' : 'stored-plays';
    return { type, name: standing.current.listedName || givenNameOf(run), other: name };
  }
  const rival = after.find(
    (each) => each.standing?.type === 'separate' && each.standing.current.id === id,
  );
  if (rival !== undefined) return { type: 'file-plays', name, other: rival.listedName };
  const was = currentRuns(before).find((each) => each.version.id === version.id);
  if (was !== undefined && was.id !== id) return { type: 'later', name, other: was.listedName };
  if (was !== undefined && was.listedName !== name && includes(run.version, was.version))
    return { type: 'renamed', name, other: was.listedName };
  if (name === run.name || name === givenNameOf(run)) return undefined;
  return was
    ? { type: 'known', name, other: run.name }
    : { type: 'taken', name: givenNameOf(run), other: name };
}
