/** What a wrong decision can lead to: the guarantee that it puts at risk, by its name in docs/checkers.md, or none. */

import type { ManualAction, Guarantee, OwnReason, QuestionKind } from '#base/manual-action.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { OwnStep } from '#sim/takeover/own-step.ts';
import type { PropertyStatus } from '#sim/takeover/question.ts';

/**
 * Reasons against a vote that keep a term from having two leaders. That it has one already is none: a majority has
 * voted for that one, so that the votes which are left elect nobody.
 */
const ONE_VOTE: ReadonlySet<OwnReason> = new Set(['voted-for-other', 'lower-term']);

/** @returns undefined if it costs time at most: nothing that was promised can break by it */
export function guaranteeAtRisk(
  kind: QuestionKind,
  { does, index = 0 }: ManualAction,
  own: OwnStep,
  message: Message,
  { status }: PropertyStatus,
): Guarantee | undefined {
  switch (kind) {
    case 'vote':
      if (does !== 'grant') return undefined;
      if (own.reason === 'follows-a-leader') return undefined;
      if (ONE_VOTE.has(own.reason)) return 'election-safety';
      return message.type === 'MsgVote' && isBehind(message, status)
        ? 'leader-completeness'
        : undefined;
    case 'votes':
      // Before the election itself nothing is given or taken.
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

/** Whether a candidate's log is older than the own one (paper §5.4.1). */
const isBehind = (
  candidate: { readonly logTerm: number; readonly index: number },
  own: PropertyStatus['status'],
): boolean =>
  candidate.logTerm < own.lastTerm ||
  (candidate.logTerm === own.lastTerm && candidate.index < own.lastIndex);
