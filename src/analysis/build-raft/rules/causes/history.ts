/**
 * Queries about a run's past. The files in this folder work out what led to a violation. They run
 * only once a rule is broken and have no influence on the verdict. They rely on public state, and
 * on messages and traces only for extra detail.
 */

import { isSameEntry, type Log } from '#analysis/build-raft/rules/entries.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { elementAt } from '#base/assert.ts';
import type { LogEntry, RaftMessage, RaftState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

export const logAfter = (call: HandlerRan): Log => call.after.persistent.log;

export function lastEntryOf(call: HandlerRan): { readonly index: number; readonly term: number } {
  const index = logAfter(call).length - 1;
  return { index, term: elementAt(logAfter(call), index).term };
}

export const messageOf = ({ event }: HandlerRan): RaftMessage | undefined =>
  event.type === 'message' ? event.message : undefined;

const eventsUpTo = ({ events }: RunSoFar, last: RunEvent): readonly RunEvent[] =>
  events.slice(0, events.lastIndexOf(last) + 1);

/** Returns the calls up to and including an event, of one member or of all. */
export const callsUpTo = (run: RunSoFar, last: RunEvent, member?: string): readonly HandlerRan[] =>
  eventsUpTo(run, last)
    .filter((event) => event.type === 'handler')
    .filter((call) => member === undefined || call.member === member);

export function callWithId({ events }: RunSoFar, id: number | undefined): HandlerRan | undefined {
  const event = events.findLast((one) => one.id === id);
  return event?.type === 'handler' ? event : undefined;
}

/** Returns the call that sent the message that this call handled. */
export const senderOf = (run: RunSoFar, call: HandlerRan): HandlerRan | undefined =>
  call.event.type === 'message' ? callWithId(run, call.cause) : undefined;

/** Whether the member led its final term during a call. It may have resigned at the end. */
export const actsAsLeader = ({ before, after }: HandlerRan): boolean =>
  after.volatile.role === 'leader' ||
  (before.volatile.role === 'leader' &&
    before.persistent.currentTerm === after.persistent.currentTerm);

export const lastCrashBefore = (run: RunSoFar, call: HandlerRan): RunEvent | undefined =>
  eventsUpTo(run, call).findLast((event) => event.type === 'crash' && event.member === call.member);

export const nextCrashAfter = (
  { events }: RunSoFar,
  call: HandlerRan,
): Extract<RunEvent, { type: 'crash' }> | undefined =>
  events
    .slice(events.indexOf(call))
    .filter((event) => event.type === 'crash')
    .find(({ member }) => member === call.member);

export const timeoutSet = ({ effects }: HandlerRan, timer: string): number | undefined =>
  effects.filter((effect) => effect.type === 'setTimer').findLast(({ name }) => name === timer)?.ms;

/** Whether a call handles a timer or a finished write, where a solution may do queued work. */
export const isDeferred = ({ event }: HandlerRan): boolean =>
  event.type === 'timer' || event.type === 'persisted';

export const startsWrite = ({ effects }: HandlerRan): boolean =>
  effects.some(({ type }) => type === 'persistLater');

function changedParts({
  before: { persistent: old },
  after: { persistent },
}: HandlerRan): string[] {
  const { log } = persistent;
  return Object.entries({
    term: old.currentTerm !== persistent.currentTerm,
    vote: old.votedFor !== persistent.votedFor,
    log: old.log.length !== log.length || !isSameEntry(old.log.at(-1), log.at(-1)),
  }).flatMap(([part, isChanged]) => (isChanged ? part : []));
}

/** Whether the run shows that the solution starts a write for this kind of change. */
function isUsuallySaved(run: RunSoFar, change: HandlerRan, last: HandlerRan): boolean {
  const parts = changedParts(change);
  return callsUpTo(run, last)
    .filter(startsWrite)
    .map(changedParts)
    .some((saved) => saved.length > 0 && saved.every((part) => parts.includes(part)));
}

/**
 * Says that no write followed a change, and names an older write that may have been taken for one.
 * @param used the call that relied on the change
 */
export function missingWrite(
  run: RunSoFar,
  change: HandlerRan,
  used: HandlerRan,
  values: Fact['values'],
): WordedFact[] {
  const { member } = used;
  const missing = fact('write-not-started', change, { ...values, member });
  const calls = callsUpTo(run, used, member);
  const completed = calls
    .slice(calls.indexOf(change) + 1)
    .findLast(({ event }) => event.type === 'persisted');
  return completed?.event.type === 'persisted' && isUsuallySaved(run, change, used)
    ? [missing, fact('write-predates-change', completed, { member, tag: completed.event.tag })]
    : [missing];
}

export function matchIndexOf({ volatile }: RaftState, member: string): number {
  const value = volatile.matchIndex[member];
  return typeof value === 'number' ? value : 0;
}

export const isBefore = ({ events }: RunSoFar, a: RunEvent, b: RunEvent): boolean =>
  events.indexOf(a) < events.indexOf(b);

/** Returns the members whose logs had an entry right after a call. */
export function holdersAt(
  run: RunSoFar,
  call: HandlerRan,
  index: number,
  entry: LogEntry,
): readonly string[] {
  const logs = new Map(callsUpTo(run, call).map((one) => [one.member, logAfter(one)]));
  return run.members.map(({ id }) => id).filter((id) => isSameEntry(logs.get(id)?.[index], entry));
}

/** Returns the last call, up to an event, in which a member changed its log at an index. */
export const lastChange = (
  run: RunSoFar,
  last: RunEvent,
  member: string,
  index: number,
): HandlerRan | undefined =>
  callsUpTo(run, last, member).findLast(
    (call) => !isSameEntry(call.before.persistent.log[index], logAfter(call)[index]),
  );

/** Says which event a call was handling. The first start needs no mention. */
export function trigger(run: RunSoFar, call: HandlerRan): readonly Fact[] {
  const { member, event } = call;
  if (event.type === 'timer') return [fact('during-timer', call, { member, name: event.name })];
  if (event.type === 'request')
    return [fact('during-request', call, { member, client: event.request.clientId })];
  if (event.type === 'persisted')
    return [fact('during-persisted', call, { member, tag: event.tag })];
  if (event.type === 'start') {
    const crash = lastCrashBefore(run, call);
    return crash === undefined ? [] : [fact('during-restart', crash, { member })];
  }
  const sent = senderOf(run, call);
  if (sent === undefined) return [];
  const senderTerm = sent.after.persistent.currentTerm;
  const values = { member, type: event.message.type, sender: event.from, senderTerm };
  return [fact('during-message', sent, values)];
}

/** Returns the first list that is not empty. */
export const firstOf = (...lists: readonly (readonly Fact[])[]): readonly Fact[] =>
  lists.find((facts) => facts.length > 0) ?? [];
