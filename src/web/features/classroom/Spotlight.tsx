/**
 * Dims the page except for one member or log entry. It finds them by the attributes of their
 * drawings, so it works in every layout, and lets clicks through.
 */

import { useEffect, useLayoutEffect, useRef, type JSX } from 'react';
import { englishClassroom } from '#i18n/en/classroom.ts';
import { TEXT_FIELD } from '#web/shared/commands/field-keys.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import '#web/features/classroom/classroom.css';

const DIRECTIONS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};
/** Makes an arrow key prefer targets in the same row or column. */
const SIDEWAYS_COST = 3;

const targets = (): readonly SVGElement[] => [
  ...document.querySelectorAll<SVGElement>('main :is([data-member], [data-entry])'),
];

function isInView(target: Element): boolean {
  const { width, left, right } = boxInWindow(target);
  return width > 0 && right > 0 && left < innerWidth;
}

/** Identifies a target across redraws. An entry keeps the light when it is overwritten. */
const idOf = ({ dataset }: SVGElement): string | undefined =>
  dataset['member'] ?? dataset['entry']?.replace(/ \d+$/, '');

function centerOf(target: Element): Point {
  const { left, top, width, height } = boxInWindow(target.querySelector('.disc') ?? target);
  return { x: left + width / 2, y: top + height / 2 };
}

/** Returns the ID of the target nearest to a point, optionally in one direction only. */
function nearest(from: Point, direction?: Point): string | undefined {
  const candidates = targets().flatMap((target) => {
    if (!isInView(target)) return [];
    const center = centerOf(target);
    const [x, y] = [center.x - from.x, center.y - from.y];
    if (direction === undefined) return { target, cost: Math.hypot(x, y) };
    const ahead = x * direction.x + y * direction.y;
    const aside = Math.abs(x * direction.y - y * direction.x);
    return ahead > 4 ? { target, cost: ahead + SIDEWAYS_COST * aside } : [];
  });
  const [best] = candidates.toSorted((a, b) => a.cost - b.cost);
  return best && idOf(best.target);
}

const find = (id: string | undefined): SVGElement | undefined =>
  targets().find((target) => idOf(target) === id && isInView(target));

export function Spotlight(): JSX.Element {
  const messages = useMessages(englishClassroom);
  const { store, actions } = usePage().playground;
  const light = useRef<HTMLDivElement>(null);
  const id = useAppState((state) => state.spotlit);
  useLayoutEffect(() => {
    const onPointer = ({ clientX: x, clientY: y }: PointerEvent): void =>
      actions.moveSpotlight(nearest({ x, y }));
    // Escape is left to `useKeyboard`, which lets a pop-up close first.
    const onKey = (event: KeyboardEvent): void => {
      const { key, target } = event;
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      if (target instanceof Element && target.closest(`${TEXT_FIELD}, dialog, [role="menu"]`))
        return;
      const direction = DIRECTIONS[key];
      if (/^[1-9]$/.test(key))
        actions.moveSpotlight(store.getState().frame?.members[Number(key) - 1]?.name);
      else if (direction === undefined) return;
      else {
        const before = store.getState().spotlit;
        const lit = find(before);
        actions.moveSpotlight(
          (lit ? nearest(centerOf(lit), direction) : nearest({ x: 0, y: 0 })) ?? before,
        );
      }
      event.preventDefault();
      event.stopPropagation();
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    window.addEventListener('pointermove', onPointer, options);
    window.addEventListener('pointerdown', onPointer, options);
    window.addEventListener('keydown', onKey, options);
    return () => listening.abort();
  }, [store, actions]);
  useEffect(() => {
    let request = 0;
    // Members glide and logs scroll without a render of this component.
    const follow = (): void => {
      const lit = find(id);
      const box = lit && boxInWindow(lit);
      light.current?.toggleAttribute('hidden', box === undefined);
      for (const side of ['left', 'top', 'width', 'height'] as const)
        light.current?.style.setProperty(side, `${box?.[side] ?? 0}px`);
      request = requestAnimationFrame(follow);
    };
    follow();
    return () => cancelAnimationFrame(request);
  }, [id]);
  return (
    <>
      <div ref={light} className="spotlight" data-target={id} />
      <p className="spotlight-hint" role="status">
        {messages.spotlight} <span className="visually-hidden">{id}</span>
      </p>
    </>
  );
}
