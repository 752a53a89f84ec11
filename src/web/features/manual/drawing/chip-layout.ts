/**
 * Places the waiting messages on their links without overlaps. If they do not fit, their labels
 * get shorter, and the messages of one link share a chip. Lengths are in pixels.
 */

import { cross, groups, range, sort } from 'd3';
import { assertDefined, elementAt } from '#base/assert.ts';
import type { WaitingMessage } from '#protocol/manual-run.ts';
import {
  boxAt,
  grow,
  isFree,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  messageName,
  shortName,
  type ManualWords,
} from '#web/features/manual/drawing/message-text.ts';
import { between, offsetRight, type Point } from '#web/shared/drawing/point.ts';

export interface Chip {
  /** Oldest first. */
  readonly messages: readonly WaitingMessage[];
  readonly first: WaitingMessage;
  readonly lines: readonly string[];
  readonly box: Box;
  /** The direction of travel in radians. Undefined for a chip that only counts messages. */
  readonly angle: number | undefined;
}

interface Style {
  readonly per: 'message' | 'direction' | 'link';
  readonly text: 'full' | 'no-term' | 'short';
  /** The furthest that a chip's center may be from its link. */
  readonly reach: number;
}

const STYLES: readonly Style[] = [
  { per: 'message', text: 'full', reach: 24 },
  { per: 'message', text: 'no-term', reach: 42 },
  { per: 'direction', text: 'no-term', reach: 42 },
  { per: 'message', text: 'short', reach: 30 },
  { per: 'direction', text: 'short', reach: 54 },
  { per: 'direction', text: 'short', reach: 78 },
  { per: 'link', text: 'short', reach: Infinity },
];
const HEIGHT = 36;
const COUNT_SIZE = 30;
/** The room for the arrow and the padding. */
const MARGINS = 28;
/** A chip is nearer to its sender, which leaves room for the opposite direction. */
const BEST_SHARE = 0.44;
/** Shares of a link's length and distances from the link, best first. */
const SPOTS = sort(
  cross(range(0.16, 0.85, 0.04), range(-180, 181, 6)),
  ([share, aside]) => 60 * Math.abs(share - BEST_SHARE) + Math.abs(aside),
);

export const placeOf = ({ members }: ClusterViewScene, name: string): Point =>
  assertDefined(
    members.find(({ member }) => member.name === name),
    `the member ${name}`,
  ).place;

function linesOf(
  messages: readonly WaitingMessage[],
  { per, text }: Style,
  words: ManualWords,
): readonly string[] {
  if (per === 'link') return messages.length === 1 ? [] : [`×${messages.length}`];
  const first = elementAt(messages, 0);
  const isShort = text === 'short';
  const to = isShort ? words.manual.to(first.to) : words.manual.route(first.from, first.to);
  if (messages.length > 1)
    return [isShort ? `×${messages.length}` : words.manual.count(messages.length), to];
  return isShort
    ? [shortName(first, words), to]
    : [
        messageName(first, words),
        text === 'full' ? `${to} · ${words.picture.term(first.term)}` : to,
      ];
}

function placeInStyle(
  scene: ClusterViewScene,
  all: readonly WaitingMessage[],
  free: Space,
  style: Style,
  words: ManualWords,
): readonly Chip[] | undefined {
  const keyOf = ({ id, from, to }: WaitingMessage): string =>
    ({ message: [id], direction: [from, to], link: [from, to].toSorted() })[style.per].join();
  const isCount = style.per === 'link';
  const chips: Chip[] = [];
  let space = free;
  const lengthOf = ({ from, to }: WaitingMessage): number => {
    const [a, b] = [placeOf(scene, from), placeOf(scene, to)];
    return Math.hypot(b.x - a.x, b.y - a.y);
  };
  // Short links have the fewest places to choose from.
  for (const [, messages] of groups(sort(all, lengthOf), keyOf)) {
    const first = elementAt(messages, 0);
    const [from, to] = [placeOf(scene, first.from), placeOf(scene, first.to)];
    // The places on a link do not show which message was sent first.
    const queue = all.filter((each) => each.from === first.from && each.to === first.to);
    const order = queue.length > messages.length ? `${queue.indexOf(first) + 1}. ` : '';
    const lines = linesOf(messages, style, words).map((line, at) =>
      at === 0 ? order + line : line,
    );
    const [width, height] = isCount
      ? [COUNT_SIZE, COUNT_SIZE]
      : [Math.ceil(Math.max(...lines.map((line) => textWidth(line, 12.5)))) + MARGINS, HEIGHT];
    const boxOf = ([share, aside]: readonly [number, number]): Box => {
      const { x, y } = offsetRight(between(from, to, share), from, to, aside);
      return boxAt(Math.round(x - width / 2), Math.round(y - height / 2), width, height);
    };
    const left = space;
    const spot = SPOTS.find(
      (each) => Math.abs(each[1]) <= style.reach && isFree(grow(boxOf(each), 2), left),
    );
    if (spot === undefined && !isCount) return undefined;
    const box = boxOf(spot ?? [BEST_SHARE, 0]);
    space = occupy(space, [box]);
    chips.push({
      messages,
      first,
      lines,
      box,
      angle: isCount && messages.length > 1 ? undefined : Math.atan2(to.y - from.y, to.x - from.x),
    });
  }
  return sort(chips, ({ first }) => all.indexOf(first));
}

export const placeChips = (
  scene: ClusterViewScene,
  messages: readonly WaitingMessage[],
  free: Space,
  words: ManualWords,
): readonly Chip[] =>
  assertDefined(
    STYLES.reduce<readonly Chip[] | undefined>(
      (chips, style) => chips ?? placeInStyle(scene, messages, free, style, words),
      undefined,
    ),
    'chips in the smallest style',
  );
