/** Decides what a lesson's picture says about each member. */

import { isDown } from '#base/process-status.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight, LessonPicture } from '#protocol/lesson-picture.ts';
import type { PictureMessages } from '#i18n/en/picture.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { formatMemberFaults, memberStatus } from '#i18n/member-status.ts';
import { isDisputed, isRemoved } from '#web/features/course/picture/drawing/membership.ts';

export interface PictureWords {
  readonly page: LocaleMessages;
  readonly picture: PictureMessages;
}

export interface MemberText {
  readonly name: string;
  /** Such as `down` or `frozen`. Undefined while the member is running. */
  readonly status: string | undefined;
  readonly isRemoved: boolean;
  readonly role: string | undefined;
  readonly term: string | undefined;
  readonly value:
    | { readonly key: string; readonly text: string; readonly isSet: boolean }
    | undefined;
  /** Whether the term goes below the role, because the two do not fit on one line. */
  readonly isTermBelow: boolean;
  /** Most important first. */
  readonly notes: readonly MemberNote[];
}

interface MemberNote {
  readonly kind: 'voters' | 'vote' | 'reason' | 'fault';
  readonly text: string;
}

export interface TextContext {
  readonly members: readonly MemberView[];
  readonly picture: LessonPicture;
  /** Undefined until the first query returns. */
  readonly states: MemberStates | undefined;
  readonly words: PictureWords;
  /** Whether a label has room for a candidate's refusals, which the voters' labels also show. */
  readonly isRoomy: boolean;
  readonly highlights: readonly LessonHighlight[];
}

/** A crash reason with more characters than this wraps onto a second line. */
const REASON_LINE = 16;

/** etcd names a member `default` unless it is given a name. */
export const shownMemberName = (name: string): string => (name === 'default' ? 'etcd' : name);

/** Returns a test for the highlights of one part of a member. */
export const isPartOf =
  (kind: LessonHighlight['kind'], name: string) =>
  (highlight: LessonHighlight): boolean =>
    highlight.kind === kind && (highlight.name ?? name) === name;

/** Returns whether a term's election is the newest one, and is still open or has its leader. */
function isCurrentElection(term: number, members: readonly MemberView[]): boolean {
  const running = members.filter((each) => !isDown(each));
  if (running.some((each) => each.term > term)) return false;
  const roles = running.filter((each) => each.term === term).map(({ role }) => role);
  if (roles.includes('leader') || roles.includes('candidate')) return true;
  // Only the winner of a term can create an entry in it.
  const wasWon = members.some(({ lastTerm }) => lastTerm >= term);
  return !wasWon && !running.some(({ role }) => role === 'pre-candidate');
}

function voteNotes(member: MemberView, context: TextContext): string[] {
  const { members, states, words, isRoomy } = context;
  const { tally, preTally, refusals, votedFor, refused } = words.picture;
  const count = (state: string): number => member.votes.filter(({ vote }) => vote === state).length;
  if (member.votes.length > 0)
    return [
      (member.role === 'pre-candidate' ? preTally : tally)(count('granted'), member.votes.length),
      ...(isRoomy && count('refused') > 0 ? [refusals(count('refused'))] : []),
    ];
  const isCurrent = isCurrentElection(member.term, members);
  if (member.role === 'leader') {
    // A leader drops its tally, but each voter still has its vote.
    const votes = members.filter(({ term, vote }) => term === member.term && vote === member.name);
    if (!isCurrent || states === undefined) return [];
    if (isDisputed(members, states)) {
      // If its voters count differently, its configuration has changed since the election.
      const voters = states.voterCounts[member.name] ?? 0;
      const isAgreed = votes.every(({ name }) => states.voterCounts[name] === voters);
      return isAgreed && 2 * votes.length > voters ? [tally(votes.length, voters)] : [];
    }
    const hasRival = members.some(
      (each) => each.name !== member.name && each.role === 'leader' && each.term === member.term,
    );
    // A member that voted twice keeps only one of its votes, but each winner had a quorum.
    const won = hasRival ? Math.max(votes.length, states.quorum) : votes.length;
    return won >= states.quorum ? [tally(won, states.voters.length)] : [];
  }
  if (isCurrent && member.vote !== undefined) return [votedFor(shownMemberName(member.vote))];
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

/** Returns the gist of a crash message, without the member's ID and the details at the end. */
const shortReason = (crash: string): string =>
  crash
    .replace(/^member [\da-f]+ /, '')
    .split(': ')
    .slice(0, 2)
    .join(': ');

function notesOf(member: MemberView, context: TextContext): MemberNote[] {
  const { members, picture, states, words, isRoomy, highlights } = context;
  const notes: MemberNote[] = [];
  if (!isDown(member)) {
    const count = states?.voterCounts[member.name] ?? 0;
    const showsCounts =
      picture.details.includes('quorum') && states !== undefined && isDisputed(members, states);
    if (showsCounts && count > 0) notes.push({ kind: 'voters', text: words.picture.voters(count) });
    if (picture.details.includes('votes'))
      for (const text of voteNotes(member, context)) notes.push({ kind: 'vote', text });
  }
  if (member.crash !== undefined && (isRoomy || highlights.some(isPartOf('member', member.name))))
    notes.push({ kind: 'reason', text: shortReason(member.crash) });
  const faults = formatMemberFaults(member, words.page);
  if (faults !== '') notes.push({ kind: 'fault', text: faults });
  return notes;
}

/** Describes a member that has never started. Its status is too long to go beside its name. */
function unstartedText({ name, learner }: MemberView, context: TextContext): MemberText {
  const { page, picture } = context.words;
  return {
    // The cluster knows only the ID of a member until it starts.
    name: /^[\da-f]{12,16}$/.test(name) ? picture.newMember : shownMemberName(name),
    status: undefined,
    isRemoved: false,
    role: learner ? page.stage.learner : undefined,
    term: undefined,
    value: undefined,
    isTermBelow: false,
    notes: [{ kind: 'fault', text: page.stage.notStarted }],
  };
}

export function memberText(member: MemberView, context: TextContext): MemberText {
  const { picture, states, words } = context;
  const { details } = picture;
  if (member.life === 'dead' && member.incarnation === 0) return unstartedText(member, context);
  const removed = isRemoved(member, states);
  const isGone = isDown(member) || removed;
  const status = member.life === 'up' ? undefined : memberStatus(member, words.page);
  const role = details.includes('roles') && !isGone ? words.page.roles[member.role] : undefined;
  return {
    name: shownMemberName(member.name),
    status: removed ? words.picture.removed : status,
    isRemoved: removed,
    role: member.learner && !removed ? words.page.stage.learner : role,
    term:
      details.includes('terms') && member.term > 0 ? words.picture.term(member.term) : undefined,
    value: valueOf(member.name, context),
    isTermBelow:
      member.role === 'pre-candidate' &&
      role !== undefined &&
      details.includes('terms') &&
      picture.valueKey !== undefined,
    notes: removed ? [] : notesOf(member, context),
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
  const linesOf = ({ role, term, value, notes, isTermBelow }: MemberText): number =>
    Number(role !== undefined || (term !== undefined && value !== undefined)) +
    Number(isTermBelow) +
    notes.length +
    notes.filter(({ kind, text }) => kind === 'reason' && text.length > REASON_LINE).length;
  const usual = Number(hasRoleLine) + (details.includes('votes') ? 1 + Number(isRoomy) : 0);
  return 1 + Math.max(usual, ...texts.map(linesOf)) + Number(showsTime);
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
