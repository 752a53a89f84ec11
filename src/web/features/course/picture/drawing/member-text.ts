/** Decides what a lesson's picture adds to the members' labels, and how it counts them. */

import { isDown } from '#base/process-status.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { Frame, MembershipView, MemberView } from '#protocol/frame.ts';
import type { LessonHighlight, LessonPicture } from '#protocol/lesson-picture.ts';
import type { PictureMessages } from '#i18n/en/picture.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { MemberNote, StoredValue } from '#web/features/cluster/drawing/cluster-data.ts';
import { shownMemberName, type MemberText } from '#web/features/cluster/drawing/member-label.ts';
import {
  isDisputed,
  isRemoved,
  reachOf,
  sidesOf,
} from '#web/features/cluster/drawing/membership.ts';
import { isPartOf } from '#web/shared/drawing/highlight.ts';

export interface PictureWords {
  readonly page: LocaleMessages;
  readonly picture: PictureMessages;
}

export interface TextContext {
  readonly members: readonly MemberView[];
  readonly picture: LessonPicture;
  readonly membership: MembershipView | undefined;
  readonly words: PictureWords;
  /** Whether a label has room for the reason of a crash that is not highlighted. */
  readonly isRoomy: boolean;
  readonly highlights: readonly LessonHighlight[];
  /** The leader that each member refused to vote for, which a frame no longer shows. */
  readonly refusals?: ReadonlyMap<string, string>;
}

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

function voteNotes(member: MemberView, { members, words, refusals }: TextContext): string[] {
  const { votedFor, refused } = words.picture;
  // Candidates and leaders have a meter instead.
  if (member.role !== 'follower') return [];
  const isCurrent = isCurrentElection(member.term, members);
  if (isCurrent && member.vote !== undefined) return [votedFor(shownMemberName(member.vote))];
  const candidate = members.find(
    (each) =>
      !isDown(each) &&
      each.votes.some(({ name, vote }) => name === member.name && vote === 'refused'),
  );
  const name = candidate?.name ?? refusals?.get(member.name);
  return name === undefined ? [] : [refused(name)];
}

/** Returns the gist of a crash message, without the member's ID and the details at the end. */
const shortReason = (crash: string): string =>
  crash
    .replace(/^member [\da-f]+ /, '')
    .split(': ')
    .slice(0, 2)
    .join(': ');

/** Returns the lines that a lesson adds to a member's label. */
export function memberNotes(member: MemberView, context: TextContext): readonly MemberNote[] {
  const {
    picture: { details },
    membership,
    words,
    isRoomy,
    highlights,
  } = context;
  if (isDown(member)) {
    const isTold =
      !isRemoved(member, context) && (isRoomy || highlights.some(isPartOf('member', member.name)));
    return member.crash !== undefined && isTold
      ? [{ kind: 'fault', text: shortReason(member.crash) }]
      : [];
  }
  const count = membership?.voterCounts[member.name] ?? 0;
  return [
    ...(details.includes('quorum') && count > 0 && isDisputed(context)
      ? [words.picture.voters(count)]
      : []),
    ...(details.includes('votes') ? voteNotes(member, context) : []),
  ].map((text) => ({ kind: 'note', text }));
}

/** Words each member's copy of a key. */
export function storedValues(
  key: string,
  values: MemberStates['values'],
  words: PictureMessages,
): Readonly<Record<string, StoredValue>> {
  const texts = { absent: words.absent, unknown: words.noData };
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      {
        key,
        isSet: value.type === 'value',
        text: value.type === 'value' ? value.text || words.empty : texts[value.type],
      },
    ]),
  );
}

/** Describes a member for screen readers. */
export const describeMember = (
  { name, status, life, role, term, value, notes }: MemberText,
  words: PictureWords,
): string =>
  [
    name,
    status,
    life === 'frozen' ? role && words.page.roles[role] : undefined,
    term === undefined ? undefined : words.picture.term(term),
    value && `${value.key}: ${value.text}`,
    ...notes.map(({ text }) => text),
  ]
    .filter((part) => part !== undefined)
    .join(', ');

/** Returns the text of the quorum banner, and whether it reports a healthy cluster. */
export function quorumBanner(
  frame: Pick<Frame, 'members' | 'partition'>,
  membership: MembershipView,
  words: PictureMessages,
): { readonly text: string; readonly isEnough: boolean } {
  if (isDisputed({ ...frame, membership })) return { text: words.disputed, isEnough: false };
  const { voters, quorum } = membership;
  const count = (members: readonly MemberView[]): number =>
    members.filter(({ name, life }) => life === 'up' && voters.includes(name)).length;
  const running = count(frame.members);
  const sides = sidesOf(frame);
  const isEnough = sides.some(
    (side) => count(side.members) > 0 && count(reachOf(side, sides)) >= quorum,
  );
  const describe = running >= quorum && !isEnough ? words.splitQuorum : words.quorum;
  return { text: describe(running, voters.length, quorum), isEnough };
}
