/** The cluster view of a run on a student's code, made of the playground's drawings. */

import { createContext, use, useMemo, type JSX, type ReactNode } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import {
  clientViews,
  tallyViews,
  toMicros,
} from '#web/features/build-raft/replay/drawing/member-views.ts';
import { flightsAt, messageViews } from '#web/features/build-raft/replay/drawing/message-views.ts';
import type { RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import type { Playback } from '#web/features/build-raft/replay/use-playback.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { FlightLayer } from '#web/features/cluster/drawing/flight/FlightLayer.tsx';
import { minClusterViewHeight } from '#web/features/cluster/drawing/ring-layout.ts';
import { memberLabel } from '#i18n/member-status.ts';
import { storageNotes } from '#web/features/build-raft/replay/events/describe-storage.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { TOUCH } from '#web/shared/styles/breakpoints.ts';
import { useGlide } from '#web/features/cluster/use-glide.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { ClusterDrawing, type PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { drawnClients, USUAL_DETAILS } from '#web/features/cluster/drawing/cluster-data.ts';
import { MemberAlert } from '#web/features/cluster/drawing/MemberDrawing.tsx';

interface RunClusterProps {
  readonly index: RunIndex;
  readonly playback: Playback;
  readonly members: readonly MemberView[];
  readonly partition: Frame['partition'];
  /** The members involved in the violation. */
  readonly involved: readonly string[];
  /** Returns the controls that go on top of the drawing, or below it. */
  readonly renderControls: ((scene: ClusterViewScene) => ReactNode) | undefined;
}

interface LayerProps extends Pick<RunClusterProps, 'index' | 'playback' | 'members' | 'partition'> {
  readonly scene: ClusterViewScene;
}

function Messages({ scene, index, playback, members, partition }: LayerProps): JSX.Element {
  const messages = useMessages();
  const { position, now, isPlaying } = playback;
  const still = useMedia('(prefers-reduced-motion: reduce)');
  const flights = useMemo(() => flightsAt(index, position), [index, position]);
  const tallies = useMemo(() => tallyViews(members, partition), [members, partition]);
  return (
    <FlightLayer
      {...{ scene, tallies, still }}
      words={messages}
      now={toMicros(now)}
      messages={messageViews(index, flights, now)}
      rate={isPlaying ? 0 : undefined}
      emphasisOf={(id) => (!isPlaying && flights[id]?.received === position ? 'selected' : 'none')}
    />
  );
}

/** The member on which the selected event happened, and those involved in the violation. */
const Marked = createContext<{ acting: string | false; involved: readonly string[] }>({
  acting: false,
  involved: [],
});

function Member({ shape: { member, radius }, children }: PartProps<MemberShape>): JSX.Element {
  const messages = useMessages();
  const { involved } = useMessages(englishRunViewer);
  const marked = use(Marked);
  const isInvolved = marked.involved.includes(member.name);
  const description = [memberLabel(member, messages), ...(isInvolved ? [involved] : [])];
  return (
    <g role="img" aria-label={messages.clauses(description)}>
      {(isInvolved || marked.acting === member.name) && (
        <circle className={isInvolved ? 'run-involved' : 'run-acting'} r={radius + 10} />
      )}
      {children}
      {isInvolved && <MemberAlert radius={radius} />}
    </g>
  );
}

const PARTS = { Member };

export function RunCluster(props: RunClusterProps): JSX.Element {
  const { index, playback, members, partition, involved, renderControls } = props;
  const { position, now, isPlaying } = playback;
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const [ref, { width, height }] = useSize<HTMLDivElement>();
  const touch = useMedia(TOUCH);
  const hasControls = renderControls !== undefined;
  const settled = useMemo(() => {
    if (width === 0) return undefined;
    const clients = clientViews(index.clients, elementAt(index.records, position));
    const data = {
      members,
      clients: drawnClients({ members, clients }, messages),
      notes: storageNotes(index, position, text),
      links: [],
      partition,
    };
    return clusterViewScene(data, {
      width,
      height,
      touch,
      messages,
      details: hasControls ? [...USUAL_DETAILS, 'buttons'] : USUAL_DETAILS,
      noteLines: elementAt(index.records, position).members.some(({ disk }) => disk !== undefined)
        ? 1
        : 0,
      // A student's minority may well commit.
      hidesVerdict: true,
    });
  }, [index, position, members, partition, width, height, touch, hasControls, messages, text]);
  const scene = useGlide(settled);
  const event = elementAt(index.events, position);
  const acting = !isPlaying && (event.type === 'handler' || event.type === 'crash') && event.member;
  const marked = useMemo(() => ({ acting, involved }), [acting, involved]);
  return (
    <div className="run-ring">
      <div
        ref={ref}
        className="cluster-view-place"
        style={{ minHeight: minClusterViewHeight(members.length, width) }}
      >
        {scene !== undefined && (
          <Marked value={marked}>
            <ClusterDrawing
              scene={scene}
              parts={PARTS}
              now={toMicros(now)}
              className="cluster-view-drawing"
              role="group"
              aria-label={messages.stage.ring}
            >
              <Messages {...{ scene, index, playback, members, partition }} />
            </ClusterDrawing>
          </Marked>
        )}
      </div>
      {scene !== undefined && renderControls?.(scene)}
    </div>
  );
}
