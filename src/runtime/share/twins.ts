/** Finds a file's twin: the stored run with the same contents, at any playback position. */

import type { RunLibrary } from '#runtime/run/library.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import { branchesOf, contentOf, withoutUndone } from '#runtime/share/whole-run.ts';
import type { RunOrigin } from '#protocol/saved-runs.ts';

export interface Twin {
  readonly listed: ListedRun;
  /** The twin's ID for the file's current branch. */
  readonly branch: number;
}

const breakpointsOf = ({ breakpoints = [] }: RunExport): string =>
  JSON.stringify(breakpoints.map(({ condition, enabled }) => [condition, enabled]));

function hasSameSettings(given: RunExport, stored: RunExport, listed: ListedRun): boolean {
  // A file that does not list breakpoints takes those of the run that it replaces.
  const hasInherited = given.breakpoints === undefined && !listed.isChanged;
  // Dismissing a link's note is not a change. A file's note outlasts that.
  const hasDismissed = listed.origin.type === 'link' && stored.view['note'] === undefined;
  return (
    (hasInherited || breakpointsOf(given) === breakpointsOf(stored)) &&
    (hasDismissed || given.view['note'] === stored.view['note'])
  );
}

/** Mutable. Serves one opening of a file. */
export class TwinFinder {
  readonly #library: RunLibrary;
  readonly #listed: ListedRun[];

  constructor(library: RunLibrary, listed: readonly ListedRun[]) {
    this.#library = library;
    this.#listed = [...listed];
  }

  async find(
    given: RunExport,
    isCandidate: (listed: ListedRun) => boolean = () => true,
  ): Promise<Twin | undefined> {
    const { seed } = given.spec;
    const candidates = this.#listed
      .filter(({ name }) => !given.name || name === given.name)
      // A trace opens as a recording, even beside the run that it was made from.
      .filter(({ isShared }) => isShared || given.isTrace !== true)
      // Earlier releases did not list the seed.
      .filter((listed) => (listed.details?.seed ?? seed) === seed && isCandidate(listed));
    const content = candidates.length === 0 ? '' : contentOf(given);
    for (const listed of candidates) {
      const found = await this.#library.peek(listed.id).catch(() => undefined);
      if (found?.type !== 'run' || found.run.origin !== undefined) continue;
      const stored = describeStored(found.run, listed.name);
      if (!hasSameSettings(given, stored, listed) || contentOf(stored) !== content) continue;
      const [theirs, ours] = [branchesOf(withoutUndone(given)), withoutUndone(stored).branches];
      const index = theirs.branches.findIndex(({ id }) => id === theirs.current);
      return { listed, branch: ours?.branches[index]?.id ?? branchesOf(stored).current };
    }
    return undefined;
  }

  /** Stores a run, which later searches include. Resolves to whether it is listed. */
  async add(run: StoredRun, origin: RunOrigin, name: string): Promise<boolean> {
    const listed = await this.#library.find(await this.#library.add(run, origin, name));
    if (listed !== undefined) this.#listed.push(listed);
    return listed !== undefined;
  }
}
