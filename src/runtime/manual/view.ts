/** Builds the page's view of a manual cluster. */

import { assert, assertDefined } from '#base/assert.ts';
import { NO_NODE, type NodeId } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { LogView, MembershipView, MemberView, TallyView, VoteState } from '#protocol/frame.ts';
import {
  choicesOf,
  victoryOf,
  type ManualReplay,
  type ManualView,
  type Move,
  type WaitingMessage,
} from '#protocol/manual-run.ts';
import { formatMove } from '#protocol/move-text.ts';
import { emptyTally, leaderTally, voteTally } from '#protocol/tally.ts';
import {
  carriedEntries,
  messageEntries,
  messageFields,
  messageKind,
} from '#runtime/frame/message-text.ts';
import type { ManualCluster } from '#runtime/manual/cluster.ts';
import { entryView } from '#runtime/manual/entries.ts';
import type { ManualMember } from '#runtime/manual/member.ts';
import { memberName } from '#runtime/manual/names.ts';
import type { HandledMessage } from '#runtime/manual/network.ts';

const nameOf = (id: NodeId): string | undefined => (id === NO_NODE ? undefined : memberName(id));

const votersOf = ({ node }: ManualMember): readonly string[] =>
  node.configuration.voters.map(memberName);

function voteState(isGranted: boolean | undefined): VoteState {
  if (isGranted === undefined) return 'pending';
  return isGranted ? 'granted' : 'refused';
}

function logView({ log, overwritten, node }: ManualMember): LogView {
  const { committed, applied } = node.core.log;
  const lost = [...overwritten.values()].map(entryView).toSorted((a, b) => a.index - b.index);
  return {
    compactedTo: 0,
    bootstrapTo: 0,
    cells: log.map((entry) => ({
      ...entryView(entry),
      committed: entry.index <= committed,
      applied: entry.index <= applied,
      stable: true,
    })),
    ...(lost.length > 0 && { overwritten: lost }),
  };
}

/** Counts by term alone, so that two leaders of one term look alike. */
function lacksQuorum(cluster: ManualCluster, leader: ManualMember): boolean {
  const voters = votersOf(leader).map((name) => cluster.member(name));
  const left = voters.filter(({ life, term }) => life === 'up' && term <= leader.term);
  return left.length < majorityOf(voters.length);
}

function memberView(cluster: ManualCluster, member: ManualMember): MemberView {
  const { id, name, life, crash, incarnation, log } = member;
  const { role, term, vote, lead, commit, applied, config, votesById, progressById } =
    member.node.status();
  return {
    ...DEFAULT_MEMBER_VIEW,
    name,
    id: String(id),
    number: Number(id),
    life,
    crash,
    ...(life === 'crashed' && { ended: 'assertion' }),
    incarnation,
    role,
    leadsWithoutQuorum: member.isLeader && lacksQuorum(cluster, member),
    term,
    // A leader that adopts a higher term still stores its vote from the term that it won.
    vote: choicesOf(cluster, name, term).find((choice) => choice === nameOf(vote)),
    lead: nameOf(lead),
    commit,
    applied,
    lastIndex: log.length,
    lastTerm: log.at(-1)?.term ?? 0,
    votes: (role === 'candidate' ? config.voters : []).map((voter) => ({
      name: memberName(voter),
      vote: voteState(votesById.get(voter)),
    })),
    progress: [...progressById]
      .filter(([peer]) => peer !== id)
      .map(([peer, { state, match, next, inflight, paused, recentActive }]) => ({
        name: memberName(peer),
        state,
        match,
        next,
        inflight,
        paused,
        active: recentActive,
      })),
    log: logView(member),
  };
}

function messageView({ envelope, address, loss }: HandledMessage): WaitingMessage {
  const { id, from, to, message } = envelope;
  return {
    id,
    from,
    to,
    address,
    kind: assertDefined(messageKind(message), message.type),
    sentAt: 0,
    arrivesAt: 0,
    lost: loss && { at: loss === 'dead' ? 1 : 0.5, reason: loss },
    term: message.term,
    entries: messageEntries(message),
    carried: carriedEntries(message, memberName),
    fields: messageFields(message, memberName),
  };
}

