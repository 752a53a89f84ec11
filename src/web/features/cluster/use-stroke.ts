/**
 * Handles drawing on the cluster view, where a line through the ring or around members partitions
 * the network.
 */

import { useRef, useState, type PointerEvent } from 'react';
import { linkLine, partitionLine } from '#web/store/command-lines.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { readStroke, type StrokeMeaning } from '#web/features/cluster/drawing/stroke.ts';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';
import { pointOn } from '#web/shared/hooks/pointer-position.ts';

/** Maximum points per stroke. More detail is unnecessary. */
const POINTS_MAX = 400;
/** Minimum distance between points, in pixels. */
const POINT_STEP = 4;

export interface Stroke {
  readonly points: readonly Point[];
  readonly meaning: StrokeMeaning;
}

export interface StrokeHandlers {
  readonly onPointerDown: (event: PointerEvent<SVGSVGElement>) => void;
  readonly onPointerMove: (event: PointerEvent<SVGSVGElement>) => void;
  readonly onPointerUp: (event: PointerEvent<SVGSVGElement>) => void;
  readonly onPointerCancel: () => void;
}

/**
 * Returns the current stroke and its pointer handlers. Touch draws only while choosing sides, and
 * scrolls the page otherwise.
 */
export function useStroke(scene: ClusterViewScene): readonly [Stroke | undefined, StrokeHandlers] {
  const { say, letGo } = useActions();
  const choosing = useAppState((state) => state.choosing !== undefined);
  const points = useRef<Point[] | undefined>(undefined);
  const [stroke, setStroke] = useState<Stroke>();
  const end = (): void => {
    points.current = undefined;
    setStroke(undefined);
  };
  const finish = (): void => {
    const meaning = points.current === undefined ? undefined : readStroke(scene, points.current);
    end();
    if (meaning === undefined || meaning.type === 'nothing') return;
    if (choosing) letGo();
    const names = scene.members.map(({ member }) => member.name);
    if (meaning.type === 'partition') say(partitionLine(meaning.sides[0], names));
    else say(...meaning.links.map(({ from, to }) => linkLine(from, to, 'both', '--cut')));
  };
  return [
    stroke,
    {
      onPointerDown: (event) => {
        const onGround =
          event.target instanceof Element && event.target.closest('[data-hit]') === null;
        if (
          !onGround ||
          event.button !== 0 ||
          scene.members.length < 2 ||
          (event.pointerType === 'touch' && !choosing)
        )
          return;
        event.currentTarget.setPointerCapture(event.pointerId);
        points.current = [pointOn(event, event.currentTarget)];
      },
      onPointerMove: (event) => {
        const drawn = points.current;
        if (drawn === undefined) return;
        const point = pointOn(event, event.currentTarget);
        const last = drawn.at(-1);
        if (last !== undefined && Math.hypot(point.x - last.x, point.y - last.y) < POINT_STEP)
          return;
        if (drawn.length < POINTS_MAX) drawn.push(point);
        setStroke({ points: [...drawn], meaning: readStroke(scene, drawn) });
      },
      onPointerUp: finish,
      onPointerCancel: end,
    },
  ];
}
