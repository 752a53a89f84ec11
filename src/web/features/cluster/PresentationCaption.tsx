/** The caption on a projector: a bookmark's question or caption, or else the latest event. */

import type { JSX } from 'react';
import { EventCaption } from '#web/features/cluster/EventCaption.tsx';
import { isDemoOver, talkingPointOf } from '#web/features/cluster/talking-point.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useShrinkToFit } from '#web/shared/hooks/use-shrink-to-fit.ts';

/** The type never gets smaller than an ordinary caption's. */
const FITTING_STEPS = ['talking-point-long', 'what-happened-tall'];

interface TalkingPointProps {
  readonly text: string;
  readonly isOver: boolean;
}

function TalkingPoint({ text, isOver }: TalkingPointProps): JSX.Element {
  const { caption, controls } = useMessages();
  const end = isOver ? controls.bookmark.over : '';
  const ref = useShrinkToFit(text + end, FITTING_STEPS);
  return (
    <p ref={ref} className="what-happened talking-point" aria-label={caption.label}>
      {text} {isOver && <span className="demo-over">{end}</span>}
    </p>
  );
}

export function PresentationCaption(): JSX.Element {
  const text = useAppState(talkingPointOf);
  const isOver = useAppState(isDemoOver);
  if (text === '' && !isOver) return <EventCaption showsEarlier />;
  return <TalkingPoint text={text} isOver={isOver} />;
}
