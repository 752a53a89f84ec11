/** Finds the mistake behind a reply to a client. */

import {
  callsUpTo,
  callWithId,
  isBefore,
  isDeferred,
  logAfter,
  senderOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import { restoredSessions } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { commandText, isSameRequest, requestKey } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  majorityOf,
  termAfter,
  type Commit,
  type Milestones,
  type Response,
  type RunSoFar,
} from '#analysis/build-raft/rules/run-so-far.ts';
import { valueAfter } from '#analysis/build-raft/value-after.ts';
import { assertDefined } from '#base/assert.ts';
import type { ClientRequest } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** A client operation that succeeded, with its times in the history of its key. */
export interface Outcome {
  readonly response: Response;
  readonly output: string;
  readonly invokedAt: number;
  readonly returnedAt: number;
  /** The results that the order of commits allows. */
  readonly expected: readonly string[];
}

const replyCall = (run: RunSoFar, { cause }: Response): HandlerRan =>
  assertDefined(callWithId(run, cause), `call ${cause}`);

const indexIn = (call: HandlerRan, request: ClientRequest): number =>
  logAfter(call).findIndex(({ command }) => isSameRequest(command, request));

/** Says where a write was when its member acknowledged it. */
export function earlyReply(run: RunSoFar, response: Response): Fact {
  const { member, request } = response;
  const call = replyCall(run, response);
  const { commitIndex } = call.after.volatile;
  const index = indexIn(call, request);
  if (index > 0) return fact('replied-before-commit', call, { member, index, commitIndex });
  const stored = callsUpTo(run, call, member).findLast((one) => indexIn(one, request) > 0);
  return stored === undefined
    ? fact('replied-without-entry', call, { member })
    : fact('replied-after-overwrite', call, { member, index: indexIn(stored, request) });
}

const receivesRequest = ({ event }: HandlerRan, request: ClientRequest): boolean =>
  event.type === 'request' && isSameRequest(event.request, request);

/** Says which evidence of its leadership a deposed leader had when it answered a read. */
function unconfirmed(run: RunSoFar, call: HandlerRan, request: ClientRequest): Fact[] {
  const { member } = call;
  const calls = callsUpTo(run, call, member);
  const arrival = calls.find((one) => receivesRequest(one, request));
  if (arrival === undefined) return [];
  if (arrival === call) return [fact('read-at-once', call, { member })];
  const answered = (one: HandlerRan) => {
    const reply = senderOf(run, one);
    const asked = reply && senderOf(run, reply);
    return reply && asked?.member === member
      ? [{ reply, isFresh: !isBefore(run, asked, arrival) }]
      : [];
  };
  const [last] = answered(call);
  if (last?.isFresh === false)
    return [fact('read-on-old-reply', call, { member, peer: last.reply.member })];
  const since = calls.slice(calls.indexOf(arrival));
  // A reply that was sent later cannot be traced to its request, so the count would be too low.
  if (since.flatMap((one) => senderOf(run, one) ?? []).some(isDeferred)) return [];
  const peers = since
    .flatMap(answered)
    .filter(({ reply, isFresh }) => isFresh && termAfter(reply) === termAfter(arrival))
    .map(({ reply }) => reply.member);
  const values = { member, count: new Set(peers).size + 1, size: run.members.length };
  return values.count < majorityOf(run) ? [fact('read-on-few-replies', call, values)] : [];
}

