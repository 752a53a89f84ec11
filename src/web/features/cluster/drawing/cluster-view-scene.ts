/** The parts of a cluster drawing that stand still: regions, members, links and clients. */

import { elementAt } from '#base/assert.ts';
import { isUser } from '#i18n/user.ts';
import type { MemberView } from '#protocol/frame.ts';
import {
  clientBoxes,
  clientShape,
  type ClientShape,
} from '#web/features/cluster/drawing/client-layout.ts';
import {
  USUAL_DETAILS,
  type ClusterData,
  type DrawnClient,
  type SceneOptions,
} from '#web/features/cluster/drawing/cluster-data.ts';
import {
  layOutCluster,
  regionGap,
  type ClusterLayout,
  type Group,
  type LayoutNeeds,
  type RegionLayout,
} from '#web/features/cluster/drawing/cluster-layout.ts';
import {
  boxAt,
  crownBox,
  heightOf,
  occupy,
  slotBoxes,
  textWidth,
  widthOf,
  wrap,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type {
  Box,
  MemberDisc,
  MemberSlot,
} from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  linkNotes,
  linkShapes,
  type LinkNote,
  type LinkShape,
} from '#web/features/cluster/drawing/link-shapes.ts';
import {
  labelLines,
  memberText,
  ROLE_WIDTH,
  type Fonts,
  type LabelStyle,
  type MemberText,
  type TextLine,
} from '#web/features/cluster/drawing/member-label.ts';
import {
  sidesOf,
  sideTitle,
  withUnstarted,
  type Side,
} from '#web/features/cluster/drawing/membership.ts';
import { COMPACT_WIDTH, labelSideOf } from '#web/features/cluster/drawing/ring-layout.ts';

export interface MemberShape extends MemberSlot, MemberDisc {
  readonly text: MemberText;
  readonly lines: readonly TextLine[];
  /** The election timer, if it is shown and running. */
  readonly timer: { readonly firesAt: number; readonly fullMicros: number } | undefined;
  /** Set during a glide, while the label or the button would cover something. */
  readonly hidesLabel?: boolean;
  readonly hidesButton?: boolean;
  /** During a glide, the shape at its destination. Moving that is cheaper than a new drawing. */
  readonly settled?: MemberShape;
}

export const timerShape = (timer: MemberView['timer'], fullMicros?: number): MemberShape['timer'] =>
  timer && { firesAt: timer.firesAt, fullMicros: fullMicros ?? timer.firesAt - timer.startedAt };

/** A side of a partition. */
export interface RegionShape {
  readonly box: Box;
  readonly lines: readonly TextLine[];
  readonly hidesTitle?: boolean;
}

/** The settings that all members of a drawing share. */
export interface MemberLook {
  readonly fonts: Fonts;
  readonly termWord: string;
  /** Whether a disc holds the stored value, because terms are hidden. */
  readonly holdsValue: boolean;
  readonly showsDisk: boolean;
}

export interface ClusterViewScene extends Pick<ClusterLayout, 'width' | 'height' | 'scale'> {
  /** Whether the view is as narrow as a phone. */
  readonly isCompact: boolean;
  /** The size that was asked for. Members glide to new places unless this changes. */
  readonly viewport: string;
  readonly look: MemberLook;
  readonly regions: readonly RegionShape[];
  /** The SVG path of the lines between the regions. */
  readonly divider: string;
  readonly members: readonly MemberShape[];
  readonly links: readonly LinkShape[];
  readonly notes: readonly LinkNote[];
  readonly clients: readonly ClientShape[];
  /** The space that is left for messages and tallies. */
  readonly space: Space;
  /** Set while the members are on their way to a new layout. */
  readonly glide?: { readonly destination: ClusterViewScene; readonly sidesOpacity: number };
}

const CLIENTS_MAX = 5;
/** Longer names are truncated. Relative to the font size. */
const NAME_WIDTH_MAX = 7;
/** A note that is wider than this, relative to the font size, gets a second line. */
const NOTE_WIDTH_MAX = 11;

