/** Finds a standard message that misreports its sender's state, which clears its receiver. */

import { caused, type Finder } from '#analysis/build-raft/blame/finders.ts';
import { messageOf } from '#analysis/build-raft/rules/causes/history.ts';
import type { RaftMessage } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

const differs = (sent: unknown, actual: number | undefined): boolean =>
  typeof sent === 'number' && sent !== actual;

function misreportsLog(message: RaftMessage, { after }: HandlerRan): boolean {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  if (typeof prevLogIndex !== 'number' || !Array.isArray(entries)) return false;
  const { log } = after.persistent;
  const own = log.slice(prevLogIndex + 1, prevLogIndex + 1 + entries.length);
  const keys = ['term', 'command', 'clientId', 'seq'];
  return (
    differs(prevLogTerm, log[prevLogIndex]?.term) ||
    Number(leaderCommit) > after.volatile.commitIndex ||
    JSON.stringify(entries, keys) !== JSON.stringify(own, keys)
  );
}

function misreportsMatch({ success, matchIndex }: RaftMessage, sender: HandlerRan): boolean {
  const request = messageOf(sender);
  // A reply to a snapshot covers only committed entries.
  if (success === true && request?.type === 'InstallSnapshot')
    return Number(matchIndex) > sender.after.volatile.commitIndex;
  const [previous, entries] = [request?.['prevLogIndex'], request?.['entries']];
  if (success !== true || typeof previous !== 'number' || !Array.isArray(entries)) return false;
  // Committed entries match the leader's, whatever the request covered.
  return (
    Number(matchIndex) > Math.max(previous + entries.length, sender.after.volatile.commitIndex)
  );
}

function misnamesSender(message: RaftMessage, { member }: HandlerRan): boolean {
  const name = message.type === 'AppendEntries' ? message['leaderId'] : undefined;
  const claimed = message.type === 'RequestVote' ? message['candidateId'] : name;
  return typeof claimed === 'string' && claimed !== member;
}

/** Finds a member's rejection of its latest AppendEntries, if the term and the log both matched. */
export const wrongRejection: Finder = (evidence) => {
  const call = evidence.calls.findLast(
    (one) =>
      one.at <= evidence.call.at &&
      one.member === evidence.values['member'] &&
      messageOf(one)?.type === 'AppendEntries',
  );
  const request = call && messageOf(call);
  if (!call || !request || call.disk !== undefined) return undefined;
  const { currentTerm, log, snapshot } = call.before.persistent;
  const previous = snapshot === undefined ? log[Number(request['prevLogIndex'])] : undefined;
  if (request['term'] !== currentTerm || !previous || previous.term !== request['prevLogTerm'])
    return undefined;
  const find = caused((effect) => effect.type === 'send' && effect.message['success'] === false);
  return find({ ...evidence, call });
};

export const wrongMessage: Finder = (evidence) => {
  const message = messageOf(evidence.call);
  const sender = evidence.calls.find(({ id }) => id === evidence.call.cause);
  if (message === undefined || sender === undefined) return undefined;
  // A reply may only reflect a wrong request.
  const request =
    'success' in message && messageOf(sender)?.['success'] === undefined
      ? wrongMessage({ ...evidence, call: sender })
      : undefined;
  if (request !== undefined) return request;
  if (![misreportsLog, misreportsMatch, misnamesSender].some((test) => test(message, sender)))
    return undefined;
  const find = caused((effect) => effect.type === 'send' && effect.message === message, 'value');
  return find({ ...evidence, call: sender });
};
