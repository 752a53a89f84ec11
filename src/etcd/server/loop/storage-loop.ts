/**
 * etcd's storage loop (server/etcdserver/raft.go): take a Ready from the core, then save, send and
 * apply it. A leader sends while its own save is in flight, and a follower responds after its save.
 * Until the save completes, no further Ready is taken and ticks are dropped. With `storage:
 * 'async'`, the core hands writes to an append thread instead, so several can be in flight and only
 * dependent work waits.
 *
 * A save is written when submitted. It is fsynced in the step that completes it, before any
 * dependent message is sent.
 */

import { formatId } from '#etcd/server/contract/ids.ts';
import { assertDefined } from '#base/assert.ts';
import { type EventId, NO_EVENT, simTime } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type Message,
  type MsgStorageAppend,
  type MsgStorageApply,
} from '#etcd/raft/message.ts';
import type { Ready } from '#etcd/raft/ready.ts';
import { drainApplyQueue, onBackendSaved, scheduleApply } from '#etcd/server/apply/queue.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { onSoftState } from '#etcd/server/cluster/leadership.ts';
import {
  coreOf,
  isLeader,
  type ServerState,
  type StateMachine,
} from '#etcd/server/state/server-state.ts';
import type { PendingSave } from '#etcd/server/state/saves.ts';
import { proposeQueued } from '#etcd/server/proposals/propose.ts';
import { onReadState, startReadRound } from '#etcd/server/kv/read-index.ts';
import { sendMessages } from '#etcd/server/loop/send.ts';
import {
  installSnapshot,
  saveReceivedSnapshot,
  snapshotIfDue,
  takeReceivedImage,
} from '#etcd/server/snapshot/raft-snapshots.ts';

/** WAL fsync duration above which a warning is logged, in µs. */
const FSYNC_WARNING_MICROS = 1_000_000;

const isAsync = (server: ServerState): boolean => server.config.storage === 'async';
/** Reports whether the synchronous loop is blocked on a save. */
const isBlocked = (server: ServerState): boolean =>
  !isAsync(server) && server.loop.saves.length > 0;

/** Processes Readys until there are none left or the loop blocks. */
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

/**
 * Reports whether a message must wait until the state it acknowledges is durable. This also applies
 * to leaders.
 */
const requiresDurability = ({ type }: Message): boolean =>
  type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp';

