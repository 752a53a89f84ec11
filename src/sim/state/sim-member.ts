/**
 * The simulator's record of a member: lifecycle state, clock, disk latency and pending input. The
 * member itself runs in a host.
 */

import {
  isRunning,
  type DiskProblem,
  type Disruption,
  type ProcessStatus,
} from '#base/process-status.ts';
import type { CrashPoint } from '#etcd/server/contract/crash-points.ts';
import type {
  Busy,
  DatabaseMetadata,
  Halt,
  InboxItem,
  MemberConfig,
  MemberStatus,
  RemoteCluster,
  StartInfo,
} from '#etcd/server/contract/step.ts';
import { HOME, resolvePath } from '#terminal/file-request.ts';
import type { LatencyRange } from '#terminal/sim-command.ts';
import { simTime, type SimTime } from '#base/brand.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import { createPrng, restorePrng, type Prng } from '#base/prng.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import type { DiskOnExit, MemberOp } from '#sim/state/member-host.ts';
import type { RunOptions } from '#sim/run/options.ts';

type SaveTarget = 'wal' | 'backend' | 'snapshot';

/**
 * A clock that showed `base` at simulator time `since` and has run at `rate` ever since. Times are
 * in µs.
 */
export interface MemberClock {
  readonly since: number;
  readonly base: number;
  readonly rate: number;
  /** The fastest earlier rate, if it was above 1. Missing in older checkpoints. */
  readonly peakRate?: number;
  /**
   * Wall-clock error in µs. Ticks, leases and timeouts use a monotonic clock and are unaffected
   * (see `#etcd/server/contract/wall-clock.ts`).
   */
  readonly offset: number;
}

/** A member's disk faults, other than latency. */
export interface SimMemberDisk {
  readonly full: boolean;
  readonly failFsync: boolean;
  /** Bytes of unsynced writes that survive the next power loss. Random if undefined. */
  readonly tear: number | undefined;
  /** Whether a bit of the log has been flipped since the disk was new. */
  readonly isCorrupt: boolean;
}

export const HEALTHY_DISK: SimMemberDisk = {
  full: false,
  failFsync: false,
  tear: undefined,
  isCorrupt: false,
};

/**
 * Maximum number of messages queued for a frozen member. Further messages are dropped and their
 * senders notified, as with a full peer stream buffer in etcd.
 */
export const FROZEN_INBOX_MAX = 4096;

/** Known facts about the database in a data directory. */
export interface StoredDatabase extends Pick<StartInfo, 'database' | 'backend' | 'migratedTo'> {
  /** The applied index at which the current cluster version was set. */
  readonly versionAt?: number;
}

/** The connection between two members. Times are simulator times in µs. */
export type PeerConnection =
  | { readonly type: 'open'; readonly since: number }
  /** Nothing has arrived since `silentAt`, because of a cut link or a frozen process. */
  | { readonly type: 'silent'; readonly since: number; readonly silentAt: number }
  | { readonly type: 'closed' };

export interface SimMember {
  readonly actor: number;
  readonly name: string;
  /** Configuration of the last start, or of the next one. */
  config: MemberConfig;
  /** Absolute paths of the data directories on its disk, in folder order. */
  directories: string[];
  /** The directories that contain a log: bootstrapped or restored, and not wiped since. */
  begun: string[];
  /** Keyed by data directory. Absent in older checkpoints. */
  databases?: Readonly<Record<string, StoredDatabase>>;
  /**
   * Number of starts on a restored directory or with `--force-new-cluster`. Absent in older
   * checkpoints.
   */
  restores?: number;
  /** The simulator's start count at this member's last start, or 0 if it never started. */
  startedAs: number;
  /**
   * The `startedAs` of its last process that began a graceful shutdown, or 0. Only the real client
   * ports depend on it. Absent in older checkpoints.
   */
  terminatedAs?: number;
  /** The cluster membership last reported by the process. */
  cluster: RemoteCluster | undefined;
  life: ProcessStatus;
  /** The reason it crashed or stopped on its own. */
  crash: string | undefined;
  /** Only for display. Undefined after a plain kill, and absent in older checkpoints. */
  disruption?: Disruption | undefined;
  /** The kind of halt. */
  ended: Exclude<Halt['type'], 'terminated'> | undefined;
  /**
   * Set if the process exited on its own and the host has not yet applied the effect on its disk.
   */
  fate: DiskOnExit | undefined;
  /** The armed crash point. */
  armed: { readonly point: CrashPoint; readonly powerLoss: boolean } | undefined;
  disk: SimMemberDisk;
  incarnation: number;
  /** Number of its next trace event. */
  nextEvent: number;
  /** Parameters of the last start. */
  info: StartInfo | undefined;
  /** While a member is down or loading, this is what its previous process left behind. */
  status: MemberStatus | undefined;
  /** Absent in older checkpoints. */
  busy?: Busy | undefined;
  /** Simulator time (µs) of the last peer round-trip report. Absent in older checkpoints. */
  probedAt?: number | undefined;
  /** Connections to the other members, keyed by actor. Absent in older checkpoints. */
  connections?: Readonly<Record<number, PeerConnection>>;
  /** Members with an HTTP connection to this process. Absent in older checkpoints. */
  httpPeers?: readonly number[];
  /** Simulator time (µs) at which it is stepped even without input. */
  wakeAt: number | undefined;
  clock: MemberClock;
  latency: Record<SaveTarget, LatencyRange>;
  /**
   * Simulator time (µs) at which the last operation on each target completes. Operations on one
   * target complete in order.
   */
  busyUntil: Record<SaveTarget, number>;
  /** PRNG stream `disk/<name>`. */
  readonly random: Prng;
  /** Events received while frozen, in order. */
  backlog: SimEvent[];
  /** Work collected for the current step. */
  ops: MemberOp[];
  inbox: InboxItem[];
}

