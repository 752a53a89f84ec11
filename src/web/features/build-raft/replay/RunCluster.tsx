/** The cluster view of a run on a student's code, made of the playground's drawings. */

import { useMemo, type JSX, type ReactNode } from 'react';
import { elementAt } from '#base/assert.ts';
import { isDown } from '#base/process-status.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { clientViews, toMicros } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { flightsAt, messageViews } from '#web/features/build-raft/replay/drawing/message-views.ts';
import type { RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import type { Playback } from '#web/features/build-raft/replay/use-playback.ts';
import { ClientDrawing } from '#web/features/cluster/ClientDrawing.tsx';
import { SideShades } from '#web/features/cluster/drawing/shades/SideShades.tsx';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { MemberDrawing } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { MemberLabel } from '#web/features/cluster/drawing/MemberLabel.tsx';
import { labelMessages } from '#web/features/cluster/drawing/message-label.ts';
import { placeMessages } from '#web/features/cluster/drawing/message-place.ts';
import {
  BundleDrawing,
  MessageDrawing,
  MessageLabelDrawing,
} from '#web/features/cluster/drawing/MessageDrawing.tsx';
import { minClusterViewHeight } from '#web/features/cluster/drawing/ring-layout.ts';
import { memberLabel, memberRole } from '#i18n/member-status.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { TOUCH } from '#web/shared/styles/breakpoints.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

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

interface LayerProps extends Pick<RunClusterProps, 'index' | 'playback'> {
  readonly scene: ClusterViewScene;
}

function Links({ scene }: Pick<LayerProps, 'scene'>): JSX.Element {
  const messages = useMessages();
  return (
    <g aria-hidden>
      <SideShades shades={scene.shades} />
      {scene.links.map(({ from, to, a, b, severed, idle }) => (
        <line
          key={from + to}
          className={`link${severed ? ' link-severed' : ''}${idle ? ' link-idle' : ''}`}
          x1={a.x}
          y1={a.y}
          x2={b.x}
          y2={b.y}
        />
      ))}
      {scene.cuts.map(({ path, label }) => (
        <g key={path} className="cut">
          {/* A nested svg clips the curve, which can end outside the drawing. */}
          <svg>
            <path d={path} />
          </svg>
          {label !== undefined && (
            <text x={label.x} y={label.y} textAnchor={label.anchor}>
              {messages.stage.cut}
            </text>
          )}
        </g>
      ))}
    </g>
  );
}

function Messages({ scene, index, playback }: LayerProps): JSX.Element {
  const messages = useMessages();
  const { position, now, isPlaying } = playback;
  const options = { still: useMedia('(prefers-reduced-motion: reduce)') };
  const flights = useMemo(() => flightsAt(index, position), [index, position]);
  const views = messageViews(index, flights, now);
  const seen = { messages: views, crowd: [] };
  const { shapes, bundles } = placeMessages(scene, seen, toMicros(now), options);
  const pace = isPlaying ? { rate: 0 } : { pausedAt: toMicros(now) };
  return (
    <g className="messages" aria-hidden>
      {labelMessages(scene, views, pace, messages, options).map((label) => (
        <MessageLabelDrawing key={label.id} label={label} />
      ))}
      {bundles.map((bundle) => (
        <BundleDrawing
          key={bundle.key}
          bundle={bundle}
          label={messages.stage.bundle(bundle.count, bundle.from, bundle.to)}
        />
      ))}
      {shapes.map((shape) => {
        const { id, from, to, kind, name = messages.kinds[kind] } = shape.message;
        const isReceived = !isPlaying && flights[id]?.received === position;
        return (
          <MessageDrawing
            key={id}
            shape={shape}
            label={messages.stage.message(name, from, to)}
            emphasis={isReceived ? 'selected' : 'none'}
          />
        );
      })}
    </g>
  );
}

interface MemberProps extends Pick<LayerProps, 'scene'> {
  readonly shape: MemberShape;
  readonly now: number;
  /** Whether the selected event happened on this member. */
  readonly isActing: boolean;
  readonly isInvolved: boolean;
}

function Member({ scene, shape, now, isActing, isInvolved }: MemberProps): JSX.Element {
  const messages = useMessages();
  const { involved } = useMessages(englishRunViewer);
  const { member, place, radius, label } = shape;
  const description = [memberLabel(member, messages), ...(isInvolved ? [involved] : [])];
  return (
    <g role="img" aria-label={messages.clauses(description)}>
      <g transform={`translate(${place.x} ${place.y})`}>
        {(isInvolved || isActing) && (
          <circle className={isInvolved ? 'run-involved' : 'run-acting'} r={radius + 13} />
        )}
        <MemberDrawing shape={shape} termWord={messages.stage.term} now={toMicros(now)} />
        {isInvolved && (
          <g className="member-alert" transform={`translate(${-radius} ${radius * 0.7})`}>
            <circle r={7} />
            <path d="M0 -4.5V1M0 2.5V4.5" />
          </g>
        )}
      </g>
      <MemberLabel
        ring={scene.ring}
        label={label}
        name={member.name}
        role={memberRole(member, messages)}
        isDown={isDown(member)}
        indexes={messages.stage.indexes(member.lastIndex, member.commit)}
        warnings=""
      />
    </g>
  );
}

export function RunCluster(props: RunClusterProps): JSX.Element {
  const { index, playback, members, partition, involved, renderControls } = props;
  const { position, now, isPlaying } = playback;
  const messages = useMessages();
  const [ref, { width, height }] = useSize<HTMLDivElement>();
  const touch = useMedia(TOUCH);
  const cutLabel = messages.stage.cut;
  const scene = useMemo(() => {
    if (width === 0) return undefined;
    const clients = clientViews(index.clients, elementAt(index.records, position));
    const frame = { members, clients, links: [], partition };
    return clusterViewScene(frame, width, height, { touch, cutLabel });
  }, [index, position, members, partition, width, height, touch, cutLabel]);
  const event = elementAt(index.events, position);
  const acting = !isPlaying && (event.type === 'handler' || event.type === 'crash') && event.member;
  return (
    <div className="run-ring">
      <div
        ref={ref}
        className="cluster-view-place"
        style={{ minHeight: minClusterViewHeight(members.length, width) }}
      >
        {scene !== undefined && (
          <svg
            className="cluster-view-drawing"
            width={width}
            height={height}
            role="group"
            aria-label={messages.stage.ring}
          >
            <Links scene={scene} />
            {scene.clients.map((shape) => (
              <ClientDrawing key={shape.name} shape={shape} name={shape.name} />
            ))}
            {scene.members.map((shape) => {
              const { name } = shape.member;
              return (
                <Member
                  key={name}
                  scene={scene}
                  shape={shape}
                  now={now}
                  isActing={name === acting}
                  isInvolved={involved.includes(name)}
                />
              );
            })}
            <Messages scene={scene} index={index} playback={playback} />
          </svg>
        )}
      </div>
      {scene !== undefined && renderControls?.(scene)}
    </div>
  );
}
