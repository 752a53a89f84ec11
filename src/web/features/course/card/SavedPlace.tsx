/** The parts of the step card that depend on the learner's saved progress. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { firstOpenStep } from '#web/store/saved/lesson-progress.ts';

/** Offers to start over after a quiz, and on the first step to a learner who has been further. */
export function StartOver({ name, stepIndex, asked }: LessonView): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { startLessonOver } = useActions();
  const saved = useAppState(({ course }) => course.lessons[name]);
  const hasLaterAnswers = Object.keys(saved?.answers ?? {}).some((index) => index !== '0');
  const isBack = stepIndex === 0 && ((saved?.stepIndex ?? 0) > 0 || hasLaterAnswers);
  if (!isBack && asked.length === 0) return undefined;
  return (
    <Row wrap>
      <Button onClick={startLessonOver}>{messages.startOver}</Button>
      <small className="quiet">{messages.startOverEffect}</small>
    </Row>
  );
}

/** Explains at the end of a lesson why it does not count as done yet. */
export function OpenSteps({ name, stepCount }: LessonView): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { goToStep } = useActions();
  const saved = useAppState(({ course }) => course.lessons[name]);
  const open = saved && firstOpenStep(saved, stepCount);
  if (open === undefined) return undefined;
  return (
    <Row wrap>
      <Button onClick={() => goToStep(open)}>{messages.goToStep(open + 1)}</Button>
      <small className="quiet">{messages.hasOpenSteps}</small>
    </Row>
  );
}
