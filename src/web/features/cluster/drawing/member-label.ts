/** Decides what a drawing says about each member, and fits it into the member's label. */

import { isDown } from '#base/process-status.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { memberRole, memberWarnings } from '#i18n/member-status.ts';
import { round } from '#web/shared/drawing/point.ts';
import type {
  ClusterData,
  ClusterDetail,
  MemberNote,
  StoredValue,
} from '#web/features/cluster/drawing/cluster-data.ts';
import {
  heightOf,
  monoWidth,
  textWidth,
  truncate,
  widthOf,
  wrap,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { LabelLayout } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { isRemoved } from '#web/features/cluster/drawing/membership.ts';

/** Font sizes in pixels, before scaling. */
export interface Fonts {
  readonly name: number;
  readonly line: number;
}

/** A member with only the details that are asked for. */
export interface MemberText {
  readonly name: string;
  /** Its role, or a word such as `down`. */
  readonly status: string | undefined;
  /** A recent event, such as `restarted`. */
  readonly badge: string | undefined;
  /** An `absent` member has been removed or has not started. */
  readonly life: MemberView['life'] | 'absent' | 'unknown';
  readonly role: MemberView['role'] | undefined;
  readonly lacksQuorum: boolean;
  readonly term: number | undefined;
  readonly value: StoredValue | undefined;
  readonly indexes: string | undefined;
  readonly notes: readonly MemberNote[];
}

/** etcd names a member `default` unless it is given a name. */
export const shownMemberName = (name: string): string => (name === 'default' ? 'etcd' : name);

/** Returns the name for a member that has not started, if the cluster knows only its ID. */
export function placeholderName(
  { name, learner }: MemberView,
  { membership }: Pick<ClusterData, 'membership'>,
  { stage }: LocaleMessages,
): string | undefined {
  if (membership?.unstarted.includes(name) !== true || !/^[\da-f]{12,16}$/.test(name))
    return undefined;
  return learner ? stage.newLearner : stage.newMember;
}

export function memberText(
  member: MemberView,
  data: ClusterData,
  details: readonly ClusterDetail[],
  messages: LocaleMessages,
): MemberText {
  const { stage } = messages;
  const { name, life, learner } = member;
  const isKnown = (data.seenBy ?? name) === name;
  const isNew = life === 'dead' && member.incarnation === 0;
  const removed = isRemoved(member, data);
  const own = <T>(all: Readonly<Record<string, T>> = {}): T | undefined =>
    isKnown && Object.hasOwn(all, name) ? all[name] : undefined;
  // The last term and indexes of a wiped member are gone with its disk.
  const isBlank = isNew || (isDown(member) && member.badge === 'wiped');
  const shows = (detail: ClusterDetail): boolean => isKnown && !isBlank && details.includes(detail);
  const lacksQuorum = member.leadsWithoutQuorum && shows('quorum') && data.seenBy === undefined;
  // A member cannot tell that its own clock or disk is off.
  const warnings =
    data.seenBy === undefined
      ? memberWarnings({ ...member, leadsWithoutQuorum: lacksQuorum }, messages)
      : '';
  const status = removed
    ? stage.removed
    : shows('roles') || life !== 'up' || learner
      ? memberRole(member, messages)
      : undefined;
  return {
    name:
      placeholderName(member, data, messages) ??
      (details.includes('indexes') ? name : shownMemberName(name)),
    status: isKnown ? (own(data.statuses) ?? status) : undefined,
    badge:
      isKnown && !removed && own(data.statuses) === undefined
        ? member.badge && stage.badges[member.badge]
        : undefined,
    // A removed member that is still running can still act, and even lead.
    life: isKnown ? (isNew || (removed && isDown(member)) ? 'absent' : life) : 'unknown',
    role: shows('roles') && !isDown(member) ? member.role : undefined,
    lacksQuorum,
    term: shows('terms') && (member.term > 0 || !isDown(member)) ? member.term : undefined,
    value: isNew ? undefined : own(data.values),
    indexes: shows('indexes') ? stage.indexes(member.lastIndex, member.commit) : undefined,
    notes: [
      // Its status no longer says so, although that decides whether the quorum needs it.
      ...(isKnown && learner && life !== 'up' && !isNew && !removed
        ? [{ kind: 'note' as const, text: stage.learner }]
        : []),
      ...(own(data.notes) ?? []),
      ...(warnings === '' ? [] : [{ kind: 'fault' as const, text: warnings }]),
    ],
  };
}

/** The content and arrangement of all labels of a drawing. */
export interface LabelStyle {
  /** Whether the role is beside the name or below it. */
  readonly role: 'inline' | 'below' | undefined;
  readonly hasValue: boolean;
  readonly hasIndexes: boolean;
  readonly notes: number;
  readonly button?: 'stacked' | 'flat';
  /** Whether the style is worth its room only if the discs stay large. */
  readonly isSpacious?: true;
  /** Whether a partition's sides may be divided unevenly, with titles of one line. */
  readonly isTight?: true;
  /** Whether each index has its own line, which makes the label narrower. */
  readonly wrapsIndexes?: true;
}

/** Widths of the longest role or vote, and of `log 999 · commit 999`, relative to the font size. */
export const ROLE_WIDTH = 7.1;
export const NOTE_WIDTH = 8.3;
const INDEXES_WIDTH = 10.9;
/** The width of `commit 999`. */
const INDEX_WIDTH = 6.1;
const GAP = 5;
/** The height of a line and of a value's tag, beyond the font size. */
const LEADING = 2;
const TAG_LEADING = 9;

export interface Metrics {
  readonly fonts: Fonts;
  readonly nameWidth: number;
  /** The width of the longest role or status, relative to the font size. */
  readonly roleWidth: number;
}

/** Returns the room for the longest texts of a style. */
export function labelSize(
  { role, hasValue, hasIndexes, wrapsIndexes, notes }: LabelStyle,
  { fonts, nameWidth, roleWidth }: Metrics,
) {
  const others = hasValue || notes > 0 ? NOTE_WIDTH : role ? roleWidth : 0;
  const widest = wrapsIndexes ? Math.max(INDEX_WIDTH, others) : hasIndexes ? INDEXES_WIDTH : others;
  const lines = Number(role === 'below') + (wrapsIndexes ? 2 : Number(hasIndexes)) + notes;
  return {
    labelWidth: Math.ceil(
      Math.max(
        widest * fonts.line,
        nameWidth + (role === 'inline' ? GAP + roleWidth * fonts.line : 0),
      ),
    ),
    labelHeight:
      fonts.name +
      LEADING +
      lines * (fonts.line + LEADING) +
      (hasValue ? fonts.name + TAG_LEADING : 0),
  };
}

/** A line of text, from the left end of its baseline. Its kind is its CSS class. */
export interface TextLine {
  readonly kind: string;
  readonly text: string;
  readonly size: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** Returns the last part of a key's path. */
export const shortKey = (key: string): string =>
  key.split('/').findLast((part) => part !== '') ?? key;

type Part = Omit<TextLine, 'x' | 'y'>;

/** Positions a member's texts in its label. */
export function labelLines(
  member: MemberText,
  { box, anchor, button }: LabelLayout,
  style: LabelStyle,
  { fonts, nameWidth }: Metrics,
): readonly TextLine[] {
  const room = widthOf(box);
  const part = (
    kind: string,
    whole: string,
    most = room,
    size = fonts.line,
    measure = textWidth,
  ): Part => {
    const text = truncate(whole, size, most, measure);
    return { kind, text, size, width: round(measure(text, size)) };
  };
  const name = part('member-name', member.name, nameWidth, fonts.name);
  const rest = style.role === 'inline' ? room - name.width - GAP : room;
  const isFailed = ['dead', 'crashed', 'frozen'].includes(member.life);
  // Without a line of its own, a warning replaces the role, which the ring also shows.
  const warning = isFailed ? undefined : member.notes.slice(style.notes).at(-1);
  const hasBadgeLine = style.notes > member.notes.length;
  // A badge replaces only `down` or an empty status, never a role.
  const isFree = member.life === 'dead' || member.status === undefined;
  const badge = !hasBadgeLine && isFree ? member.badge : undefined;
  const status = warning?.text ?? badge ?? member.status;
  const kind = warning
    ? 'member-faults'
    : `member-role${isFailed ? ' member-down' : badge ? ' member-badge' : ''}`;
  const role = status === undefined || style.role === undefined ? [] : [part(kind, status, rest)];
  const rows = style.role === 'below' && role.length > 0 ? [[name], role] : [[name, ...role]];
  if (style.hasValue && member.value !== undefined) {
    const { key, text, isSet } = member.value;
    const whole = `${shortKey(key)}${isSet ? '=' : ': '}${text}`;
    const size = monoWidth(whole, fonts.name) <= room - 12 ? fonts.name : fonts.line;
    rows.push([
      part(
        'member-value',
        monoWidth(whole, size) <= room - 12 ? whole : text,
        room - 12,
        size,
        monoWidth,
      ),
    ]);
  }
  if (style.hasIndexes && member.indexes !== undefined) {
    for (const text of style.wrapsIndexes ? member.indexes.split(' · ') : [member.indexes]) {
      // Long indexes get smaller type, because a shortened number would be wrong.
      const size = Math.min(fonts.line, Math.floor(room / textWidth(text, 1)));
      rows.push([part('member-indexes', text, room, size)]);
    }
  }
  let spare = style.notes - member.notes.length;
  for (const note of member.notes.slice(0, style.notes)) {
    const texts = spare > 0 ? wrap(note.text, fonts.line, room) : [note.text];
    spare -= texts.length - 1;
    rows.push(
      ...texts.map((text) => [part(note.kind === 'fault' ? 'member-faults' : 'member-note', text)]),
    );
  }
  if (spare > 0 && member.badge !== undefined) rows.push([part('member-badge', member.badge)]);
  let height = 0;
  const lines = rows.flatMap((row) => {
    const width = row.reduce((sum, each) => sum + each.width + GAP, -GAP);
    const size = Math.max(...row.map((each) => each.size));
    const leading = row[0]?.kind === 'member-value' ? TAG_LEADING : LEADING;
    const y = height + leading / 2 + 0.82 * size + (row[0]?.kind === 'member-badge' ? 2 : 0);
    height += size + leading;
    const left =
      box.left +
      (room - width) * { start: 0, middle: 0.5, end: 1 }[anchor] +
      (leading === LEADING ? 0 : { start: 6, middle: 0, end: -6 }[anchor]);
    return row.map((each, at) => ({ ...each, x: round(left + at * (name.width + GAP)), y }));
  });
  // The text stays close to the disc above it, or to the button below it.
  const drop = anchor === 'middle' ? 0 : button?.top === box.bottom ? 1 : 0.5;
  return lines.map((line) => ({
    ...line,
    y: round(line.y + box.top + drop * (heightOf(box) - height)),
  }));
}
