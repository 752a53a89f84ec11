/**
 * One etcd member: a pure step machine over its parts. It owns all its state; the world gives it time, messages and
 * completions and takes what comes out. A failed assertion or a failing disk ends it, visibly.
 */

import { AssertionError, unreachable } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ManualAction } from '#base/manual-action.ts';
import { DecodeError } from '#base/codec.ts';
import type { Serializable } from '#base/serializable.ts';
import { NO_NODE, simTime, type NodeId } from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import { decodeMessage } from '#etcd/raft/codec/message-codec.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { promoteFor } from '#etcd/server/cluster/member-changes.ts';
import { trimLog } from '#etcd/server/snapshot/trim.ts';
import { digestOf, restoreParts, saveParts } from '#etcd/server/member/checkpoint.ts';
import type {
  DatabaseFacts,
  InboxItem,
  InspectQuery,
  MemberConfig,
  MemberStatus,
  RemoteCluster,
  StartInfo,
  StepInput,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import {
  beginInitialCheck,
  concludeCheck,
  isBeforeStart,
  onCheckMessage,
  onSilentPeer,
} from '#etcd/server/cluster/corruption-check.ts';
import { CHECK_MESSAGE, decodeCheck } from '#etcd/server/cluster/corruption-message.ts';
import { openEnvelope } from '#etcd/server/contract/envelope.ts';
import { onTerminate } from '#etcd/server/cluster/leader-transfer.ts';
import { crashPointOf } from '#etcd/server/contract/crash-points.ts';
import { FORCED_FAILURE, haltOf } from '#etcd/server/member/halt.ts';
import { inspect } from '#etcd/server/member/inspect.ts';
import { LEASE_MESSAGE, onLeaseMessage } from '#etcd/server/lease/forwarding.ts';
import { logComplaint } from '#etcd/server/logging/tls-log.ts';
import { settle } from '#etcd/server/loop/settle.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { Membership } from '#etcd/server/state/membership.ts';
import { Outbox } from '#etcd/server/state/outbox.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import {
  NOTICE_MESSAGE,
  onNotice,
  refuseRemoved,
  refuseOtherCluster,
} from '#etcd/server/cluster/peer-notice.ts';
import { onPromoteMessage, PROMOTE_MESSAGE } from '#etcd/server/cluster/promotion.ts';
import { onVersionMessage, VERSION_MESSAGE } from '#etcd/server/cluster/version-monitor.ts';
import { onHttp, releaseHeld } from '#etcd/server/http/routes.ts';
import { onClientItem } from '#etcd/server/requests/dispatch.ts';
import { startParts } from '#etcd/server/start/start.ts';
import { drive, onSaved, releaseTick, setElectionTimer } from '#etcd/server/loop/storage-loop.ts';
import { nextWake, onTimers } from '#etcd/server/loop/timers.ts';

export class Member {
  readonly #parts: ServerState;
  /** Set when it has stopped: it must not be stepped again. */
  #halted = false;
  /** The membership that the world was told last, and what had changed in it by then. */
  #told: { readonly cluster: Membership; readonly changes: number } | undefined;
  /** What the facts of the database rested on when the world was told them last. */
  #toldOfDatabase:
    | (Pick<DatabaseFacts, 'snapshotIndex' | 'version'> & Pick<ServerState['machine'], 'confState'>)
    | undefined;

  private constructor(parts: ServerState) {
    this.#parts = parts;
  }

