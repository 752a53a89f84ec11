/**
 * Serializes a node and its memory storage, so that a restored node behaves identically. The event
 * sink and the run's settings are not serialized and must be passed in on restore.
 */

import { assert } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { BlockCodec, type BlockSource } from '#base/blocks.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { restorePrng } from '#base/prng.ts';
import {
  createRaftState,
  type CandidateRole,
  type RaftState,
  type LeaderRole,
  type RaftSettings,
  type Role,
} from '#etcd/raft/raft-state.ts';
import { readConfiguration, writeConfiguration } from '#etcd/raft/codec/event-codec.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { Inflights, type InflightLimits } from '#etcd/raft/replication/inflights.ts';
import { MemoryStorage, type MemoryStorageState } from '#etcd/raft/log/memory-storage.ts';
import { readMessage, writeMessage } from '#etcd/raft/codec/message-codec.ts';
import type { Flow, Progress } from '#etcd/raft/replication/progress.ts';
import { RaftLog } from '#etcd/raft/log/raft-log.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import { ReadQueue, type PendingRead, type ReadRequest } from '#etcd/raft/reads/read-only.ts';
import { settingsOf, type RaftConfig } from '#etcd/raft/start.ts';
import type { ReadState, RoleType, SoftState } from '#etcd/raft/state.ts';
import * as codec from '#etcd/raft/codec/state-codec.ts';

/** Format numbers, depending on whether most entries are stored in separate blocks. */
const FORMATS = { inline: 3, blocks: 4 };
/** The formats of engine 16 and earlier, which identified reads by their contexts. */
const UNNUMBERED_FORMATS = { inline: 1, blocks: 2 };
/** An entry's data shares memory with the block that it was decoded from. */
const ENTRIES = new BlockCodec<Entry>(
  32,
  (entry) => entry.index,
  codec.writeEntry,
  codec.readEntryInPlace,
);
const ROLES: readonly RoleType[] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const FLOWS: readonly Flow['type'][] = ['probe', 'replicate', 'snapshot'];

function writeStorage(
  w: Writer,
  { hardState, snapshot, entries }: MemoryStorageState,
  blocks: Bytes[] | undefined,
): void {
  codec.writeHardState(w, hardState);
  codec.writeSnapshot(w, snapshot);
  if (blocks === undefined) {
    codec.writeList(w, entries, codec.writeEntry);
    return;
  }
  const before = blocks.length;
  const from = ENTRIES.write(entries, blocks);
  w.varint(blocks.length - before);
  codec.writeList(w, entries.slice(from), codec.writeEntry);
}

const readStorage = (r: Reader, blocks: BlockSource | undefined): MemoryStorageState => ({
  hardState: codec.readHardState(r),
  snapshot: codec.readSnapshot(r),
  entries: [
    ...(blocks?.take(r.varint()).flatMap((block) => ENTRIES.read(block)) ?? []),
    ...codec.readList(r, codec.readEntry),
  ],
});

function writeFlow(w: Writer, flow: Flow): void {
  w.u8(FLOWS.indexOf(flow.type));
  if (flow.type === 'snapshot') {
    w.varint(flow.pendingSnapshot);
    return;
  }
  w.bool(flow.paused);
  if (flow.type === 'replicate')
    codec.writeList(w, flow.inflights.items(), (out, { index, bytes }) =>
      out.varint(index).varint(bytes),
    );
}

function readFlow(r: Reader, limits: InflightLimits): Flow {
  const type = codec.readEnumValue(r, FLOWS, 'flow');
  if (type === 'snapshot') return { type, pendingSnapshot: codec.readIndex(r) };
  const paused = r.bool();
  if (type === 'probe') return { type, paused };
  const inflights = new Inflights(limits);
  for (const { index, bytes } of codec.readList(r, (inner) => ({
    index: inner.varint(),
    bytes: inner.varint(),
  })))
    inflights.add(index, bytes);
  return { type, paused, inflights };
}

function writeProgress(w: Writer, [id, progress]: readonly [NodeId, Progress]): void {
  w.u64(id)
    .varint(progress.match)
    .varint(progress.next)
    .varint(progress.sentCommit)
    .bool(progress.recentActive);
  writeFlow(w, progress.flow);
}

function readProgress(r: Reader, limits: InflightLimits): readonly [NodeId, Progress] {
  const id = codec.readId(r);
  const match = codec.readIndex(r);
  const next = codec.readIndex(r);
  const sentCommit = codec.readIndex(r);
  const recentActive = r.bool();
  return [id, { match, next, sentCommit, recentActive, flow: readFlow(r, limits) }];
}

