/**
 * etcd's storage loop (server/etcdserver/raft.go): take what the core has ready, save it, send it, apply it. A leader
 * sends while its own save runs, a follower answers after it; until a save is complete nothing more is taken and ticks
 * are lost. With `storage: 'async'` the core hands its writes to an append thread instead, several may be under way,
 * and nothing waits that need not.
 *
 * A save is written when it is submitted and flushed in the step that completes it, before anything that depends on it
 * leaves.
 */

import { formatId } from '#etcd/server/contract/ids.ts';
import { type EventId, NO_EVENT, simTime } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { assert } from '#base/assert.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type Message,
  type MsgStorageAppend,
  type MsgStorageApply,
} from '#etcd/raft/message.ts';
import type { Ready } from '#etcd/raft/ready.ts';
import { applyWaiting, onBackendSaved, scheduleApply } from '#etcd/server/apply/queue.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { onSoftState } from '#etcd/server/cluster/leadership.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import type { PendingSave } from '#etcd/server/state/saves.ts';
import { proposeQueued } from '#etcd/server/proposals/propose.ts';
import { onReadState, startReadRound } from '#etcd/server/kv/read-index.ts';
import { sendMessages } from '#etcd/server/loop/send.ts';
import {
  installSnapshot,
  saveReceivedSnapshot,
  snapshotIfDue,
} from '#etcd/server/snapshot/raft-snapshots.ts';

/** A flush of the write-ahead log that takes longer is complained of, µs. */
const FSYNC_WARNING_MICROS = 1_000_000;

const isAsync = (server: ServerState): boolean => server.config.storage === 'async';
/** Whether etcd's loop stands still. */
const isBlocked = (server: ServerState): boolean =>
  !isAsync(server) && server.loop.saves.length > 0;

/** Does everything that can be done without waiting. */
export function drive(server: ServerState): void {
  for (;;) {
    proposeQueued(server);
    startReadRound(server);
    if (server.halt !== undefined || isBlocked(server) || !server.raft.hasReady()) return;
    const ready = server.raft.ready();
    if (isAsync(server)) handleAsync(server, ready);
    else handleSync(server, ready);
    snapshotIfDue(server);
  }
}

function handleCommon(server: ServerState, ready: Ready): void {
  const { cause } = server.out;
  if (ready.softState !== undefined) onSoftState(server, ready.softState, cause);
  server.loop.knownCommit = coreOf(server).log.committed;
  for (const state of ready.readStates) onReadState(server, state, cause);
}

/** Answers must not leave before what they promise is durable, whoever sends them. */
const isPromise = ({ type }: Message): boolean =>
  type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp';

function handleSync(server: ServerState, ready: Ready): void {
  handleCommon(server, ready);
  const cause = server.out.lastRaft ?? server.out.cause;
  // A leader's appends and its own write go in parallel (dissertation §10.2.1).
  const leads = isLeader(server);
  if (leads) {
    hitCrashPoint(server, 'raftBeforeLeaderSend');
    sendMessages(
      server,
      ready.messages.filter((message) => !isPromise(message)),
      cause,
    );
  }
  const messages = leads ? ready.messages.filter(isPromise) : ready.messages;
  const { entries, hardState, snapshot } = ready;
  const waits = snapshot !== undefined;
  const save = submit(
    server,
    { entries, hardState, snapshot, messages, committed: waits ? ready.committedEntries : [] },
    ready.mustSync || waits,
    cause,
  );
  if (!waits) scheduleApply(server, ready.committedEntries, commitCause(server, cause));
  if (save.isDone) complete(server, save, cause);
}

function handleAsync(server: ServerState, ready: Ready): void {
  handleCommon(server, ready);
  const cause = server.out.lastRaft ?? server.out.cause;
  sendMessages(
    server,
    ready.messages.filter(({ to }) => to !== APPEND_THREAD && to !== APPLY_THREAD),
    cause,
  );
  for (const message of ready.messages) {
    if (message.type === 'MsgStorageAppend') appendAsync(server, message, ready.mustSync, cause);
    else if (message.type === 'MsgStorageApply') applyAsync(server, message, cause);
  }
}

