/** Builds the UI prompt for a member's pending decision. */

import { majorityOf } from '#base/majority.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { NO_NODE, nodeId } from '#base/brand.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { PendingDecision } from '#sim/takeover/pending-decision.ts';
import type { DecisionPrompt, TakeoverLogPosition } from '#protocol/takeover.ts';

/** Returns the log position that a message refers to. */
function placeOf(message: Message): TakeoverLogPosition {
  if (message.type === 'MsgSnap')
    return { index: message.snapshot.index, term: message.snapshot.term };
  return {
    index: 'index' in message ? message.index : 0,
    term: 'logTerm' in message ? message.logTerm : 0,
  };
}

export function decisionPromptOf(
  { event, kind, message, standing, choices, own }: PendingDecision,
  actorNames: ActorNames,
): DecisionPrompt {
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
    ...(own.reason === 'awaits-timeout' && { awaitsTimeout: true }),
  };
}
