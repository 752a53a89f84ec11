/**
 * Converts Raft core events into feed events that say which member acted and why. Events of no
 * interest to the user are skipped.
 */

import type { NodeId } from '#base/brand.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { FeedEvent } from '#protocol/feed.ts';

/** Per-member state kept between events. Mutable and owned by the feed. */
export interface RaftMemory {
  term: number;
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  votes: number;
  voters: number;
  /** Start time in virtual µs, if it is known and the first election timer may still be running. */
  startedAt: number | undefined;
  /** The member whose rejection is about to make this one a follower. */
  rejectedBy?: string | undefined;
  readonly name: string;
  /**
   * Whether a member that rejected an append had no entry at that index. Shared by all members and
   * keyed by `member/index`.
   */
  readonly refusals: Map<string, boolean>;
}

export const newRaftMemory = (
  voters: number,
  name: string,
  refusals: Map<string, boolean>,
): RaftMemory => ({
  term: 0,
  role: 'follower',
  votes: 0,
  voters,
  startedAt: undefined,
  name,
  refusals,
});

const RESETS_TIMER: ReadonlySet<RaftEvent['type']> = new Set(['leader-found', 'became-candidate']);

type VoteRefusal = Extract<FeedEvent, { readonly type: 'vote-refused' }>['reason'];
const REFUSALS = {
  'voted-for-other': 'already-voted',
  'follows-a-leader': 'lease',
  'log-not-up-to-date': 'log-behind',
  'lower-term': 'lower-term',
} as const satisfies Record<string, VoteRefusal>;

/**
 * Returns the feed event for a Raft event, if any, and updates `memory`.
 * @param label label of the related request, or ''
 * @param at time in virtual µs
 */
export function raftFeedEvent(
  event: RaftEvent,
  memory: RaftMemory,
  actorNames: ActorNames,
  label: string,
  at: number,
): FeedEvent | undefined {
  const name = (id: NodeId): string | undefined =>
    id === 0n ? undefined : actorNames.nodeName(id);
  if (RESETS_TIMER.has(event.type) || (event.type === 'became-follower' && event.lead !== 0n))
    memory.startedAt = undefined;
  switch (event.type) {
    case 'switched-to-configuration':
      memory.voters = event.config.voters.length;
      return undefined;
    case 'became-follower':
      return becameFollower(event, memory, name(event.lead));
    case 'became-pre-candidate':
      memory.role = 'pre-candidate';
      return { type: 'became-pre-candidate' };
    case 'became-candidate':
      memory.role = 'candidate';
      memory.term = event.term;
      return { type: 'became-candidate' };
    case 'became-leader':
      memory.role = 'leader';
      memory.term = event.term;
      return { type: 'became-leader', votes: Math.max(1, memory.votes), voters: memory.voters };
    case 'raft-started':
      memory.role = 'follower';
      memory.term = event.term;
      memory.voters = event.peers.length === 0 ? memory.voters : event.peers.length;
      return undefined;
    case 'election-started':
      return event.reason === 'timeout'
        ? timedOut(
            event.ticks,
            event.ticks * actorNames.heartbeatMicros,
            at - (memory.startedAt ?? -Infinity),
          )
        : undefined;
    case 'votes-counted':
      memory.votes = event.granted;
      return undefined;
    case 'vote-cast':
      // After a checkpoint, this may be the first event that gives the member's term.
      memory.term = event.term;
      return {
        type: 'vote-granted',
        to: actorNames.nodeName(event.peer),
        pre: event.message === 'MsgPreVote',
      };
    case 'vote-rejected':
      memory.term = event.term;
      return {
        type: 'vote-refused',
        to: actorNames.nodeName(event.peer),
        pre: event.message === 'MsgPreVote',
        reason: REFUSALS[event.reason],
        votedFor: name(event.vote),
        ...(event.reason === 'follows-a-leader' && { isRejected: true }),
      };
    case 'vote-ignored-in-lease':
      return {
        type: 'vote-refused',
        to: actorNames.nodeName(event.peer),
        pre: event.message === 'MsgPreVote',
        reason: 'lease',
        votedFor: undefined,
        leader: name(event.lead),
      };
    case 'lower-term-rejected':
      return {
        type: 'leader-refused',
        to: actorNames.nodeName(event.peer),
        kind: event.message,
        staleTerm: event.messageTerm,
        ownTerm: event.term,
      };
    case 'term-rejection-received':
      memory.rejectedBy = actorNames.nodeName(event.peer);
      return undefined;
    case 'leader-found':
      memory.term = event.term;
      return { type: 'became-follower', lead: actorNames.nodeName(event.leader) };
    case 'entries-appended':
      return event.proposed
        ? { type: 'appended', index: event.last, count: event.last - event.first + 1, label }
        : undefined;
    case 'append-rejected':
      memory.refusals.set(`${memory.name}/${event.index}`, event.ownTerm === 0);
      return undefined;
    case 'append-rejection-received': {
      const from = actorNames.nodeName(event.peer);
      return {
        type: 'append-refused',
        index: event.index,
        hint: event.hint,
        from,
        missing: memory.refusals.get(`${from}/${event.index}`),
      };
    }
    case 'conflict-found':
      return {
        type: 'truncated',
        from: event.index,
        existingTerm: event.existingTerm,
        newTerm: event.conflictingTerm,
      };
    case 'commit-advanced':
      return event.reason === 'quorum'
        ? {
            type: 'committed',
            index: event.index,
            holders: event.acks.map((id) => actorNames.nodeName(id)),
          }
        : undefined;
    case 'snapshot-sent':
      return { type: 'snapshot-sent', to: actorNames.nodeName(event.peer), index: event.index };
    default:
      return undefined;
  }
}

/** Builds an election timeout event. The elapsed time is capped at the process's uptime. */
function timedOut(ticks: number, micros: number, running: number): FeedEvent {
  return {
    type: 'election-timeout',
    afterMicros: Math.min(micros, running),
    ticks,
    skipped: running < micros,
  };
}

function becameFollower(
  event: Extract<RaftEvent, { readonly type: 'became-follower' }>,
  memory: RaftMemory,
  lead: string | undefined,
): FeedEvent | undefined {
  const led = memory.role === 'leader' || event.reason === 'quorum-not-active';
  const { rejectedBy } = memory;
  memory.rejectedBy = undefined;
  memory.role = 'follower';
  memory.term = event.term;
  if (led) {
    if (event.reason === 'quorum-not-active')
      return {
        type: 'stepped-down',
        reason: 'quorum-lost',
        byMember: undefined,
        newTerm: undefined,
      };
    if (event.reason === 'left-voters')
      return { type: 'stepped-down', reason: 'removed', byMember: undefined, newTerm: undefined };
    if (rejectedBy !== undefined)
      return {
        type: 'stepped-down',
        reason: 'rejected',
        byMember: rejectedBy,
        newTerm: event.term,
      };
    return { type: 'stepped-down', reason: 'higher-term', byMember: lead, newTerm: event.term };
  }
  // Discovering a leader is reported by `leader-found`, and a process start has its own event.
  return event.reason === 'election-lost' ? { type: 'became-follower', lead } : undefined;
}
