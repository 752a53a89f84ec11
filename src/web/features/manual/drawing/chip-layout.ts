/**
 * Places the waiting messages on their links without overlaps. If they do not fit, their labels
 * get shorter, and messages share a chip, which still names their kinds. Lengths are in pixels.
 */

import { cross, groups, mean, range, sort } from 'd3';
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
  /** A line for each kind of message. */
  readonly names: readonly string[];
  readonly route: string | undefined;
  readonly box: Box;
  /** The direction of travel in radians. Undefined if the messages take different ways. */
  readonly angle: number | undefined;
}

interface Style {
  readonly per: 'message' | 'direction' | 'sender' | 'kind';
  readonly text: 'full' | 'no-term' | 'short' | 'name';
  /** The furthest that a chip's center may be from its link. */
  readonly reach: number;
}

const STYLES: readonly Style[] = [
  { per: 'message', text: 'full', reach: 24 },
  { per: 'message', text: 'no-term', reach: 42 },
  { per: 'message', text: 'short', reach: 30 },
  { per: 'direction', text: 'short', reach: 24 },
  { per: 'direction', text: 'name', reach: 18 },
  { per: 'direction', text: 'name', reach: 30 },
  { per: 'direction', text: 'short', reach: 54 },
  { per: 'sender', text: 'short', reach: 90 },
  { per: 'kind', text: 'name', reach: Infinity },
];
const LINE_HEIGHT = 14;
const PADDING = 10;
const ARROW_WIDTH = 16;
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

const centerOf = (scene: ClusterViewScene, names: readonly string[]): Point => ({
  x: mean(names, (name) => placeOf(scene, name).x) ?? 0,
  y: mean(names, (name) => placeOf(scene, name).y) ?? 0,
});

function labelOf(
  messages: readonly WaitingMessage[],
  { per, text }: Style,
  words: ManualWords,
): Pick<Chip, 'names' | 'route'> {
  const { from, to, term } = elementAt(messages, 0);
  const nameOf = text === 'full' || text === 'no-term' ? messageName : shortName;
  const route = words.manual.route(from, to);
  return {
    names: groups(messages, (message) => nameOf(message, words)).map(([name, { length }]) =>
      length > 1 ? `${name} ×${length}` : name,
    ),
    route: {
      full: `${route} · ${words.picture.term(term)}`,
      'no-term': route,
      short: per === 'sender' ? words.manual.from(from) : words.manual.to(to),
      name: undefined,
    }[text],
  };
}

function placeInStyle(
  scene: ClusterViewScene,
  all: readonly WaitingMessage[],
  free: Space,
  style: Style,
  words: ManualWords,
): readonly Chip[] | undefined {
  const keyOf = (message: WaitingMessage): string =>
    ({
      message: `${message.id}`,
      direction: `${message.from} ${message.to}`,
      sender: message.from,
      kind: shortName(message, words),
    })[style.per];
  const isOnLink = style.per === 'message' || style.per === 'direction';
  const chips: Chip[] = [];
  let space = free;
  const lengthOf = ({ from, to }: WaitingMessage): number => {
    const [a, b] = [placeOf(scene, from), placeOf(scene, to)];
    return Math.hypot(b.x - a.x, b.y - a.y);
  };
  // Short links have the fewest places to choose from.
  const bundles = sort(groups(all, keyOf), ([, messages]) => lengthOf(elementAt(messages, 0)));
  for (const [, messages] of bundles) {
    const first = elementAt(messages, 0);
    const from = placeOf(scene, first.from);
    const to = centerOf(
      scene,
      messages.filter((each) => each.from === first.from).map((each) => each.to),
    );
    // The places on a link do not show which message was sent first.
    const queue = all.filter((each) => each.from === first.from && each.to === first.to);
    const order = isOnLink && queue.length > messages.length ? `${queue.indexOf(first) + 1}. ` : '';
    const { names: kinds, route } = labelOf(messages, style, words);
    const names = kinds.map((name) => order + name);
    const lines = route === undefined ? names : [...names, route];
    const longest = Math.ceil(Math.max(...lines.map((line) => textWidth(line, 12.5))));
    const width = longest + PADDING + (isOnLink ? ARROW_WIDTH : 0);
    const height = lines.length * LINE_HEIGHT + PADDING;
    const boxOf = ([share, aside]: readonly [number, number]): Box => {
      const { x, y } = offsetRight(between(from, to, share), from, to, aside);
      return boxAt(Math.round(x - width / 2), Math.round(y - height / 2), width, height);
    };
    const left = space;
    const spot = SPOTS.find(
      (each) => Math.abs(each[1]) <= style.reach && isFree(grow(boxOf(each), 2), left),
    );
    if (spot === undefined && style.per !== 'kind') return undefined;
    const box = boxOf(spot ?? [BEST_SHARE, 0]);
    space = occupy(space, [box]);
    chips.push({
      messages,
      first,
      names,
      route,
      box,
      angle: isOnLink ? Math.atan2(to.y - from.y, to.x - from.x) : undefined,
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
