/** Finds the mistake behind a change to a log. */

import {
  actsAsLeader,
  callsUpTo,
  firstOf,
  isDeferred,
  lastChange,
  lastCrashBefore,
  logAfter,
  messageOf,
  senderOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import { receivesEntries } from '#analysis/build-raft/rules/causes/messages.ts';
import { misreportedPrevious } from '#analysis/build-raft/rules/causes/misreports.ts';
import {
  faultyCut,
  faultyInstall,
  shiftedLog,
} from '#analysis/build-raft/rules/causes/snapshots.ts';
import { entryText, firstDifference, isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** Judges a change that a member made on a message. */
function faultyCopy(call: HandlerRan, sent: HandlerRan, index: number): Fact | undefined {
  const term = call.before.persistent.currentTerm;
  const senderTerm = termAfter(sent);
  const values = { member: call.member, sender: sent.member, index };
  if (senderTerm < term) return fact('obeyed-old-term', call, { ...values, term, senderTerm });
  // A leader's change on a follower's message is its own doing, such as a forwarded request.
  if (call.after.volatile.role === 'leader') return undefined;
  const [old, log, theirs] = [call.before.persistent.log, logAfter(call), logAfter(sent)];
  const entry = log[index];
  if (!actsAsLeader(sent)) {
    // A copy of the sender's entry shows that the message carried it, in whatever encoding.
    const isCopy = entry !== undefined && isSameEntry(entry, theirs[index]);
    if (isCopy || receivesEntries(call)) return fact('obeyed-non-leader', call, values);
    const type = String(messageOf(call)?.type);
    return entry === undefined ? fact('dropped-unprompted', call, { ...values, type }) : undefined;
  }
  if (entry === undefined) {
    const agreed = firstDifference(old, theirs);
    const hasConflict = agreed <= index && agreed < theirs.length;
    return hasConflict ? undefined : fact('dropped-without-conflict', call, values);
  }
  if (!isSameEntry(entry, theirs[index]))
    return fact('stored-elsewhere', call, { ...values, entry: entryText(entry) });
  const next = log[index + 1];
  if (
    next !== undefined &&
    isSameEntry(next, old[index + 1]) &&
    !isSameEntry(next, theirs[index + 1])
  )
    return fact('kept-after-conflict', call, values);
  const differing = firstDifference(log, theirs);
  if (differing >= index) return undefined;
  return isSameEntry(old[differing], log[differing])
    ? fact('stored-after-conflict', call, { ...values, differing })
    : faultyCopy(call, sent, differing);
}

/** Judges a change that a member made on a request, a timer or a start. */
function faultyOwnChange(run: RunSoFar, call: HandlerRan, index: number): Fact | undefined {
  const { member } = call;
  const entry = logAfter(call)[index];
  if (entry === undefined) {
    const crash = call.event.type === 'start' ? lastCrashBefore(run, call) : undefined;
    return crash && fact('dropped-on-start', crash, { member, index });
  }
  const term = termAfter(call);
  const values = { member, index, term, entry: entryText(entry) };
  if (!actsAsLeader(call)) {
    // A follower may queue a message, and store its entries later.
    const isCopy =
      isDeferred(call) &&
      callsUpTo(run, call).some(
        (one) => one.member !== member && logAfter(one).some((other) => isSameEntry(other, entry)),
      );
    return isCopy ? undefined : fact('created-by-non-leader', call, values);
  }
  return entry.term === term ? undefined : fact('created-with-other-term', call, values);
}

/** Returns no facts if the call's change at this index looks right. */
export function faultyChange(run: RunSoFar, call: HandlerRan, index: number): readonly Fact[] {
  const sent = senderOf(run, call);
  const copy = sent && faultyCopy(call, sent, index);
  const isLocalChange = sent === undefined || call.after.volatile.role === 'leader';
  const found = copy ?? (isLocalChange ? faultyOwnChange(run, call, index) : undefined);
  if (found?.kind === 'obeyed-old-term') return [found];
  return firstOf(
    faultyInstall(call, index),
    faultyCut(run, call, index),
    found === undefined
      ? []
      : [
          found,
          ...(copy === undefined ? [] : firstOf(shiftedLog(call), misreportedPrevious(call, sent))),
        ],
  );
}

/** Follows a member's entry back through the members that passed it on, up to a faulty change. */
export function faultyOrigin(
  run: RunSoFar,
  last: RunEvent,
  member: string,
  index: number,
): readonly Fact[] {
  const change = lastChange(run, last, member, index);
  if (change === undefined) return [];
  const facts = faultyChange(run, change, index);
  const sent = senderOf(run, change);
  if (facts.length > 0 || sent === undefined) return facts;
  const isCopy = isSameEntry(logAfter(sent)[index], logAfter(change)[index]);
  return isCopy ? faultyOrigin(run, sent, sent.member, index) : [];
}

/** Finds the first call that stored the entry that a member has at an index. */
export function firstWrite(
  run: RunSoFar,
  last: RunEvent,
  member: string,
  index: number,
): readonly Fact[] {
  const calls = callsUpTo(run, last);
  const entry = calls.findLast((call) => call.member === member)?.after.persistent.log[index];
  const first = calls.find((call) => isSameEntry(logAfter(call)[index], entry));
  if (entry === undefined || first === undefined) return [];
  const values = { member: first.member, index, entry: entryText(entry), term: termAfter(first) };
  return [fact('entry-written', first, values)];
}
