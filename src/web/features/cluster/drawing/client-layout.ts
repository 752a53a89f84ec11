/**
 * Positions clients in a column beside the ring, in a row below it, or in free spots when the view
 * is short and narrow.
 */

import type { ClientView, MemberView } from '#protocol/frame.ts';
import { isUser } from '#web/i18n/user.ts';
import { overlapsLabel } from '#web/features/cluster/drawing/member-label.ts';
import { round, rounded, towards, type Point } from '#web/shared/drawing/point.ts';
import { COMPACT_WIDTH, type RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  crownBox,
  discBox,
  LABEL_LINE,
  overlap,
  CLUSTER_VIEW_TYPE,
  textBox,
  touchesDisc,
  type Box,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  RING_GAP,
  type LabelPlace,
  type MemberShape,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A client at the edge of the cluster view. */
export interface ClientShape {
  readonly client: ClientView;
  readonly place: Point;
  readonly label: LabelPlace;
  /** Number of characters that fit in its activity label. */
  readonly characters: number;
  /** Number of characters that fit in its name. */
  readonly nameCharacters: number;
  /** The line to the member that it is connected to. */
  readonly link: readonly [Point, Point] | undefined;
}

/** Maximum clients drawn. More would be hard to distinguish. */
const CLIENTS_MAX = 5;
/** A row always fits this many clients, truncating their names if needed. */
const ROW_MIN = 3;
/** Pixel widths in a row of clients: the left margin, the mark and one character of the name. */
const ROW = { left: 20, mark: 32, character: 8.5, bareCharacter: 10.5 } as const;
const characterOf = (ring: RingLayout): number => (ring.bare ? ROW.bareCharacter : ROW.character);

/** Space that a client and its labels occupy around its mark, in pixels. */
const CLIENT_BOX = { left: 14, top: 20, right: 110, bottom: 24 } as const;

const clientBox = ({ x, y }: Point): Box => ({
  left: x - CLIENT_BOX.left,
  top: y - CLIENT_BOX.top,
  right: x + CLIENT_BOX.right,
  bottom: y + CLIENT_BOX.bottom,
});

/** Maximum and minimum length of an activity label. */
const CHARACTERS = { most: 24, least: 4 } as const;
/** The activity label's offset below the name, and its font size in page mode, in pixels. */
const ACTIVITY_DROP = 17;
const ACTIVITY_TYPE = 13;

/** Distance from a client's mark to a label beside it, in pixels. */
const BESIDE = 16;
/** Half the height of a client's mark, in pixels. */
const MARK = 10;
/** Distance from a corner client to one below it, in pixels. Leaves room only for names. */
const SECOND_ROW = 22;

/**
 * Returns at least one position along the edges of a short, narrow view. Those with room for an
 * activity label come first, then those with room for a name.
 */
function edgePlaces(
  ring: RingLayout,
  shapes: readonly MemberShape[],
  clients: readonly ClientView[],
): readonly Point[] {
  const [left, right, top] = [24, ring.width - CLIENT_BOX.right - 4, ring.bare ? 26 : 100];
  const [foot, middle] = [ring.height - CLIENT_BOX.bottom - 4, round((top + ring.height) / 2)];
  const all = [left, right].flatMap((x) => [top, foot, middle].map((y) => ({ x, y })));
  const isFree = (box: Box): boolean =>
    shapes.every(
      ({ place: at, radius, label, member }) =>
        !overlap(box, discBox(at, radius + RING_GAP)) &&
        [0, LABEL_LINE].every(
          (down) =>
            !overlap(
              box,
              textBox(
                { ...label, y: label.y + down },
                `${member.name}  `,
                CLUSTER_VIEW_TYPE.page.name,
              ),
            ),
        ),
    );
  const nameWidth =
    characterOf(ring) * Math.max(CHARACTERS.least, ...clients.map(({ name }) => name.length));
  const roomy = all.filter((place) => isFree(clientBox(place)));
  const nameBox = (place: Point): Box => ({
    ...clientBox(place),
    right: place.x + BESIDE + nameWidth,
    bottom: place.y + MARK,
  });
  const second = [left, right].map((x) => ({ x, y: top + SECOND_ROW }));
  const tight = [...all, ...second].filter(
    (place) => !roomy.includes(place) && isFree(nameBox(place)),
  );
  return roomy.length + tight.length === 0 ? all.slice(0, 1) : [...roomy, ...tight];
}

/** Returns positions for `count` clients in a row or column. */
function clientPlaces(ring: RingLayout, count: number): readonly Point[] {
  if (ring.compact)
    return Array.from({ length: count }, (_, at) => ({
      x: round(
        count < ROW_MIN
          ? (ring.width * (at + 0.5)) / count - 20 * count
          : ((ring.width - ROW.left) * at) / count + ROW.left,
      ),
      y: ring.height - 24,
    }));
  const x = ring.centre.x - ring.rx - ring.nodeRadius - 250;
  const apart = Math.min(70, (ring.height - 130) / Math.max(1, count - 1));
  return Array.from({ length: count }, (_, at) => ({
    x: round(Math.max(34, x)),
    y: round(
      Math.min(
        ring.height - 50 - (count - 1 - at) * apart,
        ring.centre.y + ring.ry * 0.1 + (at - (count - 1) / 2) * apart,
      ),
    ),
  }));
}

/** Returns whether clients go in free spots rather than their own column. */
const hasCorners = (ring: RingLayout): boolean =>
  ring.flat && (ring.bare || ring.width < COMPACT_WIDTH);

/** Places the label beside the client in a narrow view, and above or below it otherwise. */
function clientLabel(place: Point, beside: boolean, above: boolean): LabelPlace {
  if (beside) return { x: place.x + BESIDE, y: place.y - 2, anchor: 'start' };
  return { x: round(place.x - 10), y: round(place.y + (above ? -34 : 27)), anchor: 'start' };
}

/**
 * Matches an endpoint to a member by name or client URL, ignoring the scheme and treating localhost
 * as 127.0.0.1.
 */
function isEndpoint(member: MemberView, endpoint: string | undefined): boolean {
  const bare = (url: string): string =>
    url
      .replace(/^https?:\/\//, '')
      .replace(/\/$/, '')
      .replace(/^localhost:/, '127.0.0.1:');
  return (
    endpoint !== undefined &&
    (endpoint === member.name ||
      (member.clientUrl !== '' && bare(endpoint) === bare(member.clientUrl)))
  );
}

/**
 * Returns how many characters fit without overlapping a member, label or other client, or 0 if too
 * few fit.
 */
function charactersOf(
  label: LabelPlace,
  ring: RingLayout,
  shapes: readonly MemberShape[],
  others: readonly Point[],
): number {
  const at = { ...label, y: label.y + ACTIVITY_DROP };
  const isFree = (characters: number): boolean => {
    const box = textBox(
      at,
      'x'.repeat(characters),
      ring.bare ? CLUSTER_VIEW_TYPE.bare.line : ACTIVITY_TYPE,
    );
    return (
      box.right <= ring.width - 4 &&
      !others.some((other) => overlap(box, clientBox(other))) &&
      shapes.every((shape) => {
        const crown = crownBox({
          x: shape.place.x + shape.crown.x,
          y: shape.place.y + shape.crown.y,
        });
        return (
          !touchesDisc(box, shape.place, shape.radius + RING_GAP) &&
          !overlapsLabel(box, shape, ring.crowded) &&
          !overlap(box, crown)
        );
      })
    );
  };
  let characters = CHARACTERS.most;
  while (characters >= CHARACTERS.least && !isFree(characters)) characters -= 1;
  return characters < CHARACTERS.least ? 0 : characters;
}

/**
 * Returns the clients that fit, in their original order. Idle clients are dropped first, starting
 * with the user.
 */
function shownClients(
  ring: RingLayout,
  clients: readonly ClientView[],
  places = CLIENTS_MAX,
): readonly ClientView[] {
  const rank = ({ activity, name }: ClientView): number =>
    activity !== undefined ? 0 : isUser(name) ? 2 : 1;
  const wanted = clients
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, Math.min(places, CLIENTS_MAX));
  const widest =
    ROW.mark + characterOf(ring) * Math.max(0, ...wanted.map(({ name }) => name.length));
  const shown = ring.compact
    ? wanted.slice(0, Math.max(ROW_MIN, Math.floor(ring.width / widest)))
    : wanted;
  return clients.filter((client) => shown.includes(client));
}

/** Lays out the visible clients and their lines to members. */
export function clientShapes(
  ring: RingLayout,
  shapes: readonly MemberShape[],
  clients: readonly ClientView[],
): readonly ClientShape[] {
  const edges = hasCorners(ring) ? edgePlaces(ring, shapes, clients) : undefined;
  const shown = shownClients(ring, clients, edges?.length);
  const places = edges?.slice(0, shown.length) ?? clientPlaces(ring, shown.length);
  let above = true;
  return shown.map((client, at) => {
    const place = places[at] ?? { x: 34, y: ring.centre.y };
    const target =
      client.activity === undefined
        ? undefined
        : shapes.find((shape) => isEndpoint(shape.member, client.endpoint));
    // Put the label on the side away from the link, unless the previous client's label is there.
    above &&= target !== undefined && target.place.y > place.y;
    const label = clientLabel(place, ring.compact || hasCorners(ring), above);
    const room = (places[at + 1]?.x ?? ring.width + CLIENT_BOX.left) - place.x - ROW.mark;
    const others = places.filter((_, other) => other !== at && other < shown.length);
    return {
      client,
      place,
      label,
      characters: charactersOf(label, ring, shapes, others),
      nameCharacters: ring.compact
        ? Math.max(CHARACTERS.least, Math.floor(room / characterOf(ring)))
        : CHARACTERS.most,
      link:
        target === undefined
          ? undefined
          : [
              rounded(towards(place, target.place, 14)),
              rounded(towards(target.place, place, target.radius + RING_GAP)),
            ],
    };
  });
}
