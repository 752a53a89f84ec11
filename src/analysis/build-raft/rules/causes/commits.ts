/** Finds the mistake behind a commit. */

import {
  overclaimed,
  overcommitted,
  uncheckedPrevious,
} from '#analysis/build-raft/rules/causes/followers.ts';
import {
  actsAsLeader,
  callsUpTo,
  firstOf,
  holdersAt,
  isDeferred,
  lastChange,
  logAfter,
  matchIndexOf,
  messageOf,
  senderOf,
  trigger,
} from '#analysis/build-raft/rules/causes/history.ts';
import { confirms, fieldWith } from '#analysis/build-raft/rules/causes/messages.ts';
import { misreportedCommit } from '#analysis/build-raft/rules/causes/misreports.ts';
import { faultyChange, faultyOrigin } from '#analysis/build-raft/rules/causes/writes.ts';
import { entryText, isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  becomesLeader,
  commitsOf,
  majorityOf,
  termAfter,
  type Commit,
  type RunSoFar,
} from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

function valuesOf(run: RunSoFar, { call, index, entry, term }: Commit) {
  const holders = holdersAt(run, call, index, entry).join();
  return { member: call.member, index, term, holders };
}

export const committedBy = (run: RunSoFar, commit: Commit): Fact =>
  fact('committed-by', commit.call, valuesOf(run, commit));

/** Returns the commit with which a call's member last covered an index. */
export const ownCommit = (run: RunSoFar, call: HandlerRan, index: number): Commit | undefined =>
  callsUpTo(run, call, call.member)
    .flatMap(commitsOf)
    .findLast((commit) => commit.index === index);

/** Finds a call that accepted a standard AppendEntries but ignored its entry for this index. */
function keptConflict(run: RunSoFar, { call: last, index, entry }: Commit): Fact | undefined {
  const { member } = last;
  for (const call of callsUpTo(run, last, member)) {
    const message = messageOf(call);
    const [previous, entries] = [message?.['prevLogIndex'], message?.['entries']];
    if (typeof previous !== 'number' || !Array.isArray(entries)) continue;
    if (index <= previous || index > previous + entries.length) continue;
    if (!isSameEntry(call.before.persistent.log[index], entry)) continue;
    if (!isSameEntry(logAfter(call)[index], entry)) continue;
    const sent = senderOf(run, call);
    if (sent === undefined || isSameEntry(logAfter(sent)[index], entry)) continue;
    if (call.effects.some((effect) => effect.type === 'send' && effect.message['success'] === true))
      return fact('kept-conflict', call, {
        member,
        index,
        sender: sent.member,
        entry: entryText(entry),
      });
  }
  return undefined;
}

function faultyFollowerCommit(run: RunSoFar, commit: Commit): readonly Fact[] {
  const { call, index, entry } = commit;
  const sent = senderOf(run, call);
  if (sent === undefined || !actsAsLeader(sent))
    return [
      ...trigger(run, call),
      fact('committed-without-leader', call, { member: call.member, index }),
    ];
  const values = { member: call.member, sender: sent.member, index };
  if (!isSameEntry(logAfter(sent)[index], entry)) {
    const kept = keptConflict(run, commit);
    const unmatched = fact('committed-unmatched', call, { ...values, entry: entryText(entry) });
    return firstOf(kept === undefined ? [] : [kept], faultyOrigin(run, call, call.member, index), [
      unmatched,
      ...overcommitted(run, call, call.after.volatile.commitIndex),
    ]);
  }
  const { commitIndex } = sent.after.volatile;
  if (commitIndex >= index) return [];
  return [
    fact('committed-ahead', call, { ...values, commitIndex }),
    ...misreportedCommit(call, sent),
  ];
}

/** Whether a call may have handled a member's reply that the leader had queued earlier. */
function mayUseQueuedReply(run: RunSoFar, call: HandlerRan, member: string): boolean {
  if (becomesLeader(call) || !isDeferred(call)) return false;
  const earlier = callsUpTo(run, call, call.member).slice(0, -1);
  const changed = earlier.findLastIndex(
    ({ before, after }) => matchIndexOf(before, member) !== matchIndexOf(after, member),
  );
  return earlier
    .slice(changed + 1)
    .some(
      ({ event }) =>
        event.type === 'message' && event.from === member && event.message['success'] !== false,
    );
}

