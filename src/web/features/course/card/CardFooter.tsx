/** The buttons that move between a lesson's steps. */

import { useEffect, useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { exampleSectionOf } from '#protocol/examples.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { DOUBLE_PRESS_MILLIS } from '#web/shared/commands/double-press.ts';
import {
  useActions,
  useAppState,
  useLayout,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { forwardOf, isWaiting, type Forward } from '#web/features/course/card/forward-state.ts';
import type { BelowFold } from '#web/shared/course/use-below-fold.ts';
import { useLecturePlace } from '#web/features/course/lecture/use-lecture-place.ts';
import { listRouteOf } from '#web/features/course/lesson-list.ts';
import { useNextLesson } from '#web/features/course/use-lesson-summaries.ts';

interface Props {
  readonly lesson: LessonView;
  readonly below: BelowFold;
}

/**
 * Skip, Reveal and Next are one element, so that it keeps the focus when the phase changes. On a
 * phone, it first scrolls to the rest of the step.
 */
function ForwardButton({ lesson, below }: Props): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { opening } = useMessages().lesson;
  const { nextStep, skipStep, revealAnswer } = useActions();
  const { hasAudience } = useLayout();
  const isOpening = useAppState((state) => state.lessonOpening !== undefined);
  const { name, stepIndex, stepCount } = lesson;
  const place = useLecturePlace();
  const isLast = !place && stepIndex + 1 === stepCount;
  const next = useNextLesson(name, isLast);
  const hasMore = useMedia(NARROW) && below.hasEssentials;
  const forward = forwardOf(lesson, { hasAudience, hasMore });
  const { move, meaning } = forward;
  const [settled, setSettled] = useState(meaning);
  const [pressed, setPressed] = useState<Forward>();
  const isBusy = isWaiting(pressed, forward);
  if (pressed !== undefined && !isBusy) setPressed(undefined);
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(meaning), DOUBLE_PRESS_MILLIS);
    return () => window.clearTimeout(timer);
  }, [meaning]);
  // A click right after the label or step changes was meant for the previous one: it is the second
  // half of a double click, or the step ended as the learner reached for Skip.
  const isBlocked = isOpening || (settled !== meaning && !hasMore);
  const act = { reveal: revealAnswer, skip: skipStep, next: nextStep, more: below.scrollDown }[
    move
  ];
  const toNext = next && exampleSectionOf(next.name) ? messages.nextExample : messages.nextLesson;
  const onward = next === undefined ? messages.finish : toNext;
  const plain = move === 'next' && isLast ? onward : messages[move];
  const hasChoices = hasMore && below.choices > 0;
  const label = hasChoices ? messages.moreChoices(below.choices) : plain;
  const isEnd = move === 'next' && place?.isLast === true;
  const isStrong = hasChoices || !forward.isSkip;
  return (
    <Button
      variant={isStrong && !isEnd ? 'primary' : 'outline'}
      size="large"
      className="lesson-next"
      data-move={isEnd ? 'end' : move}
      aria-disabled={isBlocked || isEnd}
      data-busy={isBusy || undefined}
      onClick={() => {
        if (isBlocked || isEnd) return;
        setPressed(forward);
        act();
      }}
    >
      {isOpening ? opening : isEnd ? messages.lecture.end : label}
      {hasMore && <span aria-hidden>↓</span>}
    </Button>
  );
}

export function CardFooter({ lesson, below }: Props): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { goToStep, previousStep, navigate } = useActions();
  const place = useLecturePlace();
  const { name, stepIndex, phase } = lesson;
  const isRetry = useMedia(NARROW) && phase === 'mistake';
  return (
    <footer>
      <Button
        size="large"
        aria-disabled={place?.isFirst}
        onClick={() => (stepIndex === 0 && !place ? navigate(listRouteOf(name)) : previousStep())}
      >
        {messages.back}
      </Button>
      <Button
        size="large"
        variant={isRetry ? 'primary' : 'outline'}
        onClick={() => goToStep(stepIndex)}
      >
        {isRetry ? messages.tryAgain : messages.replay}
      </Button>
      <ForwardButton lesson={lesson} below={below} />
    </footer>
  );
}
