/**
 * Member startup (server/etcdserver). Recovers or creates the data directory (data-directory.ts),
 * sets up the Raft core and storage loop, and publishes the member's attributes.
 */

import { releaseOf } from '#base/etcd-version.ts';
import { AutoCompactor } from '#etcd/server/state/compactor.ts';
import { RangeStreams } from '#etcd/server/state/range-streams.ts';
import { SnapshotStreams, WatchStreams } from '#etcd/server/state/streams.ts';
import {
  MICROS_PER_SECOND,
  logIndex,
  NO_EVENT,
  NO_NODE,
  simTime,
  type NodeId,
} from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { encodeEvent } from '#etcd/raft/codec/event-codec.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import type { RaftConfig } from '#etcd/raft/start.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { hasWal } from '#etcd/wal/wal.ts';
import { isRuleDisabled, coreBroken } from '#etcd/server/contract/broken-rules.ts';
import { SimpleTokenStore } from '#etcd/auth/tokens.ts';
import { IDLE } from '#etcd/server/state/backend.ts';
import { Calls } from '#etcd/server/state/calls.ts';
import type { MemberConfig, StartInfo } from '#etcd/server/contract/step.ts';
import {
  logStartup,
  logBootstrap,
  logConsistentIndex,
  logListeners,
  logStores,
} from '#etcd/server/logging/start-log.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { InnerCalls } from '#etcd/server/state/inner-calls.ts';
import { STOP_DELAY_MICROS } from '#etcd/server/cluster/peer-notice.ts';
import { Metrics } from '#etcd/server/state/metrics.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import {
  normalizeLoopState,
  normalizeStateMachine,
  normalizeServerState,
  type LoopState,
  type ServerState,
  type StateMachine,
} from '#etcd/server/state/server-state.ts';
import { Peers } from '#etcd/server/state/peers.ts';
import { Proposals } from '#etcd/server/state/proposals.ts';
import { createCorruptionChecks } from '#etcd/server/cluster/corruption-check.ts';
import { canSkipPublish, publish, serveWithoutPublish } from '#etcd/server/cluster/publish.ts';
import { ReadLoop } from '#etcd/server/state/reads.ts';
import { RequestIds } from '#etcd/server/state/request-ids.ts';
import {
  createDataDir,
  recoverDataDir,
  type LoadedDataDir,
} from '#etcd/server/start/data-directory.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { isOlder } from '#etcd/api/releases/minor-versions.ts';
import { OLDER_THAN_CLUSTER } from '#etcd/server/cluster/version-monitor.ts';
import { StartError } from '#etcd/server/start/checks.ts';
import { electionTicks, fastForwardTicks, tickFields } from '#etcd/server/loop/storage-loop.ts';
import { readWallClock, wallMicrosOf } from '#etcd/server/contract/wall-clock.ts';
import { V2Calls } from '#etcd/server/state/v2-calls.ts';
import { PeerStats } from '#etcd/server/state/v2-stats.ts';
import { hasUserKeys, lookUpCluster } from '#etcd/server/state/v2-store.ts';
import { Jobs } from '#etcd/server/state/jobs.ts';

/**
 * Delay before a member with peers fast-forwards most of its election timeout, in µs. etcd polls
 * its connections at this interval.
 */
const FORWARD_DELAY_MICROS = 50_000;
/** Raft limits, matching etcd's. */
const MESSAGE_BYTES_MAX = 1024 * 1024;
const INFLIGHT_MESSAGES_MAX = 512;

/**
 * Returns the Raft core's configuration.
 * @param onEvent receives the core's events
 */
export function raftSettings(
  config: MemberConfig,
  self: NodeId,
  onEvent: (event: RaftEvent) => void,
): Omit<RaftConfig, 'storage' | 'prng'> {
  return {
    id: self,
    electionTicks: Math.round(config.electionMicros / config.heartbeatMicros),
    heartbeatTicks: 1,
    asyncStorageWrites: config.storage === 'async',
    maxSizePerMessage: MESSAGE_BYTES_MAX,
    maxEntriesPerMessage: config.maxAppendEntries ?? Infinity,
    maxInflightMessages: INFLIGHT_MESSAGES_MAX,
    checkQuorum: config.checkQuorum && !isRuleDisabled(config, 'no-check-quorum'),
    preVote: config.preVote && !isRuleDisabled(config, 'no-pre-vote'),
    rejectStaleTerms: config.rejectStaleTerms === true,
    paperElections: config.paperElections === true,
    disableConfChangeValidation: isRuleDisabled(config, 'many-conf-changes'),
    onEvent,
    broken: coreBroken(config),
  };
}