function writeRequest(w: Writer, request: ReadRequest): void {
  w.u64(request.from).bytes(request.context);
}
const readRequest = (r: Reader): ReadRequest => ({ from: codec.readId(r), context: r.copy() });

const readPending = (r: Reader): PendingRead => ({
  request: readRequest(r),
  index: codec.readIndex(r),
});

function writeReads(w: Writer, reads: ReadQueue): void {
  const { confirmed, pending, acks } = reads.state();
  w.varint(confirmed);
  codec.writeList(w, pending, (out, { request, index }) => {
    writeRequest(out, request);
    out.varint(index);
  });
  codec.writeList(w, [...acks], (out, [id, number]) => out.u64(id).varint(number));
}

/** Decodes a leader's reads, whose layout depends on the format. */
type ReadsDecoder = (r: Reader) => ReadQueue;

const readReads: ReadsDecoder = (r) =>
  new ReadQueue({
    confirmed: r.varint(),
    pending: codec.readList(r, readPending),
    acks: new Map(codec.readList(r, (inner) => [codec.readId(inner), inner.varint()])),
  });

/**
 * Numbers the reads of an older checkpoint. Their acknowledgments may be the late ones that caused
 * stale reads, so only the leader's own is kept, and the next heartbeat collects the others again.
 * @param postponed receives the postponed reads, which these formats stored with the leader
 */
const unnumberedReads =
  (self: NodeId, postponed: ReadRequest[]): ReadsDecoder =>
  (r) => {
    const pending = codec.readList(r, (inner) => {
      const read = readPending(inner);
      codec.readIds(inner);
      return read;
    });
    postponed.push(...codec.readList(r, readRequest));
    const reads = new ReadQueue({ confirmed: 0, pending, acks: new Map() });
    reads.acknowledge(self, reads.newest);
    return reads;
  };

function writeLeader(w: Writer, role: LeaderRole): void {
  codec.writeList(w, [...role.progress], writeProgress);
  writeReads(w, role.reads);
  w.u64(role.transferee)
    .varint(role.pendingConfIndex)
    .varint(role.uncommittedSize)
    .varint(role.heartbeatElapsed);
}

function readLeader(r: Reader, limits: InflightLimits, decodeReads: ReadsDecoder): LeaderRole {
  return {
    type: 'leader',
    progress: new Map(codec.readList(r, (inner) => readProgress(inner, limits))),
    reads: decodeReads(r),
    transferee: codec.readId(r),
    pendingConfIndex: codec.readIndex(r),
    uncommittedSize: r.varint(),
    heartbeatElapsed: r.varint(),
  };
}

function writeRole(w: Writer, role: Role): void {
  w.u8(ROLES.indexOf(role.type));
  if (role.type === 'leader') writeLeader(w, role);
  else if (role.type !== 'follower')
    codec.writeList(w, [...role.votes], (out, [id, granted]) => out.u64(id).bool(granted));
}

function readRole(r: Reader, limits: InflightLimits, decodeReads: ReadsDecoder): Role {
  const type = codec.readEnumValue(r, ROLES, 'role');
  if (type === 'follower') return { type };
  if (type === 'leader') return readLeader(r, limits, decodeReads);
  const votes: CandidateRole['votes'] = new Map(
    codec.readList(r, (inner) => [codec.readId(inner), inner.bool()]),
  );
  return { type, votes };
}

function writeSoftState(w: Writer, { lead, role }: SoftState): void {
  w.u64(lead).u8(ROLES.indexOf(role));
}
const readSoftState = (r: Reader): SoftState => ({
  lead: codec.readId(r),
  role: codec.readEnumValue(r, ROLES, 'role'),
});

function writeLog(
  w: Writer,
  { unstable, committed, applying, applied, applyingSize, applyingPaused }: RaftLog,
): void {
  codec.writeOptional(w, unstable.snapshot, codec.writeSnapshot);
  w.bool(unstable.snapshotInProgress);
  codec.writeList(w, unstable.entries, codec.writeEntry);
  w.varint(unstable.offset).varint(unstable.offsetInProgress);
  w.varint(committed).varint(applying).varint(applied).varint(applyingSize).bool(applyingPaused);
}

