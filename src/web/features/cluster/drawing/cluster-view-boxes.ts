/**
 * Bounding boxes for members, crowns and labels, used to avoid overlaps. Text widths are estimated,
 * since layout is pure geometry and does not measure fonts.
 */

import type { Point } from '#web/shared/drawing/point.ts';
import type { LabelPlace } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A rectangle, in pixels. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/**
 * Font sizes in pixels for page mode and presentation mode (before scaling). Must match the
 * stylesheets.
 */
export const CLUSTER_VIEW_TYPE = {
  page: { name: 16, line: 14, fault: 12 },
  bare: { name: 20, line: 15, fault: 15 },
} as const;
/** Line height of labels, in pixels. */
export const LABEL_LINE = 18;

/** A crown's half-width and height, in pixels. */
export const CROWN = { half: 11, height: 16 } as const;

const WIDE = /[\u2e80-\uffef]/u;

/** Width of a Latin character relative to the font size. */
const LETTER = { sans: 0.58, mono: 0.6 } as const;

/** Estimates the width of a text in pixels. */
export function textWidth(text: string, size: number, font: keyof typeof LETTER = 'sans'): number {
  return [...text].reduce(
    (sum, character) => sum + (WIDE.test(character) ? 1 : LETTER[font]) * size,
    0,
  );
}

/** Returns the box of a line of text with its baseline at `at`. */
export function textBox(at: LabelPlace, text: string, size: number): Box {
  const width = textWidth(text, size);
  const left = at.anchor === 'start' ? at.x : at.anchor === 'end' ? at.x - width : at.x - width / 2;
  return { left, top: at.y - 0.8 * size, right: left + width, bottom: at.y + 0.22 * size };
}

/** Truncates a monospaced line so that it stays inside a view of the given width. */
export function truncateToView(text: string, at: LabelPlace, size: number, width: number): string {
  const room =
    (at.anchor === 'start'
      ? width - at.x
      : at.anchor === 'end'
        ? at.x
        : 2 * Math.min(at.x, width - at.x)) - 4;
  const fits = (part: readonly string[]): boolean => textWidth(part.join(''), size, 'mono') <= room;
  const kept = [...text];
  if (fits(kept)) return text;
  while (kept.length > 0 && !fits([...kept, '…'])) kept.pop();
  return `${kept.join('')}…`;
}

/** Returns the square around a disc and its role ring. */
export function discBox(place: Point, radius: number): Box {
  return {
    left: place.x - radius,
    top: place.y - radius,
    right: place.x + radius,
    bottom: place.y + radius,
  };
}

/** Returns the box of a crown with its base at `foot`. */
export function crownBox(foot: Point): Box {
  return {
    left: foot.x - CROWN.half,
    top: foot.y - CROWN.height,
    right: foot.x + CROWN.half,
    bottom: foot.y + 1,
  };
}

export const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Returns whether a box intersects a circle. */
export function touchesDisc(box: Box, centre: Point, radius: number): boolean {
  const x = Math.min(Math.max(centre.x, box.left), box.right);
  const y = Math.min(Math.max(centre.y, box.top), box.bottom);
  return Math.hypot(centre.x - x, centre.y - y) < radius;
}
