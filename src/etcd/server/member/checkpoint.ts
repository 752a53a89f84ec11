/**
 * Serializes a running member, except for its disk, configuration and start info. A restored member
 * behaves identically.
 */

import { AutoCompactor } from '#etcd/server/state/compactor.ts';
import { RangeStreams } from '#etcd/server/state/range-streams.ts';
import { SnapshotStreams, WatchStreams } from '#etcd/server/state/streams.ts';
import type { ForwardedCall, LeaseQuery, LeaseWait } from '#etcd/server/state/waits.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import {
  MICROS_PER_SECOND,
  eventIdFromNumber,
  logIndex,
  nodeId,
  NO_NODE,
  simTime,
} from '#base/brand.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { BlockSource } from '#base/blocks.ts';
import { DecodeError, readFormatVersion, Reader, Writer } from '#base/codec.ts';
import { writeDeferred } from '#base/deferred-bytes.ts';
import { decodeAs, decodePlain, encodeCanonical, type PlainEncoder } from '#base/serializable.ts';
import { finish } from '#base/work.ts';
import { decodeWatches, encodeWatches } from '#etcd/mvcc/watch/watch-codec.ts';
import { WatchableStore } from '#etcd/mvcc/watch/watchable-store.ts';
import { restoreState, saveState } from '#etcd/raft/codec/checkpoint.ts';
import { readList, readOptional, writeList, writeOptional } from '#etcd/raft/codec/state-codec.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { decodeWalPosition, encodeWalPosition, Wal } from '#etcd/wal/wal.ts';
import { SimpleTokenStore } from '#etcd/auth/tokens.ts';
import {
  readApplyJob,
  readBackendWork,
  writeApplyJob,
  writeBackendWork,
} from '#etcd/server/backend/codec.ts';
import { parseCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { CorruptionChecks } from '#etcd/server/state/corruption.ts';
import { Calls } from '#etcd/server/state/calls.ts';
import type { InboxItem, MemberConfig, StartInfo } from '#etcd/server/contract/step.ts';
import { InnerCalls } from '#etcd/server/state/inner-calls.ts';
import { Metrics } from '#etcd/server/state/metrics.ts';
import {
  captureMachine,
  decodeImage,
  readMachine,
  storeProfile,
} from '#etcd/server/snapshot/image.ts';
import { readTransfer, writeTransfer } from '#etcd/server/cluster/leader-transfer.ts';
import { Outbox } from '#etcd/server/state/outbox.ts';
import {
  normalizeLoopState,
  normalizeStateMachine,
  normalizeServerState,
  type LoopState,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { Peers } from '#etcd/server/state/peers.ts';
import { readPendingSave, writePendingSave } from '#etcd/server/state/saves.ts';
import { Proposals } from '#etcd/server/state/proposals.ts';
import { readCallRead, ReadLoop, writeRead } from '#etcd/server/state/reads.ts';
import { RequestIds } from '#etcd/server/state/request-ids.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { raftEventSink, raftSettings } from '#etcd/server/start/start.ts';
import { V2Calls } from '#etcd/server/state/v2-calls.ts';
import { PeerStats } from '#etcd/server/state/v2-stats.ts';
import { FORMAT_VERSIONS, SINCE } from '#etcd/server/state/checkpoint-format.ts';
import { Jobs } from '#etcd/server/state/jobs.ts';
import { PacedWork } from '#etcd/server/state/paced-work.ts';

/**
 * @param blocks receives most of the log and store as blocks whose identity is stable across saves;
 * if omitted, everything is in the result
 */
export function saveServerState(
  server: ServerState,
  encode: PlainEncoder,
  blocks?: Bytes[],
): Bytes {
  const w = new Writer(8192);
  w.u8(FORMAT_VERSIONS.newest)
    .u64(server.self)
    .u64(server.clusterId)
    .varint(server.out.nextEvent)
    .varint(server.out.now)
    .f64(server.out.wallOffset)
    .u64(server.ids.save());
  encodeWalPosition(w, server.wal.position);
  w.bytes(saveState(server.raft, server.log, blocks));
  writeDeferred(w, captureMachine(server.machine, 'all', blocks));
  w.bytes(encodeWatches(server.machine.kv));
  writeLoop(w, server.loop);
  server.proposals.save(w);
  server.reads.save(w);
  server.calls.save(w);
  server.inner.save(w, encode);
  server.watches.save(w);
  server.snapshots.save(w);
  server.peers.save(w);
  server.tokens.save(w);
  server.metrics.save(w, versionRules(server.config));
  server.compactor.save(w);
  server.checks.save(w, encode);
  server.v2.save(w, encode);
  server.v2Stats.save(w);
  writeList(w, server.held, (out, item) => out.bytes(encode(item)));
  writeList(w, server.forwarded, (out, f) =>
    out
      .varint(f.call.client)
      .varint(f.call.call)
      .varint(f.deadline)
      .u64(f.promote ?? NO_NODE)
      .bytes(encode(f.question ?? null))
      .u64(f.sentTo ?? NO_NODE)
      .varint(f.retryAt ?? 0),
  );
  writeList(w, server.leaseWaits, (out, wait) => out.bytes(encode(wait)));
  writeList(w, server.transfers, writeTransfer);
  writeList(w, server.loop.memberVersions, (out, { id, version }) => out.u64(id).text(version));
  w.bool(server.loop.isSnapshotForced).varint(server.loop.recoveredCommit);
  writeList(w, server.peers.apart, (out, id) => out.u64(id));
  writeList(w, server.peers.recent, (out, id) => out.u64(id));
  writeList(w, server.loop.blockedCalls, writeRead);
  server.jobs.save(w, encode);
  w.varint(server.loop.sliceAt).varint(server.loop.keepsLogUntil);
  writeOptional(w, server.loop.incoming, (out, { slices }) => out.varint(slices));
  if (versionRules(server.config).hasRangeStream) server.rangeStreams.save(w);
  return w.finish();
}

/** @throws DecodeError */
export function restoreServerState(
  config: MemberConfig,
  info: StartInfo,
  disk: Disk,
  bytes: Bytes,
  blocks?: readonly Bytes[],
): ServerState {
  const source = blocks === undefined ? undefined : new BlockSource(blocks);
  const r = new Reader(bytes);
  const format = readFormatVersion(r, 'member checkpoint', FORMAT_VERSIONS);
  const self = nodeId(r.u64());
  const clusterId = r.u64();
  const out = new Outbox(info.actor, r.varint(), simTime(r.varint()));
  out.wallOffset = r.f64();
  out.clusterId = clusterId;
  const ids = RequestIds.restore(self, r.u64());
  const wal = Wal.resume(
    disk,
    { nodeId: self, clusterId },
    config.walSegmentBytes,
    decodeWalPosition(r),
  );
  const owner: { loop: LoopState | undefined } = { loop: undefined };
  const sink = raftEventSink(out, owner);
  const { node: raft, storage: log } = restoreState(
    r.copy(),
    raftSettings(config, self, sink),
    source,
  );
  const image = finish(readMachine(r, config, source));
  const machine = normalizeStateMachine({
    ...image,
    kv: new WatchableStore(
      { profile: storeProfile(config), leases: image.lessor },
      image.kv.state(),
      decodeWatches(r.copy()),
    ),
  });
  const loop = readLoop(r, format);
  owner.loop = loop;
  const server = normalizeServerState({
    config,
    info,
    self,
    clusterId,
    out,
    raft,
    log,
    wal,
    disk,
    ids,
    machine,
    loop,
    proposals: Proposals.restore(r),
    reads: ReadLoop.restore(r),
    calls: Calls.restore(r, format),
    inner: InnerCalls.restore(r),
    watches: WatchStreams.restore(r),
    snapshots: SnapshotStreams.restore(r),
    rangeStreams: new RangeStreams(),
    jobs: new Jobs(),
    peers: Peers.restore(r),
    tokens: SimpleTokenStore.restore(r, settingsOf(config).authTokenTtlSeconds * MICROS_PER_SECOND),
    metrics: Metrics.restore(r, format, versionRules(config)),
    compactor: AutoCompactor.restore(r),
    checks: CorruptionChecks.restore(r),
    v2: V2Calls.restore(r),
    v2Stats: PeerStats.restore(r),
    // Written by `saveServerState`.
    held: readList(r, (inner) => decodeAs<InboxItem>(inner.copy())),
    forwarded: readList(r, (inner) => readForwarded(inner, format)),
    // Written by `saveServerState`.
    leaseWaits: readList(r, (inner) => decodeAs<LeaseWait>(inner.copy())),
    transfers: readList(r, readTransfer),
    halt: undefined,
  });
  if (format >= SINCE.memberVersions) {
    loop.memberVersions = readList(r, (inner) => ({
      id: nodeId(inner.u64()),
      version: inner.text(),
    }));
    loop.isSnapshotForced = r.bool();
  }
  if (format >= SINCE.deadlines) loop.recoveredCommit = r.varint();
  if (format >= SINCE.rareEvents) server.peers.apart = readList(r, (inner) => nodeId(inner.u64()));
  if (format >= SINCE.attempts) {
    server.peers.recent = readList(r, (inner) => nodeId(inner.u64()));
    loop.blockedCalls = readList(r, readCallRead);
  }
  if (format >= SINCE.jobs) readBackgroundWork(r, server);
  if (versionRules(config).hasRangeStream) server.rangeStreams.load(r);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after a member checkpoint`);
  return server;
}

function readBackgroundWork(r: Reader, { jobs, loop, config }: ServerState): void {
  jobs.load(r);
  loop.sliceAt = simTime(r.varint());
  loop.keepsLogUntil = simTime(r.varint());
  loop.incoming = readOptional(r, () => {
    const snapshot = loop.saves[0]?.snapshot;
    if (snapshot === undefined) throw new DecodeError('the incoming snapshot is missing');
    return new PacedWork(decodeImage(snapshot.data, config), r.varint());
  });
}

function readForwarded(r: Reader, format: number): ForwardedCall {
  const waiting = { call: { client: r.varint(), call: r.varint() }, deadline: simTime(r.varint()) };
  const promote = nodeId(r.u64());
  const question = decodePlain(r.copy()) as LeaseQuery | null; // Written by `saveServerState`.
  const attempt = readAttempt(r, format);
  if (question !== null) return { ...waiting, question, ...attempt };
  return promote === NO_NODE ? waiting : { ...waiting, promote, ...attempt };
}

function readAttempt(r: Reader, format: number): Pick<ForwardedCall, 'sentTo' | 'retryAt'> {
  if (format < SINCE.attempts) {
    r.bool(); // Older formats do not name the recipient, so the request is sent again.
    return { retryAt: simTime(1) };
  }
  const [sentTo, retryAt] = [nodeId(r.u64()), simTime(r.varint())];
  return {
    sentTo: sentTo === NO_NODE ? undefined : sentTo,
    retryAt: retryAt === 0 ? undefined : retryAt,
  };
}

function writeLoop(w: Writer, loop: LoopState): void {
  w.varint(loop.nextTickAt)
    .varint(loop.tickedAt)
    .bool(loop.isTickHeld)
    .varint(loop.forwardTicksAt)
    .varint(loop.lastOp);
  writeList(w, loop.saves, writePendingSave);
  w.varint(loop.knownCommit)
    .varint(loop.commitEvent)
    .u64(loop.knownLead)
    .varint(loop.leaderLostAt)
    .varint(loop.leaderChanges)
    .varint(loop.electedAt)
    .varint(loop.snapshotIndex)
    .bool(loop.isServing);
  w.varint(loop.versionCheckAt)
    .varint(loop.watchSyncAt)
    .varint(loop.backendCommitAt)
    .varint(loop.compactionAt)
    .varint(loop.leaseCheckAt)
    .varint(loop.stopAt);
  writeBackendWork(w, loop.backend);
  writeList(w, loop.applyQueue, writeApplyJob);
  writeList(w, loop.blockedReads, writeRead);
  writeList(w, loop.compactWaits, (out, { call, revision }) =>
    out.varint(call.client).varint(call.call).varint(revision),
  );
  w.varint(loop.syncAt)
    .varint(loop.victimsAt)
    .varint(loop.compactionSince)
    .text(loop.armed ?? '');
}

const readLoop = (r: Reader, format: number): LoopState =>
  normalizeLoopState({
    nextTickAt: simTime(r.varint()),
    tickedAt: simTime(r.varint()),
    isTickHeld: r.bool(),
    forwardTicksAt: simTime(r.varint()),
    lastOp: r.varint(),
    saves: readList(r, readPendingSave),
    knownCommit: logIndex(r.varint()),
    commitEvent: eventIdFromNumber(r.varint()),
    knownLead: nodeId(r.u64()),
    leaderLostAt: simTime(r.varint()),
    leaderChanges: r.varint(),
    electedAt: simTime(r.varint()),
    snapshotIndex: logIndex(r.varint()),
    isServing: r.bool(),
    versionCheckAt: simTime(r.varint()),
    watchSyncAt: simTime(r.varint()),
    backendCommitAt: simTime(r.varint()),
    compactionAt: simTime(r.varint()),
    leaseCheckAt: simTime(r.varint()),
    stopAt: simTime(r.varint()),
    backend: readBackendWork(r, format),
    applyQueue: readList(r, readApplyJob),
    blockedReads: readList(r, readCallRead),
    compactWaits: readList(r, (inner) => ({
      call: { client: inner.varint(), call: inner.varint() },
      revision: inner.varint(),
    })),
    syncAt: simTime(r.varint()),
    victimsAt: simTime(r.varint()),
    compactionSince: simTime(r.varint()),
    armed: parseCrashPoint(r.text()),
    blockedCalls: [],
    memberVersions: [],
    isSnapshotForced: false,
    recoveredCommit: 0,
    sliceAt: simTime(0),
    incoming: undefined,
    keepsLogUntil: simTime(0),
  });

const BLOCK_DIGESTS = new WeakMap<Bytes, Bytes>();

function blockDigest(block: Bytes): Bytes {
  const known = BLOCK_DIGESTS.get(block);
  if (known !== undefined) return known;
  const digest = sha256(block);
  BLOCK_DIGESTS.set(block, digest);
  return digest;
}

/**
 * Returns the hex SHA-256 of a saved state and the digests of its blocks. It ignores the order of
 * fields, which differs between an input that came through a worker's codec and one that did not.
 */
export function digestOf(save: (encode: PlainEncoder, blocks: Bytes[]) => Bytes): string {
  const blocks: Bytes[] = [];
  const hash = sha256.create().update(save(encodeCanonical, blocks));
  for (const block of blocks) hash.update(blockDigest(block));
  return toHex(hash.digest());
}
