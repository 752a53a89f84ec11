/** Finds a message that misstates the state of its sender, which clears its receiver. */

import {
  actsAsLeader,
  lastEntryOf,
  logAfter,
  messageOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter } from '#analysis/build-raft/rules/run-so-far.ts';
import type { RaftMessage } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

/** A last entry, as a vote request gives it. */
type Claim = readonly [index: unknown, term: unknown];

function numbersIn(part: unknown): number[] {
  if (typeof part === 'number') return [part];
  return typeof part === 'object' && part !== null ? Object.values(part).flatMap(numbersIn) : [];
}

/**
 * Reads a vote request in a solution's own format, if it has just two numbers besides its term.
 * Their meaning is a guess, so one must be right and the other a different part of the state.
 */
function mistakenClaim(request: RaftMessage, sent: HandlerRan): Claim | undefined {
  const { role, commitIndex, lastApplied } = sent.after.volatile;
  const [numbers, current] = [numbersIn(request), termAfter(sent)];
  if (role !== 'candidate' || numbers.length !== 3 || !numbers.includes(current)) return undefined;
  const pair = numbers.toSpliced(numbers.indexOf(current), 1);
  const { index, term } = lastEntryOf(sent);
  const named = Object.entries(request).find(([key]) => /(?:last|log)_?term$/i.test(key))?.[1];
  const readings = [pair, pair.toReversed()]
    .map(([first, second]): Claim => [first, second])
    .filter(([, sentTerm]) => named === undefined || sentTerm === named);
  // A solution may send the length of its log, or count from another index.
  if (readings.some(([i, t]) => t === term && Math.abs(Number(i) - index) <= 1)) return undefined;
  return (
    readings.find(([i, t]) => i === index && (t === current || t === current - 1)) ??
    readings.find(([i, t]) => t === term && (i === commitIndex || i === lastApplied))
  );
}

/** Compares the vote request that a call handled with the log of its sender. */
export function misreportedLog(call: HandlerRan, sent: HandlerRan | undefined): WordedFact[] {
  const request = messageOf(call);
  if (request === undefined || sent === undefined) return [];
  const [sentIndex, sentTerm] =
    request.type === 'RequestVote' && 'lastLogIndex' in request
      ? [request['lastLogIndex'], request['lastLogTerm']]
      : (mistakenClaim(request, sent) ?? []);
  if (typeof sentIndex !== 'number' || typeof sentTerm !== 'number') return [];
  const { index, term } = lastEntryOf(sent);
  if (sentIndex === index && sentTerm === term) return [];
  return [fact('misreported-log', sent, { leader: sent.member, sentIndex, sentTerm })];
}

/** Compares the prevLogTerm of a standard AppendEntries with the log of its sender. */
export function misreportedPrevious(call: HandlerRan, sent: HandlerRan | undefined): WordedFact[] {
  const request = messageOf(call);
  const [index, sentTerm] = [request?.['prevLogIndex'], request?.['prevLogTerm']];
  if (typeof index !== 'number' || typeof sentTerm !== 'number') return [];
  // A message that waited in a queue may describe a log that has been replaced since.
  if (sent === undefined || !actsAsLeader(sent) || request?.['term'] !== termAfter(sent)) return [];
  const term = logAfter(sent)[index]?.term;
  if (term === undefined || term === sentTerm) return [];
  const names = { leader: sent.member, member: call.member };
  return [fact('misreported-previous', sent, { ...names, index, sentTerm, term })];
}

/** Finds a field such as `leaderCommit` or `commit` that exceeds the sender's commitIndex. */
export function misreportedCommit(call: HandlerRan, sent: HandlerRan): WordedFact[] {
  const { commitIndex } = sent.after.volatile;
  const names = { leader: sent.member, member: call.member };
  return Object.entries(messageOf(call) ?? {}).flatMap(([field, claimed]) =>
    /^(?:leader_?)?commit(?:_?index)?$/i.test(field) &&
    typeof claimed === 'number' &&
    claimed > commitIndex
      ? [fact('misreported-commit', sent, { ...names, field, claimed, commitIndex })]
      : [],
  );
}
