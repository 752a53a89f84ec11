/**
 * Offers a decision point query for a lesson step's outcome and shows the result in the lesson
 * panel.
 */

import type { JSX } from 'react';
import type { QueriedOutcome } from '#protocol/explain/decision-point.ts';
import type { Frame } from '#protocol/frame.ts';
import type { DecisionPointQuestion } from '#protocol/lesson.ts';
import {
  DecisionPointButton,
  DecisionPointPanel,
} from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

interface TimedOutcome {
  readonly asked: QueriedOutcome;
  /** Virtual time in microseconds. */
  readonly at: number;
}

function outcomeOf(
  { members, safety, now }: Frame,
  about: DecisionPointQuestion,
): TimedOutcome | undefined {
  if (about === 'leader') {
    const [leader] = members
      .filter(({ life, role }) => life === 'up' && role === 'leader')
      .toSorted((a, b) => b.term - a.term);
    return leader && { asked: { type: 'leader', member: leader.name, term: leader.term }, at: now };
  }
  const fallen = safety.flatMap(({ property, violation }) =>
    violation === undefined ? [] : [{ property, at: violation.at }],
  );
  const [first] = fallen.toSorted((a, b) => a.at - b.at);
  return first && { asked: { type: 'guarantee', property: first.property }, at: first.at };
}

export function LessonDecisionPoint({
  about,
}: {
  readonly about: DecisionPointQuestion;
}): JSX.Element {
  const frame = useAppState((state) => state.frame);
  const isAsked = useAppState((state) => state.decided !== undefined);
  const outcome = frame && outcomeOf(frame, about);
  return (
    <>
      {outcome !== undefined && !isAsked && <DecisionPointButton {...outcome} />}
      <DecisionPointPanel isOfLesson />
    </>
  );
}