function handleSync(server: ServerState, ready: Ready): void {
  handleCommon(server, ready);
  const cause = server.out.lastRaft ?? server.out.cause;
  // A leader replicates in parallel with its own write (dissertation §10.2.1).
  const leads = isLeader(server);
  if (leads) {
    hitCrashPoint(server, 'raftBeforeLeaderSend');
    sendMessages(
      server,
      ready.messages.filter((message) => !requiresDurability(message)),
      cause,
    );
  }
  const messages = leads ? ready.messages.filter(requiresDurability) : ready.messages;
  const { entries, hardState, snapshot } = ready;
  const waits = snapshot !== undefined;
  const save = submit(
    server,
    { entries, hardState, snapshot, messages, committed: waits ? ready.committedEntries : [] },
    ready.mustSync || waits,
    cause,
  );
  if (!waits) scheduleApply(server, ready.committedEntries, commitCause(server, cause));
  if (save.isDone) completeInOrder(server, cause);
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

/** Writes to the WAL. If the write needs an fsync, the simulator completes it later. */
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
    (isRuleDisabled(server.config, 'ack-alone') && isSingleVoter(server));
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

/** Reports whether the cluster has a single voter. */
const isSingleVoter = (server: ServerState): boolean => coreOf(server).config.voters.length === 1;

/** Handles the simulator's completion of a write by performing the actual flush. */
export function onSaved(server: ServerState, op: number): void {
  if (onBackendSaved(server, op)) return;
  hitCrashPoint(server, 'walBeforeSync');
  server.disk.flush();
  hitCrashPoint(server, 'walAfterSync');
  const save = server.loop.saves.find((s) => s.op === op);
  // Either deliberately acknowledged early, or a write to a different target.
  if (save === undefined) return;
  const event = server.out.emit('save-completed', { op });
  noteFsync(server, save, event);
  save.isDone = true;
  completeInOrder(server, event);
}

/** Records an fsync's duration. Like etcd, warns if it took more than a second. */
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

/**
 * Completes the saves that are durable. Deviation: one with a large snapshot also waits until that
 * is decoded, whereas etcd's Raft loop continues meanwhile.
 */
export function completeInOrder(server: ServerState, cause: EventId): void {
  for (let save = server.loop.saves[0]; save?.isDone === true; save = server.loop.saves[0]) {
    const image = save.snapshot && takeReceivedImage(server, save.snapshot);
    if (save.snapshot !== undefined && image === undefined) return;
    complete(server, save, image, cause);
  }
}

/** @param image the decoded snapshot, if the save has one */
function complete(
  server: ServerState,
  save: PendingSave,
  image: StateMachine | undefined,
  cause: EventId,
): void {
  server.loop.saves.shift();
  hitCrashPoint(server, 'raftAfterSave');
  if (save.snapshot !== undefined) {
    drainApplyQueue(server); // Apply the entries committed before the snapshot first.
    installSnapshot(server, save.snapshot, assertDefined(image, 'decoded snapshot'), cause);
  }
  server.log.append(save.entries);
  if (save.hardState !== undefined) server.log.setHardState(save.hardState);
  scheduleApply(server, save.committed, cause);
  // A leader only sends its own acknowledgments here. etcd sends those with its other messages.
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

/**
 * Handles a clock tick. While the loop is blocked, the ticker buffers one tick and drops the rest.
 */
export function onTick(server: ServerState): void {
  if (!isBlocked(server)) return tick(server);
  if (server.loop.isTickHeld) server.out.emit('tick-lost', { op: server.loop.saves[0]?.op ?? 0 });
  server.loop.isTickHeld = true;
}

/** Delivers the buffered tick once the loop is unblocked. */
export function releaseTick(server: ServerState): void {
  if (!server.loop.isTickHeld || isBlocked(server)) return;
  server.loop.isTickHeld = false;
  tick(server);
}

function tick(server: ServerState): void {
  server.raft.tick();
  server.loop.tickedAt = server.out.now;
}

/** Fast-forwards ticks, as etcd does for a member that has just started. */
export function fastForwardTicks(server: ServerState, ticks: number): void {
  for (let i = 0; i < ticks; i++) tick(server);
}

/**
 * Schedules the next tick in phase with the previous one. A delayed ticker skips missed ticks
 * instead of catching up.
 */
export function scheduleNextTick(server: ServerState): void {
  const { heartbeatMicros } = server.config;
  const missed = Math.floor((server.out.now - server.loop.nextTickAt) / heartbeatMicros);
  server.loop.nextTickAt = simTime(server.loop.nextTickAt + (missed + 1) * heartbeatMicros);
}

/** Resets the election timer to fire after `ticks`. Has no effect on a leader. */
export function setElectionTimer(server: ServerState, ticks: number): void {
  const core = coreOf(server);
  if (core.role.type === 'leader') return;
  core.electionElapsed = 0;
  server.raft.setRandomizedElectionTimeout(ticks);
  server.loop.nextTickAt = simTime(server.out.now + server.config.heartbeatMicros);
}

/** Returns the event that committed the entries being applied. */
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

/**
 * A leader sends heartbeats on each fast-forwarded tick, so a long election timeout makes thousands
 * at once. Deviation: in the paper preset, it sends no more than with etcd's default timeouts.
 */
const PRESET_LEADER_TICKS_MAX = 8;

/** Fast-forwards election ticks for a member with peers, which first waits for its connections. */
export function onFastForwardTimer(server: ServerState): void {
  const { loop, out } = server;
  if (loop.forwardTicksAt === 0 || out.now < loop.forwardTicksAt) return;
  loop.forwardTicksAt = simTime(0);
  const isLimited = server.config.presetCluster !== undefined && isLeader(server);
  const ticks = Math.min(electionTicks(server) - 2, isLimited ? PRESET_LEADER_TICKS_MAX : Infinity);
  const active = server.machine.cluster.size - 1;
  out.log('peers-fast-forward', {
    'local-member-id': formatId(server.self),
    ...tickFields(server, ticks),
    'active-remote-members': active,
  });
  fastForwardTicks(server, ticks);
}
