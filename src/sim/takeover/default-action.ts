/**
 * Derives a member's default action for a message, and the reason for it, from the Raft events that
 * the message caused.
 */

import type { ManualAction, DefaultDecisionReason, ManualPromptKind } from '#base/manual-action.ts';
import type { RaftEvent, RaftEventType } from '#etcd/raft/event.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { MemberRaftState } from '#sim/takeover/question.ts';

export interface DefaultAction {
  readonly decision: ManualAction;
  readonly reason: DefaultDecisionReason;
}

type EventOf<K extends RaftEventType> = Extract<RaftEvent, { readonly type: K }>;

/** Returns the first event of the given type. */
const eventOf = <K extends RaftEventType>(
  events: readonly RaftEvent[],
  type: K,
): EventOf<K> | undefined => events.find((event): event is EventOf<K> => event.type === type);
const has = (events: readonly RaftEvent[], type: RaftEventType): boolean =>
  events.some((event) => event.type === type);
const own = (does: ManualAction['does'], reason: DefaultDecisionReason): DefaultAction => ({
  decision: { does },
  reason,
});

/** @returns Undefined if the message turned out to need no decision. */
export function deriveDefaultAction(
  kind: ManualPromptKind,
  message: Message,
  before: MemberRaftState,
  events: readonly RaftEvent[],
): DefaultAction | undefined {
  switch (kind) {
    case 'vote':
    case 'pre-vote':
      return ofVote(events);
    case 'votes': {
      const counted = eventOf(events, 'votes-counted');
      if (counted === undefined) return undefined;
      return {
        won: own('lead', 'majority'),
        pending: own('wait', 'no-majority'),
        lost: has(events, 'became-follower')
          ? own('step-down', 'lost')
          : own('wait', 'awaits-timeout'),
      }[counted.result];
    }
    case 'append': {
      const refused = eventOf(events, 'append-rejected');
      if (refused !== undefined)
        return own('refuse', refused.index > before.status.lastIndex ? 'gap' : 'no-match');
      // etcd answers a message from before its commit index without looking at the entries.
      if (has(events, 'stale-append-answered')) return undefined;
      return own('append', has(events, 'conflict-found') ? 'conflict' : 'fits');
    }
    case 'old-leader':
      return own(has(events, 'lower-term-ignored') ? 'ignore' : 'refuse', 'old-term');
    case 'other-leader':
      return own('step-down', message.term > before.status.term ? 'higher-term' : 'elected');
    case 'commit':
      return ofCommit(message, before, events);
    case 'refused':
      return has(events, 'progress-decreased') ? own('resend', 'goes-back') : undefined;
    case 'snapshot':
      return has(events, 'snapshot-restored')
        ? own('append', 'behind')
        : own('acknowledge', 'has-it-all');
    case 'read':
      return own('ask', has(events, 'read-postponed') ? 'first-commit' : 'may-be-deposed');
    case 'proposal':
      return has(events, 'entries-appended')
        ? own('append', 'leader-appends')
        : own('ignore', 'handing-over');
    case 'timeout-now':
      return has(events, 'election-started')
        ? own('campaign', 'asked-by-leader')
        : own('ignore', 'cannot-lead');
  }
}

function ofVote(events: readonly RaftEvent[]): DefaultAction | undefined {
  const cast = eventOf(events, 'vote-cast');
  if (cast !== undefined)
    return own('grant', cast.message === 'MsgVote' && cast.vote === cast.peer ? 'again' : 'free');
  const rejected = eventOf(events, 'vote-rejected');
  if (rejected !== undefined) return own('refuse', rejected.reason);
  if (has(events, 'vote-ignored-in-lease')) return own('ignore', 'in-lease');
  return has(events, 'lower-term-ignored') ? own('ignore', 'lower-term') : undefined;
}

function ofCommit(
  message: Message,
  before: MemberRaftState,
  events: readonly RaftEvent[],
): DefaultAction {
  const advanced = eventOf(events, 'commit-advanced');
  if (advanced !== undefined)
    return { decision: { does: 'commit', index: advanced.index }, reason: 'majority' };
  const { commit } = before.status;
  return {
    decision: { does: 'commit', index: commit },
    reason: majorityEnd(message, before) > commit ? 'older-term' : 'no-majority',
  };
}

/** Returns the highest index stored on a quorum of voters, counting this acknowledgment. */
function majorityEnd(message: Message, { status, raft }: MemberRaftState): number {
  const acknowledged = message.type === 'MsgAppResp' ? message.index : 0;
  const ends = status.voters.map((voter) => {
    if (voter === status.id) return raft.stable;
    const match = raft.progress.find(({ id }) => id === voter)?.match ?? 0;
    return voter === message.from ? Math.max(match, acknowledged) : match;
  });
  return ends.sort((a, b) => b - a)[Math.floor(ends.length / 2)] ?? 0;
}
