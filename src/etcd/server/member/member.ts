/**
 * One etcd member, implemented as a pure step machine that owns all of its state. The simulator
 * supplies time, messages and I/O completions and collects the output. A failed assertion or disk
 * error halts the member and is reported in the output.
 */

import { AssertionError, unreachable } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { encodePlain, type PlainEncoder, type Serializable } from '#base/serializable.ts';
import type { NodeId } from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import { decodeMessage } from '#etcd/raft/codec/message-codec.ts';
import { advanceRecipe } from '#etcd/server/requests/lock-protocol.ts';
import { trimLog } from '#etcd/server/snapshot/trim.ts';
import { deliverSnapshots } from '#etcd/server/snapshot/stream.ts';
import { deliverRangeChunks } from '#etcd/server/kv/range-stream.ts';
import { deliverV2Watches } from '#etcd/server/v2/keys.ts';
import { deliverWatches } from '#etcd/server/watch/streams.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { handleForwardedPromotion } from '#etcd/server/cluster/member-changes.ts';
import { digestOf, restoreServerState, saveServerState } from '#etcd/server/member/checkpoint.ts';
import type {
  DatabaseMetadata,
  Halt,
  InboxItem,
  InspectQuery,
  MemberConfig,
  RemoteCluster,
  StartInfo,
  StepInput,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import {
  startInitialCheck,
  concludeCheck,
  isInInitialCheck,
  onCheckMessage,
  onCheckPeerUnreachable,
} from '#etcd/server/cluster/corruption-check.ts';
import { CHECK_MESSAGE, decodeCheck } from '#etcd/server/cluster/corruption-message.ts';
import { openEnvelope } from '#etcd/server/contract/envelope.ts';
import { onTerminate } from '#etcd/server/cluster/leader-transfer.ts';
import { parseCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { FORCED_FAILURE, haltOf } from '#etcd/server/member/halt.ts';
import { inspect } from '#etcd/server/member/inspect.ts';
import { LEASE_MESSAGE, onLeaseMessage } from '#etcd/server/lease/forwarding.ts';
import { logConnectionError } from '#etcd/server/logging/tls-log.ts';
import { serveWithoutPublish } from '#etcd/server/cluster/publish.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { Membership } from '#etcd/server/state/membership.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import {
  NOTICE_MESSAGE,
  onNotice,
  rejectRemovedPeer,
  rejectClusterMismatch,
} from '#etcd/server/cluster/peer-notice.ts';
import { onPromoteMessage, PROMOTE_MESSAGE } from '#etcd/server/cluster/promotion.ts';
import { onVersionMessage, VERSION_MESSAGE } from '#etcd/server/cluster/version-monitor.ts';
import { onHttp, releaseHeldRequests } from '#etcd/server/http/routes.ts';
import { onClientItem, openCall, resumeBlockedCalls } from '#etcd/server/requests/dispatch.ts';
import { drive, onSaved, releaseTick, setElectionTimer } from '#etcd/server/loop/storage-loop.ts';
import { nextWake, onTimers, armTimers, armVictims } from '#etcd/server/loop/timers.ts';
import { restoreBackendIfDue } from '#etcd/server/backend/stored.ts';
import { relayProposal } from '#etcd/server/proposals/peer-proposals.ts';
import { onLeaderUnreachable } from '#etcd/server/proposals/forwarded-calls.ts';
import { isStartupCheckpoint, Startup } from '#etcd/server/member/startup.ts';
import { NO_STATUS, statusOf } from '#etcd/server/member/status.ts';
import type { DigestInspection } from '#etcd/server/contract/inspection.ts';
import { peekMetadata } from '#etcd/wal/scan-wal.ts';

/** Delivers watch events, and runs internal calls until each is waiting for a later step. */
function settle(server: ServerState): void {
  for (;;) {
    resumeBlockedCalls(server);
    armTimers(server);
    deliverWatches(server);
    deliverV2Watches(server);
    deliverSnapshots(server);
    deliverRangeChunks(server);
    armVictims(server);
    if (!runInner(server)) return;
    drive(server);
    if (server.halt !== undefined) return;
  }
}

/**
 * Passes replies to their recipes and makes the resulting calls.
 * @returns whether any work was done
 */
function runInner(server: ServerState): boolean {
  const replies = server.out.takeInner();
  for (const reply of replies) {
    const recipe = server.inner.recipeOf(reply);
    if (recipe !== undefined) advanceRecipe(server, recipe, reply);
  }
  const asks = server.inner.takeQueuedCalls();
  for (const ask of asks) {
    if (ask.type === 'call') openCall(server, ask);
    else onClientItem(server, ask);
  }
  return replies.length > 0 || asks.length > 0;
}

export class Member {
  #state: ServerState | Startup;
  /** Set once the member has halted. It must not be stepped again. */
  #halted = false;
  /** The membership last reported to the simulator, and its change count at that time. */
  #reportedCluster: { readonly cluster: Membership; readonly changes: number } | undefined;
  /** The inputs of the database metadata last reported to the simulator. */
  #reportedDatabase:
    | (Pick<DatabaseMetadata, 'snapshotIndex' | 'version'> &
        Pick<ServerState['machine'], 'confState'> & { readonly progress: number })
    | undefined;

  private constructor(state: ServerState | Startup) {
    this.#state = state;
  }

  /** Undefined while the member loads its files. */
  get #server(): ServerState | undefined {
    return this.#state instanceof Startup ? this.#state.server : this.#state;
  }

  /**
   * Starts a member, bootstrapping on an empty disk and recovering otherwise. Returns the output of
   * the first step. If startup fails, `halt` is set and `member` is undefined.
   */
  static start(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
  ): { readonly member: Member | undefined; readonly output: StepOutput } {
    const own = folderDisk(disk, config.folder);
    const startup = new Startup(config, info, own);
    const member = new Member(startup);
    const output = member.#runStartup(startup, undefined);
    const hasFailed = output.halt !== undefined && startup.server === undefined;
    if (hasFailed) return { member: undefined, output };
    // The checkers must know which cluster the calls and entries of a long startup belong to.
    const known = output.cluster === undefined ? peekMetadata(own) : undefined;
    if (known === undefined) return { member, output };
    return {
      member,
      output: { ...output, cluster: { id: formatId(known.clusterId), members: [] } },
    };
  }

  /**
   * Restores a member from the output of {@link save}. The disk must be in the state it had at that
   * time.
   * @throws DecodeError
   */
  static restore(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
    bytes: Bytes,
    blocks?: readonly Bytes[],
  ): Member {
    const own = folderDisk(disk, config.folder);
    if (isStartupCheckpoint(bytes)) return new Member(Startup.restore(info, own, bytes, blocks));
    const server = restoreServerState(config, info, own, bytes, blocks);
    const member = new Member(server);
    // The simulator already has both, so mark them as reported.
    member.#takeClusterUpdate(server);
    member.#takeDatabaseUpdate(server);
    return member;
  }

  /** Processes one step's inbox items in order and returns the resulting output. */
  step(input: StepInput): StepOutput {
    const state = this.#state;
    if (this.#halted)
      throw new AssertionError(`member ${state.config.name} was stepped after it stopped`);
    state.out.now = input.now;
    state.out.wallOffset = input.wallOffset ?? 0;
    return state instanceof Startup
      ? this.#runStartup(state, input)
      : this.#run(state, takeInput, input.items);
  }

  /** Reseeds future election timeouts. The current timeout is unchanged. */
  reseed(seed: number): void {
    const state = this.#state;
    if (state instanceof Startup) state.config = { ...state.config, seed };
    this.#server?.raft.settings.prng.load(createPrng(seed, `election/${state.config.name}`).save());
  }

  /** Like a stopped member, one that is loading its files has no answers. */
  inspect(question: InspectQuery): Serializable {
    if (question.type === 'digest') return { digest: this.digest() } satisfies DigestInspection;
    const server = this.#server;
    // A half-replayed store is older than the database file that it stands for.
    if (question.type === 'database' && server !== this.#state) return undefined;
    return server && inspect(server, question);
  }

  /** @param blocks receives most of the log and store; if omitted, everything is in the result */
  save(blocks?: Bytes[]): Bytes {
    return this.#save(encodePlain, blocks);
  }

  #save(encode: PlainEncoder, blocks?: Bytes[]): Bytes {
    const state = this.#state;
    return state instanceof Startup
      ? state.save(encode, blocks)
      : saveServerState(state, encode, blocks);
  }

  /** Returns the hex SHA-256 of the entire state. */
  digest(): string {
    return digestOf((encode, blocks) => this.#save(encode, blocks));
  }

  /** @param input undefined for the first step */
  #runStartup(startup: Startup, input: StepInput | undefined): StepOutput {
    // etcd handles SIGTERM only once it has started.
    const signal = input?.items.find(({ type }) => type === 'terminate');
    let halt: Halt | undefined = signal && {
      type: 'terminated',
      message: 'terminated',
      event: signal.cause,
    };
    try {
      const ready =
        input === undefined
          ? startup.begin()
          : halt === undefined
            ? startup.step(input)
            : undefined;
      if (ready !== undefined) return this.#run((this.#state = ready), runFirstStep, startup.held);
    } catch (error) {
      halt = haltOf(error, startup.out);
    }
    const { server, out, sliceAt } = startup;
    halt ??= server?.halt;
    this.#halted = halt !== undefined;
    return {
      wakeAt: this.#halted ? undefined : sliceAt,
      ...out.take(),
      status: server === undefined ? NO_STATUS : statusOf(server),
      busy: server === undefined ? 'loading' : 'replaying',
      halt,
    };
  }

  #run(server: ServerState, handle: typeof takeInput, items: readonly InboxItem[]): StepOutput {
    try {
      handle(server, items);
      if (server.halt === undefined) settle(server);
    } catch (error) {
      server.halt = haltOf(error, server.out);
    }
    this.#halted = server.halt !== undefined;
    const { halt } = server;
    const wakeAt = halt === undefined ? nextWake(server) : undefined;
    const cluster = this.#takeClusterUpdate(server);
    const database = this.#takeDatabaseUpdate(server);
    const { messages, replies, saves, trace, nextEvent, backend } = server.out.take();
    return {
      wakeAt,
      messages,
      replies,
      saves,
      trace,
      nextEvent,
      status: statusOf(server),
      busy: server.loop.sliceAt === 0 ? undefined : 'working',
      cluster,
      database,
      backend,
      halt,
    };
  }

  /** Returns the membership if it changed since it was last reported. */
  #takeClusterUpdate(server: ServerState): RemoteCluster | undefined {
    const { cluster } = server.machine;
    if (
      this.#reportedCluster?.cluster === cluster &&
      this.#reportedCluster.changes === cluster.changes
    )
      return undefined;
    this.#reportedCluster = { cluster, changes: cluster.changes };
    return remoteView(server);
  }

  /**
   * Returns the database metadata if it changed since it was last reported. Every applied
   * membership change creates a new `confState`, even a rejected one.
   */
  #takeDatabaseUpdate(server: ServerState): DatabaseMetadata | undefined {
    const { cluster, confState, appliedIndex: applied } = server.machine;
    const { snapshotIndex } = server.loop;
    const { version } = cluster;
    // A preset cluster reports every entry: see `canSkipPublish` and `serveWithoutPublish`.
    const progress = server.config.presetCluster === undefined ? 0 : applied;
    const reportedCluster = this.#reportedDatabase;
    if (
      reportedCluster?.confState === confState &&
      reportedCluster.progress === progress &&
      reportedCluster.version === version &&
      reportedCluster.snapshotIndex === snapshotIndex
    )
      return undefined;
    this.#reportedDatabase = { confState, version, snapshotIndex, progress };
    return {
      applied,
      snapshotIndex,
      members: remoteView(server).members,
      removed: cluster.removed().map(formatId),
      version,
    };
  }
}