/**
 * Copies a member with a fixed property order, so that new and restored members share one object
 * shape. A different shape would deoptimize compiled code.
 */
const simMemberFrom = (from: SimMember): SimMember => ({
  actor: from.actor,
  name: from.name,
  config: from.config,
  directories: from.directories,
  begun: from.begun,
  databases: from.databases ?? {},
  restores: from.restores ?? 0,
  startedAs: from.startedAs,
  terminatedAs: from.terminatedAs ?? 0,
  cluster: from.cluster,
  life: from.life,
  crash: from.crash,
  disruption: from.disruption,
  ended: from.ended,
  fate: from.fate,
  armed: from.armed,
  disk: from.disk,
  incarnation: from.incarnation,
  nextEvent: from.nextEvent,
  info: from.info,
  status: from.status,
  busy: from.busy,
  probedAt: from.probedAt,
  connections: from.connections ?? {},
  httpPeers: from.httpPeers ?? [],
  wakeAt: from.wakeAt,
  clock: from.clock,
  latency: from.latency,
  busyUntil: from.busyUntil,
  random: from.random,
  backlog: from.backlog,
  ops: from.ops,
  inbox: from.inbox,
});

export function createSimMember(
  actor: number,
  config: MemberConfig,
  seed: number,
  options: RunOptions,
): SimMember {
  return simMemberFrom({
    actor,
    name: config.name,
    config,
    directories: [resolvePath(config.dataDir, HOME)],
    begun: [],
    startedAs: 0,
    cluster: undefined,
    life: 'dead',
    crash: undefined,
    ended: undefined,
    fate: undefined,
    armed: undefined,
    disk: HEALTHY_DISK,
    incarnation: 0,
    nextEvent: 1,
    info: undefined,
    status: undefined,
    probedAt: undefined,
    wakeAt: undefined,
    clock: { since: 0, base: 0, rate: 1, offset: 0 },
    latency: {
      wal: options.walLatency,
      backend: options.backendLatency,
      snapshot: options.snapshotLatency,
    },
    busyUntil: { wal: 0, backend: 0, snapshot: 0 },
    random: createPrng(seed, `disk/${config.name}`),
    backlog: [],
    ops: [],
    inbox: [],
  });
}

/** Reports whether a member is working through a large store. */
export const isBusy = ({ life, busy }: SimMember): boolean => busy !== undefined && life === 'up';

/** Reports whether a member is still reading a large data directory. */
export const isStartingUp = ({ busy }: SimMember): boolean =>
  busy === 'loading' || busy === 'replaying';

/** Reports whether a member has a process, possibly frozen, whose state can be read. */
export const isLoaded = (slot: SimMember): boolean => isRunning(slot) && !isStartingUp(slot);

/** Switches the member's disk and future processes to a different seed. */
export function reseedSimMember(slot: SimMember, seed: number): void {
  slot.random.load(createPrng(seed, `disk/${slot.name}`).save());
  slot.config = { ...slot.config, seed };
}

/** Returns the data directory of the last start, or of the next one. */
export function directoryOf({ config }: SimMember): string {
  let known = DIRECTORIES.get(config);
  if (known === undefined) DIRECTORIES.set(config, (known = resolvePath(config.dataDir, HOME)));
  return known;
}

