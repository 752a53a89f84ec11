/** Decides what a lesson's picture says about each member. */

import type { MemberStates } from '#protocol/data/member-states.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight, LessonPicture } from '#protocol/lesson-picture.ts';
import type { PictureMessages } from '#web/i18n/en/learning/picture.ts';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { formatMemberFaults, isDown, memberStatus } from '#web/i18n/member-status.ts';

export interface PictureWords {
  readonly page: LocaleMessages;
  readonly picture: PictureMessages;
}

export interface MemberText {
  readonly name: string;
  /** Such as `down` or `frozen`. Undefined while the member is running. */
  readonly status: string | undefined;
  readonly role: string | undefined;
  readonly term: string | undefined;
  readonly value:
    | { readonly key: string; readonly text: string; readonly isSet: boolean }
    | undefined;
  /** Whether the term goes below the role, because the two do not fit on one line. */
  readonly isTermBelow: boolean;
  /** Votes and faults, most important first. */
  readonly notes: readonly { readonly kind: 'vote' | 'fault'; readonly text: string }[];
}

export interface TextContext {
  readonly members: readonly MemberView[];
  readonly picture: LessonPicture;
  /** Undefined until the first query returns. */
  readonly states: MemberStates | undefined;
  readonly words: PictureWords;
  /** Whether a label has room for a candidate's refusals, which the voters' labels also show. */
  readonly isRoomy: boolean;
}

/** etcd names a member `default` unless it is given a name. */
export const shownMemberName = (name: string): string => (name === 'default' ? 'etcd' : name);

/** Returns a test for the highlights of one part of a member. */
export const isPartOf =
  (kind: LessonHighlight['kind'], name: string) =>
  (highlight: LessonHighlight): boolean =>
    highlight.kind === kind && (highlight.name ?? name) === name;

function voteNotes(member: MemberView, context: TextContext): string[] {
  const { members, states, words, isRoomy } = context;
  const { tally, preTally, refusals, votedFor, refused } = words.picture;
  const count = (state: string): number => member.votes.filter(({ vote }) => vote === state).length;
  if (member.votes.length > 0)
    return [
      (member.role === 'pre-candidate' ? preTally : tally)(count('granted'), member.votes.length),
      ...(isRoomy && count('refused') > 0 ? [refusals(count('refused'))] : []),
    ];
  if (member.role === 'leader') {
    // A leader drops its tally, but each voter still has its vote.
    const votes = members.filter(({ term, vote }) => term === member.term && vote === member.name);
    return states !== undefined && votes.length >= states.quorum
      ? [tally(votes.length, states.voters.length)]
      : [];
  }
  if (member.vote !== undefined) return [votedFor(shownMemberName(member.vote))];
  const candidate = members.find(
    (each) =>
      !isDown(each) &&
      each.votes.some(({ name, vote }) => name === member.name && vote === 'refused'),
  );
  return candidate === undefined ? [] : [refused(candidate.name)];
}

function valueOf(name: string, { picture, states, words }: TextContext): MemberText['value'] {
  const key = picture.valueKey;
  if (key === undefined) return undefined;
  const value = states?.values[name];
  if (value?.type === 'value') return { key, text: value.text, isSet: true };
  const texts = { absent: words.picture.empty, unknown: words.picture.noData };
  return { key, text: value === undefined ? '' : texts[value.type], isSet: false };
}

export function memberText(member: MemberView, context: TextContext): MemberText {
  const { picture, states, words } = context;
  const { details } = picture;
  const isRemoved = member.ended === 'removed' || states?.removed.includes(member.name) === true;
  const isGone = isDown(member) || isRemoved;
  const status = member.life === 'up' ? undefined : memberStatus(member, words.page);
  const role = details.includes('roles') && !isGone ? words.page.roles[member.role] : undefined;
  const votes = details.includes('votes') && !isGone ? voteNotes(member, context) : [];
  const faults = formatMemberFaults(member, words.page);
  return {
    name: shownMemberName(member.name),
    status: isRemoved ? words.picture.removed : status,
    role: member.learner && !isRemoved ? words.page.stage.learner : role,
    term:
      details.includes('terms') && member.term > 0 ? words.picture.term(member.term) : undefined,
    value: valueOf(member.name, context),
    isTermBelow:
      member.role === 'pre-candidate' &&
      role !== undefined &&
      details.includes('terms') &&
      picture.valueKey !== undefined,
    notes: [
      ...votes.map((text) => ({ kind: 'vote', text }) as const),
      ...(faults === '' ? [] : [{ kind: 'fault', text: faults } as const]),
    ],
  };
}

/** Returns the number of lines to reserve for each label, so that a vote does not move the ring. */
export function labelLines(
  texts: readonly MemberText[],
  { picture: { details, valueKey }, isRoomy }: Pick<TextContext, 'picture' | 'isRoomy'>,
  showsTime: boolean,
): number {
  const hasRoleLine =
    details.includes('roles') ||
    (details.includes('terms') && valueKey !== undefined) ||
    texts.some(({ role }) => role !== undefined);
  const notes = Math.max(
    details.includes('votes') ? 1 + Number(isRoomy) : 0,
    ...texts.map((each) => each.notes.length + Number(each.isTermBelow)),
  );
  return 1 + Number(hasRoleLine) + notes + Number(showsTime);
}

/** Describes a member for screen readers. */
export const describeMember = ({ name, status, role, term, value, notes }: MemberText): string =>
  [
    name,
    status,
    role,
    term,
    value && `${value.key}: ${value.text}`,
    ...notes.map(({ text }) => text),
  ]
    .filter((part) => part !== undefined)
    .join(', ');
