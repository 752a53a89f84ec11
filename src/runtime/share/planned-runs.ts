/** Decides which stored run each plan uses after a file's runs have been placed. */

import { holderOf, type Placement } from '#runtime/share/place-run.ts';
import { compareRuns, type ComparedRun } from '#runtime/share/compare-runs.ts';
import { withRenamedRuns, type Plan, type PlanImport } from '#protocol/course/plan.ts';

export interface PlacedRun {
  readonly run: ComparedRun;
  readonly placement: Placement<ComparedRun>;
}

/** Returns the old and the new name of a stored run that a file has renamed. */
export const renameOf = ({ twin, naming }: Placement<ComparedRun>): [string, string] | undefined =>
  twin?.name && naming && naming.name !== twin.name ? [twin.name, naming.name] : undefined;

/** Returns the name of the stored run that is the latest edit of a file's run. */
function currentName(stored: readonly ComparedRun[], { run, placement }: PlacedRun): string {
  const { twin, naming } = placement;
  const { name, isSuperseded } = naming ?? { ...twin?.version, name: twin?.name ?? run.name };
  const isReplaced = isSuperseded === true && run.version.isSuperseded !== true;
  return isReplaced ? (holderOf(stored, run, compareRuns)?.name ?? name) : name;
}

/**
 * Returns undefined if the file has no effect on plans.
 * @param stored the runs after the file has been added
 * @param plans undefined unless the file is a backup, which has all named runs of its browser
 */
export function planImportOf(
  stored: readonly ComparedRun[],
  placed: readonly PlacedRun[],
  plans: readonly Plan[] | undefined,
): PlanImport | undefined {
  const named = placed.filter(({ run }) => run.name !== '');
  const local = new Map(named.map((each) => [each.run.name, currentName(stored, each)]));
  const renames = new Map(named.map((each) => renameOf(each.placement)).filter((each) => !!each));
  const inFile = new Set(local.values());
  // A run that one browser has both renamed and changed is stored under both names.
  for (const { run, placement } of plans === undefined ? [] : named) {
    const { twin, displaced, naming } = placement;
    if (twin || displaced || naming === undefined || naming.isSuperseded) continue;
    const [other, ...more] = stored.filter(
      ({ name, version }) =>
        version.id === run.version.id && name !== '' && !version.isSuperseded && !inFile.has(name),
    );
    if (other === undefined || more.length > 0) continue;
    const isLater = (run.version.editedAt ?? 0) > (other.version.editedAt ?? 0);
    if (isLater) renames.set(other.name, naming.name);
    else local.set(run.name, other.name);
  }
  if (!plans?.length && renames.size === 0) return undefined;
  return {
    plans: (plans ?? []).map((plan) => withRenamedRuns(plan, [...local])),
    renames: [...renames],
    runNames: stored.map(({ name }) => name),
  };
}