/** Returns the label styles to try. Values and notes are never dropped. */
function labelStyles(
  data: ClusterData,
  texts: readonly MemberText[],
  options: SceneOptions,
  isSplit: boolean,
): readonly LabelStyle[] {
  const { details = USUAL_DETAILS, size, noteLines = 0 } = options;
  const hasIndexes = details.includes('indexes');
  // Beside indexes, a warning gets a line only if there is room to spare.
  const needed = hasIndexes ? Object.values(data.notes ?? {}) : texts.map(({ notes }) => notes);
  const notes = Math.max(
    noteLines,
    ...needed.map(
      (all) => all.length + Number(all.some(({ text }) => textWidth(text, 1) > NOTE_WIDTH_MAX)),
    ),
  );
  const hasValue = data.values !== undefined && details.includes('terms');
  const plain: LabelStyle = { role: 'inline', hasValue, hasIndexes: false, notes };
  const [narrow, bare] = [
    { ...plain, role: 'below' },
    { ...plain, role: undefined },
  ] as const;
  if (size === 'thumbnail') return [{ ...bare, notes: 0 }];
  if (!hasIndexes) return [plain, narrow];
  const full = { ...plain, hasIndexes };
  const spacious = { ...full, notes: notes + 1, isSpacious: true } as const;
  const button = 'stacked';
  const first: readonly LabelStyle[] =
    details.includes('buttons') && size === undefined
      ? [
          { ...spacious, button },
          { ...full, button },
          { ...full, button: 'flat' },
          ...(hasValue ? [] : [{ ...narrow, button } as const]),
        ]
      : [spacious];
  if (!isSplit || options.keepsIndexes !== true) return [...first, full, plain, narrow, bare];
  const tight = { ...full, isTight: true } as const;
  const wrapped = { ...tight, role: 'below', wrapsIndexes: true } as const;
  return [
    ...first.filter((style) => style.hasIndexes),
    full,
    tight,
    wrapped,
    { ...wrapped, role: undefined },
    plain,
    narrow,
    bare,
  ];
}

/** Returns each side's clients. One that the partition does not list is beside its member. */
function clientsBySide(
  clients: readonly DrawnClient[],
  sides: readonly Side[],
): readonly (readonly DrawnClient[])[] {
  const rank = ({ request, name }: DrawnClient): number =>
    request === undefined ? 1 + Number(isUser(name)) : 0;
  const kept = clients.toSorted((a, b) => rank(a) - rank(b)).slice(0, CLIENTS_MAX);
  const sideOf = (client: DrawnClient): Side | undefined =>
    sides.find(({ listed }) => listed.includes(client.name)) ??
    sides.find(({ members }) => members.some(({ name }) => name === client.member)) ??
    sides.at(-1);
  return sides.map((side) =>
    clients.filter((each) => kept.includes(each) && sideOf(each) === side),
  );
}

/** The clients' boxes by their number, for the regions of the cached layouts. */
const seatings = new WeakMap<RegionLayout, (readonly Box[])[]>();

