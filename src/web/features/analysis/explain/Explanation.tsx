/** Everything that explains the selection. It is loaded when the user first asks why. */

import type { JSX } from 'react';
import { DecisionPointPanel } from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import { MessageInspector } from '#web/features/analysis/explain/MessageInspector.tsx';
import { RequestLife } from '#web/features/analysis/explain/RequestLife.tsx';
import { WhyAnswer } from '#web/features/analysis/explain/WhyAnswer.tsx';

export function Explanation(): JSX.Element {
  return (
    <>
      <WhyAnswer />
      <DecisionPointPanel />
      <MessageInspector />
      <RequestLife />
    </>
  );
}