/**
 * Applies the entries known to be committed, then starts the initial corruption check if enabled.
 * @param held the input that arrived during a long startup
 */
function runFirstStep(server: ServerState, held: readonly InboxItem[]): void {
  restoreBackendIfDue(server);
  drive(server);
  server.machine.lessor.dropUnpersistedCheckpoints();
  if (server.halt === undefined) startInitialCheck(server);
  if (server.halt === undefined && held.length > 0) takeInput(server, held);
}

function takeInput(server: ServerState, items: readonly InboxItem[]): void {
  for (const item of items) {
    server.out.cause = item.cause;
    takeItem(server, item);
    if (server.halt !== undefined) return;
  }
  drive(server);
  if (server.halt !== undefined) return;
  releaseTick(server);
  serveWithoutPublish(server);
  releaseHeldRequests(server);
  concludeCheck(server);
  if (server.halt === undefined) drive(server);
}

function takeItem(server: ServerState, item: InboxItem): void {
  switch (item.type) {
    case 'wake':
      onTimers(server);
      return;
    case 'peer':
      onPeerMessage(server, item);
      return;
    case 'unreachable':
      server.metrics.missed(item.peer, server.peers.isOpen(item.peer));
      if (server.peers.lost(item.peer)) server.out.log('peer-inactive', brokenPeer(item.peer));
      server.v2Stats.onFailed(item.peer);
      onCheckPeerUnreachable(server, item.peer);
      onLeaderUnreachable(server, item.peer);
      server.raft.reportUnreachable(item.peer);
      return;
    case 'apart':
      server.peers.apart = item.peers;
      server.peers.recent = item.recent;
      return;
    case 'probed':
      server.metrics.observeRoundTrip(item.peer, item.micros);
      return;
    case 'complaint':
      logConnectionError(server.config, server.out, item);
      return;
    case 'snapshot-sent':
      server.raft.reportSnapshot(item.peer, item.ok ? 'finish' : 'failure');
      return;
    case 'saved':
      onSaved(server, item.op);
      return;
    case 'election-timeout':
      if (item.stepDown === true) server.raft.loseQuorum();
      else server.raft.campaign();
      return;
    case 'terminate':
      onTerminate(server);
      return;
    case 'trim':
      trimLog(server);
      return;
    case 'election-timer':
      setElectionTimer(server, item.ticks);
      return;
    case 'arm':
      server.loop.armed = parseCrashPoint(item.point);
      return;
    case 'fail-assertion':
      throw new AssertionError(`${FORCED_FAILURE}: ${item.reason ?? appliedSoFar(server)}`);
    case 'http':
      onHttp(server, item);
      return;
    case 'call':
    case 'call-message':
    case 'call-read':
    case 'call-half-close':
    case 'call-cancel':
      onClientItem(server, item);
      return;
    default:
      unreachable(item, 'inbox item');
  }
}