/**
 * Returns a callback that writes the core's events to the trace.
 * @param owner its `loop` is set once the loop state exists
 */
export function raftEventSink(
  out: Outbox,
  owner: { readonly loop: LoopState | undefined },
): (event: RaftEvent) => void {
  return (event) => {
    const id = out.emit('raft', { event: encodeEvent(event) });
    out.lastRaft = id;
    if (event.type === 'commit-advanced' && owner.loop !== undefined) owner.loop.commitEvent = id;
  };
}

const freshLoop = (config: MemberConfig, out: Outbox, machine: StateMachine): LoopState =>
  normalizeLoopState({
    nextTickAt: simTime(out.now + config.heartbeatMicros),
    tickedAt: out.now,
    isTickHeld: false,
    forwardTicksAt: simTime(0),
    lastOp: 0,
    saves: [],
    knownCommit: logIndex(0),
    commitEvent: NO_EVENT,
    knownLead: NO_NODE,
    leaderLostAt: out.now,
    leaderChanges: 0,
    electedAt: simTime(0),
    snapshotIndex: machine.appliedIndex,
    isServing: false,
    versionCheckAt: simTime(0),
    watchSyncAt: simTime(0),
    victimsAt: simTime(0),
    compactionSince: out.now,
    backendCommitAt: simTime(0),
    // Resume an unfinished physical compaction, as etcd does on restore.
    compactionAt: simTime(machine.kv.isCompacting ? out.now : 0),
    backend: IDLE,
    applyQueue: [],
    blockedReads: [],
    blockedCalls: [],
    compactWaits: [],
    leaseCheckAt: simTime(0),
    stopAt: simTime(0),
    syncAt: simTime(0),
    armed: undefined,
    memberVersions: [],
    isSnapshotForced: false,
    recoveredCommit: 0,
    sliceAt: simTime(0),
    incoming: undefined,
    keepsLogUntil: simTime(0),
  });

const DISALLOWED_V2 =
  'detected disallowed custom content in v2store for stage --v2-deprecation=write-only';

function failBootstrap(out: Outbox, error: string): never {
  out.log('bootstrap-failed', { error });
  throw new StartError(error);
}

/** Rejects a database whose storage version is newer than the binary (schema.Validate). */
function checkStorageVersion(config: MemberConfig, info: StartInfo, out: Outbox): void {
  const { hasStorageVersion, clusterVersion } = versionRules(config);
  const stored = info.migratedTo ?? info.database?.version;
  if (!hasStorageVersion || stored === undefined || !isOlder(clusterVersion, stored)) return;
  const error = `version "${stored}" is not supported`;
  out.log('schema-invalid', { error });
  failBootstrap(out, error);
}

/**
 * Does what comes before reading the data directory.
 * @throws StartError if etcd would fail to start
 */
export function announceStart(
  config: MemberConfig,
  info: StartInfo,
  disk: Disk,
  out: Outbox,
): void {
  logStartup(config, out, hasWal(disk));
  checkStorageVersion(config, info, out);
}

/**
 * Starts a member from its disk.
 * @throws StartError if etcd would fail to start
 */
