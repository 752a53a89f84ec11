/** Counts of votes, copies and read confirmations, each against the quorum that it must reach. */

import { majorityOf } from '#base/majority.ts';
import type { LogCell, MemberView, TallyView } from '#protocol/frame.ts';
import { isSameEntry } from '#protocol/same-entry.ts';

/** Returns whether a member voted for a candidate in the candidate's current term. */
const hasVotedFor = (voter: MemberView, { name, term }: MemberView): boolean =>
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

interface Leadership {
  readonly leader: MemberView;
  /** The voters in the leader's own configuration that have started. */
  readonly voters: readonly MemberView[];
  /** The number of voters, including those that have not started. */
  readonly size: number;
  /** The number of voters in each member's own configuration. */
  readonly sizeOn: (member: MemberView) => number;
}

interface ConnectedLeadership extends Leadership {
  /** Returns whether the link to a member is cut in either direction. */
  readonly isCutOff: (member: MemberView) => boolean;
}

const isWrite = ({ kind }: LogCell): boolean => kind === 'normal' || kind === 'conf-change';

const copyOn = ({ log }: MemberView, entry: LogCell): LogCell | undefined =>
  log.cells.find((cell) => cell.index === entry.index && isSameEntry(cell, entry));

/** Returns whether a member is known to lack an entry. A frame has only the end of each log. */
function lacks({ log, lastIndex }: MemberView, entry: LogCell): boolean {
  const cell = log.cells.find(({ index }) => index === entry.index);
  return cell === undefined ? lastIndex < entry.index : !isSameEntry(cell, entry);
}

export function entryTally({ leader, voters, size }: Leadership, cell: LogCell): TallyView {
  const { index, term, kind, label, committed, stable } = cell;
  const empty = emptyTally(leader, 'entry', size);
  const acknowledged = voters.filter(({ name }) =>
    leader.progress.some((peer) => peer.name === name && peer.match >= index),
  );
  const isOwnCounted = stable || (committed && acknowledged.length < empty.quorum);
  // An acknowledgment outlives a copy that was wiped or replaced.
  const counted = voters.filter((each) =>
    each === leader ? isOwnCounted : acknowledged.includes(each) && !lacks(each, cell),
  );
  return {
    ...empty,
    term,
    entry: { index, term, kind, label },
    counted: counted.length,
    uncounted: voters.filter((each) => !counted.includes(each) && copyOn(each, cell)).length,
    ...(term < leader.term && { outcome: 'earlier-term' }),
    ...(committed && { outcome: 'reached' }),
  };
}

/** Returns whether a term has a second leader, which takes a broken rule. */
const hasRival = ({ leader, voters }: Leadership): boolean =>
  voters.some((each) => each !== leader && each.role === 'leader' && each.term === leader.term);

export function electionResult(leadership: Leadership): TallyView | undefined {
  const { leader, voters, size, sizeOn } = leadership;
  const empty = emptyTally(leader, 'vote', size);
  const votes = voters.filter((each) => hasVotedFor(each, leader));
  // If its voters count differently, the configuration has changed since the election.
  if (votes.some((each) => sizeOn(each) !== size)) return undefined;
  // A member that voted twice keeps only one of its votes, but each winner had a quorum.
  if (votes.length < empty.quorum && !hasRival(leadership)) return undefined;
  // A candidate stops counting as soon as it has a quorum.
  const uncounted = Math.max(0, votes.length - empty.quorum);
  return { ...empty, counted: empty.quorum, uncounted, outcome: 'reached' };
}

/** Returns the majority that a leader is waiting for, or else the last one that it reached. */
export function leaderTally(leadership: ConnectedLeadership): TallyView | undefined {
  const { leader, voters, size, isCutOff } = leadership;
  // A new leader may not know yet that its predecessor committed an entry.
  const open = leader.log.cells.filter(
    (cell) => !cell.committed && !voters.some((each) => copyOn(each, cell)?.committed),
  );
  // Its own no-op and etcd's internal entries would replace the result of the election at once.
  const pending = open.find(isWrite) ?? open.find(({ term }) => term < leader.term);
  // Without an entry of its own, the leader is not waiting for one that every voter has.
  const isIdle = (cell: LogCell): boolean =>
    leader.log.cells.every(({ term }) => term < leader.term) &&
    voters.every((each) => copyOn(each, cell));
  if (pending !== undefined && !isIdle(pending)) return entryTally(leadership, pending);

  // An old success would suggest that a leader that is cut off still has its majority.
  const reachable = voters.filter((each) => each.life === 'up' && !isCutOff(each));
  const isStale = leader.leadsWithoutQuorum || reachable.length * 2 <= size;
  if (isStale && !hasRival(leadership)) return open[0] && entryTally(leadership, open[0]);
  const last = leader.log.cells.findLast(isWrite);
  if (last?.term !== leader.term) return electionResult(leadership);
  // A membership change was committed by the voters that it replaced.
  return last.kind === 'conf-change' ? undefined : entryTally(leadership, last);
}
