/** Places the clients in the room that the members leave, and fits their texts. */

import { range, sort } from 'd3';
import { rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import type { DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import {
  boxAt,
  clamp,
  grow,
  heightOf,
  isFree,
  monoWidth,
  occupy,
  textWidth,
  truncate,
  widthOf,
  wrap,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  type Box,
  type MemberDisc,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type { Fonts, TextLine } from '#web/features/cluster/drawing/member-label.ts';

export interface ClientShape extends DrawnClient {
  /** The bounds of the figure and its text. */
  readonly box: Box;
  /** The point on the box where messages start and end. */
  readonly place: Point;
  readonly lines: readonly TextLine[];
  /** The corners of the line to its member. Empty if it has none. */
  readonly link: readonly Point[];
  /** Set during a glide, while the client would cover something. */
  readonly isHidden?: boolean;
  /** During a glide, the shape at its destination. */
  readonly settled?: ClientShape;
}

/** The width of the figure, with the gap beside it, in pixels. */
const FIGURE = 28;
/** Space between a link and a member that it passes, in pixels. */
const CLEARANCE = 18;

/** Returns the room for a client's name, request and outcome in a region of some width. */
export const clientSize = ({ name, line }: Fonts, room: number) => ({
  width: room < 600 ? 112 : 160,
  height: name + 2 * line + 6,
});

/**
 * Returns boxes for as many of `count` clients as fit along the sides of an area.
 * @param reserved the boxes that the layout has kept free for the first clients
 */
export function clientBoxes(
  count: number,
  area: Box,
  reserved: readonly Box[],
  space: Space,
  fonts: Fonts,
): readonly Box[] {
  const { width, height } = clientSize(fonts, widthOf(area));
  const boxes = reserved.slice(0, count);
  const fits = (box: Box, own?: Box): boolean =>
    box.left >= area.left &&
    box.right <= area.right &&
    isFree(
      box,
      occupy(
        space,
        boxes.filter((each) => each !== own).map((each) => grow(each, 3)),
      ),
    );
  for (const top of range(area.top, area.bottom - height, 10))
    for (const left of [area.left, area.right - width]) {
      const box = boxAt(left, top, width, height);
      if (boxes.length < count && fits(box)) boxes.push(box);
    }
  // Long requests and errors use the room beside their box.
  for (const [at, box] of boxes.entries())
    boxes[at] =
      range(260, width, -6)
        .map((wider) =>
          box.right === area.right
            ? { ...box, left: box.right - Math.min(wider, 160) }
            : { ...box, right: box.left + wider },
        )
        .find((each) => fits(each, box)) ?? box;
  return boxes;
}

/** Returns the points beside each disc that is in the way of a straight link, in order. */
export function detours(from: Point, to: Point, discs: Space['discs']): readonly Point[] {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const unit = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const along = ({ x, y }: Point): number => (x - from.x) * unit.x + (y - from.y) * unit.y;
  return sort(discs, ({ place }) => along(place)).flatMap(({ place, radius }) => {
    const across = (place.y - from.y) * unit.x - (place.x - from.x) * unit.y;
    const isInTheWay = along(place) > 0 && along(place) < length && Math.abs(across) < radius + 4;
    const offset = (across < 0 ? -1 : 1) * (radius + CLEARANCE);
    return isInTheWay ? [{ x: place.x + offset * unit.y, y: place.y - offset * unit.x }] : [];
  });
}

function clientLines(
  { title, request, result, state }: DrawnClient,
  slot: Box,
  fonts: Fonts,
): readonly TextLine[] {
  const outcome = result === undefined ? '' : `${state === 'idle' ? '→ ' : ''}${result}`;
  const mono = fonts.line - 1;
  const beside = widthOf(slot) - FIGURE;
  // The last line is below the figure, so it can start further left. A long error needs two lines.
  const isLong = state === 'failed' && textWidth(outcome, fonts.line) > widthOf(slot);
  // Proportional type fits more of a long request.
  const isWide = monoWidth(request ?? '', mono) > beside;
  const [head = ''] = wrap(outcome, fonts.line, beside);
  const rows: readonly (readonly [kind: string, text: string, size: number])[] = [
    ['client-name', title, fonts.name],
    isLong
      ? ['client-result', head, fonts.line]
      : [`client-activity${isWide ? ' client-narrow' : ''}`, request ?? '', mono],
    [
      'client-result',
      isLong ? outcome.slice(head.replace(/…$/, '').length).trim() : outcome,
      fonts.line,
    ],
  ];
  return rows
    .filter(([, text]) => text !== '')
    .map(([kind, whole, size], at, { length }) => {
      const measure = kind === 'client-activity' ? monoWidth : textWidth;
      const indent = at === 2 && measure(whole, size) > beside ? 0 : FIGURE;
      const text = truncate(whole, size, widthOf(slot) - indent, measure);
      const y = slot.top + fonts.name - 2 + (length === 1 ? 7 : at * (fonts.line + 2));
      return { kind, text, size, x: slot.left + indent, y, width: Math.floor(measure(text, size)) };
    });
}

/** Returns the corners of the line from a client at `place` to the member that it calls. */
export function clientLink(
  client: DrawnClient,
  place: Point,
  members: readonly MemberDisc[],
): readonly Point[] {
  const target = members.find(({ member }) => member.name === client.member);
  if (target === undefined || client.request === undefined) return [];
  const via = detours(
    place,
    target.place,
    members.filter((each) => each !== target),
  );
  const end = towards(target.place, via.at(-1) ?? place, target.radius + RING_GAP);
  return [place, ...via, end].map(rounded);
}

export function clientShape(
  client: DrawnClient,
  slot: Box,
  members: readonly MemberDisc[],
  fonts: Fonts,
): ClientShape {
  const lines = clientLines(client, slot, fonts);
  const right = Math.max(slot.left + FIGURE, ...lines.map(({ x, width }) => x + width));
  const box = { ...slot, right, bottom: slot.top + (lines.length > 1 ? heightOf(slot) : 30) };
  const target = members.find(({ member }) => member.name === client.member);
  const aim = (target ?? members[0])?.place ?? { x: right, y: box.top };
  // A link that leaves downward starts near the figure, because the last line can be short.
  const isSteep = aim.y - box.bottom > Math.abs(aim.x - right);
  const place = {
    x: clamp(aim.x, box.left - 3, isSteep ? Math.min(right, box.left + 2 * FIGURE) : right + 3),
    y: clamp(aim.y, box.top, box.bottom),
  };
  return { ...client, box, place, lines, link: clientLink(client, place, members) };
}
