/** Finds room for the chips and names that move with messages. Lengths are in pixels. */

import { cross, range, sort } from 'd3';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { MessageView } from '#protocol/frame.ts';
import {
  chipWidth,
  entryLabel,
  shortLabel,
  type ChipContent,
} from '#web/shared/drawing/entry-chip.ts';
import { between, rounded, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  boxesAround,
  contains,
  discBox,
  grow,
  isFree,
  nearestIn,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  RING_WIDTH,
  type Box,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  fitsTrail,
  type MessageShape,
} from '#web/features/cluster/drawing/flight/message-place.ts';

export interface LabeledMessage extends MessageShape {
  /** The entry that is drawn instead of the message's glyph. */
  readonly chip?: ChipContent & { readonly width: number; readonly height: number };
  /** A line connects a distant label to its message. */
  readonly label?: { readonly text: string; readonly box: Box; readonly isDistant: boolean };
}

export interface LabelOptions {
  readonly words: LocaleMessages;
  /** The speed in virtual µs per real µs, or undefined while time is paused. */
  readonly rate: number | undefined;
  readonly hasTerms: boolean;
  readonly isCompact: boolean;
  /** Returns a message's name, followed by details in order of importance. */
  readonly partsOf?: ((message: MessageView) => readonly string[]) | undefined;
}

/** With more messages than this in flight, their text would be noise. */
const MESSAGES_MAX = 24;
/** With more members than this, only one copy of an entry shows its content. */
const FULL_COPIES_MAX = 5;
const LABELS_MAX = 5;
/** A label that is shown for less real time than this (µs) would only flicker. */
const READABLE_MICROS = 200_000;
const LABEL = { font: 13, height: 16 } as const;
const STEP = 6;
/** The moves along and across its path with which a message can avoid a text, smallest first. */
const MOVES = sort(cross(range(-72, 73, STEP), range(-72, 73, STEP)), ([along, across]) =>
  Math.hypot(along, 2 * across),
);
/** Only the first copy of a chip may stray further. Others would end up on each other's links. */
const SHORT_MOVES = MOVES.filter(([, across]) => Math.abs(across) <= 36 && across % 12 === 0);

const centered = ({ x, y }: Point, width: number, height: number): Box =>
  boxAt(x - width / 2, y - height / 2, width, height);

export const bodyBox = ({ place, chip }: LabeledMessage): Box =>
  chip === undefined ? discBox(place, 9) : centered(place, chip.width, chip.height);

export const angleOf = ([from, to]: MessageShape['path']): number =>
  Math.atan2(to.y - from.y, to.x - from.x);

/** Returns the distance from a message's center to the tip of its arrow. */
export function arrowReach({ path, chip }: LabeledMessage): number {
  if (chip === undefined) return 17;
  const angle = angleOf(path);
  return (
    10 +
    Math.min(chip.width / Math.abs(Math.cos(angle)), chip.height / Math.abs(Math.sin(angle))) / 2
  );
}

/** Returns the boxes of a message's body and arrowhead. */
function messageBoxes(shape: LabeledMessage): readonly Box[] {
  const [{ x, y }, angle, reach] = [shape.place, angleOf(shape.path), arrowReach(shape) - 3];
  const head = { x: x + reach * Math.cos(angle), y: y + reach * Math.sin(angle) };
  return [bodyBox(shape), discBox(head, 4)];
}

/** Returns whether a message only maintains leadership or passes on the commit index. */
export const isRoutine = ({ form, message }: MessageShape): boolean =>
  form === 'heartbeat' || (form === 'append' && message.entries === 0);

function chipOf({ carried, entries }: MessageView, options: LabelOptions): ChipContent | undefined {
  const entry = carried?.find(({ kind }) => kind === 'normal') ?? carried?.[0];
  if (entry === undefined) return undefined;
  const label = shortLabel(entryLabel(entry, options.words.log), options.isCompact ? 9 : 14);
  return {
    term: options.hasTerms && entry.term > 0 ? entry.term : undefined,
    label: entries > 1 ? `${label} +${entries - 1}` : label,
  };
}

