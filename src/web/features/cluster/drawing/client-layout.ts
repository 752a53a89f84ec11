/** Positions clients in the free space along the edges of the view, starting at the top left. */

import { range } from 'd3';
import type { ClientView, MemberView } from '#protocol/frame.ts';
import { isUser } from '#i18n/user.ts';
import { rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import { spaceAround, type RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  boxAt,
  fontSizes,
  isFree,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  type Box,
  type LabelPlace,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A client's position. It does not depend on the client's activity. */
export interface ClientSlot {
  readonly name: string;
  readonly place: Point;
  readonly label: LabelPlace;
  /** The space reserved for its mark and text. */
  readonly box: Box;
  /** Number of characters that fit in its activity label. */
  readonly characters: number;
  /** Number of characters that fit in its name. */
  readonly nameCharacters: number;
}

export interface ClientShape extends ClientSlot {
  readonly client: ClientView;
  /** The line to the member that it is connected to. */
  readonly link: readonly [Point, Point] | undefined;
}

/** Maximum clients drawn. More would be hard to distinguish. */
const CLIENTS_MAX = 5;
/** Half the size of a client's mark, with a margin, in pixels. */
const MARK = 12;
/** Distance from the baseline of the name to that of the activity, in pixels. */
export const ACTIVITY_DROP = 17;
/** Width of a monospaced character, relative to the font size. */
const MONO = 0.61;

/** An arrangement of a client's text. */
interface Form {
  /** Whether the text is below the mark, where the client's link does not cross it. */
  readonly below: boolean;
  readonly characters: number;
  readonly nameCharacters: number;
}

/** From the most to the least spacious. */
const FORMS: readonly Form[] = [
  { below: true, characters: 24, nameCharacters: 24 },
  { below: true, characters: 16, nameCharacters: 18 },
  { below: false, characters: 14, nameCharacters: 14 },
  { below: false, characters: 8, nameCharacters: 9 },
  { below: false, characters: 0, nameCharacters: 9 },
  { below: false, characters: 0, nameCharacters: 5 },
];

/** Truncates a name but keeps its end, which distinguishes clients of the same kind. */
export const shortName = (name: string, most: number): string =>
  name.length > most ? `${name.slice(0, most - 3)}…${name.slice(-2)}` : name;

/** Returns the first free slot down the left edge, or else down the right edge. */
function findSlot(
  ring: RingLayout,
  space: Space,
  name: string,
  { below, characters, nameCharacters }: Form,
): ClientSlot | undefined {
  const fonts = fontSizes(ring.largeText);
  const text = Math.max(
    textWidth(shortName(name, nameCharacters), fonts.client),
    characters * MONO * fonts.line,
  );
  const label = below ? { x: 2, y: 2 * MARK + fonts.client } : { x: 2 * MARK + 4, y: MARK + 5 };
  const width = Math.max(2 * MARK, label.x + text) + 4;
  const height = label.y + (characters > 0 ? ACTIVITY_DROP : 0) + 7;
  const inset = ring.compact ? 6 : Math.max(16, ring.centre.x - ring.rx - 300);
  // With enough room, the first client is level with the top member.
  const level = below ? Math.max(4, (ring.slots[0]?.place.y ?? 0) - MARK) : 4;
  const tops = [...range(level, ring.height, 6), ...range(level, 0, -6)];
  for (const left of [inset, ring.width - inset - width])
    for (const top of tops) {
      const box = boxAt(left, top, width, height);
      if (!isFree(box, space)) continue;
      return {
        name,
        box,
        place: rounded({ x: left + MARK, y: top + MARK }),
        label: { ...rounded({ x: left + label.x, y: top + label.y }), anchor: 'start' },
        characters,
        nameCharacters,
      };
    }
  return undefined;
}

/** Returns the names of the clients to draw, most important first: busy ones, and the user last. */
export function rankClients(clients: readonly ClientView[]): readonly string[] {
  const rank = ({ activity, name }: ClientView): number =>
    activity !== undefined ? 0 : isUser(name) ? 2 : 1;
  return clients
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, CLIENTS_MAX)
    .map(({ name }) => name);
}

/** Places all the named clients in the most spacious form that fits, or returns undefined. */
export function clientSlots(
  ring: RingLayout,
  names: readonly string[],
): readonly ClientSlot[] | undefined {
  for (const form of FORMS) {
    // A phone has little free space, so its clients stay close to the corners.
    if (form.below && ring.compact) continue;
    let space = spaceAround(ring);
    const slots: ClientSlot[] = [];
    for (const name of names) {
      const slot = findSlot(ring, space, name, form);
      if (slot === undefined) break;
      slots.push(slot);
      space = occupy(space, [slot.box]);
    }
    if (slots.length === names.length) return slots;
  }
  return undefined;
}

/**
 * Matches an endpoint to a member by name or client URL, ignoring the scheme and treating localhost
 * as 127.0.0.1.
 */
export function isEndpoint(member: MemberView, endpoint: string | undefined): boolean {
  const address = (url: string): string =>
    url
      .replace(/^https?:\/\//, '')
      .replace(/\/$/, '')
      .replace(/^localhost:/, '127.0.0.1:');
  return (
    endpoint !== undefined &&
    (endpoint === member.name ||
      (member.clientUrl !== '' && address(endpoint) === address(member.clientUrl)))
  );
}

/** Adds a client's current state to its slot. */
export function clientShape(
  slot: ClientSlot,
  client: ClientView,
  members: readonly MemberShape[],
): ClientShape {
  const target =
    client.activity === undefined
      ? undefined
      : members.find(({ member }) => isEndpoint(member, client.endpoint));
  return {
    ...slot,
    client,
    link: target && [
      rounded(towards(slot.place, target.place, 14)),
      rounded(towards(target.place, slot.place, target.radius + RING_GAP)),
    ],
  };
}