  /**
   * Starts a member on its disk: bootstraps on an empty one, recovers on another. The output is that of its first step;
   * with `halt` set it could not start, and there is no member.
   */
  static start(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
  ): { readonly member: Member | undefined; readonly output: StepOutput } {
    const out = new Outbox(info.actor, info.nextEvent, info.now);
    out.cause = info.cause;
    out.wallOffset = info.wallOffset ?? 0;
    try {
      const member = new Member(startParts(config, info, folderDisk(disk, config.folder), out));
      return { member, output: member.#run(undefined) };
    } catch (error) {
      const halt = haltOf(error, out);
      return {
        member: undefined,
        output: { wakeAt: undefined, ...out.take(), status: NO_STATUS, halt },
      };
    }
  }

  /** Brings back a member from {@link save}'s bytes, on a disk as it was then. @throws DecodeError */
  static restore(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
    bytes: Bytes,
    blocks?: readonly Bytes[],
  ): Member {
    const member = new Member(
      restoreParts(config, info, folderDisk(disk, config.folder), bytes, blocks),
    );
    // The world knows both already.
    member.#toldCluster();
    member.#toldDatabase();
    return member;
  }

  /** Takes one instant's items, in order, and gives out what they cause. */
  step(input: StepInput): StepOutput {
    return this.#run(input);
  }

  /**
   * What it draws from now on comes from another seed: its election timeouts. The one that runs stays as it was drawn.
   */
  reseed(seed: number): void {
    const { config, raft } = this.#parts;
    raft.settings.prng.load(createPrng(seed, `election/${config.name}`).save());
  }

  inspect(question: InspectQuery): Serializable {
    return inspect(this.#parts, question);
  }

  /** @param blocks gets most of the log and the store; undefined: all is in the result */
  save(blocks?: Bytes[]): Bytes {
    return saveParts(this.#parts, blocks);
  }

  /** SHA-256 of the whole state, hex. */
  digest(): string {
    return digestOf(this.#parts);
  }

  /** @param input undefined for the first step */
  #run(input: StepInput | undefined): StepOutput {
    const server = this.#parts;
    if (this.#halted)
      throw new AssertionError(`member ${formatId(server.self)} was stepped after it stopped`);
    try {
      if (input === undefined) begin(server);
      else takeInput(server, input);
      if (server.halt === undefined) settle(server);
    } catch (error) {
      server.halt = haltOf(error, server.out);
    }
    this.#halted = server.halt !== undefined;
    const { halt } = server;
    const wakeAt = halt === undefined ? nextWake(server) : undefined;
    const cluster = this.#toldCluster();
    const database = this.#toldDatabase();
    const { messages, replies, saves, trace, nextEvent } = server.out.take();
    return {
      wakeAt,
      messages,
      replies,
      saves,
      trace,
      nextEvent,
      status: statusOf(server),
      cluster,
      database,
      halt,
    };
  }

  /** What the world has to be told of the cluster; undefined if it knows. */
  #toldCluster(): RemoteCluster | undefined {
    const { cluster } = this.#parts.machine;
    if (this.#told?.cluster === cluster && this.#told.changes === cluster.changes) return undefined;
    this.#told = { cluster, changes: cluster.changes };
    return remoteView(this.#parts);
  }

  /** The same of the database. Each change of members that is applied makes another `confState`, a refused one too. */
  #toldDatabase(): DatabaseFacts | undefined {
    const { cluster, confState, appliedIndex: applied } = this.#parts.machine;
    const { snapshotIndex } = this.#parts.loop;
    const { version } = cluster;
    const told = this.#toldOfDatabase;
    if (
      told?.confState === confState &&
      told.version === version &&
      told.snapshotIndex === snapshotIndex
    )
      return undefined;
    this.#toldOfDatabase = { confState, version, snapshotIndex };
    return {
      applied,
      snapshotIndex,
      members: remoteView(this.#parts).members,
      removed: cluster.removed().map(formatId),
      version,
    };
  }
}

/** Applies what is known to be committed; then its data may have to be compared before it goes on. */
function begin(server: ServerState): void {
  drive(server);
  server.machine.lessor.forgetUnstored();
  if (server.halt === undefined) beginInitialCheck(server);
}

function takeInput(server: ServerState, input: StepInput): void {
  server.out.now = input.now;
  server.out.wallOffset = input.wallOffset ?? 0;
  for (const item of input.items) {
    server.out.cause = item.cause;
    takeItem(server, item);
    if (server.halt !== undefined) return;
  }
  drive(server);
  if (server.halt !== undefined) return;
  releaseTick(server);
  releaseHeld(server);
  concludeCheck(server);
  if (server.halt === undefined) drive(server);
}

function takeItem(server: ServerState, item: InboxItem): void {
  switch (item.type) {
    case 'wake':
      onTimers(server);
      return;
    case 'peer':
      onPeerMessage(server, item.message, item.decision);
      return;
    case 'unreachable':
      server.metrics.missed(item.peer, server.peers.isOpen(item.peer));
      if (server.peers.lost(item.peer)) server.out.log('peer-inactive', brokenPeer(item.peer));
      server.v2Stats.onFailed(item.peer);
      onSilentPeer(server, item.peer);
      server.raft.reportUnreachable(item.peer);
      return;
    case 'apart':
      server.peers.apart = item.peers;
      return;
    case 'probed':
      server.metrics.wentRound(item.peer, item.micros);
      return;
    case 'complaint':
      logComplaint(server.config, server.out, item);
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
      server.loop.armed = crashPointOf(item.point);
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

/** What an assertion says that was made to fail: like the others, what it found. */
const appliedSoFar = (server: ServerState): string =>
  `applied ${server.machine.appliedIndex} of ${coreOf(server).log.committed} committed entries`;

/** The cluster as `/members` on the peers' port tells it. */
const remoteView = ({ clusterId, machine }: ServerState): RemoteCluster => ({
  id: formatId(clusterId),
  members: machine.cluster.list().map((member) => ({ ...member, id: formatId(member.id) })),
});

/** What etcd says when the process at the other end of a stream is gone. */
const brokenPeer = (peer: NodeId) => ({
  'peer-id': formatId(peer),
  error: `failed to read ${formatId(peer)} on stream Message (unexpected EOF)`,
});

/** The core's messages, by their first byte; the members' own have greater ones. */
const isRaftMessage = (bytes: Bytes): boolean => (bytes[0] ?? 0) < LEASE_MESSAGE;

/** A malformed message is dropped, as a broken stream would be. */
function onPeerMessage(
  server: ServerState,
  bytes: Bytes,
  decision: ManualAction | undefined,
): void {
  try {
    const { clusterId, message: inner } = openEnvelope(bytes);
    if (inner[0] === NOTICE_MESSAGE) return onNotice(server, inner, clusterId, server.out.cause);
    if (clusterId !== server.clusterId) {
      if (isRaftMessage(inner))
        refuseOtherCluster(server, decodeMessage(inner), clusterId, server.out.cause);
      return;
    }
    if (inner[0] === CHECK_MESSAGE)
      return onCheckMessage(server, decodeCheck(inner), server.out.cause);
    if (isBeforeStart(server)) return; // its Raft does not run yet
    if (inner[0] === LEASE_MESSAGE) return onLeaseMessage(server, inner, server.out.cause);
    if (inner[0] === VERSION_MESSAGE) return onVersionMessage(server, inner, server.out.cause);
    if (inner[0] === PROMOTE_MESSAGE)
      return onPromoteMessage(server, inner, server.out.cause, promoteFor);
    const message = decodeMessage(inner);
    server.metrics.received(message.from, bytes.length);
    if (message.to !== server.self) return; // for another that had this address
    if (server.machine.cluster.isRemoved(message.from))
      return refuseRemoved(server, message.from, server.out.cause);
    const isExpected = isLeader(server) || coreOf(server).lead === message.from;
    if (server.peers.heard(message.from, server.out.now, isExpected))
      server.out.log('peer-active', { 'peer-id': formatId(message.from) });
    if (message.type === 'MsgApp') server.v2Stats.onReceived(bytes.length, server.out.now);
    else if (message.type === 'MsgAppResp') server.v2Stats.onAnswered(message.from, server.out.now);
    server.raft.step(message, decision);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
}

function statusOf(server: ServerState): MemberStatus {
  const core = coreOf(server);
  const { kv, cluster, appliedIndex } = server.machine;
  const last = core.log.lastId();
  return {
    id: server.self,
    role: core.role.type,
    learner: cluster.get(server.self)?.isLearner ?? false,
    term: core.term,
    vote: core.vote,
    lead: core.lead,
    commit: core.log.committed,
    applied: appliedIndex,
    firstIndex: core.log.firstIndex(),
    lastIndex: last.index,
    lastTerm: last.term,
    revision: kv.currentRevision,
    compactRevision: kv.compactRevision,
    electionElapsed: core.electionElapsed,
    electionTimeout: core.randomizedElectionTimeout,
    nextTickAt: server.loop.nextTickAt,
    saving: server.loop.saves.find((save) => !save.isDone)?.op ?? 0,
    voters: core.config.voters,
  };
}

/** The status of a member that could not start. */
const NO_STATUS: MemberStatus = {
  id: NO_NODE,
  role: 'follower',
  learner: false,
  term: 0,
  vote: NO_NODE,
  lead: NO_NODE,
  commit: 0,
  applied: 0,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  revision: 0,
  compactRevision: -1,
  electionElapsed: 0,
  electionTimeout: 0,
  nextTickAt: simTime(0),
  saving: 0,
  voters: [],
};