/** Returns whether a box is free. Beyond the divider, a message would seem to get through. */
const fits = ({ side }: MessageShape, box: Box, space: Space): boolean =>
  (side === undefined || contains(grow(side, 5), box)) && isFree(box, space);

/** Returns a message at the closest free place, or undefined if there is none. */
function movedClear(
  shape: LabeledMessage,
  space: Space,
  moves = SHORT_MOVES,
): LabeledMessage | undefined {
  const { place, path } = shape;
  const [from, to] = path;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [cos, sin] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const gone = (place.x - from.x) * cos + (place.y - from.y) * sin;
  const boxes = messageBoxes(shape).map((box) => grow(box, 0.5));
  // On a path that is shorter than a request's arrow, the request waits before the path. The arrow
  // would otherwise pass the member, and point at something else.
  const spare = length - arrowReach(shape);
  const waits = shape.message.kind === 'call' && spare < 0;
  for (const [along, across] of moves) {
    // The stops are fixed on the path, so that a message does not tremble while it waits at one.
    const shift = waits ? spare - gone + along : along && along - (gone % STEP);
    if (waits ? along > RING_GAP : along !== 0 && (gone + shift < 0 || gone + shift > length))
      continue;
    const [dx, dy] = [shift * cos - across * sin, shift * sin + across * cos];
    if (
      boxes.every(({ left, top, right, bottom }) =>
        fits(
          shape,
          { left: left + dx, top: top + dy, right: right + dx, bottom: bottom + dy },
          space,
        ),
      )
    )
      return { ...shape, place: rounded({ x: place.x + dx, y: place.y + dy }) };
  }
  return undefined;
}

/**
 * Moves the messages off texts and each other, and gives those that carry entries a chip. Where
 * there is little room, a chip has only the term.
 */
function withBodies(
  shapes: readonly MessageShape[],
  free: Space,
  options: LabelOptions,
): readonly LabeledMessage[] {
  const height = options.isCompact ? 20 : 24;
  // A message may touch a member's ring, but not its disc.
  const discs = free.discs.map(({ place, radius }) => ({ place, radius: radius - RING_WIDTH }));
  const fixed: Space = { ...free, discs };
  let space = fixed;
  const shown = new Set<ChipContent['label']>();
  return shapes.map((shape) => {
    if (shape.lost) return { ...shape, hasTrail: fitsTrail(shape, fixed) };
    // A heartbeat is too small to hide anything.
    if (shape.form === 'heartbeat') return shape;
    const content = chipOf(shape.message, options);
    const term = content?.term;
    const small: LabeledMessage = content
      ? { ...shape, chip: { term, width: chipWidth({ term }, 18), height: 18 } }
      : shape;
    if (shapes.length > MESSAGES_MAX) return small;
    const isCopy = shown.has(content?.label);
    const full =
      content === undefined || (isCopy && free.discs.length > FULL_COPIES_MAX)
        ? undefined
        : movedClear(
            { ...shape, chip: { ...content, width: chipWidth(content, height), height } },
            space,
            isCopy ? SHORT_MOVES : MOVES,
          );
    const body: LabeledMessage =
      full ?? movedClear(small, space) ?? movedClear(shape, fixed, MOVES) ?? shape;
    shown.add(body.chip?.label);
    if (!isRoutine(body)) space = occupy(space, messageBoxes(body));
    return body;
  });
}

