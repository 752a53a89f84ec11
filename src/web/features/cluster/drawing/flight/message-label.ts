/** Finds room for the chips and names that move with messages. Lengths are in pixels. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import type { MessageView } from '#protocol/frame.ts';
import {
  chipWidth,
  entryLabel,
  shortLabel,
  type ChipContent,
} from '#web/shared/drawing/entry-chip.ts';
import { offsetRight, rounded, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  boxesAround,
  discBox,
  grow,
  isFree,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type { MessageShape } from '#web/features/cluster/drawing/flight/message-place.ts';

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
const LABELS_MAX = 5;
/** A label that is shown for less real time than this (µs) would only flicker. */
const READABLE_MICROS = 200_000;
const LABEL = { font: 13, height: 16 } as const;
/** How far a chip may step aside from its path, nearest first. */
const SIDESTEPS = Array.from({ length: 49 }, (_, at) => Math.ceil(at / 2) * (at % 2 ? 3 : -3));
/** The limit for further copies of a chip, which could otherwise end up on each other's links. */
const COPY_SIDESTEPS = SIDESTEPS.slice(0, 13);

const centered = ({ x, y }: Point, width: number, height: number): Box =>
  boxAt(x - width / 2, y - height / 2, width, height);

export const bodyBox = ({ place, chip }: LabeledMessage): Box =>
  chip === undefined ? discBox(place, 9) : centered(place, chip.width, chip.height);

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

/** Gives each message that carries entries a chip. Where there is no room, it has only the term. */
function withChips(
  shapes: readonly MessageShape[],
  free: Space,
  options: LabelOptions,
): LabeledMessage[] {
  const height = options.isCompact ? 20 : 24;
  // A chip comes out of one disc and goes into another, so it avoids only their centers.
  let space: Space = { ...free, discs: free.discs.map(({ place }) => ({ place, radius: 4 })) };
  const shown = new Set<ChipContent['label']>();
  return shapes.map((shape) => {
    const content = shape.lost ? undefined : chipOf(shape.message, options);
    if (content === undefined) return shape;
    const width = chipWidth(content, height);
    const steps = shown.has(content.label) ? COPY_SIDESTEPS : SIDESTEPS;
    for (const step of shapes.length > MESSAGES_MAX ? [] : steps) {
      const place = rounded(offsetRight(shape.place, ...shape.path, step));
      const box = centered(place, width, height);
      if (!isFree(box, space)) continue;
      space = occupy(space, [grow(box, 1)]);
      shown.add(content.label);
      return { ...shape, place, chip: { ...content, width, height } };
    }
    const { term } = content;
    return { ...shape, chip: { term, width: chipWidth({ term }, 18), height: 18 } };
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
  const far = mayStray
    ? [16, 30, 46].flatMap((distance) => boxesAround(shape.place, distance, { width, height }))
    : [];
  const box = [...near, ...far].find((each) => isFree(each, space));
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
  const bodies = withChips(
    shapes.toSorted((a, b) => rankOf(a) - rankOf(b)),
    free,
    options,
  );
  let space = occupy(free, bodies.map(bodyBox));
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
