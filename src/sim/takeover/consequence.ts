/**
 * Maps a wrong decision to the guarantee it puts at risk, if any, using the names in
 * docs/internals/checkers.md.
 */

import { NO_NODE } from '#base/brand.ts';
import type {
  ManualAction,
  Guarantee,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { DefaultAction } from '#sim/takeover/default-action.ts';
import type { MemberRaftState } from '#sim/takeover/question.ts';

/**
 * Vote rejection reasons that prevent two leaders in one term. Already following a leader is not
 * among them: a quorum voted for that leader, so the remaining votes cannot elect another.
 */
const ONE_VOTE: ReadonlySet<DefaultDecisionReason> = new Set(['voted-for-other', 'lower-term']);

/** @returns Undefined if the decision can only cost time and cannot violate a guarantee. */
export function guaranteeAtRisk(
  kind: ManualPromptKind,
  { does, index = 0 }: ManualAction,
  own: DefaultAction,
  message: Message,
  { status }: MemberRaftState,
): Guarantee | undefined {
  switch (kind) {
    case 'vote':
      if (does !== 'grant') return undefined;
      if (message.term === status.term && status.vote === NO_NODE && status.lead !== NO_NODE)
        return undefined;
      if (ONE_VOTE.has(own.reason)) return 'election-safety';
      return message.type === 'MsgVote' && isBehind(message, status)
        ? 'leader-completeness'
        : undefined;
    case 'votes':
      // A pre-vote has no binding effect.
      return does === 'lead' && message.type === 'MsgVoteResp' ? 'election-safety' : undefined;
    case 'append':
      if (does === 'append') return 'log-matching';
      return does === 'acknowledge' && message.type === 'MsgApp'
        ? 'leader-completeness'
        : undefined;
    case 'old-leader':
      return does === 'append' && message.type === 'MsgApp' ? 'state-machine-safety' : undefined;
    case 'other-leader':
      return does === 'lead' ? 'election-safety' : undefined;
    case 'commit':
    case 'proposal':
      return does === 'commit' && index > (own.decision.index ?? status.commit)
        ? 'leader-completeness'
        : undefined;
    case 'refused':
      return does === 'count' ? 'leader-completeness' : undefined;
    case 'read':
      return does === 'answer' ? 'linearizability' : undefined;
    case 'pre-vote':
    case 'snapshot':
    case 'timeout-now':
      return undefined;
  }
}

/** Returns whether a candidate's log is less up-to-date than the member's own (paper §5.4.1). */
const isBehind = (
  candidate: { readonly logTerm: number; readonly index: number },
  own: MemberRaftState['status'],
): boolean =>
  candidate.logTerm < own.lastTerm ||
  (candidate.logTerm === own.lastTerm && candidate.index < own.lastIndex);
