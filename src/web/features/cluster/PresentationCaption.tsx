/** The caption on a projector: the name of the bookmark that is shown, or else the latest event. */

import type { JSX } from 'react';
import { EventCaption } from '#web/features/cluster/EventCaption.tsx';
import { talkingPointOf } from '#web/features/cluster/talking-point.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useShrinkToFit } from '#web/shared/hooks/use-shrink-to-fit.ts';

/** The type never gets smaller than an ordinary caption's. */
const FITTING_STEPS = ['talking-point-long', 'what-happened-tall'];

function TalkingPoint({ text }: { readonly text: string }): JSX.Element {
  const { caption } = useMessages();
  const ref = useShrinkToFit(text, FITTING_STEPS);
  return (
    <p ref={ref} className="what-happened talking-point" aria-label={caption.label}>
      {text}
    </p>
  );
}

export function PresentationCaption(): JSX.Element {
  const text = useAppState(talkingPointOf);
  return text === '' ? <EventCaption showsEarlier /> : <TalkingPoint text={text} />;
}