export function startServerState(
  config: MemberConfig,
  info: StartInfo,
  disk: Disk,
  loaded: LoadedDataDir,
  out: Outbox,
): ServerState {
  const { wal, log, machine, isFresh, entries } = hasWal(disk)
    ? recoverDataDir(config, disk, loaded, out)
    : createDataDir(config, info, disk);
  const { version } = machine.cluster;
  if (version !== undefined && isOlder(versionRules(config).serverVersion, version))
    throw new StartError(OLDER_THAN_CLUSTER);
  const { loadsV2Snapshots } = versionRules(config);
  if (loadsV2Snapshots && !releaseOf(config.profile).hasV2 && hasUserKeys(machine.v2)) {
    if (settingsOf(config).skipV2Check !== true) {
      out.log('illegal-v2-content', { error: DISALLOWED_V2 });
      failBootstrap(out, DISALLOWED_V2);
    }
    out.log('v2-check-skipped');
  }
  const members: readonly { readonly isLearner: boolean }[] =
    info.database?.members ?? machine.cluster.list();
  const learners = members.filter(({ isLearner }) => isLearner).length;
  if (versionRules(config).countsLearnersAtStart && learners > config.learnersMax)
    failBootstrap(out, 'membership: too many learner members in cluster');
  machine.kv.interruptCompactions();
  if (!isFresh) lookUpCluster(machine.v2);
  const known = wal.metadata;
  const id = known.nodeId;
  out.clusterId = known.clusterId;
  const { hardState } = log.initialState();
  const found = { config, info, out, machine, self: id, clusterId: known.clusterId };
  if (isFresh) {
    logConsistentIndex(config, out, 0);
    logBootstrap(found);
    out.log('starting-local-member', {
      'local-member-id': formatId(id),
      'cluster-id': formatId(known.clusterId),
    });
  } else {
    if (versionRules(config).logsBootstrap) out.log('bootstrapping-wal');
    out.log('restarting-local-member', {
      'cluster-id': formatId(known.clusterId),
      'local-member-id': formatId(id),
      'commit-index': hardState.commit,
    });
    out.emit('recovered', {
      snapshotIndex: machine.appliedIndex,
      entries,
      lastIndex: log.lastIndex(),
      term: hardState.term,
      commit: hardState.commit,
    });
    logBootstrap(found);
  }
  if (versionRules(config).logsBootstrap) out.log('bootstrapped');
  const loop = freshLoop(config, out, machine);
  if (!isFresh) loop.recoveredCommit = hardState.commit;
  const sink = raftEventSink(out, { loop });
  const prng = createPrng(config.seed, `election/${config.name}/${info.incarnation}`);
  const raft = RawNode.start({
    ...raftSettings(config, id, sink),
    storage: log,
    prng,
    applied: machine.appliedIndex,
  });
  const ids = RequestIds.create(id, wallMicrosOf(config, readWallClock(out)) / 1000);
  const server = normalizeServerState({
    config,
    info,
    self: id,
    clusterId: known.clusterId,
    out,
    raft,
    log,
    wal,
    disk,
    ids,
    proposals: new Proposals(),
    reads: new ReadLoop(ids.next()),
    calls: new Calls(),
    inner: new InnerCalls(),
    watches: new WatchStreams(),
    snapshots: new SnapshotStreams(),
    rangeStreams: new RangeStreams(),
    jobs: new Jobs(),
    peers: new Peers(),
    metrics: new Metrics(),
    compactor: new AutoCompactor(
      out.now,
      settingsOf(config).autoCompaction,
      machine.kv.currentRevision,
    ),
    checks: createCorruptionChecks({ config, out }, !isFresh),
    tokens: new SimpleTokenStore(settingsOf(config).authTokenTtlSeconds * MICROS_PER_SECOND),
    v2: new V2Calls(),
    v2Stats: new PeerStats(readWallClock(out)),
    machine: normalizeStateMachine(machine),
    loop,
    held: [],
    forwarded: [],
    leaseWaits: [],
    transfers: [],
    halt: undefined,
  });
  logStores(server);
  // In etcd, peers immediately notify a removed member. Here it never contacts them, so it
  // schedules its own stop.
  if (machine.cluster.isRemoved(id)) loop.stopAt = simTime(out.now + STOP_DELAY_MICROS);
  adjustTicks(server);
  logListeners(server);
  if (canSkipPublish(server)) serveWithoutPublish(server);
  else publish(server, out.cause);
  return server;
}

/** Starts the election timer over, for a member that could not hear from a leader until now. */
export function restartTicks({ loop, out, config }: ServerState): void {
  loop.tickedAt = loop.leaderLostAt = out.now;
  loop.nextTickAt = simTime(out.now + config.heartbeatMicros);
  if (loop.forwardTicksAt !== 0) loop.forwardTicksAt = simTime(out.now + FORWARD_DELAY_MICROS);
}

/**
 * Fast-forwards most of the first election timeout, since there is no leader to wait for (etcd's
 * adjustTicks).
 */
function adjustTicks(server: ServerState): void {
  const members = Math.max(server.machine.cluster.size, server.config.initialCluster.length);
  if (members > 1) {
    server.loop.forwardTicksAt = simTime(server.out.now + FORWARD_DELAY_MICROS);
    server.out.log('election-tick-advance', { 'election-ticks': electionTicks(server) });
    return;
  }
  const ticks = electionTicks(server) - 1;
  server.out.log('single-node-fast-forward', {
    'local-member-id': formatId(server.self),
    ...tickFields(server, ticks),
  });
  fastForwardTicks(server, ticks);
}
