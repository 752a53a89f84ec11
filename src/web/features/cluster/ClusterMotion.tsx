/** Paints the election timers, disk writes and messages of a running cluster over its drawing. */

import { useEffect, type JSX, type RefObject } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import { memberIn } from '#web/features/cluster/ClusterViewParts.tsx';
import { drawingClass } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import {
  timerShape,
  type ClusterViewScene,
  type MemberLook,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  contains,
  discBox,
  grow,
  rectOf,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { FlightHandle } from '#web/features/cluster/drawing/flight/FlightLayer.tsx';
import { CARD_RADIUS } from '#web/features/cluster/drawing/flight/TallyMeter.tsx';
import { memberClass, RingMarks, TimerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { MotionCanvas } from '#web/shared/canvas/MotionCanvas.tsx';
import type { Shape } from '#web/shared/canvas/picture.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import { pointOn } from '#web/shared/hooks/pointer-position.ts';
import type { MotionControls } from '#web/shared/hooks/use-motion.ts';

/** The distance from a message at which the pointer is about to reach it, in px. */
const REACH = 24;
/** How long the pointer still counts as near. A tap's click comes after the finger has left. */
const LINGER_MILLIS = 1000;

interface ClusterMotionProps extends MotionControls {
  readonly scene: ClusterViewScene;
  readonly svg: SVGSVGElement | null;
  readonly flights: RefObject<FlightHandle | null>;
  /** Reports whether the pointer is near a message. The drawing must then let it be clicked. */
  readonly onPointing: (isPointing: boolean) => void;
}

function useWatchPointer({ svg, flights, onPointing }: ClusterMotionProps): void {
  const { ticker } = usePage();
  useEffect(() => {
    if (svg === null) return undefined;
    let pointer: Point | undefined;
    let timer: number | undefined;
    const check = (): void => {
      if (pointer === undefined) return;
      const tip = discBox(pointer, 0);
      if (!flights.current?.shown().some((each) => contains(grow(each, REACH), tip))) return;
      onPointing(true);
      window.clearTimeout(timer);
      timer = window.setTimeout(() => onPointing(false), LINGER_MILLIS);
    };
    const follow = (event: PointerEvent): void => {
      pointer = event.type === 'pointerleave' ? undefined : pointOn(event, svg);
      check();
    };
    const controller = new AbortController();
    for (const type of ['pointerdown', 'pointermove', 'pointerleave'] as const)
      svg.addEventListener(type, follow, { signal: controller.signal });
    const leave = ticker.beforePaint(check);
    return () => {
      controller.abort();
      leave();
      window.clearTimeout(timer);
      onPointing(false);
    };
  }, [svg, flights, onPointing, ticker]);
}

interface RingProps {
  readonly shape: MemberShape;
  readonly member: MemberView | undefined;
  readonly look: MemberLook;
  readonly now: number;
}

function Ring({ shape, member, look, now }: RingProps): JSX.Element | undefined {
  if (member === undefined) return undefined;
  const timer = timerShape(member.timer);
  return (
    <g className={memberClass(shape)} transform={`translate(${shape.place.x} ${shape.place.y})`}>
      {timer && <TimerArc timer={timer} radius={shape.radius} now={now} />}
      <RingMarks shape={{ ...shape, member }} look={look} />
    </g>
  );
}

export function ClusterMotion(props: ClusterMotionProps): JSX.Element {
  const { scene, flights, isActive, onPainted } = props;
  const { store } = usePage().playground;
  useWatchPointer(props);
  const draw = (now: number): JSX.Element => {
    const { frame } = store.getState();
    return (
      <svg className={drawingClass(scene)}>
        {scene.members.map((shape) => (
          <Ring
            key={shape.member.name}
            member={memberIn(frame, shape.member)}
            {...{ shape, now }}
            look={scene.look}
          />
        ))}
        {frame && flights.current?.draw(frame, now)}
      </svg>
    );
  };
  const holes = (): readonly Shape[] =>
    (flights.current?.cards ?? []).map((box) => {
      const { x, y, width, height } = rectOf(box);
      return ['rect', x, y, width, height, CARD_RADIUS];
    });
  const area = { left: 0, top: 0, width: scene.width, height: scene.height };
  return <MotionCanvas {...{ area, draw, holes, isActive, onPainted }} zoom={scene.scale} />;
}
