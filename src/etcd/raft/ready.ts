/**
 * Pending work for the application, following etcd-io/raft's contract.
 *
 * Without asynchronous storage, the application handles each Ready in this order:
 * 1. Persist `hardState`, `snapshot` and `entries`, with fsync if `mustSync` is set.
 * 2. Send `messages`. A leader may do this before its write finishes, but a follower may not
 *    (dissertation §10.2.1).
 * 3. Apply `snapshot`, then `committedEntries`.
 * 4. Call `advance`.
 *
 * With asynchronous storage, all work is in `messages`. Those addressed to APPEND_THREAD and
 * APPLY_THREAD carry responses to step when the work is done.
 */

import { logIndex, term as termOf } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { entriesSize, type Entry } from '#etcd/raft/log/entry.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type Message,
  type MsgStorageAppendResp,
} from '#etcd/raft/message.ts';
import {
  isEmptyHardState,
  type HardState,
  type ReadState,
  type Snapshot,
  type SoftState,
} from '#etcd/raft/state.ts';

export interface Ready {
  /** Present if it changed. */
  readonly softState: SoftState | undefined;
  /** Present if it changed. */
  readonly hardState: HardState | undefined;
  readonly readStates: readonly ReadState[];
  /** Entries to persist, replacing existing ones from the first index onward. */
  readonly entries: readonly Entry[];
  /** Must be installed before `entries`. */
  readonly snapshot: Snapshot | undefined;
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
  /** Whether the write must be synced before dependent messages are sent. */
  readonly mustSync: boolean;
}

/** The states in the last Ready, used to detect changes. */
export interface PrevReadyState {
  softState: SoftState;
  hardState: HardState;
}

export const hardStateOf = (raft: RaftState): HardState => ({
  term: raft.term,
  vote: raft.vote,
  commit: raft.log.committed,
});
export const softStateOf = (raft: RaftState): SoftState => ({
  lead: raft.lead,
  role: raft.role.type,
});

const softStateChanged = (raft: RaftState, marks: PrevReadyState): boolean =>
  marks.softState.lead !== raft.lead || marks.softState.role !== raft.role.type;

function changedHardState(raft: RaftState, marks: PrevReadyState): HardState | undefined {
  const { hardState: last } = marks;
  if (last.term === raft.term && last.vote === raft.vote && last.commit === raft.log.committed)
    return undefined;
  const now = hardStateOf(raft);
  return isEmptyHardState(now) ? undefined : now;
}

/** Returns whether {@link collectReady} would return any work. */
export function hasReady(raft: RaftState, marks: PrevReadyState): boolean {
  const { log } = raft;
  return (
    raft.messages.length > 0 ||
    raft.messagesAfterAppend.length > 0 ||
    log.unstable.hasNextEntries() ||
    log.unstable.nextSnapshot() !== undefined ||
    raft.readStates.length > 0 ||
    softStateChanged(raft, marks) ||
    changedHardState(raft, marks) !== undefined ||
    log.hasNextCommitted(!raft.settings.asyncStorageWrites)
  );
}

/** Builds a Ready without marking its work as taken. */
export function collectReady(raft: RaftState, marks: PrevReadyState): Ready {
  const { log, settings } = raft;
  const entries = log.unstable.nextEntries();
  const hardState = changedHardState(raft, marks);
  const ready = {
    softState: softStateChanged(raft, marks) ? softStateOf(raft) : undefined,
    hardState,
    readStates: raft.readStates,
    entries,
    snapshot: log.unstable.nextSnapshot(),
    committedEntries: log.nextCommitted(!settings.asyncStorageWrites),
    messages: raft.messages,
    // The term, vote and acknowledged entries must survive a crash. The commit index can be
    // relearned.
    mustSync:
      entries.length > 0 ||
      raft.term !== marks.hardState.term ||
      raft.vote !== marks.hardState.vote,
  };
  const more = settings.asyncStorageWrites
    ? [storageAppend(raft, ready), storageApply(raft, ready)].filter(
        (message) => message !== undefined,
      )
    : raft.messagesAfterAppend.filter(({ to }) => to !== raft.id);
  if (more.length > 0) ready.messages = [...raft.messages, ...more];
  return ready;
}