function readLog(r: Reader, settings: RaftSettings): RaftLog {
  const log = new RaftLog(settings.storage, settings.onEvent, settings.maxCommittedSizePerReady);
  log.unstable.restoreState({
    snapshot: codec.readOptional(r, codec.readSnapshot),
    snapshotInProgress: r.bool(),
    entries: codec.readList(r, codec.readEntry),
    offset: codec.readIndex(r),
    offsetInProgress: codec.readIndex(r),
  });
  log.committed = codec.readIndex(r);
  log.applying = codec.readIndex(r);
  log.applied = codec.readIndex(r);
  log.applyingSize = r.varint();
  log.applyingPaused = r.bool();
  return log;
}

function writeCore(w: Writer, raft: RaftState): void {
  for (const word of raft.settings.prng.save()) w.u32(word);
  w.u64(raft.id).varint(raft.term).u64(raft.vote).u64(raft.lead);
  w.varint(raft.electionElapsed).varint(raft.randomizedElectionTimeout);
  writeRole(w, raft.role);
  writeConfiguration(w, raft.config);
  writeLog(w, raft.log);
  codec.writeList(w, raft.readStates, (out, { index, context }) =>
    out.varint(index).bytes(context),
  );
  codec.writeList(w, raft.postponedReads, writeRequest);
  codec.writeList(w, raft.messages, writeMessage);
  codec.writeList(w, raft.messagesAfterAppend, writeMessage);
}

/**
 * Encodes a node and its storage. Must not be called during a step.
 * @param storage the storage that the node was started with
 * @param blocks receives most of the entries, as block objects that are reused across calls; if
 * undefined, the result holds everything
 */
export function saveState(node: RawNode, storage: MemoryStorage, blocks?: Bytes[]): Bytes {
  const { core, marks, stepsOnAdvance } = node.state();
  assert(core.settings.storage === storage, 'a node must be saved with its original storage');
  const w = new Writer(4096);
  w.u8(blocks === undefined ? FORMATS.inline : FORMATS.blocks);
  writeStorage(w, storage.state(), blocks);
  writeCore(w, core);
  writeSoftState(w, marks.softState);
  codec.writeHardState(w, marks.hardState);
  codec.writeList(w, stepsOnAdvance, writeMessage);
  return w.finish();
}

export interface RestoredNode {
  readonly node: RawNode;
  readonly storage: MemoryStorage;
}

/**
 * Restores a node from the output of {@link saveState}.
 * @param config the node's original settings; storage and PRNG state come from the checkpoint
 * @throws DecodeError on malformed bytes
 */
export function restoreState(
  bytes: Bytes,
  config: Omit<RaftConfig, 'storage' | 'prng'>,
  blocks?: BlockSource,
): RestoredNode {
  const r = new Reader(bytes);
  const format = r.u8();
  const layout = blocks === undefined ? 'inline' : 'blocks';
  const isNumbered = format === FORMATS[layout];
  if (!isNumbered && format !== UNNUMBERED_FORMATS[layout])
    throw new DecodeError(`checkpoint format ${format}, expected ${FORMATS[layout]}`);
  const storage = MemoryStorage.from(readStorage(r, blocks));
  const prng = restorePrng([r.u32(), r.u32(), r.u32(), r.u32()]);
  const settings = settingsOf({ ...config, storage, prng });
  const inflightLimits = {
    messagesMax: settings.maxInflightMessages,
    bytesMax: settings.maxInflightBytes,
  };
  const id = codec.readId(r);
  if (id !== settings.id)
    throw new DecodeError(`checkpoint of node ${id}, expected ${settings.id}`);
  const readState = (inner: Reader): ReadState => ({
    index: codec.readIndex(inner),
    context: inner.copy(),
  });
  const postponed: ReadRequest[] = [];
  const raft = createRaftState({
    settings,
    id,
    emit: settings.onEvent,
    inflightLimits,
    term: codec.readTerm(r),
    vote: codec.readId(r),
    lead: codec.readId(r),
    electionElapsed: r.varint(),
    randomizedElectionTimeout: r.varint(),
    role: readRole(r, inflightLimits, isNumbered ? readReads : unnumberedReads(id, postponed)),
    config: readConfiguration(r),
    log: readLog(r, settings),
    readStates: codec.readList(r, readState),
    postponedReads: isNumbered ? codec.readList(r, readRequest) : postponed,
    messages: codec.readList(r, readMessage),
    messagesAfterAppend: codec.readList(r, readMessage),
  });
  const marks = { softState: readSoftState(r), hardState: codec.readHardState(r) };
  const node = RawNode.resume({
    core: raft,
    marks,
    stepsOnAdvance: codec.readList(r, readMessage),
  });
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after the checkpoint`);
  return { node, storage };
}
