/**
 * Ties the output of a panel's command to the timeline, so that rewinding or changing the branch
 * hides what has not happened there.
 */

import { historyOf, type BranchTime } from '#protocol/branch-history.ts';
import type { BranchView } from '#protocol/controller.ts';
import type { Frame } from '#protocol/frame.ts';
import type { TerminalState } from '#web/store/terminal/terminal-history.ts';

/** Maximum number of versions per command. The first is always kept. */
const VERSIONS_MAX = 100;

interface OutputVersion extends BranchTime {
  readonly output: TerminalState;
}

export interface RecordedOutput {
  /** The newest output. It is busy only while the command occupies its terminal. */
  readonly output: TerminalState;
  /** The output over time, in the order in which it arrived. */
  readonly versions: readonly OutputVersion[];
}

export interface TimelineState {
  readonly frame: Frame | undefined;
  readonly branches: readonly BranchView[];
}

export const currentBranch = (branches: readonly BranchView[]): number | undefined =>
  branches.find(({ current }) => current)?.id;

/** Returns a command with new output, recorded at the displayed time. */
export function recorded<T extends RecordedOutput>(
  command: T,
  output: TerminalState,
  { frame, branches }: TimelineState,
): T {
  // Output comes from the live run, but a new command starts at the time that is being viewed.
  const isAtHead = frame?.isRewound === true && output !== command.output;
  const at = Math.floor(isAtHead ? frame.head : (frame?.now ?? 0));
  const versions = [...command.versions, { branch: currentBranch(branches) ?? 0, at, output }];
  return { ...command, output, versions: versions.toSpliced(1, versions.length - VERSIONS_MAX) };
}

/** Returns a command's latest output up to the displayed time, and whether any follows. */
function outputSoFar(
  { versions }: RecordedOutput,
  { frame, branches }: TimelineState,
): { readonly output: TerminalState | undefined; readonly hasMore: boolean } {
  const current = currentBranch(branches);
  const own = current === undefined ? versions : versions.filter(historyOf(branches, current));
  const past = own.filter(({ at }) => at <= (frame?.now ?? Infinity));
  const output = past.toSorted((a, b) => a.at - b.at).at(-1)?.output;
  return { output, hasMore: past.length < own.length };
}

/**
 * Returns a command's output at the displayed time. Returns undefined if the command has not
 * started by then, or if its result on this branch was never seen.
 */
export function shownOutput(
  command: RecordedOutput,
  state: TimelineState,
): TerminalState | undefined {
  const isLive = command.output.busy;
  if (isLive && state.frame?.isRewound !== true) return command.output;
  const { output, hasMore } = outputSoFar(command, state);
  return output?.busy === true && !isLive && !hasMore ? undefined : output;
}
