/** Finds an entry that counted toward a majority although it was only in memory. */

import {
  callsUpTo,
  callWithId,
  lastChange,
  logAfter,
  matchIndexOf,
  messageOf,
  missingWrite,
  nextCrashAfter,
  senderOf,
  startsWrite,
} from '#analysis/build-raft/rules/causes/history.ts';
import { entryText, isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import {
  majorityOf,
  termAfter,
  type Commit,
  type RunSoFar,
} from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

/** Says why an entry that was in a member's memory after a call was not on its disk. */
function whyUnsaved(run: RunSoFar, call: HandlerRan, index: number): WordedFact[] {
  const { member } = call;
  const change = lastChange(run, call, member, index) ?? call;
  const calls = callsUpTo(run, call, member);
  return calls.slice(calls.indexOf(change)).some(startsWrite)
    ? [unfinishedWrite(run, call, change, index)]
    : missingWrite(run, change, call, { index });
}

/** Says how a call came to rely on a change whose write had begun but not completed. */
function unfinishedWrite(
  run: RunSoFar,
  call: HandlerRan,
  change: HandlerRan,
  index: number,
): WordedFact {
  const { member, event } = call;
  const values = { member, index };
  if (event.type === 'persisted') {
    const started = callWithId(run, call.cause);
    const written = started && logAfter(started)[index];
    const { tag } = event;
    return written === undefined
      ? fact('write-was-earlier', call, { ...values, tag })
      : fact('write-was-replaced', call, { ...values, tag, entry: entryText(written) });
  }
  const saved = call.disk?.log[index];
  if (saved !== undefined)
    return fact('disk-has-replaced', call, { ...values, entry: entryText(saved) });
  const isRepeat = change !== call && event.type === 'message';
  return isRepeat && call.after.volatile.role !== 'leader'
    ? fact('answered-during-write', call, values)
    : fact('write-unfinished', call, values);
}

/**
 * Returns no facts unless a leader counts a follower's entry because of a reply that the follower
 * sent while the entry was only in its memory.
 * @param last a call of the leader
 */
export function unsavedAcknowledgment(
  run: RunSoFar,
  last: HandlerRan,
  member: string,
  index: number,
): WordedFact[] {
  if (last.disk === undefined || matchIndexOf(last.after, member) < index) return [];
  const { member: leader } = last;
  const raised = callsUpTo(run, last, leader).findLast(
    ({ before }) => matchIndexOf(before, member) < index,
  );
  const sent = raised && senderOf(run, raised);
  if (raised === undefined || sent?.member !== member) return [];
  const entry = logAfter(last)[index];
  if (termAfter(sent) !== termAfter(last) || !isSameEntry(logAfter(sent)[index], entry)) return [];
  if (isSameEntry(sent.disk?.log[index], entry)) return [];
  const values = { leader, member, index };
  const reply = messageOf(raised);
  const claimed = reply?.['matchIndex'];
  const isOld = typeof reply?.['term'] === 'number' && reply['term'] < termAfter(last);
  if (isOld || reply?.['success'] === false || (typeof claimed === 'number' && claimed < index))
    return [fact('counted-unclaimed', raised, values)];
  const crash = nextCrashAfter(run, sent);
  const isLost = crash !== undefined && !isSameEntry(crash.disk?.log[index], entry);
  return [
    fact('acknowledged-unsaved', sent, values),
    ...whyUnsaved(run, sent, index),
    ...(isLost ? [fact('entry-lost', crash, values)] : []),
  ];
}

/**
 * Finds an entry that a member stored and then relied on without starting any write. This needs
 * neither matchIndex nor the standard messages.
 */
export function neverSaved(
  run: RunSoFar,
  last: HandlerRan,
  member: string,
  index: number,
): WordedFact[] {
  const change = lastChange(run, last, member, index);
  const entry = change && logAfter(change)[index];
  if (change?.disk === undefined || entry === undefined) return [];
  const crash = nextCrashAfter(run, change);
  const calls = callsUpTo(run, crash ?? last, member);
  const since = calls.slice(calls.indexOf(change));
  if (since.some((call) => startsWrite(call) || isSameEntry(call.disk?.log[index], entry)))
    return [];
  if (!since.some(({ effects }) => effects.some(({ type }) => type === 'send'))) return [];
  const values = { member, index };
  return [
    fact('entry-written', change, { ...values, entry: entryText(entry), term: termAfter(change) }),
    fact('write-not-started', change, values),
    ...(crash === undefined ? [] : [fact('entry-lost', crash, values)]),
  ];
}

/** Names the members that have a newly committed entry only in memory. */
export function unsavedCopies(
  run: RunSoFar,
  { call, index, entry }: Commit,
  holders: readonly string[],
): WordedFact[] {
  const { member } = call;
  const unsaved = run.members
    .filter(
      ({ id, state }) => !holders.includes(id) && isSameEntry(state.persistent.log[index], entry),
    )
    .map(({ id }) => id);
  const counted = holders.filter((id) => matchIndexOf(call.after, id) >= index);
  const needsOwnCopy = unsaved.length === 1 || counted.length + 1 === majorityOf(run);
  const replier = unsaved.find((id) => id === senderOf(run, call)?.member);
  return unsaved.includes(member) && needsOwnCopy
    ? [fact('own-copy-unsaved', call, { member, index }), ...whyUnsaved(run, call, index)]
    : [
        fact('only-in-memory', call, { members: unsaved.join(), index }),
        ...(replier === undefined ? [] : neverSaved(run, call, replier, index)),
      ];
}
