/** Counts of votes, copies and read confirmations, each against the quorum that it must reach. */

import { majorityOf } from '#base/majority.ts';
import type { MemberView, TallyView } from '#protocol/frame.ts';

/** Returns whether a member voted for a candidate in the candidate's current term. */
export const hasVotedFor = (voter: MemberView, { name, term }: MemberView): boolean =>
  voter.term === term && voter.vote === name;

/** Returns a tally in which no voter has answered yet. */
export const emptyTally = (
  { name, term }: MemberView,
  subject: TallyView['subject'],
  voters: number,
): TallyView => ({
  member: name,
  term,
  subject,
  voters,
  quorum: majorityOf(voters),
  counted: 0,
  uncounted: 0,
  refused: 0,
});

/** Counts a candidate's votes or pre-votes. Returns undefined for other members. */
export function voteTally(
  member: MemberView,
  members: readonly MemberView[],
): TallyView | undefined {
  const { role, votes } = member;
  if (votes.length === 0) return undefined;
  const namesOf = (state: (typeof votes)[number]['vote']): readonly string[] =>
    votes.filter(({ vote }) => vote === state).map(({ name }) => name);
  // A pre-vote leaves no record on the voter.
  const pending = role === 'candidate' ? namesOf('pending') : [];
  return {
    ...emptyTally(member, role === 'candidate' ? 'vote' : 'pre-vote', votes.length),
    counted: namesOf('granted').length,
    uncounted: members.filter((each) => pending.includes(each.name) && hasVotedFor(each, member))
      .length,
    refused: namesOf('refused').length,
  };
}