function storageAppend(raft: RaftState, ready: Ready): Message | undefined {
  const { hardState, entries, snapshot } = ready;
  const isNeeded =
    entries.length > 0 ||
    hardState !== undefined ||
    snapshot !== undefined ||
    raft.messagesAfterAppend.length > 0;
  if (!isNeeded) return undefined;
  const done = storageAppendResponse(raft, snapshot);
  const responses =
    done === undefined ? raft.messagesAfterAppend : [...raft.messagesAfterAppend, done];
  return {
    type: 'MsgStorageAppend',
    from: raft.id,
    to: APPEND_THREAD,
    term: hardState?.term ?? termOf(0),
    entries,
    hardState,
    snapshot,
    responses,
  };
}

/**
 * Builds the response for a completed write. It refers to the last unstable entry even if that is
 * not part of this write, because writes complete in order. It also carries the current term, and
 * responses from older terms are ignored, because a log that was replaced and then replaced back
 * looks unchanged (the ABA problem).
 */
export function storageAppendResponse(
  raft: RaftState,
  snapshot: Snapshot | undefined,
): MsgStorageAppendResp | undefined {
  const hasEntries = raft.log.unstable.entries.length > 0;
  if (!hasEntries && snapshot === undefined) return undefined;
  const last = hasEntries ? raft.log.lastId() : { term: termOf(0), index: logIndex(0) };
  return {
    type: 'MsgStorageAppendResp',
    from: APPEND_THREAD,
    to: raft.id,
    term: raft.term,
    logTerm: last.term,
    index: last.index,
    snapshot,
  };
}

function storageApply(raft: RaftState, ready: Ready): Message | undefined {
  const { committedEntries: entries } = ready;
  if (entries.length === 0) return undefined;
  return {
    type: 'MsgStorageApply',
    from: raft.id,
    to: APPLY_THREAD,
    term: termOf(0),
    entries,
    responses: [storageApplyResponse(raft, entries)],
  };
}

/** Builds the response that reports entries as applied. */
export const storageApplyResponse = (raft: RaftState, entries: readonly Entry[]): Message => ({
  type: 'MsgStorageApplyResp',
  from: APPLY_THREAD,
  to: raft.id,
  term: termOf(0),
  entries,
});

/**
 * Marks a Ready as taken.
 * @returns the self-addressed messages that {@link RawNode.advance} will step, in order; none with
 * asynchronous storage
 */
export function acceptReady(
  raft: RaftState,
  marks: PrevReadyState,
  ready: Ready,
): readonly Message[] {
  if (ready.softState !== undefined) marks.softState = ready.softState;
  if (ready.hardState !== undefined) marks.hardState = ready.hardState;
  if (raft.readStates.length > 0) raft.readStates = [];
  const steps: Message[] = [];
  const isAsync = raft.settings.asyncStorageWrites;
  const { committedEntries } = ready;
  if (!isAsync) {
    for (const message of raft.messagesAfterAppend) if (message.to === raft.id) steps.push(message);
    const appended = storageAppendResponse(raft, ready.snapshot);
    if (appended !== undefined) steps.push(appended);
    if (committedEntries.length > 0) steps.push(storageApplyResponse(raft, committedEntries));
  }
  raft.messages = [];
  raft.messagesAfterAppend = [];
  raft.log.unstable.acceptInProgress();
  const last = committedEntries.at(-1);
  if (last !== undefined)
    raft.log.acceptApplying(last.index, entriesSize(committedEntries), !isAsync);
  return steps;
}

export const initialPrevReadyState = (raft: RaftState): PrevReadyState => ({
  softState: softStateOf(raft),
  hardState: hardStateOf(raft),
});

export const isEmptyReady = (ready: Ready): boolean =>
  ready.softState === undefined &&
  ready.hardState === undefined &&
  ready.snapshot === undefined &&
  ready.readStates.length === 0 &&
  ready.entries.length === 0 &&
  ready.committedEntries.length === 0 &&
  ready.messages.length === 0;
