/** The view beside the editor: the step's brief, the replay of a failure or a live cluster. */

import { memo, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { LiveCluster } from '#web/features/build-raft/live/LiveCluster.tsx';
import { Replay } from '#web/features/build-raft/replay/Replay.tsx';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { StepBrief } from '#web/features/build-raft/steps/StepBrief.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface SidePanelProps {
  readonly session: Session;
  readonly onLine: (line: number | undefined) => void;
}

function SideContent({ session, onLine }: SidePanelProps): JSX.Element {
  const { steps } = useMessages(englishWorkbench);
  const side = useStore(session.store, (state) => state.side);
  const step = useStore(session.work.store, (work) => work.step);
  const isOutdated = useStore(
    session.work.store,
    (work) => side.type === 'replay' && side.code !== session.codeOf(work),
  );
  switch (side.type) {
    case 'brief':
      return (
        <Card key={step} as="section" className="raft-brief" aria-label={steps.brief} tabIndex={0}>
          <h2>{steps.heading(step, steps.names[step])}</h2>
          <StepBrief step={step} />
        </Card>
      );
    case 'live':
      return (
        <LiveCluster key={side.startedAt} source={side.code} step={side.step} onLine={onLine} />
      );
    case 'replay':
      return (
        <Replay
          failure={side.failure}
          isOutdated={isOutdated}
          selectedEvent={side.event}
          playedAt={side.playedAt}
          onSelectEvent={(event) => session.show({ ...side, event, playedAt: undefined })}
          onLine={onLine}
        />
      );
  }
}

/** Memoized, because the page renders on every keystroke. A failure here spares the editor. */
export const SidePanel = memo(function SidePanel(props: SidePanelProps): JSX.Element {
  const type = useStore(props.session.store, (state) => state.side.type);
  return (
    <LazyPart className="card raft-brief" resetKey={type}>
      <SideContent {...props} />
    </LazyPart>
  );
});