/** Lays out the members, and moves them only if the clients that matter find no room otherwise. */
function arrange(
  needs: Omit<LayoutNeeds, 'groups'>,
  sides: readonly Omit<Group, 'clients'>[],
  clients: readonly (readonly DrawnClient[])[],
  matters: (client: DrawnClient) => boolean,
  spare: number,
) {
  const attempt = (countOf: (own: readonly DrawnClient[]) => number) => {
    const groups = sides.map((side, at) => ({ ...side, clients: countOf(elementAt(clients, at)) }));
    const layout = layOutCluster({ ...needs, groups });
    const seats = layout.regions.flatMap((region, at) => {
      const { inner, title, slots, clients: reserved } = region;
      const own = elementAt(clients, at);
      const known = seatings.get(region) ?? [];
      seatings.set(region, known);
      const boxes = (known[own.length] ??= clientBoxes(
        own.length,
        { ...inner, top: title.bottom + 2 },
        reserved,
        { ...layout, discs: slots, boxes: slots.flatMap(slotBoxes) },
        needs.fonts,
      ));
      const seated =
        boxes.length < own.length
          ? own.toSorted((a, b) => Number(matters(b)) - Number(matters(a)))
          : own;
      return boxes.map((box, seat) => ({ box, client: elementAt(seated, seat) }));
    });
    return { layout, seats };
  };
  const [roomy, tight] = [attempt(() => spare), attempt(() => 0)];
  // Room for a client that may come is not worth smaller text or fewer details.
  const cost = ({ layout: { scale, style } }: typeof roomy): string =>
    [scale, style.hasIndexes, !style.button, !style.role].join();
  const usual = cost(roomy) === cost(tight) ? roomy : tight;
  const isSeated = (client: DrawnClient): boolean =>
    usual.seats.some((seat) => seat.client === client);
  return clients.flat().filter(matters).every(isSeated)
    ? usual
    : attempt((own) => own.filter(matters).length);
}

/** Fits a side's title. It drops parts that do not fit, and keeps the count to the last. */
function titleLines(
  parts: readonly string[],
  { title, inner }: RegionLayout,
  size: number,
): readonly TextLine[] {
  const fitted = (some: readonly string[]): string[] =>
    wrap(some.join(' · '), size, widthOf(inner) - 4, some.length > 1 ? ' · ' : ' ');
  const most = Math.floor(heightOf(title) / size);
  const texts =
    [parts, parts.slice(1), parts.slice(0, 2), parts.slice(1, 2)]
      .map(fitted)
      .find((lines) => lines.length > 0 && lines.length <= most && !lines.join('').includes('…')) ??
    fitted(parts).slice(0, most);
  return texts.map((text, at) => ({
    kind: 'side-title',
    text,
    size,
    x: title.left,
    y: title.top + size + at * (size + 2),
    width: Math.floor(textWidth(text, size)),
  }));
}

/** Returns a line on the left of and above each region that has a neighbor there. */
function dividerOf(regions: readonly RegionShape[], gap: number): string {
  return regions
    .map(({ box: { left, top, right, bottom } }) => {
      const first = elementAt(regions, 0).box;
      return (
        (left > first.left ? `M${left - gap / 2} ${top + 6}V${bottom - 6}` : '') +
        (top > first.top ? `M${left + 6} ${top - gap / 2}H${right - 6}` : '')
      );
    })
    .join('');
}

export const lineBox = ({ x, y, width, size }: TextLine): Box =>
  boxAt(x, y - 0.82 * size, width, size);

