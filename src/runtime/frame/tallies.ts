/**
 * Chooses the majority that each candidate or leader is waiting for, or else the last one that it
 * reached. This depends only on the current state, so it is the same after a rewind or a skip.
 */

import type { LogCell, MemberView, TallyView } from '#protocol/frame.ts';
import { emptyTally, hasVotedFor, voteTally } from '#protocol/tally.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import { simMemberOf, type SimState } from '#sim/state/sim-state.ts';

interface Leadership {
  readonly leader: MemberView;
  /** The voters in the leader's own configuration that have started. */
  readonly voters: readonly MemberView[];
  /** The number of voters, including those that have not started. */
  readonly size: number;
  /** The number of voters in each member's own configuration. */
  readonly sizeOn: (member: MemberView) => number;
  /** Returns whether the link to a member is cut in either direction. */
  readonly isCutOff: (member: MemberView) => boolean;
}

/** Returns whether any client is waiting for a read. */
export const isReading = ({ clients }: SimState): boolean =>
  [...clients.values()].some(({ calls }) =>
    [...calls.values()].some(({ method }) => method.endsWith('/Range')),
  );

const isWrite = ({ kind }: LogCell): boolean => kind === 'normal' || kind === 'conf-change';

const copyOn = ({ log }: MemberView, { index, term }: LogCell): LogCell | undefined =>
  log.cells.find((cell) => cell.index === index && cell.term === term);

function entryTally({ leader, voters, size }: Leadership, cell: LogCell): TallyView {
  const { index, term, kind, label, committed, stable } = cell;
  const empty = emptyTally(leader, 'entry', size);
  const acknowledged = voters.filter(({ name }) =>
    leader.progress.some((peer) => peer.name === name && peer.match >= index),
  );
  const isOwnCounted = stable || (committed && acknowledged.length < empty.quorum);
  const counted = voters.filter((each) =>
    each === leader ? isOwnCounted : acknowledged.includes(each),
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

function electionResult(leadership: Leadership): TallyView | undefined {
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

export function leaderTally(leadership: Leadership): TallyView | undefined {
  const { leader, voters, size, isCutOff } = leadership;
  // A new leader may not know yet that its predecessor committed an entry.
  const open = leader.log.cells.filter(
    (cell) => !cell.committed && !voters.some((each) => copyOn(each, cell)?.committed),
  );
  // Its own no-op and etcd's internal entries would replace the result of the election at once.
  const pending = open.find(isWrite) ?? open.find(({ term }) => term < leader.term);
  if (pending !== undefined) return entryTally(leadership, pending);

  // An old success would suggest that a leader that is cut off still has its majority.
  const reachable = voters.filter((each) => each.life === 'up' && !isCutOff(each));
  const isStale = leader.leadsWithoutQuorum || reachable.length * 2 <= size;
  if (isStale && !hasRival(leadership)) return open[0] && entryTally(leadership, open[0]);
  const last = leader.log.cells.findLast(isWrite);
  if (last?.term !== leader.term) return electionResult(leadership);
  // A membership change was committed by the voters that it replaced.
  return last.kind === 'conf-change' ? undefined : entryTally(leadership, last);
}

export function talliesOf(
  core: SimState,
  members: readonly MemberView[],
  details: ReadonlyMap<number, MemberDetail>,
): readonly TallyView[] {
  const { links } = core;
  const voterIds = ({ number }: MemberView) => simMemberOf(core, number).status?.voters ?? [];
  return members.flatMap((member) => {
    if (member.life !== 'up') return [];
    if (member.role !== 'leader') return voteTally(member, members) ?? [];
    const ids = voterIds(member);
    const readAcks = details.get(member.number)?.readAcks;
    if (readAcks !== undefined && isReading(core))
      return { ...emptyTally(member, 'read', ids.length), counted: readAcks };
    const voters = members.filter(({ number }) =>
      ids.some((id) => core.slotById.get(id)?.actor === number),
    );
    return (
      leaderTally({
        leader: member,
        voters,
        size: ids.length,
        sizeOn: (each) => voterIds(each).length,
        isCutOff: ({ number }) =>
          links.isCut(member.number, number) || links.isCut(number, member.number),
      }) ?? []
    );
  });
}
