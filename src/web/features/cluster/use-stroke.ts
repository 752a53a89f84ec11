/**
 * Handles drawing on the cluster view, where a line through the ring or around members partitions
 * the network.
 */

import { drag, select, type D3DragEvent } from 'd3';
import { useEffect, useRef, useState } from 'react';
import { linkLine, partitionLine } from '#web/store/command-lines.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { readStroke, type StrokeMeaning } from '#web/features/cluster/drawing/stroke.ts';
import { useActions, usePage } from '#web/shared/hooks/playground-context.ts';
import { patchScreenCtm } from '#web/shared/hooks/pointer-position.ts';

/** Maximum points per stroke. More detail is unnecessary. */
const POINTS_MAX = 400;
/** Minimum distance between points, in pixels. */
const POINT_STEP = 4;

export interface Stroke {
  readonly points: readonly Point[];
  readonly meaning: StrokeMeaning;
}

interface StrokeEvent extends D3DragEvent<SVGSVGElement, unknown, unknown> {
  readonly sourceEvent: Event;
}

/**
 * Returns the stroke that is being drawn on `svg`. Touch draws only while choosing sides, and
 * scrolls the page otherwise.
 */
export function useStroke(svg: SVGSVGElement | null, scene: ClusterViewScene): Stroke | undefined {
  const { say, letGo } = useActions();
  const { store } = usePage().playground;
  const [stroke, setStroke] = useState<Stroke>();
  const latest = useRef(scene);
  useEffect(() => {
    latest.current = scene;
  });
  useEffect(() => {
    if (svg === null) return undefined;
    const isChoosing = (): boolean => store.getState().choosing !== undefined;
    const canStart = (event: Event): boolean =>
      latest.current.members.length > 1 &&
      event.target instanceof Element &&
      event.target.closest('[data-hit]') === null &&
      (event instanceof MouseEvent ? event.button === 0 && !event.ctrlKey : isChoosing());
    const apply = (meaning: StrokeMeaning): void => {
      if (meaning.type === 'nothing') return;
      if (isChoosing()) letGo();
      const names = latest.current.members.map(({ member }) => member.name);
      if (meaning.type === 'partition') say(partitionLine(meaning.sides[0], names));
      else say(...meaning.links.map(({ from, to }) => linkLine(from, to, 'both', '--cut')));
    };
    const follow = (start: StrokeEvent): void => {
      // Only the first finger draws.
      if (start.active > 0) return;
      let last: Point = { x: start.x, y: start.y };
      const points = [last];
      start.on('drag', ({ x, y, identifier }: StrokeEvent) => {
        if (identifier !== start.identifier || points.length >= POINTS_MAX) return;
        if (Math.hypot(x - last.x, y - last.y) < POINT_STEP) return;
        last = { x, y };
        points.push(last);
        setStroke({ points: [...points], meaning: readStroke(latest.current, points) });
      });
      start.on('end', ({ sourceEvent }: StrokeEvent) => {
        setStroke(undefined);
        if (sourceEvent.type !== 'touchcancel') apply(readStroke(latest.current, points));
      });
    };
    patchScreenCtm(svg);
    const behavior = drag<SVGSVGElement, unknown>()
      .container(svg)
      .touchable(true)
      .filter(canStart)
      .on('start', follow);
    // d3 disables touch scrolling, but the stylesheet does that only while choosing sides.
    const element = select(svg).call(behavior).style('touch-action', null);
    return () => {
      element.on('.drag', null);
    };
  }, [svg, store, say, letGo]);
  return stroke;
}
