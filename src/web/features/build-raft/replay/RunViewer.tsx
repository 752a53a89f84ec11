/** Shows a run on a student's code, recorded or live: cluster, logs, events and timeline. */

import { useCallback, useMemo, useRef, type JSX, type ReactNode } from 'react';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { elementAt } from '#base/assert.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { memberViews, newestLeader } from '#web/features/build-raft/replay/drawing/member-views.ts';
import type { ClusterRecord, RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import { EventInspector } from '#web/features/build-raft/replay/events/EventInspector.tsx';
import { EventList } from '#web/features/build-raft/replay/events/EventList.tsx';
import { RunCluster } from '#web/features/build-raft/replay/RunCluster.tsx';
import { RunLog } from '#web/features/build-raft/replay/RunLog.tsx';
import { RunTimeline } from '#web/features/build-raft/replay/RunTimeline.tsx';
import { usePlayback, type LiveHead } from '#web/features/build-raft/replay/use-playback.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { Blame } from '#protocol/build-raft/trace.ts';
import { useLineMarks, type OnMarks } from '#web/features/build-raft/replay/use-line-marks.ts';
import '#web/features/build-raft/replay/run-viewer.css';

/** The parts that only a live cluster has. */
interface LiveParts {
  /** Undefined once the run has ended. */
  readonly head: LiveHead | undefined;
  readonly partition: Frame['partition'];
  readonly marks: readonly TimelineItem[];
  readonly toolbar: ReactNode;
  readonly renderControls: (scene: ClusterViewScene) => ReactNode;
}

interface RunViewerProps {
  /** Must have at least one event. */
  readonly index: RunIndex;
  /** The violation with which the run ends. */
  readonly violation: Violation | undefined;
  /** The ID of the event to show. Undefined shows the end of the run. */
  readonly selectedEvent: number | undefined;
  /** Each new value starts playback from the selected event. */
  readonly playedAt?: number | undefined;
  readonly onSelectEvent: (id: number) => void;
  readonly onMarks: OnMarks;
  readonly blame?: Blame | undefined;
  readonly isOutdated?: boolean;
  readonly live?: LiveParts;
}

const NONE: readonly never[] = [];

const useMemberViews = (record: ClusterRecord): Frame['members'] =>
  useMemo(() => memberViews(record), [record]);

interface RunHeadlineProps {
  readonly members: readonly MemberView[];
  readonly violation: Violation | undefined;
}

/** One sentence about the cluster: the violation, or else its leader. */
function RunHeadline({ members, violation }: RunHeadlineProps): JSX.Element {
  const { headline } = useMessages(englishRunViewer);
  const catalog = useMessages(englishExplanations);
  if (violation !== undefined) {
    const { lead, alarm } = explainViolation(violation, catalog).headline;
    return (
      <p className="run-headline">
        {lead}
        <strong>{alarm}</strong>
      </p>
    );
  }
  const leader = newestLeader(members);
  const [candidate] = members
    .filter(({ role }) => role === 'candidate')
    .toSorted((a, b) => b.term - a.term);
  const leaderless =
    candidate === undefined ? headline.none : headline.candidate(candidate.name, candidate.term);
  return (
    <p className="run-headline">
      {leader === undefined ? leaderless : headline.leader(leader.name, leader.term)}
    </p>
  );
}

export function RunViewer(props: RunViewerProps): JSX.Element {
  const { index, violation, selectedEvent, playedAt, onSelectEvent, onMarks, live } = props;
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const { events } = index;
  const last = events.length - 1;
  const position = index.positions.get(selectedEvent ?? -1) ?? last;
  const event = elementAt(events, position);
  const view = useRef<HTMLDivElement>(null);
  const onPosition = useCallback(
    (at: number) => onSelectEvent(elementAt(events, at).id),
    [events, onSelectEvent],
  );
  const playback = usePlayback({ events, position, onPosition, playedAt, head: live?.head, view });
  const members = useMemberViews(elementAt(index.records, position));
  const cited = useMemo(() => new Set(violation?.facts.map((fact) => fact.event)), [violation]);
  const end = live?.head?.now ?? elementAt(events, last).at;
  const broken = position === last ? violation : undefined;
  const onLine = useLineMarks(playback.isPlaying ? undefined : event, broken, props.blame, onMarks);
  return (
    <>
      <div ref={view} className="run-viewer">
        <Card as="section" className="run-cluster" aria-label={messages.stage.title}>
          <div className="run-header">
            <RunHeadline members={members} violation={broken} />
            {position < last && (
              <Button variant="link" onClick={() => onPosition(last)}>
                {violation === undefined ? messages.transport.present : text.goToViolation}
              </Button>
            )}
          </div>
          {props.isOutdated === true && <p className="run-outdated">{text.outdated}</p>}
          {live?.toolbar}
          <RunCluster
            index={index}
            playback={playback}
            members={members}
            partition={live?.partition ?? NONE}
            involved={broken?.members ?? NONE}
            renderControls={live?.renderControls}
          />
        </Card>
        {index.hasEntries && <RunLog members={members} involved={violation?.indexes ?? NONE} />}
        <Card as="section" className="run-details" aria-label={text.eventList}>
          <EventList index={index} playback={playback} cited={cited} />
          <EventInspector
            key={event.id}
            index={index}
            position={position}
            problem={broken?.problem}
            onPosition={onPosition}
            onLine={onLine}
          />
        </Card>
      </div>
      <RunTimeline
        index={index}
        playback={playback}
        end={end}
        marks={live?.marks ?? NONE}
        isViolated={violation !== undefined}
        isGrowing={live?.head !== undefined}
      />
    </>
  );
}
