/** Finds the mistake with a snapshot behind the violation of an older rule. */

import {
  callsUpTo,
  firstOf,
  logAfter,
  messageOf,
  senderOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import { receivesSnapshot } from '#analysis/build-raft/rules/causes/messages.ts';
import { sessionsAhead } from '#analysis/build-raft/rules/causes/sessions.ts';
import { isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { RaftState, Snapshot } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

export const snapshotIndexIn = ({ persistent }: RaftState): number =>
  persistent.snapshot?.index ?? 0;

export const restoredBy = ({ effects }: HandlerRan): readonly Snapshot[] =>
  effects.filter((effect) => effect.type === 'restore').map(({ snapshot }) => snapshot);

const movesSnapshot = ({ before, after }: HandlerRan): boolean =>
  snapshotIndexIn(after) !== snapshotIndexIn(before);

/** Returns the snapshot that a call took from another member, as opposed to one that it made. */
function installedBy(call: HandlerRan): Snapshot | undefined {
  if (call.event.type !== 'message') return undefined;
  const isForeign =
    snapshotIndexIn(call.after) > call.after.volatile.lastApplied || receivesSnapshot(call);
  const stored = isForeign && movesSnapshot(call) ? call.after.persistent.snapshot : undefined;
  return restoredBy(call)[0] ?? stored;
}

export function outdatedSnapshot(call: HandlerRan): readonly Fact[] {
  const index = installedBy(call)?.index;
  const { lastApplied } = call.before.volatile;
  if (index === undefined || index >= lastApplied) return [];
  return [fact('installed-old-snapshot', call, { member: call.member, index, lastApplied })];
}

/** Judges how a call that installed a snapshot treated the entries after it. */
export function faultyInstall(call: HandlerRan, changed: number): readonly Fact[] {
  const snapshot = installedBy(call);
  if (snapshot === undefined) return [];
  const { index, term } = snapshot;
  const values = { member: call.member, index, term };
  if (snapshotIndexIn(call.after) < index) return [fact('restored-unsaved', call, values)];
  const outdated = outdatedSnapshot(call);
  if (outdated.length > 0) return outdated;
  const [old, log] = [call.before.persistent.log, logAfter(call)];
  const ownTerm = old[index]?.term;
  if (ownTerm === term)
    return changed > index && log.length === index + 1
      ? [fact('dropped-after-snapshot', call, values)]
      : [];
  const isKept = log.length > index + 1 && isSameEntry(log[index + 1], old[index + 1]);
  return ownTerm !== undefined && isKept
    ? [fact('kept-after-snapshot', call, { ...values, ownTerm })]
    : [];
}

/** Finds a call that moved or lost the entries after its new snapshot when it cut the array. */
export function faultyCut(run: RunSoFar, call: HandlerRan, changed: number): readonly Fact[] {
  const index = snapshotIndexIn(call.after);
  if (!movesSnapshot(call) || index === 0 || changed <= index) return [];
  const from = snapshotIndexIn(call.before);
  if (index < from)
    return [fact('snapshot-moved-back', call, { member: call.member, index, from })];
  const log = logAfter(call);
  const sent = call.after.volatile.role === 'leader' ? undefined : senderOf(run, call);
  const old = call.before.persistent.log;
  const source = sent === undefined ? old : logAfter(sent);
  const entry = log[changed];
  const isLost = entry === undefined && isSameEntry(old[changed], source[changed]);
  const isMoved = !isSameEntry(entry, source[changed]) && source.some((e) => isSameEntry(e, entry));
  return isLost || isMoved ? [fact('log-cut-wrongly', call, { member: call.member, index })] : [];
}

/** Describes the array that a call began with, if its positions were not log indexes. */
export function shiftedLog(call: HandlerRan): readonly Fact[] {
  const { member, before } = call;
  const index = snapshotIndexIn(before);
  if (index === 0) return [];
  const previous = messageOf(call)?.['prevLogIndex'];
  if (typeof previous === 'number' && previous < index)
    return [fact('entries-inside-snapshot', call, { member, index, previous })];
  const lastIndex = before.persistent.log.length - 1;
  const kind = lastIndex === index ? 'log-all-compacted' : 'log-shifted';
  return [fact(kind, call, { member, index, lastIndex, length: lastIndex - index + 1 })];
}

/** Finds the restart or installation that left an index in the snapshot but not in the store. */
export function unrestored(run: RunSoFar, last: HandlerRan, missing: number): readonly Fact[] {
  const { member } = last;
  const index = snapshotIndexIn(last.after);
  if (missing > index) return [];
  const call = callsUpTo(run, last, member).findLast(
    (one) => one.event.type === 'start' || installedBy(one) !== undefined,
  );
  if (call === undefined || restoredBy(call).length > 0 || snapshotIndexIn(call.after) < missing)
    return [];
  const kind = call.event.type === 'start' ? 'started-unrestored' : 'installed-unrestored';
  return [fact(kind, call, { member, index: snapshotIndexIn(call.after) })];
}

/** Finds the snapshot from which a member's record of client requests has come since its start. */
export function restoredSessions(run: RunSoFar, last: HandlerRan, covering = 0): readonly Fact[] {
  const { member } = last;
  const call = callsUpTo(run, last, member).findLast(
    (one) => one.event.type === 'start' || restoredBy(one).length > 0,
  );
  const index = call && restoredBy(call).at(-1)?.index;
  if (call === undefined || index === undefined || index < covering) return [];
  return [fact('restored-sessions', call, { member, index }), ...sessionsAhead(call, last, index)];
}

/**
 * Finds the way in which a snapshot keeps a follower behind.
 * @param last the leader's latest call
 * @param agreed the last index up to which the member's log agrees with the leader's
 * @param received a recent call in which the member received a snapshot
 */
export function stalledSnapshot(
  last: HandlerRan,
  member: string,
  agreed: number,
  received: HandlerRan | undefined,
): readonly Fact[] {
  const covered = snapshotIndexIn(last.after);
  if (covered === 0) return [];
  const values = { member, leader: last.member, covered };
  if (agreed < covered) {
    const needed = fact('snapshot-needed', last, values);
    return received ? [needed, fact('snapshot-ignored', received, values)] : [needed];
  }
  const nextIndex = last.after.volatile.nextIndex[member];
  return typeof nextIndex === 'number' && nextIndex <= covered
    ? [fact('snapshot-not-recorded', last, { ...values, nextIndex })]
    : [];
}

/** Gives the context of a failed handler, which may have looked for an entry that is gone. */
export function failedAfterCompaction(run: RunSoFar, call: HandlerRan): readonly Fact[] {
  if (call.event.type === 'start') return [];
  return firstOf(unrestored(run, call, call.before.volatile.lastApplied + 1), shiftedLog(call));
}
