/**
 * Bounding boxes for members, crowns and labels, used to avoid overlaps. Text widths are estimated,
 * since layout is pure geometry and does not measure fonts.
 */

import type { Point } from '#web/shared/drawing/point.ts';
import type {
  Box,
  LabelPlace,
  MemberSlot,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

export interface FontSizes {
  readonly name: number;
  readonly line: number;
  readonly client: number;
  readonly cut: number;
}

/** Returns the font sizes in pixels, before scaling. They must match the stylesheets. */
export const fontSizes = (largeText: boolean): FontSizes =>
  largeText
    ? { name: 20, line: 15, client: 20, cut: 15 }
    : { name: 15, line: 13, client: 14, cut: 14 };

/** A crown's half-width and height, in pixels. */
const CROWN = { half: 11, height: 16 } as const;

/** Returns the approximate width of a character in Inter, relative to the font size. */
function characterWidth(character: string): number {
  if (/[\u2e80-\uffef…MW]/u.test(character)) return 1;
  if (/[mw]/u.test(character)) return 0.9;
  if (character === ' ') return 0.3;
  if (/[fijlrtI.,:·!-]/u.test(character)) return 0.38;
  return /[\dA-Z]/u.test(character) ? 0.65 : 0.61;
}

/** Estimates the width of a text in pixels. */
export const textWidth = (text: string, size: number): number =>
  [...text].reduce((sum, character) => sum + characterWidth(character) * size, 0);

/** Returns the box of a line of text with its baseline at `at`. */
export function textBox(at: LabelPlace, text: string, size: number): Box {
  const width = textWidth(text, size);
  const left = at.anchor === 'start' ? at.x : at.anchor === 'end' ? at.x - width : at.x - width / 2;
  return { left, top: at.y - 0.8 * size, right: left + width, bottom: at.y + 0.22 * size };
}

/** Shortens a text with an ellipsis if it is wider than `width` pixels. */
export function truncate(text: string, size: number, width: number): string {
  if (textWidth(text, size) <= width) return text;
  const kept = [...text];
  while (kept.length > 0 && textWidth(`${kept.join('')}…`, size) > width) kept.pop();
  return `${kept.join('')}…`;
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

/** Returns the box of a member's crown. */
export const crownBox = ({ place, crown }: Pick<MemberSlot, 'place' | 'crown'>): Box =>
  boxAt(
    place.x + crown.x - CROWN.half,
    place.y + crown.y - CROWN.height,
    2 * CROWN.half,
    CROWN.height + 1,
  );

export const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Returns whether a box intersects a circle. */
export function touchesDisc(box: Box, centre: Point, radius: number): boolean {
  const x = Math.min(Math.max(centre.x, box.left), box.right);
  const y = Math.min(Math.max(centre.y, box.top), box.bottom);
  return (centre.x - x) ** 2 + (centre.y - y) ** 2 < radius ** 2;
}

/** Distance from a disc to the outer edge of its role ring, in pixels. */
const RING_WIDTH = 9;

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