/** Explains why a leader's `matchIndex` counts a member that lacks the entry, if it does. */
export function miscounted(run: RunSoFar, commit: Commit, member: string): readonly Fact[] {
  const { call, index, entry, term } = commit;
  const matchIndex = matchIndexOf(call.after, member);
  if (matchIndex < index) return [];
  const change = lastChange(run, call, member, index);
  if (change !== undefined && isSameEntry(change.before.persistent.log[index], entry)) {
    const dropped = faultyChange(run, change, index);
    if (dropped.length > 0) return dropped;
  }
  const calls = callsUpTo(run, call, call.member);
  const raised =
    calls.findLast((one) => termAfter(one) === term && matchIndexOf(one.before, member) < index) ??
    calls.findLast(({ before }) => matchIndexOf(before, member) !== matchIndex);
  if (raised === undefined) return [];
  const counted = matchIndexOf(raised.after, member);
  const values = {
    leader: call.member,
    member,
    index,
    matchIndex: counted,
    term: termAfter(raised),
  };
  if (termAfter(raised) < term) return [fact('counted-in-old-term', raised, values)];
  if (mayUseQueuedReply(run, raised, member)) return [];
  const sent = senderOf(run, raised);
  const reply = messageOf(raised);
  if (sent?.member !== member || reply?.['success'] === false || becomesLeader(raised))
    return [fact('counted-unconfirmed', raised, values)];
  if (termAfter(sent) < term)
    return [fact('counted-old-reply', raised, { ...values, replyTerm: termAfter(sent) })];
  const own = logAfter(sent)[index];
  const kept = own && keptConflict(run, { ...commit, call: sent, entry: own });
  if (kept !== undefined) return [kept];
  if (holdersAt(run, raised, index, entry).includes(member)) return [];
  const stored = change === sent ? faultyChange(run, sent, index) : [];
  if (stored.length > 0) return stored;
  const wrong = fact('counted-wrongly', raised, values);
  const claimed = reply?.['matchIndex'];
  if (typeof claimed === 'number' && claimed < counted)
    return [wrong, fact('counted-past-reply', raised, { ...values, claimed })];
  if (fieldWith(raised, counted) !== undefined) return [wrong, ...overclaimed(run, sent, counted)];
  // The leader may have chosen the index itself, but the follower had to reject a mismatch.
  return confirms(raised, counted) ? [wrong, ...uncheckedPrevious(sent)] : [wrong];
}

/** Finds a commit that the leader's own `matchIndex` does not justify, if it keeps one. */
function tooFewCounted(run: RunSoFar, { call, index }: Commit): readonly Fact[] {
  const { member: leader, after } = call;
  const peers = run.members.filter(({ id }) => id !== leader);
  if (peers.some(({ id }) => typeof after.volatile.matchIndex[id] !== 'number')) return [];
  const count = 1 + peers.filter(({ id }) => matchIndexOf(after, id) >= index).length;
  const values = { leader, index, count, size: run.members.length, majority: majorityOf(run) };
  if (count >= values.majority) return [];
  const indexes = peers.map(({ id }) => `${id}=${matchIndexOf(after, id)}`).join();
  return [
    fact('counted-too-few', call, values),
    fact('match-indexes', call, { indexes, lastIndex: logAfter(call).length - 1 }),
  ];
}

function faultyLeaderCommit(run: RunSoFar, commit: Commit): readonly Fact[] {
  const { call, index, entry, term } = commit;
  const holders = holdersAt(run, call, index, entry);
  if (holders.length < majorityOf(run)) {
    const others = run.members.filter(({ id }) => !holders.includes(id));
    return firstOf(
      ...others.map(({ id }) => miscounted(run, commit, id)),
      tooFewCounted(run, commit),
    );
  }
  const copies = firstOf(...holders.map((member) => faultyOrigin(run, call, member, index)));
  if (copies.length > 0 || logAfter(call)[call.after.volatile.commitIndex]?.term === term)
    return copies;
  return [fact('committed-old-term', call, { ...valuesOf(run, commit), entryTerm: entry.term })];
}

/** Returns no facts if the commit looks right. */
export const faultyCommit = (run: RunSoFar, commit: Commit): readonly Fact[] =>
  actsAsLeader(commit.call) ? faultyLeaderCommit(run, commit) : faultyFollowerCommit(run, commit);
