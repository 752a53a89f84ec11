/** The Why tab: an explanation of the selection, followed by the event feed. */

import type { JSX } from 'react';
import { DecisionPointPanel } from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import { EventFeed } from '#web/features/analysis/explain/EventFeed.tsx';
import { MessageInspector } from '#web/features/analysis/explain/MessageInspector.tsx';
import { RequestLife } from '#web/features/analysis/explain/RequestLife.tsx';
import { WhyAnswer } from '#web/features/analysis/explain/WhyAnswer.tsx';

export function WhyTab(): JSX.Element {
  return (
    <div className="why">
      <WhyAnswer />
      <DecisionPointPanel />
      <MessageInspector />
      <RequestLife />
      <EventFeed />
    </div>
  );
}
