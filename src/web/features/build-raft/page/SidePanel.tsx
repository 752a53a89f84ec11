/** The view beside the editor: the step's brief, the replay of a failure or a live cluster. */

import { memo, useMemo, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { RunViewer } from '#web/features/build-raft/replay/RunViewer.tsx';
import { indexRun } from '#web/features/build-raft/replay/drawing/run-index.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { LiveCluster } from '#web/features/build-raft/live/LiveCluster.tsx';
import { optionsOf } from '#web/features/build-raft/saved/saved-work.ts';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { StepBrief } from '#web/features/build-raft/steps/StepBrief.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { OnMarks } from '#web/features/build-raft/replay/use-line-marks.ts';

interface SidePanelProps {
  readonly session: Session;
  readonly onMarks: OnMarks;
}

interface ReplayProps {
  readonly failure: Failure;
  /** Whether the code has changed since this run. */
  readonly isOutdated: boolean;
  /** The ID of the event to show. Undefined shows the violation, which is the last event. */
  readonly selectedEvent: number | undefined;
  /** Each new value starts playback from the selected event. */
  readonly playedAt: number | undefined;
  readonly onSelectEvent: (id: number) => void;
  readonly onMarks: OnMarks;
}

/**
 * Renders two siblings for the page's grid: `.run-viewer` in the area `viewer`, which fills the
 * height that it is given, and `.run-timeline` in the area `timeline`.
 */
function Replay({ failure, ...selection }: ReplayProps): JSX.Element {
  const index = useMemo(() => indexRun(failure.run), [failure.run]);
  return (
    <RunViewer index={index} violation={failure.violation} blame={failure.blame} {...selection} />
  );
}

function SideContent({ session, onMarks }: SidePanelProps): JSX.Element {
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
          <h2>{step === 'disk' ? steps.names.disk : steps.heading(step, steps.names[step])}</h2>
          <StepBrief step={step} onStage={session.selectStep} />
        </Card>
      );
    case 'live':
      return (
        <LiveCluster
          key={side.startedAt}
          source={side.code}
          {...optionsOf(side.step)}
          onMarks={onMarks}
        />
      );
    case 'replay':
      return (
        <Replay
          failure={side.failure}
          isOutdated={isOutdated}
          selectedEvent={side.event}
          playedAt={side.playedAt}
          onSelectEvent={(event) => session.show({ ...side, event, playedAt: undefined })}
          onMarks={onMarks}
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