/** Says why the member that answered a read did not have a committed write. */
function staleReader(past: Milestones, run: RunSoFar, response: Response, missed?: Commit): Fact[] {
  const call = replyCall(run, response);
  const { member } = call;
  const { commitIndex, lastApplied } = call.after.volatile;
  // A leader may answer and step down in one call.
  const leading = [call.after, call.before].find(({ volatile }) => volatile.role === 'leader');
  if (leading === undefined) {
    const receives = (one: HandlerRan): boolean => receivesRequest(one, response.request);
    return !receives(call) && callsUpTo(run, call, member).some(receives)
      ? [fact('read-after-waiting', call, { member, lastApplied })]
      : [fact('read-from-non-leader', call, { member })];
  }
  const term = leading.persistent.currentTerm;
  if (missed === undefined) return [];
  const { index } = missed;
  const successor = past.elections.get(missed.term);
  if (missed.term > term && successor !== undefined && isBefore(run, successor, call)) {
    const values = { member, term, leader: successor.member, laterTerm: missed.term };
    return [
      fact('read-from-old-leader', call, values),
      ...unconfirmed(run, call, response.request),
    ];
  }
  if (commitIndex < index && missed.term < term)
    return [fact('read-before-catching-up', call, { member, term, commitIndex, index })];
  if (lastApplied >= index) return [fact('read-despite-applying', call, { member, index })];
  if (commitIndex >= index)
    return [fact('read-before-applying', call, { member, index, lastApplied })];
  return [];
}

/**
 * Explains a result that departs from the order of commits.
 * @param outcomes the successful operations on its key
 */
export function wrongResult(
  run: RunSoFar,
  past: Milestones,
  wrong: Outcome,
  outcomes: readonly Outcome[],
): readonly Fact[] {
  const { response, output: value } = wrong;
  const { member, request } = response;
  const { clientId: client, operation } = request;
  const call = replyCall(run, response);
  const commitOf = (one: Outcome): Commit | undefined =>
    past.requests.get(requestKey(one.response.request));
  const isWrite = (one: Outcome): boolean => one.response.request.operation.type !== 'get';
  const finished = outcomes.filter(({ returnedAt }) => returnedAt < wrong.invokedAt);
  const writes = [...past.requests.values()].filter(({ entry: { command } }) => {
    return command?.operation.key === operation.key && command.operation.type !== 'get';
  });
  const values = valuesAfter(writes);
  const position = values.lastIndexOf(value);
  // A value that was committed after the read may have been read too early, even if it is also old.
  const source = writes[position - 1];
  const isEarly = source !== undefined && isBefore(run, response, source.call);
  if (operation.type !== 'get' || position < 0 || isEarly) {
    const expected = wrong.expected.at(-1) ?? '';
    const command = commandText(request);
    const first = fact('wrong-result', response, { member, client, command, value, expected });
    const index = commitOf(wrong)?.index;
    if (index === undefined) return [first];
    const copies = logAfter(call)
      .slice(0, call.after.volatile.lastApplied + 1)
      .filter((entry) => isSameRequest(entry.command, request));
    const receipts = callsUpTo(run, call).filter((one) => receivesRequest(one, request));
    const isRepeat =
      copies.length > 1 || (receipts.length > 1 && index <= call.before.volatile.lastApplied);
    return isWrite(wrong) && isRepeat
      ? [
          first,
          fact('replied-to-repeat', call, { member, index }),
          ...restoredSessions(run, call, index),
        ]
      : [first];
  }

  const stale = fact('stale-read', response, { member, client, key: operation.key, value });
  const unseen = writes.slice(position);
  const write = finished.findLast((one) => unseen.some((commit) => commit === commitOf(one)));
  const missed = (write && commitOf(write)) ?? unseen[0];
  const reader = staleReader(past, run, response, missed);
  if (write !== undefined && missed !== undefined) {
    const { request: written } = write.response;
    const about = { client: written.clientId, command: commandText(written), index: missed.index };
    return [stale, fact('missed-write', write.response, about), ...reader];
  }
  const seen = finished.findLast(({ output }) => values.indexOf(output) > position);
  if (seen === undefined) return [stale, ...reader];
  const newer = { client: seen.response.request.clientId, value: seen.output };
  return [stale, fact('newer-value-seen', seen.response, newer), ...reader];
}

/** Returns a key's initial value, followed by its value after each write. */
function valuesAfter(writes: readonly Commit[]): readonly string[] {
  let value = '';
  return [
    value,
    ...writes.map(({ entry: { command } }) => {
      if (command !== null) value = valueAfter(value, command.operation);
      return value;
    }),
  ];
}