/**
 * Returns the default message of a forced assertion failure, which reports current state as real
 * assertions do.
 */
const appliedSoFar = (server: ServerState): string =>
  `applied ${server.machine.appliedIndex} of ${coreOf(server).log.committed} committed entries`;

/** Returns the cluster as reported by `/members` on the peer port. */
const remoteView = ({ clusterId, machine }: ServerState): RemoteCluster => ({
  id: formatId(clusterId),
  members: machine.cluster.list().map((member) => ({ ...member, id: formatId(member.id) })),
});

/** Returns etcd's log fields for a stream whose remote process has exited. */
const brokenPeer = (peer: NodeId) => ({
  'peer-id': formatId(peer),
  error: `failed to read ${formatId(peer)} on stream Message (unexpected EOF)`,
});

/** Identifies Raft messages by their first byte. Other peer messages use higher values. */
const isRaftMessage = (bytes: Bytes): boolean => (bytes[0] ?? 0) < LEASE_MESSAGE;

/** Handles a peer message. A malformed one is dropped, like a broken stream. */
function onPeerMessage(server: ServerState, item: Extract<InboxItem, { type: 'peer' }>): void {
  const { message: bytes, decision } = item;
  try {
    const { clusterId, message: inner } = openEnvelope(bytes);
    if (inner[0] === NOTICE_MESSAGE) return onNotice(server, inner, clusterId, server.out.cause);
    if (clusterId !== server.clusterId) {
      if (isRaftMessage(inner))
        rejectClusterMismatch(server, decodeMessage(inner), clusterId, server.out.cause);
      return;
    }
    if (inner[0] === CHECK_MESSAGE)
      return onCheckMessage(server, decodeCheck(inner), server.out.cause);
    if (isInInitialCheck(server)) return; // Raft is not running yet.
    if (inner[0] === LEASE_MESSAGE) return onLeaseMessage(server, inner, server.out.cause);
    if (inner[0] === VERSION_MESSAGE) return onVersionMessage(server, inner, server.out.cause);
    if (inner[0] === PROMOTE_MESSAGE)
      return onPromoteMessage(server, inner, server.out.cause, handleForwardedPromotion);
    const message = decodeMessage(inner);
    server.metrics.received(message.from, bytes.length);
    if (message.to !== server.self) return; // Addressed to a previous member at this address.
    if (server.machine.cluster.isRemoved(message.from))
      return rejectRemovedPeer(server, message.from, server.out.cause);
    const isExpected = isLeader(server) || coreOf(server).lead === message.from;
    if (server.peers.heard(message.from, server.out.now, isExpected))
      server.out.log('peer-active', { 'peer-id': formatId(message.from) });
    if (message.type === 'MsgApp') server.v2Stats.onReceived(bytes.length, server.out.now);
    else if (message.type === 'MsgAppResp')
      server.v2Stats.onAppendResponse(message.from, server.out.now);
    if (message.type === 'MsgProp' && decision === undefined && !isLeader(server))
      relayProposal(server, item);
    else server.raft.step(message, decision);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
}
