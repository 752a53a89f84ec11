/** Builds the UI prompt for a member's pending decision. */

import { majorityOf } from '#base/majority.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { NO_NODE, nodeId } from '#base/brand.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { PendingDecision } from '#sim/takeover/pending-decision.ts';
import type { DecisionPrompt, SpecialRule, TakeoverLogPosition } from '#protocol/takeover.ts';

/** Returns the log position that a message refers to. */
function placeOf(message: Message): TakeoverLogPosition {
  if (message.type === 'MsgSnap')
    return { index: message.snapshot.index, term: message.snapshot.term };
  return {
    index: 'index' in message ? message.index : 0,
    term: 'logTerm' in message ? message.logTerm : 0,
  };
}

/** Returns whether an active leader would make the member ignore this message. */
function isSubjectToLease({
  message,
  standing: { status },
  checkQuorum,
}: PendingDecision): boolean {
  if (!checkQuorum || message.term <= status.term) return false;
  if (message.type === 'MsgVote') return !message.transfer && status.lead !== NO_NODE;
  return message.type === 'MsgPreVote';
}

const isRepeatedVote = ({ kind, message, standing: { status } }: PendingDecision): boolean =>
  (kind === 'vote' || kind === 'pre-vote') &&
  message.term === status.term &&
  message.from === status.vote;

function specialRuleOf(pending: PendingDecision): SpecialRule | undefined {
  const { reason, decision } = pending.own;
  const isIgnored = decision.does === 'ignore';
  switch (reason) {
    case 'lower-term':
      return isIgnored ? 'ignores-stale-vote' : 'rejects-stale-vote';
    case 'old-term':
      return isIgnored ? 'ignores-stale-leader' : undefined;
    case 'follows-a-leader':
      return 'known-leader';
    case 'awaits-timeout':
      return 'awaits-timeout';
    case 'elected':
      return 'same-term-leader';
    default:
      if (isRepeatedVote(pending)) return 'repeated-vote';
      // The hints must not reveal whether the lease has expired.
      return isSubjectToLease(pending) ? 'leader-lease' : undefined;
  }
}

export function decisionPromptOf(pending: PendingDecision, actorNames: ActorNames): DecisionPrompt {
  const { event, kind, message, standing, choices } = pending;
  const { status, raft } = standing;
  const nameOf = (id: bigint): string => actorNames.nodeName(nodeId(id));
  const known = (id: bigint): string | undefined => (id === NO_NODE ? undefined : nameOf(id));
  const isAnswer = message.type === 'MsgAppResp' && !message.reject;
  const votes = raft.votes.flatMap(({ id, granted }) => (granted === true ? [id] : []));
  const isVote =
    (message.type === 'MsgVoteResp' || message.type === 'MsgPreVoteResp') && !message.reject;
  if (isVote && !votes.includes(message.from)) votes.push(message.from);
  return {
    event,
    kind,
    ...(message.type === 'MsgPreVoteResp' && { isPreVote: true }),
    from: nameOf(message.from),
    term: message.term,
    place: placeOf(message),
    entries:
      message.type === 'MsgApp' ? message.entries.map(({ index, term }) => ({ index, term })) : [],
    self: {
      term: status.term,
      vote: known(status.vote),
      lead: known(status.lead),
      last: { index: status.lastIndex, term: status.lastTerm },
      commit: status.commit,
      stable: raft.stable,
    },
    others: raft.progress.flatMap(({ id, match, learner }) =>
      learner
        ? []
        : [
            {
              name: nameOf(id),
              index: isAnswer && id === message.from ? Math.max(match, message.index) : match,
            },
          ],
    ),
    votes: votes.map(nameOf),
    majority: majorityOf(status.voters.length),
    choices,
    rule: specialRuleOf(pending),
  };
}
