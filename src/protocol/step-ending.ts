/** Chooses the tallies and rules that a guided step ends on, which its `ends-on:` line names. */

import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView, TallyView } from '#protocol/frame.ts';
import type { RuleQuery } from '#protocol/explain/rule-activity.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { electionResult, entryTally } from '#protocol/tally.ts';

/** A tally beside a member. */
export type NamedTally = { readonly member: string } & (
  | { readonly subject: 'vote' }
  | { readonly subject: 'read' }
  | { readonly subject: 'entry'; readonly index: number }
);

export interface StepEnding {
  readonly tallies: readonly NamedTally[];
  /** The indexes of the entries whose copies are counted below the log. */
  readonly copies: readonly number[];
  readonly rules: readonly RaftRule[];
}

export interface TimedEnding extends StepEnding {
  /** The time of the step's first event, in virtual µs. */
  readonly since: number;
}

export const NO_ENDING: StepEnding = { tallies: [], copies: [], rules: [] };

type ClusterState = Pick<Frame, 'members' | 'membership' | 'tallies'>;

/** Returns the only rules that a step shows: those that it teaches, and those that it ends on. */
export const stepRules = (
  taught: readonly RaftRule[],
  { rules }: StepEnding = NO_ENDING,
): readonly RaftRule[] => [...new Set([...taught, ...rules])];

/** Returns the query for the members that applied rules in the step, to the entry that it shows. */
export const ruleQueryOf = ({ tallies, copies, since }: TimedEnding): RuleQuery => ({
  since,
  entry: copies[0] ?? tallies.find((each) => each.subject === 'entry')?.index ?? 'newest',
});

/** Returns the members that refused to vote for a member in its current term. */
function refusersOf({ name, term }: MemberView, feed: readonly FeedItem[]): Set<string> {
  const refusals = feed.filter(
    (each) =>
      each.fact.type === 'vote-refused' &&
      !each.fact.pre &&
      each.fact.to === name &&
      each.term === term,
  );
  return new Set(refusals.flatMap(({ member }) => member ?? []));
}

/** Maps each member that refused the winner of a named election to that winner. */
export const namedRefusals = (
  named: readonly NamedTally[],
  members: readonly MemberView[],
  feed: readonly FeedItem[],
): ReadonlyMap<string, string> =>
  new Map(
    members
      .filter(({ role, life }) => role === 'leader' && life === 'up')
      .filter(({ name }) => named.some((each) => each.subject === 'vote' && each.member === name))
      .flatMap((leader) =>
        [...refusersOf(leader, feed)].map((voter) => [voter, leader.name] as const),
      ),
  );

function tallyOf(
  named: NamedTally,
  member: MemberView,
  { members, membership, tallies = [] }: ClusterState,
  feed: readonly FeedItem[],
): TallyView | undefined {
  const own = tallies.find((each) => each.member === member.name);
  if (member.role !== 'leader') return named.subject === 'vote' ? own : undefined;
  if (named.subject === 'read') return own?.subject === 'read' ? own : undefined;
  if (named.subject === 'entry' && own?.entry?.index === named.index) return own;
  // A frame lists only the voters of the newest configuration.
  const size = membership?.voterCounts[member.name];
  if (membership === undefined || size !== membership.voters.length)
    return own?.subject === 'vote' && named.subject === 'vote' ? own : undefined;
  const leadership = {
    leader: member,
    voters: members.filter(({ name }) => membership.voters.includes(name)),
    size,
    sizeOn: ({ name }: MemberView) => membership.voterCounts[name] ?? 0,
  };
  if (named.subject === 'entry') {
    const cell = member.log.cells.find(({ index }) => index === named.index);
    return cell && entryTally(leadership, cell);
  }
  // A leader has forgotten who refused it.
  const result = electionResult(leadership);
  return result && { ...result, refused: refusersOf(member, feed).size };
}

/** Returns those of the named tallies that exist in a frame. */
export const namedTallies = (
  named: readonly NamedTally[],
  state: ClusterState,
  feed: readonly FeedItem[],
): readonly TallyView[] =>
  named.flatMap((each) => {
    const member = state.members.find(({ name, life }) => name === each.member && life === 'up');
    return (member && tallyOf(each, member, state, feed)) ?? [];
  });