/** Uses the record of the election, because the members' state does not show who won it. */
function electionTally(cluster: ManualCluster, leader: MemberView, size: number): TallyView {
  const { name, term } = leader;
  const victory = victoryOf(cluster, name, term);
  if (victory === undefined) return { ...emptyTally(leader, 'vote', size), outcome: 'unelected' };
  const empty = emptyTally(leader, 'vote', victory.voters);
  const cast = cluster.members.filter((each) => choicesOf(cluster, each.name, term).includes(name));
  // A candidate stops counting as soon as it has a quorum.
  const uncounted = cast.length - empty.quorum;
  return { ...empty, counted: empty.quorum, uncounted, outcome: 'reached' };
}

function tallyOf(
  cluster: ManualCluster,
  view: MemberView,
  views: readonly MemberView[],
): TallyView | undefined {
  const member = cluster.member(view.name);
  const { role, config } = member.node.core;
  if (member.life !== 'up') return undefined;
  if (role.type !== 'leader') return voteTally(view, views);
  const size = config.voters.length;
  const { acks, confirmed } = role.reads.state();
  const counted = config.voters.filter((id) => (acks.get(id) ?? 0) > confirmed).length;
  if (counted > 0) return { ...emptyTally(view, 'read', size), counted };
  const tally = leaderTally({
    leader: view,
    voters: views.filter(({ name }) => votersOf(member).includes(name)),
    size,
    sizeOn: ({ name }) => votersOf(cluster.member(name)).length,
    isCutOff: ({ name }) => cluster.network.isCut(view.name, name),
  });
  const election = electionTally(cluster, view, size);
  const isWaiting = tally !== undefined && tally.outcome !== 'reached';
  const showsElection = election.outcome === 'unelected' ? !isWaiting : tally?.subject === 'vote';
  return showsElection ? election : tally;
}

function membershipView({ members }: ManualCluster): MembershipView {
  // Members are only ever removed, so the smallest configuration is the newest.
  const voters = members.map(votersOf).reduce((a, b) => (b.length < a.length ? b : a));
  return {
    voters,
    learners: [],
    quorum: majorityOf(voters.length),
    unstarted: [],
    removed: members.map(({ name }) => name).filter((name) => !voters.includes(name)),
    voterCounts: Object.fromEntries(members.map((each) => [each.name, votersOf(each).length])),
  };
}

export function viewOf(cluster: ManualCluster): ManualView {
  const { network } = cluster;
  const members = cluster.members.map((member) => memberView(cluster, member));
  const names = members.map(({ name }) => name);
  return {
    members,
    links: names.flatMap((from) =>
      names
        .filter((to) => network.isCut(from, to))
        .map((to) => ({ from, to, cut: true, note: '' })),
    ),
    membership: membershipView(cluster),
    tallies: members.flatMap((member) => tallyOf(cluster, member, members) ?? []),
    messages: network.waiting.map((envelope) =>
      messageView({ envelope, address: network.addressOf(envelope) }),
    ),
    requests: cluster.clients.requests,
    ballots: cluster.ballots,
    victories: cluster.victories,
    values: Object.fromEntries(
      cluster.members.flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]])),
    ),
    handled: network.handled.map(messageView),
    rules: cluster.reactions.flatMap(({ member, rules }) =>
      [...new Set(rules)].map((rule) => ({ rule, member: member.name })),
    ),
  };
}

/** Plays moves from a cluster's current state, and records a view after each. */
export function replayOf(cluster: ManualCluster, moves: readonly Move[]): ManualReplay {
  cluster.forgetLastMove();
  const start = viewOf(cluster);
  const steps = moves.map((move) => {
    assert(cluster.play(move), () => `cannot ${formatMove(move)}`);
    return { move, after: viewOf(cluster) };
  });
  return { start, steps };
}