/** Lays out a cluster with the details that the options ask for. */
export function clusterViewScene(data: ClusterData, options: SceneOptions): ClusterViewScene {
  const { messages, details = USUAL_DETAILS, size } = options;
  const network = data.seenBy === undefined ? data : { links: [], partition: [] };
  const all = withUnstarted(data);
  const texts = all.map((member) => memberText(member, data, details, messages));
  const sides = sidesOf({ members: all, partition: network.partition });
  const isCompact = options.width < COMPACT_WIDTH;
  const fonts = size === 'large' ? { name: 20, line: 15 } : { name: isCompact ? 14 : 15, line: 13 };
  const hasIndexes = details.includes('indexes');
  const holdsValue = data.values !== undefined && !details.includes('terms');
  const minRadius = holdsValue ? 26 : size === 'large' ? 23 : 17;
  const widest = Math.max(0, ...texts.map(({ name }) => textWidth(name, 1)));
  const needs = {
    width: options.width,
    height: options.height,
    styles: labelStyles(data, texts, options, false),
    fonts,
    nameWidth: Math.ceil(Math.min(widest, NAME_WIDTH_MAX) * fonts.name),
    roleWidth: Math.max(
      ROLE_WIDTH,
      ...Object.values(data.statuses ?? {}).map((text) => textWidth(text, 1)),
    ),
    minRadius,
    buttonHeight: options.touch === true ? 44 : 30,
  };
  const matters = ({ request }: DrawnClient): boolean => request !== undefined || !hasIndexes;
  const spare = size === 'thumbnail' ? 0 : 1;
  // In a partition, each label stays on the side of its member where it is without one.
  const usualSides =
    sides.length > 1
      ? arrange(needs, [{ members: all.length }], [[]], matters, spare).layout.regions.flatMap(
          ({ slots }) => slots.map(labelSideOf),
        )
      : undefined;
  const { layout, seats } = arrange(
    { ...needs, styles: labelStyles(data, texts, options, sides.length > 1) },
    sides.map(({ members }) => ({
      members: members.length,
      labelSides: members.flatMap((member) => usualSides?.[all.indexOf(member)] ?? []),
    })),
    clientsBySide(
      data.clients.filter(({ member }) => (data.seenBy ?? member) === member),
      sides,
    ),
    matters,
    spare,
  );
  const { width, height, scale } = layout;

  const seated = sides.flatMap((side) => side.members);
  const slots = layout.regions.flatMap((region) => region.slots);
  const members = all.map((member, at): MemberShape => {
    const [slot, text] = [elementAt(slots, seated.indexOf(member)), elementAt(texts, at)];
    const weight = member.learner
      ? 0.7
      : text.role === 'leader' || !details.includes('roles')
        ? 1
        : 0.85;
    const radius = Math.max(minRadius, Math.round(slot.radius * weight));
    const lines = labelLines(text, slot.label, layout.style, needs);
    const isTimed = details.includes('timers') && text.life !== 'unknown';
    const timer = isTimed ? timerShape(member.timer, options.fullRingMicros) : undefined;
    return { ...slot, member, text, radius, lines, timer };
  });
  const regions = sides.flatMap((side, at) => {
    const region = elementAt(layout.regions, at);
    const title = sideTitle(side, sides, data, options).slice(0, size === 'thumbnail' ? 2 : 3);
    return side.listed.length === 0
      ? []
      : { box: region.box, lines: titleLines(title, region, fonts.line) };
  });
  const clients = seats.map(({ client, box }) => clientShape(client, box, members, fonts));
  const connected = members.filter(
    ({ text, member }) =>
      text.life !== 'absent' || (member.incarnation === 0 && sides.length === 1),
  );
  // Only leaders and candidates start conversations, so the links between followers are faint.
  const active = members
    .filter(({ text }) => (text.role ?? 'follower') !== 'follower')
    .map(({ member }) => member.name);
  const isQuiet = ({ from, to, note, oneWay }: LinkShape): boolean =>
    active.length > 0 && note === '' && !oneWay && !active.includes(from) && !active.includes(to);
  const ids = new Map(Object.entries(data.membership?.clusterIds ?? {}));
  const isInOneCluster = ({ from, to }: LinkShape): boolean =>
    !ids.has(from) || !ids.has(to) || ids.get(from) === ids.get(to);
  const links = linkShapes(connected, network)
    .filter(isInOneCluster)
    .map((link) => ({
      ...link,
      idle: data.seenBy === undefined && (link.idle || isQuiet(link)),
    }));
  const space = {
    width,
    height,
    discs: slots,
    boxes: [
      ...[...members, ...regions].flatMap(({ lines }) => lines.map(lineBox)),
      ...slots.flatMap((slot) => [crownBox(slot), slot.label.button ?? []].flat()),
      ...clients.map(({ box }) => box),
    ],
  };
  const notes = linkNotes(links, space, fonts.line, messages);
  return {
    width,
    height,
    scale,
    isCompact,
    viewport: `${options.width} ${options.height}`,
    look: { fonts, termWord: messages.stage.term, holdsValue, showsDisk: hasIndexes },
    regions,
    divider: dividerOf(regions, regionGap(width)),
    members,
    links,
    notes,
    clients,
    space: occupy(
      space,
      notes.map(({ box }) => box),
    ),
  };
}