function appendAsync(
  server: ServerState,
  { entries, hardState, snapshot, responses }: MsgStorageAppend,
  mustSync: boolean,
  cause: EventId,
): void {
  submit(
    server,
    { entries, hardState, snapshot, messages: responses, committed: [] },
    mustSync || snapshot !== undefined,
    cause,
  );
  completeInOrder(server, cause);
}

function applyAsync(
  server: ServerState,
  { entries, responses }: MsgStorageApply,
  cause: EventId,
): void {
  scheduleApply(server, entries, commitCause(server, cause), responses);
}

/** Writes to the WAL; what needs a flush is completed by the world. */
function submit(
  server: ServerState,
  what: Pick<PendingSave, 'entries' | 'hardState' | 'snapshot' | 'messages' | 'committed'>,
  needsFlush: boolean,
  cause: EventId,
): PendingSave {
  const { entries, hardState, snapshot, messages, committed } = what;
  let bytes = 0;
  if (snapshot !== undefined) {
    hitCrashPoint(server, 'raftBeforeSaveSnap');
    bytes = saveReceivedSnapshot(server, snapshot);
    hitCrashPoint(server, 'raftAfterSaveSnap');
  }
  hitCrashPoint(server, 'raftBeforeSave');
  bytes += server.wal.save(hardState, entries);
  const op = needsFlush ? ++server.loop.lastOp : 0;
  let event = cause;
  if (bytes > 0) {
    const { term, vote, commit } = hardState ?? server.wal.position.state;
    const fields = {
      op,
      bytes,
      entries: entries.length,
      lastIndex: server.wal.lastIndex,
      term,
      vote,
      commit,
      sync: needsFlush,
    };
    event = server.out.emit('save-submitted', fields, cause);
  }
  server.metrics.add('walBytes', bytes);
  if (needsFlush)
    server.out.save({ op, target: snapshot === undefined ? 'wal' : 'snapshot', bytes, event });
  const isDone =
    !needsFlush ||
    isRuleDisabled(server.config, 'ack-before-flush') ||
    (isRuleDisabled(server.config, 'ack-alone') && isAlone(server));
  const save = {
    op,
    entries,
    hardState,
    snapshot,
    messages,
    committed,
    event,
    since: server.out.now,
    isDone,
  };
  server.loop.saves.push(save);
  return save;
}

/** Whether it is its cluster's only voter. */
const isAlone = (server: ServerState): boolean => coreOf(server).config.voters.length === 1;

/** The world says that a write is durable: it really is flushed now. */
export function onSaved(server: ServerState, op: number): void {
  if (onBackendSaved(server, op)) return;
  hitCrashPoint(server, 'walBeforeSync');
  server.disk.flush();
  hitCrashPoint(server, 'walAfterSync');
  const save = server.loop.saves.find((s) => s.op === op);
  if (save === undefined) return; // acknowledged too early on purpose, or another target's
  const event = server.out.emit('save-completed', { op });
  noteFsync(server, save, event);
  save.isDone = true;
  if (isAsync(server)) completeInOrder(server, event);
  else complete(server, save, event);
}

/** etcd complains of a flush of more than a second. */
function noteFsync(server: ServerState, { snapshot, since }: PendingSave, event: EventId): void {
  const took = server.out.now - since;
  server.metrics.observe(snapshot === undefined ? 'walFsync' : 'snapshotFsync', took);
  if (took > FSYNC_WARNING_MICROS)
    server.out.log(
      'slow-fdatasync',
      { took: goDuration(took), 'expected-duration': goDuration(FSYNC_WARNING_MICROS) },
      event,
    );
}

function completeInOrder(server: ServerState, cause: EventId): void {
  while (server.loop.saves[0]?.isDone === true) complete(server, server.loop.saves[0], cause);
}

