/**
 * Positions the members' labels, buttons and crowns. Each label reserves room for the longest role
 * and for long indexes, so nothing moves when a member's state changes.
 */

import { round, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  crownBox,
  isFree,
  labelBoxes,
  occupy,
  type FontSizes,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  crownAbove,
  RING_GAP,
  type Box,
  type LabelLayout,
  type LabelPlace,
  type MemberSlot,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

type Line = 'name' | 'role' | 'indexes' | 'warnings';

/** The content and arrangement of a label. */
export interface LabelStyle {
  /** From top to bottom. */
  readonly lines: readonly Line[];
  /** Whether the role is on the same line as the name. */
  readonly inlineRole?: true;
  /** Where the button goes, relative to a label that is beside its member. */
  readonly button?: 'below' | 'beside';
}

/** The sizes that all labels of a ring share, in pixels. */
export interface LabelMetrics {
  readonly fonts: FontSizes;
  readonly nameWidth: number;
  readonly buttonHeight: number;
}

/** Width reserved for the role, relative to its font size. */
const ROLE_WIDTH = 7.1;
/** Width reserved for `log 999 · commit 999`, relative to the font size of the role. */
const INDEXES_WIDTH = 10.9;
const BUTTON_WIDTH = 60;
/** Gap between the parts of a label, in pixels. */
const GAP = 6;
/** Minimum distance from a label to the side of the view, in pixels. */
const EDGE = 3;
/** Gap between a disc and its label, in pixels. */
const DISC_GAP = RING_GAP + 2;

/** Labels with the button below them have room for more line spacing. */
const lineHeight = (line: Line, style: LabelStyle, { fonts }: LabelMetrics): number =>
  (line === 'name' ? fonts.name : fonts.line) + (style.button === 'below' ? 4 : 1);

/** Returns the size of a label's text. */
export function labelSize(
  style: LabelStyle,
  metrics: LabelMetrics,
): { readonly width: number; readonly height: number } {
  const { fonts, nameWidth } = metrics;
  const role = ROLE_WIDTH * fonts.line;
  const widths: Readonly<Record<Line, number>> = {
    name: style.inlineRole === true ? nameWidth + GAP + role : nameWidth,
    role,
    indexes: INDEXES_WIDTH * fonts.line,
    warnings: role,
  };
  return {
    width: Math.ceil(Math.max(...style.lines.map((line) => widths[line]))),
    height: style.lines.reduce((sum, line) => sum + lineHeight(line, style, metrics), 0),
  };
}

/** Returns how far a label and its button extend from the side of a disc. */
export const labelReach = (style: LabelStyle, metrics: LabelMetrics): number =>
  DISC_GAP + labelSize(style, metrics).width + (style.button === 'beside' ? GAP + BUTTON_WIDTH : 0);

/** Positions the lines of a label in its box. The name is always on the anchored side. */
function fillBox(
  { box, anchor, button }: Candidate,
  style: LabelStyle,
  metrics: LabelMetrics,
): LabelLayout {
  const x = { start: box.left, middle: (box.left + box.right) / 2, end: box.right }[anchor];
  const places: Partial<Record<Line, LabelPlace>> = {};
  let top = box.top;
  for (const line of style.lines) {
    const size = line === 'name' ? metrics.fonts.name : metrics.fonts.line;
    places[line] = { x: round(x), y: round(top + 0.82 * size), anchor };
    top += lineHeight(line, style, metrics);
  }
  const { name = { x, y: top, anchor }, role, indexes, warnings } = places;
  const offset = (anchor === 'end' ? -1 : 1) * (metrics.nameWidth + GAP);
  const inline = style.inlineRole === true ? { ...name, x: round(x + offset) } : undefined;
  return { box, name, role: inline ?? role, indexes, warnings, button };
}

/** A possible position of a label. */
interface Candidate extends Pick<LabelLayout, 'box' | 'button'> {
  readonly anchor: LabelPlace['anchor'];
}

type Disc = Space['discs'][number];

const clamp = (value: number, most: number): number =>
  Math.round(Math.max(0, Math.min(value, most)));

/** Yields the possible positions of a member's label, best first. */
function* candidates(
  { place, radius }: Disc,
  outward: 1 | -1,
  prefersBelow: boolean,
  style: LabelStyle,
  metrics: LabelMetrics,
  space: Space,
): Generator<Candidate> {
  const { width, height } = labelSize(style, metrics);
  const { buttonHeight } = metrics;
  // Large discs are in roomy views, where the label can keep more distance.
  const reach = radius + DISC_GAP + (radius > 24 ? 3 : 0);
  /** Returns a box that starts `distance` pixels to one side of the member's center. */
  const aside = (side: number, distance: number, top: number, w: number, h: number): Box =>
    boxAt(Math.round(place.x + (side > 0 ? distance : -distance - w)), top, w, h);
  const buttonAside = (side: number, distance: number, middle: number): Box => {
    const top = clamp(middle - buttonHeight / 2, space.height - buttonHeight);
    return aside(side, distance, top, BUTTON_WIDTH, buttonHeight);
  };

  const beside = (side: number, shift: number, distance = reach): Candidate => {
    const stacked = style.button === 'below' || (style.button !== undefined && prefersBelow);
    const whole = height + (stacked ? buttonHeight : 0);
    // The warnings are usually empty, so center the other lines on the member.
    const blank = style.lines[0] === 'warnings' ? -8 : 0;
    // Tall letters rise above the box, so a name keeps its distance from the top of the view.
    const least = style.lines[0] === 'name' ? EDGE : 0;
    const top = Math.max(least, clamp(place.y - whole / 2 + blank + shift, space.height - whole));
    // A button beside the text comes first, so that the unused width is on the outside.
    const indent = style.button === undefined || stacked ? 0 : BUTTON_WIDTH + GAP;
    const button = stacked
      ? aside(side, distance, top + height, BUTTON_WIDTH, buttonHeight)
      : buttonAside(side, distance, top + height / 2);
    return {
      box: aside(side, distance + indent, top, width, height),
      anchor: side > 0 ? 'start' : 'end',
      button: style.button === undefined ? undefined : button,
    };
  };

  const stackedOn = (top: number, shift: number): Candidate => {
    // A line with both name and role is not centered, so that the name stays in place.
    const inline = place.x + width / 2 > space.width ? 'end' : 'start';
    const anchor = style.inlineRole === true ? inline : 'middle';
    const wanted = place.x - width * { start: 0.37, middle: 0.5, end: 0.63 }[anchor];
    const left = EDGE + clamp(wanted + outward * shift - EDGE, space.width - width - 2 * EDGE);
    return {
      box: boxAt(left, Math.round(top), width, height),
      anchor,
      button: style.button === undefined ? undefined : buttonAside(outward, reach, place.y - 6),
    };
  };

  const shifts = [0, -8, 8, -16, 16];
  const isTop = space.discs.every((other) => other.place.y >= place.y);
  if (prefersBelow && !isTop)
    for (const shift of [0, 12, 24]) yield stackedOn(place.y + radius + RING_GAP, shift);
  // Moving outward clears the next disc without taking space from the next label.
  for (const shift of shifts)
    for (const extra of [0, 8, 16]) yield beside(outward, shift, reach + extra);
  // Only the shortest labels may move inside the ring or above their member.
  if (style.lines.length > 2) return;
  for (const shift of [0, 12, -12]) yield stackedOn(place.y - radius - RING_GAP - height, shift);
  for (const shift of shifts) yield beside(-outward, shift);
}

/** Returns the first candidate that overlaps nothing. With `force`, falls back to the best one. */
function firstFree(all: Iterable<Candidate>, space: Space, force: boolean): Candidate | undefined {
  let best: Candidate | undefined;
  for (const each of all) {
    if (isFree(each.box, space) && (each.button === undefined || isFree(each.button, space)))
      return each;
    best ??= each;
  }
  return force ? best : undefined;
}

/** Crown positions to try, in degrees from vertical. Positive is outward. */
const CROWN_ANGLES = [0, 30, 45, -30, -45, 60, -60, 75, -75, 90, -90];

/** Places the crown above the member, or off to the side if something is in the way. */
function crownPlace(disc: Disc, outward: number, space: Space): Point | undefined {
  const others = { ...space, discs: space.discs.filter((other) => other !== disc) };
  const foot = disc.radius + RING_GAP;
  return CROWN_ANGLES.map((degrees) => {
    const angle = (degrees * Math.PI) / 180;
    return {
      x: round(outward * (foot + 9) * Math.sin(angle)),
      y: round(-foot * Math.cos(angle) + 6 * Math.sin(angle) ** 4),
    };
  }).find((crown) => isFree(crownBox({ place: disc.place, crown }), others));
}

/** Where labels go, and what to do if one does not fit. */
export interface LabelPlacement {
  readonly centre: Point;
  /** Whether labels go below their members rather than beside them. */
  readonly below: boolean;
  /** Whether to accept overlaps rather than give up. */
  readonly force: boolean;
}

/** Gives each disc in `space` a label and a crown. Returns undefined if they do not all fit. */
export function placeLabels(
  space: Space,
  style: LabelStyle,
  metrics: LabelMetrics,
  { centre, below, force }: LabelPlacement,
): readonly MemberSlot[] | undefined {
  const outward = ({ place }: Disc): 1 | -1 => (place.x >= centre.x - 1 ? 1 : -1);
  let rest = space;
  const labeled: (readonly [Disc, LabelLayout])[] = [];
  for (const disc of space.discs) {
    const found = firstFree(
      candidates(disc, outward(disc), below, style, metrics, space),
      rest,
      force,
    );
    if (found === undefined) return undefined;
    const label = fillBox(found, style, metrics);
    labeled.push([disc, label]);
    rest = occupy(rest, labelBoxes(label));
  }
  const slots: MemberSlot[] = [];
  for (const [disc, label] of labeled) {
    const crown = crownPlace(disc, outward(disc), rest);
    if (crown === undefined && !force) return undefined;
    const slot = { ...disc, label, crown: crown ?? crownAbove(disc.radius) };
    slots.push(slot);
    rest = occupy(rest, [crownBox(slot)]);
  }
  return slots;
}
