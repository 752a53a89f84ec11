/**
 * Bounding boxes for members, crowns and labels, used to avoid overlaps. Text widths are estimated,
 * since layout is pure geometry and does not measure fonts.
 */

import { round, type Point } from '#web/shared/drawing/point.ts';
import {
  RING_GAP,
  RING_WIDTH,
  type Box,
  type LabelPlace,
  type MemberSlot,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { charactersOf } from '#base/text/shorten.ts';

/** Returns the approximate width of a character in Inter, relative to the font size. */
function characterWidth(character: string): number {
  if (/[\u2e80-\uffef…MW]/u.test(character)) return 1;
  if (/[mw]/u.test(character)) return 0.9;
  if (character === ' ') return 0.3;
  if (/[fijlrtI.,:·!-]/u.test(character)) return 0.38;
  return /[\dA-Z]/u.test(character) ? 0.65 : 0.61;
}

/** The labels of messages are measured on every animation frame. */
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) =>
  characterWidth(String.fromCharCode(code)),
);

/** Estimates the width of a text in pixels. */
export function textWidth(text: string, size: number): number {
  let width = 0;
  for (const character of text)
    width += (ASCII_WIDTHS[character.charCodeAt(0)] ?? characterWidth(character)) * size;
  return width;
}

/** Returns the box of a line of text with its baseline at `at`. */
export function textBox(at: LabelPlace, text: string, size: number): Box {
  const width = textWidth(text, size);
  const left = at.anchor === 'start' ? at.x : at.anchor === 'end' ? at.x - width : at.x - width / 2;
  return { left, top: at.y - 0.8 * size, right: left + width, bottom: at.y + 0.22 * size };
}

/** Returns the width of a monospaced text in pixels. */
export const monoWidth = (text: string, size: number): number =>
  [...text].reduce((sum, character) => sum + (character < '\u2e80' ? 0.6 : 1) * size, 0);

/** Shortens a text with an ellipsis if it is wider than `width` pixels. */
export function truncate(text: string, size: number, width: number, measure = textWidth): string {
  // A rounding error must not shorten a text whose room was made to measure.
  if (measure(text, size) <= width + 1e-6) return text;
  // No character is narrower than a quarter of the font size.
  const kept = charactersOf(text).slice(0, (4 * width) / size);
  const start = (count: number): string => `${kept.slice(0, count).join('')}…`;
  let [fits, most] = [0, kept.length];
  while (fits < most) {
    const middle = Math.ceil((fits + most) / 2);
    if (measure(start(middle), size) > width) most = middle - 1;
    else fits = middle;
  }
  return start(fits);
}

/** Breaks a text after a separator into at most two lines of `width` pixels. */
export function wrap(text: string, size: number, width: number, separator = ' '): string[] {
  const parts = text.split(separator);
  let count = parts.length;
  while (count > 1 && textWidth(parts.slice(0, count).join(separator), size) > width) count--;
  return [parts.slice(0, count), parts.slice(count)]
    .map((line) => truncate(line.join(separator), size, width))
    .filter((line) => line !== '');
}

export const boxAt = (left: number, top: number, width: number, height: number): Box => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});

/** Returns the square around a circle. */
export const discBox = ({ x, y }: Point, radius: number): Box =>
  boxAt(x - radius, y - radius, 2 * radius, 2 * radius);

/** Returns the height of the crown on a disc, in pixels. */
export const crownHeight = (radius: number): number => Math.min(20, Math.round(radius / 2));

/** Returns the box of a member's crown. */
export function crownBox({ place, radius, tilt }: Omit<MemberSlot, 'label'>): Box {
  const size = crownHeight(radius);
  const [distance, angle] = [radius + RING_GAP + size / 2, (tilt * Math.PI) / 180];
  const [x, y] = [place.x + distance * Math.sin(angle), place.y - distance * Math.cos(angle)];
  return boxAt(x - 0.7 * size, y - size / 2, 1.4 * size, size);
}

export const widthOf = ({ left, right }: Box): number => right - left;
export const heightOf = ({ top, bottom }: Box): number => bottom - top;

/** Returns a box as the attributes of an SVG rectangle. */
export const rectOf = (box: Box) => ({
  x: round(box.left),
  y: round(box.top),
  width: round(widthOf(box)),
  height: round(heightOf(box)),
});

/** Returns a box that is larger by `x` pixels at the sides, and by `y` at the top and bottom. */
export const grow = (box: Box, x: number, y = x): Box =>
  boxAt(box.left - x, box.top - y, widthOf(box) + 2 * x, heightOf(box) + 2 * y);

export const shift = (box: Box, { x, y }: Point): Box =>
  boxAt(box.left + x, box.top + y, widthOf(box), heightOf(box));

export const contains = (outer: Box, box: Box): boolean =>
  box.left >= outer.left &&
  box.top >= outer.top &&
  box.right <= outer.right &&
  box.bottom <= outer.bottom;

export const clamp = (value: number, least: number, most: number): number =>
  Math.max(least, Math.min(value, most));

export const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Returns whether a box intersects a circle. */
export function touchesDisc(box: Box, centre: Point, radius: number): boolean {
  const x = Math.min(Math.max(centre.x, box.left), box.right);
  const y = Math.min(Math.max(centre.y, box.top), box.bottom);
  return (centre.x - x) ** 2 + (centre.y - y) ** 2 < radius ** 2;
}

/** A view and the parts of it that are taken. */
export interface Space {
  readonly width: number;
  readonly height: number;
  readonly discs: readonly Pick<MemberSlot, 'place' | 'radius'>[];
  readonly boxes: readonly Box[];
}

/** Returns whether a box is inside the view and overlaps nothing. */
export const isFree = (box: Box, { width, height, discs, boxes }: Space): boolean =>
  box.left >= 0 &&
  box.top >= 0 &&
  box.right <= width &&
  box.bottom <= height &&
  !boxes.some((other) => overlap(box, other)) &&
  !discs.some(({ place, radius }) => touchesDisc(box, place, radius + RING_WIDTH));

/** Returns the space that is left after adding some boxes. */
export const occupy = (space: Space, boxes: readonly Box[]): Space => ({
  ...space,
  boxes: [...space.boxes, ...boxes],
});

/** Returns the boxes of a label's text and button. */
export const labelBoxes = ({ box, button }: MemberSlot['label']): readonly Box[] =>
  button === undefined ? [box] : [box, button];

/** Returns the boxes that a member needs around its disc. */
export const slotBoxes = (slot: MemberSlot): readonly Box[] => [
  ...labelBoxes(slot.label),
  crownBox(slot),
];

/** Returns the point of a box that is closest to a given point. */
export const nearestIn = ({ left, top, right, bottom }: Box, { x, y }: Point): Point => ({
  x: clamp(x, left, right),
  y: clamp(y, top, bottom),
});

/** Directions in degrees, clockwise from the right. The straight ones are preferred. */
const AROUND = [0, 180, 270, 90, 345, 195, 15, 165, 320, 220, 40, 140, 290, 250, 70, 110];

/** Returns boxes of one size in all directions from a point, each at least `distance` away. */
export const boxesAround = (
  { x, y }: Point,
  distance: number,
  { width, height }: { readonly width: number; readonly height: number },
): readonly Box[] =>
  AROUND.map((degrees) => {
    const [dx, dy] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
    const start = (part: number, length: number): number =>
      part * (distance + 1) + ((clamp(2 * part, -1, 1) - 1) * length) / 2;
    return boxAt(
      Math.round(x + start(dx, width)),
      Math.round(y + start(dy, height)),
      width,
      height,
    );
  });
