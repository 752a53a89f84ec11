/** Identifies the run, branch and time on screen, for results that the page keeps. */

import { historyOf, type BranchTime } from '#protocol/branch-history.ts';
import { currentBranch, type TimelineState } from '#web/store/terminal/recorded-output.ts';

export interface Moment extends BranchTime {
  readonly generation: number | undefined;
}

export const shownMoment = ({ frame, branches }: TimelineState): Moment => ({
  generation: frame?.run.generation,
  branch: currentBranch(branches) ?? 0,
  at: frame?.now ?? 0,
});

/** Returns whether a moment led to the one on screen, so that a result from then is still true. */
export function hasHappened(moment: Moment, state: TimelineState): boolean {
  const { generation, branch, at } = shownMoment(state);
  if (moment.generation !== generation || moment.at > at) return false;
  return moment.branch === branch || historyOf(state.branches, branch)(moment);
}

/**
 * Returns an ID that changes whenever the page jumps to another run, branch or past time. Two
 * branches can agree on every revision, term and role, so those do not identify a result.
 */
export function historyId(state: TimelineState): string {
  const { generation, branch, at } = shownMoment(state);
  return `${generation}/${branch}/${state.frame?.isRewound === true ? at : ''}`;
}
