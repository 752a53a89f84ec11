/** Checks that the tallies and rules in a step's `ends-on:` line are true at its end. */

import type { Frame } from '#protocol/frame.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import type { AppliedRule } from '#protocol/raft-rules.ts';
import { namedTallies, type NamedTally } from '#protocol/step-ending.ts';

function tallyProblem(
  named: NamedTally,
  { picture }: GuidedView,
  frame: Frame,
): string | undefined {
  if (!picture.hasCluster) return `the tally of ${named.member} needs the cluster in the picture`;
  if (namedTallies([named], frame, []).length > 0) return undefined;
  const subject = named.subject === 'entry' ? `entry ${named.index}` : `a ${named.subject}`;
  return `${named.member} has no tally for ${subject} at the end of this step`;
}

function copiesProblem(index: number, { picture }: GuidedView, frame: Frame): string | undefined {
  if (picture.panel !== 'log') return `"copies ${index}" needs log in the picture`;
  if (frame.members.some(({ lastIndex }) => lastIndex >= index)) return undefined;
  return `no log has entry ${index} at the end of this step`;
}

/** @param applied the rules that members applied during the step */
export const endingProblems = (
  guided: GuidedView,
  frame: Frame,
  applied: readonly AppliedRule[],
): readonly string[] =>
  [
    ...guided.ending.tallies.flatMap((each) => tallyProblem(each, guided, frame) ?? []),
    ...guided.ending.copies.flatMap((each) => copiesProblem(each, guided, frame) ?? []),
    ...guided.ending.rules
      .filter((rule) => applied.every((each) => each.rule !== rule))
      .map((rule) => `no member applies the rule ${rule} in this step`),
  ].map((problem) => `ends-on: ${problem}`);
