/** Links between members. Clicking one opens its menu, and dragging it sideways adds latency. */

import { useRef, useState, type JSX, type PointerEvent } from 'react';
import type { Selection } from '#protocol/selection.ts';
import { linkLine } from '#web/store/command-lines.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import type { LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import { pulledLatency } from '#web/features/cluster/drawing/stroke.ts';
import { useMenu } from '#web/shared/menu/use-menu.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { pointOn } from '#web/shared/hooks/pointer-position.ts';
import type { PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';

/** Drags shorter than this many pixels count as clicks. */
const CLICK = 8;

/** The start and current position of a link drag. */
interface Pull {
  readonly from: Point;
  readonly at: Point;
}

const distanceOf = ({ from, at }: Pull, link: LinkShape): number => {
  const length = Math.max(1, Math.hypot(link.b.x - link.a.x, link.b.y - link.a.y));
  return Math.abs(
    ((at.x - from.x) * (link.b.y - link.a.y) - (at.y - from.y) * (link.b.x - link.a.x)) / length,
  );
};

const isLink = (selection: Selection | undefined, link: LinkShape): boolean =>
  selection?.type === 'link' &&
  ((selection.from === link.from && selection.to === link.to) ||
    (selection.from === link.to && selection.to === link.from));

export function LinkHit({ shape: link, children }: PartProps<LinkShape>): JSX.Element {
  const messages = useMessages();
  const { openMenu, say } = useActions();
  const pointing = useHoverHighlight({ type: 'link', from: link.from, to: link.to });
  const selected = useAppState(
    (state) => isLink(state.selected, link) || isLink(state.pointed, link),
  );
  const menu = useMenu({ type: 'link', from: link.from, to: link.to });
  const [pull, setPull] = useState<Pull>();
  const pressed = useRef<Pull | undefined>(undefined);
  const distance = pull === undefined ? 0 : distanceOf(pull, link);
  const pulled = distance >= CLICK;
  const drawing = (event: PointerEvent<SVGGElement>): Element =>
    event.currentTarget.ownerSVGElement ?? event.currentTarget;
  const finish = (event: PointerEvent<SVGGElement>): void => {
    const from = pressed.current;
    pressed.current = undefined;
    setPull(undefined);
    menu.onPointerUp();
    if (from === undefined) return;
    const moved = distanceOf({ ...from, at: pointOn(event, drawing(event)) }, link);
    if (moved >= CLICK)
      say(linkLine(link.from, link.to, 'both', `--latency ${pulledLatency(moved) / 1000}ms`));
    else openMenu({ type: 'link', from: link.from, to: link.to }, event.clientX, event.clientY);
  };
  return (
    <g
      data-hit="link"
      className={`link-group${selected || pull !== undefined ? ' link-selected' : ''}${pulled ? ' link-pulled' : ''}`}
      onContextMenu={menu.onContextMenu}
      {...pointing}
      onPointerDown={(event) => {
        menu.onPointerDown(event);
        if (event.button !== 0 || event.pointerType === 'touch') return;
        event.currentTarget.setPointerCapture(event.pointerId);
        const at = pointOn(event, drawing(event));
        pressed.current = { from: at, at };
      }}
      onPointerMove={(event) => {
        menu.onPointerMove(event);
        if (pressed.current === undefined) return;
        setPull({ ...pressed.current, at: pointOn(event, drawing(event)) });
      }}
      onPointerUp={finish}
      onPointerCancel={() => {
        pressed.current = undefined;
        setPull(undefined);
        menu.onPointerCancel();
      }}
      onClick={(event) => {
        // Touch cannot drag links, so a tap opens the menu.
        if (
          event.detail > 0 &&
          pressed.current === undefined &&
          matchMedia('(pointer: coarse)').matches
        )
          openMenu({ type: 'link', from: link.from, to: link.to }, event.clientX, event.clientY);
      }}
    >
      <title>
        {messages.controls.menuOf.link(link.from, link.to) +
          (link.note === '' ? '' : `: ${link.note}`)}
      </title>
      {children}
      <line className="link-hit" x1={link.a.x} y1={link.a.y} x2={link.b.x} y2={link.b.y} />
      {pull !== undefined && pulled && (
        <g className="pull">
          <path
            d={`M${link.a.x} ${link.a.y}Q${2 * pull.at.x - (link.a.x + link.b.x) / 2} ${2 * pull.at.y - (link.a.y + link.b.y) / 2} ${link.b.x} ${link.b.y}`}
          />
          <text x={pull.at.x} y={pull.at.y - 12}>
            {messages.controls.stroke.latency(pulledLatency(distance))}
          </text>
        </g>
      )}
    </g>
  );
}
