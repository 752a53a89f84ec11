/** Finds out why a follower took a part of its log for the leader's. */

import {
  actsAsLeader,
  callsUpTo,
  firstOf,
  logAfter,
  messageOf,
  senderOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import {
  coveredBy,
  fieldWith,
  isBare,
  receivedSnapshot,
} from '#analysis/build-raft/rules/causes/messages.ts';
import { misreportedPrevious } from '#analysis/build-raft/rules/causes/misreports.ts';
import { firstDifference } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/**
 * Finds a number in `extra` that a message set in an earlier term, and that a call used for an
 * index. Small numbers are often equal by chance, so the trace must show that it was read.
 */
export function keptFromOldTerm(run: RunSoFar, call: HandlerRan, index: number): readonly Fact[] {
  const { member, trace } = call;
  const sites = [
    ...(trace?.effects ?? []).filter((_, at) => call.effects[at]?.type === 'send'),
    ...(trace?.writes ?? []).filter(({ path }) => path === 'volatile.commitIndex'),
  ];
  const names = new Set(sites.flatMap((site) => site?.names.inputs ?? []));
  for (const [field, value] of Object.entries(call.after.volatile.extra)) {
    if (value !== index || !names.has(field)) continue;
    const set = callsUpTo(run, call, member).findLast(
      ({ before }) => before.volatile.extra[field] !== value,
    );
    if (set?.event.type !== 'message' || termAfter(set) >= termAfter(call)) continue;
    const terms = { oldTerm: termAfter(set), term: termAfter(call) };
    return [fact('kept-from-old-term', set, { member, field, index, ...terms })];
  }
  return [];
}

/** Finds a received snapshot that conflicts with the log, and that the call did not install. */
function assumedSnapshot(call: HandlerRan): readonly Fact[] {
  const snapshot = receivedSnapshot(call);
  if (snapshot === undefined || call.effects.some(({ type }) => type === 'restore')) return [];
  const { index, term } = snapshot;
  const ownTerm = logAfter(call)[index]?.term ?? term;
  return ownTerm === term
    ? []
    : [fact('snapshot-assumed', call, { member: call.member, index, term, ownTerm })];
}

/** Explains a `commitIndex` that goes beyond the entries that a follower shares with its leader. */
export function overcommitted(
  run: RunSoFar,
  call: HandlerRan,
  commitIndex: number,
): readonly Fact[] {
  const [message, sent] = [messageOf(call), senderOf(run, call)];
  if (message === undefined || sent === undefined || !actsAsLeader(sent)) return [];
  if (termAfter(sent) < termAfter(call)) return [];
  const agreed = firstDifference(logAfter(call), logAfter(sent)) - 1;
  const values = { member: call.member, sender: sent.member, commitIndex };
  const causes = firstOf(assumedSnapshot(call), keptFromOldTerm(run, call, commitIndex));
  if (causes.length > 0) return causes;
  if (isBare(call) && commitIndex > agreed && fieldWith(call, commitIndex) !== undefined)
    return [fact('commit-sent-unchecked', call, { ...values, type: message.type, agreed })];
  const covered = coveredBy(call);
  if (covered === undefined) return [];
  if (commitIndex > covered) return [fact('committed-past-message', call, { ...values, covered })];
  return firstOf(uncheckedPrevious(call), misreportedPrevious(call, sent));
}

/** Compares the entry before those of a standard AppendEntries with the follower's. */
export function uncheckedPrevious(call: HandlerRan): readonly Fact[] {
  const message = messageOf(call);
  const [index, term] = [message?.['prevLogIndex'], message?.['prevLogTerm']];
  if (typeof index !== 'number' || typeof term !== 'number') return [];
  return call.before.persistent.log[index]?.term === term
    ? []
    : [fact('previous-unmatched', call, { member: call.member, index, term })];
}

/**
 * Explains a successful reply for entries that the follower does not share with its leader.
 * @param call the call that sent the reply
 */
export function overclaimed(run: RunSoFar, call: HandlerRan, claimed: number): readonly Fact[] {
  const covered = coveredBy(call) ?? receivedSnapshot(call)?.index ?? Infinity;
  const values = { member: call.member, claimed, covered };
  return firstOf(
    assumedSnapshot(call),
    keptFromOldTerm(run, call, claimed),
    claimed > covered ? [fact('acknowledged-past-message', call, values)] : [],
    uncheckedPrevious(call),
    misreportedPrevious(call, senderOf(run, call)),
  );
}
