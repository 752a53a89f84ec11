/** Finds the state that keeps an exchange of messages going. */

import { miscounted } from '#analysis/build-raft/rules/causes/commits.ts';
import {
  callsUpTo,
  callWithId,
  logAfter,
  matchIndexOf,
  messageOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import { unsavedAcknowledgment } from '#analysis/build-raft/rules/causes/unsaved-entries.ts';
import { lostTerm } from '#analysis/build-raft/rules/causes/unsaved-terms.ts';
import { firstDifference } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { elementAt } from '#base/assert.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact, Violation } from '#protocol/build-raft/verdict.ts';

/** The number of messages in a row that show a repetition, and how many of them may differ. */
const LENGTH = 12;
const VARIETY = 5;

/** A repetition of messages without progress, each sent in answer to the one before. */
export interface Exchange {
  /** The call that handled the last request, and the call that handled its reply. */
  readonly request: HandlerRan;
  readonly reply: HandlerRan;
}

const progressOf = ({ persistent, volatile }: HandlerRan['after']): string =>
  [persistent.currentTerm, persistent.log.length, volatile.role, volatile.commitIndex].join();

/** @param calls the earlier calls, by ID */
export function exchangeEndingWith(
  reply: HandlerRan,
  calls: ReadonlyMap<number | undefined, HandlerRan>,
): Exchange | undefined {
  const request = calls.get(reply.cause);
  if (request === undefined || !reply.effects.some(({ type }) => type === 'send')) return undefined;
  // A follower's call counts as the request, so that both ends of an exchange give the same facts.
  if (reply.after.volatile.role === 'follower' && request.after.volatile.role !== 'follower')
    return undefined;
  const shapes = new Set<string>();
  let call: HandlerRan | undefined = reply;
  for (let count = 0; count < LENGTH; count++, call = calls.get(call.cause)) {
    if (call?.event.type !== 'message') return undefined;
    if (progressOf(call.before) !== progressOf(call.after)) return undefined;
    const { from, message } = call.event;
    shapes.add(
      JSON.stringify([message.type, message['prevLogIndex'], call.after.volatile.nextIndex[from]]),
    );
  }
  return shapes.size <= VARIETY ? { request, reply } : undefined;
}

/** Yields each point at which a run has just repeated an exchange. */
export function* exchangesIn(events: readonly RunEvent[]): Generator<Exchange> {
  const calls = new Map<number | undefined, HandlerRan>();
  for (const event of events) {
    if (event.type !== 'handler') continue;
    calls.set(event.id, event);
    const exchange = exchangeEndingWith(event, calls);
    if (exchange !== undefined) yield exchange;
  }
}

/**
 * Returns no facts unless a leader's matchIndex counts entries that a member of its term lacks.
 * @param last a call of the leader
 */
export function excessiveMatch(run: RunSoFar, last: HandlerRan, member: string): readonly Fact[] {
  const own = callsUpTo(run, last, member).at(-1);
  if (own === undefined || termAfter(own) !== termAfter(last)) return [];
  const log = logAfter(last);
  const index = firstDifference(log, logAfter(own));
  const matchIndex = matchIndexOf(last.after, member);
  if (matchIndex < index) return [];
  const values = { leader: last.member, member, matchIndex, agreed: index - 1 };
  const stuck = fact('match-too-high', last, values);
  const unsaved = unsavedAcknowledgment(run, last, member, matchIndex);
  if (unsaved.length > 0) return [stuck, ...unsaved];
  const forgotten = lostTerm(run, last, member, index);
  if (forgotten.length > 0) return [stuck, ...forgotten];
  const entry = log[index] ?? elementAt(log, 0);
  const causes = miscounted(run, { call: last, index, entry, term: termAfter(last) }, member);
  const [cause] = causes;
  const raised = cause?.kind === 'counted-wrongly' ? callWithId(run, cause.event) : undefined;
  if (raised === undefined) return [stuck, ...causes];
  const isReply = raised.event.type === 'message' && raised.event.from === member;
  if (isReply && messageOf(raised)?.['success'] !== false) return [stuck, ...causes];
  const counted = { ...values, matchIndex: matchIndexOf(raised.after, member) };
  return [stuck, fact('counted-unconfirmed', raised, counted)];
}

function stuckReplication(run: RunSoFar, { request, reply }: Exchange): readonly Fact[] {
  const [{ member }, { member: leader }] = [request, reply];
  const [sent, success] = [messageOf(request), messageOf(reply)?.['success']];
  const index = sent?.['prevLogIndex'];
  const isRejected = success === false && typeof index === 'number';
  const rejection = isRejected ? [fact('keeps-rejecting', request, { member, index })] : [];
  const excess = excessiveMatch(run, reply, member);
  if (excess.length > 0) return [...rejection, ...excess];

  const agreed = firstDifference(logAfter(reply), logAfter(request)) - 1;
  const values = { leader, member, agreed };
  if (isRejected && index <= agreed)
    return [...rejection, fact('rejects-matching', request, { ...values, index })];
  if (isRejected) return [...rejection, fact('next-index-stuck', reply, { ...values, index })];
  const nextIndex = reply.after.volatile.nextIndex[member];
  if (typeof nextIndex !== 'number') return [];
  const covered = reply.after.persistent.snapshot?.index ?? 0;
  if (sent?.type === 'InstallSnapshot' && agreed < covered)
    return [fact('snapshot-ignored', request, values)];
  if (sent?.type === 'InstallSnapshot' && nextIndex <= covered)
    return [fact('snapshot-not-recorded', reply, { ...values, covered, nextIndex })];
  const lastIndex = logAfter(reply).length - 1;
  return success === true
    ? [fact('resent-on-success', reply, { ...values, nextIndex, lastIndex })]
    : [];
}

export function whyEndless(run: RunSoFar, exchange: Exchange): readonly Fact[] {
  const { request, reply } = exchange;
  const isReplication =
    reply.after.volatile.role === 'leader' && termAfter(request) === termAfter(reply);
  const causes = isReplication ? stuckReplication(run, exchange) : [];
  if (causes.length > 0) return causes;
  const sends = reply.effects.filter((effect) => effect.type === 'send');
  const type = (sends.find(({ to }) => to === request.member) ?? elementAt(sends, 0)).message.type;
  const received = String(messageOf(reply)?.type);
  return [fact('answers-every-reply', reply, { member: reply.member, received, type })];
}

export function endlessExchange(run: RunSoFar, exchange: Exchange): Violation {
  const { request, reply } = exchange;
  const values = { member: reply.member, peer: request.member };
  return {
    rule: 'resource-limit',
    facts: [fact('endless-exchange', reply, values), ...whyEndless(run, exchange)],
    members: [reply.member, request.member],
    indexes: [],
  };
}
