/** Decides which moments of a run belong to a branch's history. */

/** A virtual time (µs) on a branch. */
export interface BranchTime {
  readonly branch: number;
  readonly at: number;
}

interface Fork {
  readonly id: number;
  readonly parent: number | undefined;
  readonly forkedAt: number;
}

/** Returns a test of whether a moment is on a branch, or in the part that it inherited. */
export function historyOf(branches: readonly Fork[], id: number): (time: BranchTime) => boolean {
  const find = (wanted: number | undefined) => branches.find((each) => each.id === wanted);
  const reach = new Map<number, number>();
  let until = Infinity;
  for (let branch = find(id); branch && !reach.has(branch.id); branch = find(branch.parent)) {
    reach.set(branch.id, until);
    until = Math.min(until, branch.forkedAt);
  }
  return ({ branch, at }) => at <= (reach.get(branch) ?? -1);
}