/**
 * Cached because every delivery needs it. Resolving the path each time took 5% of an idle cluster's
 * run time.
 */
const DIRECTORIES = new WeakMap<MemberConfig, string>();

/** Returns whether the current data directory is initialized. */
export const isDataDirInitialized = (slot: SimMember): boolean =>
  slot.begun.includes(directoryOf(slot));

/**
 * Returns whether a restart would succeed: the data exists, the disk is healthy, and the member was
 * not removed.
 */
export const canRecoverFromDisk = (slot: SimMember): boolean =>
  isDataDirInitialized(slot) &&
  !slot.disk.isCorrupt &&
  !slot.disk.full &&
  !slot.disk.failFsync &&
  slot.ended !== 'removed';

export function diskProblemOf({ disruption, disk }: SimMember): DiskProblem | undefined {
  if (disruption === 'wiped') return 'wiped';
  if (disk.isCorrupt) return 'corrupt';
  if (disk.full) return 'full';
  return disk.failFsync ? 'fsync' : undefined;
}

/** Marks the current data directory as initialized. */
export function markDataDirInitialized(slot: SimMember): void {
  if (!isDataDirInitialized(slot)) slot.begun.push(directoryOf(slot));
}

export const databaseIn = (slot: SimMember, directory = directoryOf(slot)): StoredDatabase =>
  slot.databases?.[directory] ?? {};

export function setDatabase(
  slot: SimMember,
  stored: StoredDatabase,
  directory = directoryOf(slot),
): void {
  slot.databases = { ...slot.databases, [directory]: stored };
}

/**
 * Records the database facts reported by the process. Ignores reports made during log replay, which
 * lag behind those of the previous process.
 */
export function recordDatabaseFacts(slot: SimMember, database: DatabaseMetadata): void {
  const { database: before, versionAt = 0, backend } = databaseIn(slot);
  if (database.applied >= (before?.applied ?? 0))
    setDatabase(slot, {
      database,
      ...(backend === undefined ? {} : { backend }),
      versionAt: database.version === before?.version ? versionAt : database.applied,
    });
}

/** Converts simulator time to the member's clock. */
export function memberTime(slot: { readonly clock: MemberClock }, at: number): SimTime {
  const { since, base, rate } = slot.clock;
  return simTime(rate === 1 ? base + (at - since) : base + Math.floor((at - since) * rate));
}

/** Returns the wall-clock offset for a step input, or an empty object if the clock is correct. */
export const wallOffset = ({ clock: { offset } }: SimMember): { readonly wallOffset?: number } =>
  offset === 0 ? {} : { wallOffset: offset };

/**
 * Returns the first simulator time (µs, not rounded to the grid) at which the member's clock shows
 * `time`.
 */
export function memberTimeToSimTime(slot: { readonly clock: MemberClock }, time: number): number {
  const { since, base, rate } = slot.clock;
  return rate === 1 ? since + (time - base) : since + Math.ceil((time - base) / rate);
}

const plainConfig = (config: MemberConfig): Bytes => encodePlain(config);

export type SimMemberState = Omit<SimMember, 'random' | 'ops' | 'inbox'> & {
  readonly random: readonly [number, number, number, number];
};

/** Saves a member between steps, when it has no pending work. */
export function saveSimMember(slot: SimMember): SimMemberState {
  const { random, ops: _ops, inbox: _inbox, ...rest } = slot;
  return {
    ...rest,
    directories: [...slot.directories],
    begun: [...slot.begun],
    backlog: [...slot.backlog],
    latency: { ...slot.latency },
    busyUntil: { ...slot.busyUntil },
    random: random.save(),
  };
}

/**
 * @param fresh The member as created at the start of the run. Its configuration object is reused if
 * equal, which preserves identity and shape.
 */
export function restoreSimMember(state: SimMemberState, fresh: SimMember | undefined): SimMember {
  const isSame =
    fresh !== undefined && equalBytes(plainConfig(fresh.config), plainConfig(state.config));
  return simMemberFrom({
    ...state,
    config: isSame ? fresh.config : state.config,
    directories: [...state.directories],
    begun: [...state.begun],
    backlog: [...state.backlog],
    latency: { ...state.latency },
    busyUntil: { ...state.busyUntil },
    random: restorePrng(state.random),
    ops: [],
    inbox: [],
  });
}

/** Returns the fastest rate at which a clock has run. */
export const fastestRate = ({ clock }: Pick<SimMember, 'clock'>): number =>
  Math.max(clock.rate, clock.peakRate ?? 1);