function complete(server: ServerState, save: PendingSave, cause: EventId): void {
  assert(
    server.loop.saves[0] === save,
    () => `save ${save.op} completes before ${server.loop.saves[0]?.op}`,
  );
  server.loop.saves.shift();
  hitCrashPoint(server, 'raftAfterSave');
  if (save.snapshot !== undefined) {
    applyWaiting(server); // what was committed before it
    installSnapshot(server, save.snapshot, cause);
  }
  server.log.append(save.entries);
  if (save.hardState !== undefined) server.log.setHardState(save.hardState);
  scheduleApply(server, save.committed, cause);
  // What a leader sends here are promises that it makes itself, in etcd with the rest.
  if (save.messages.length > 0 && !isLeader(server))
    hitCrashPoint(server, 'raftBeforeFollowerSend');
  sendMessages(
    server,
    save.messages.filter(({ to }) => to !== server.self),
    cause,
  );
  if (isAsync(server))
    for (const message of save.messages) if (message.to === server.self) server.raft.step(message);
  if (!isAsync(server)) server.raft.advance();
}

/** The clock's tick, or what a blocked loop makes of it: a ticker holds one and loses the rest. */
export function onTick(server: ServerState): void {
  if (!isBlocked(server)) return tick(server);
  if (server.loop.isTickHeld) server.out.emit('tick-lost', { op: server.loop.saves[0]?.op ?? 0 });
  server.loop.isTickHeld = true;
}

/** A held tick passes as soon as the loop goes on. */
export function releaseTick(server: ServerState): void {
  if (!server.loop.isTickHeld || isBlocked(server)) return;
  server.loop.isTickHeld = false;
  tick(server);
}

function tick(server: ServerState): void {
  server.raft.tick();
  server.loop.tickedAt = server.out.now;
}

/** Lets ticks pass at once, as etcd does for a member that has just started. */
export function forwardTicks(server: ServerState, ticks: number): void {
  for (let i = 0; i < ticks; i++) tick(server);
}

/** The time of the next tick after `now`, in phase with the last one: a ticker that was held up does not catch up. */
export function nextTickAfter(server: ServerState): void {
  const { heartbeatMicros } = server.config;
  const missed = Math.floor((server.out.now - server.loop.nextTickAt) / heartbeatMicros);
  server.loop.nextTickAt = simTime(server.loop.nextTickAt + (missed + 1) * heartbeatMicros);
}

/** The election timer begins anew now and fires after so many ticks; for a leader nothing changes. */
export function setElectionTimer(server: ServerState, ticks: number): void {
  const core = coreOf(server);
  if (core.role.type === 'leader') return;
  core.electionElapsed = 0;
  server.raft.setRandomizedElectionTimeout(ticks);
  server.loop.nextTickAt = simTime(server.out.now + server.config.heartbeatMicros);
}

/** The event that committed what is applied now. */
const commitCause = (server: ServerState, cause: EventId): EventId =>
  server.loop.commitEvent === NO_EVENT ? cause : server.loop.commitEvent;

export const electionTicks = (server: ServerState): number =>
  Math.round(server.config.electionMicros / server.config.heartbeatMicros);

export const tickFields = (server: ServerState, ticks: number) => ({
  'forward-ticks': ticks,
  'forward-duration': goDuration(ticks * server.config.heartbeatMicros),
  'election-ticks': electionTicks(server),
  'election-timeout': goDuration(server.config.electionMicros),
});

/** With peers the connections are looked at first. */
export function onForwardTimer(server: ServerState): void {
  const { loop, out } = server;
  if (loop.forwardTicksAt === 0 || out.now < loop.forwardTicksAt) return;
  loop.forwardTicksAt = simTime(0);
  const ticks = electionTicks(server) - 2;
  const active = server.machine.cluster.size - 1;
  out.log('peers-fast-forward', {
    'local-member-id': formatId(server.self),
    ...tickFields(server, ticks),
    'active-remote-members': active,
  });
  forwardTicks(server, ticks);
}