function findLabel(
  shape: LabeledMessage,
  text: string,
  space: Space,
  mayStray: boolean,
): LabeledMessage['label'] {
  const { x, y } = shape.place;
  const [width, height] = [Math.ceil(textWidth(text, LABEL.font)), LABEL.height];
  const { left, top, right, bottom } = grow(bodyBox(shape), width / 2 + 4, height / 2 + 1);
  const above = [
    { x, y: top },
    { x, y: bottom },
  ];
  const beside = [
    { x: right, y },
    { x: left, y },
  ];
  // The arrow takes the room in the direction of travel.
  const [from, to] = shape.path;
  const isSteep =
    shape.chip === undefined && Math.abs(to.y - from.y) > 0.5 * Math.abs(to.x - from.x);
  const near = (isSteep ? [...beside, ...above] : [...above, ...beside]).map((each) =>
    centered(each, width, height),
  );
  // Beside a slanted arrow, a label fits only if it is off center.
  near.push(
    ...above.flatMap((each) =>
      [-0.5, 0.5].map((side) => centered({ ...each, x: x + side * width }, width, height)),
    ),
  );
  const far = mayStray
    ? [16, 30, 46].flatMap((distance) => boxesAround(shape.place, distance, { width, height }))
    : [];
  const hasClearPointer = (each: Box): boolean => {
    const end = nearestIn(each, shape.place);
    return isFree(discBox(between(nearestIn(bodyBox(shape), end), end, 0.6), 1), space);
  };
  const box =
    near.find((each) => fits(shape, each, space)) ??
    far.find((each) => fits(shape, each, space) && hasClearPointer(each));
  return box && { text, box, isDistant: !near.includes(box) };
}

/** Returns the texts to try, longest first. Details can be read only while time is paused. */
function textsOf(shape: LabeledMessage, { rate, words, partsOf }: LabelOptions): readonly string[] {
  const { message, chip, lost } = shape;
  if (rate !== undefined && message.arrivesAt - message.sentAt < READABLE_MICROS * rate) return [];
  const isObvious =
    (message.kind === 'call' && chip !== undefined) || (rate !== undefined && isRoutine(shape));
  const parts =
    partsOf?.(message) ?? (isObvious ? [] : [message.name ?? words.kinds[message.kind]]);
  return (rate === undefined ? parts : parts.slice(0, 1))
    .map((_, at) => [...parts.slice(0, at + 1), ...(lost ? [words.legend.lost] : [])].join(' · '))
    .toReversed();
}

/** Returns 0 for the messages that matter most. */
const rankOf = (shape: MessageShape): number =>
  4 * Number(isRoutine(shape)) +
  2 * Number(shape.message.carried === undefined) +
  Number(shape.message.lost !== undefined);

/** Adds the chips and labels that fit. Important messages come last, to be drawn on top. */
export function labelMessages(
  shapes: readonly MessageShape[],
  free: Space,
  options: LabelOptions,
): readonly LabeledMessage[] {
  const bodies = withBodies(
    shapes.toSorted((a, b) => rankOf(a) - rankOf(b)),
    free,
    options,
  );
  let space = occupy(free, bodies.flatMap(messageBoxes));
  const used: string[] = [];
  const isIdle = shapes.every(isRoutine);
  const labeled = (shape: LabeledMessage): LabeledMessage => {
    if (used.length === LABELS_MAX || shapes.length > MESSAGES_MAX) return shape;
    // A new commit index is worth a label if nothing else is on its way to that member.
    const isNews =
      shape.form === 'append' &&
      shapes.filter(({ message }) => message.to === shape.message.to).length === 1;
    const hasRoom = used.length === 0 || isNews;
    if (!isIdle && isRoutine(shape) && (!hasRoom || options.partsOf === undefined)) return shape;
    const texts = textsOf(shape, options);
    const key = texts.join();
    const repeats = used.filter((each) => each === key).length;
    if (repeats >= (options.isCompact || free.discs.length > 3 ? 1 : 2)) return shape;
    // A second, shorter label would suggest a different message.
    for (const text of repeats > 0 ? texts.slice(0, 1) : texts) {
      const label = findLabel(shape, text, space, repeats === 0 && options.rate === undefined);
      if (label === undefined) continue;
      space = occupy(space, [grow(label.box, 4, 0)]);
      used.push(key);
      return { ...shape, label };
    }
    return shape;
  };
  return bodies.map(labeled).toReversed();
}
