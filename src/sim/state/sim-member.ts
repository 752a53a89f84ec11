/**
 * A member's place in the world: whether it runs, its clock, its disk's latency, what waits for it. The member itself
 * lives in a host.
 */

import type { CrashPoint } from '#etcd/server/contract/crash-points.ts';
import type {
  DatabaseFacts,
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
import { encodePlain, type Serializable } from '#base/serializable.ts';
import { createPrng, restorePrng, type Prng } from '#base/prng.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import type { DiskOnExit, MemberOp } from '#sim/state/member-host.ts';
import type { RunOptions } from '#sim/run/options.ts';

/**
 * `crashed`: stopped by a failed assertion, its disk or a refused start. `dead`: killed, not started yet, or ended
 * because it was removed.
 */
export type MemberLife = 'up' | 'frozen' | 'dead' | 'crashed';

type SaveTarget = 'wal' | 'backend' | 'snapshot';

/** A clock that ran at `rate` since world time `since`, when it showed `base` (all µs). */
export interface MemberClock {
  readonly since: number;
  readonly base: number;
  readonly rate: number;
  /**
   * By how much the time of day that it tells is off, µs. Ticks, leases and timeouts are of a monotonic clock and do
   * not feel it (`#etcd/server/contract/time-of-day.ts`).
   */
  readonly offset: number;
}

/** What is wrong with a member's disk besides its latency. */
export interface SimMemberDisk {
  readonly full: boolean;
  readonly failFsync: boolean;
  /** Bytes of unflushed writes that the next loss of power leaves; undefined leaves that to chance. */
  readonly tear: number | undefined;
  /** A bit of the log was flipped since the disk was new. */
  readonly isCorrupt: boolean;
}

export const SOUND_DISK: SimMemberDisk = {
  full: false,
  failFsync: false,
  tear: undefined,
  isCorrupt: false,
};

/**
 * What a frozen member keeps for its thaw; beyond it messages are dropped and senders told, as by a full stream buffer
 * of etcd's peers.
 */
export const FROZEN_INBOX_MAX = 4096;

/** What is known of the database in a data directory. */
export interface StoredDatabase extends Pick<StartInfo, 'database' | 'migratedTo'> {
  /** The applied index at which the cluster's version became what it is. */
  readonly versionAt?: number;
}

export interface SimMember {
  readonly actor: number;
  readonly name: string;
  /** What its process was started with last, or will be. */
  config: MemberConfig;
  /** Absolute paths of the data directories on its disk, in the order of their folders. */
  directories: string[];
  /** Those of them that hold a log: a member was begun or restored there, and the disk not wiped since. */
  begun: string[];
  /** By data directory. Absent in older checkpoints. */
  databases?: Readonly<Record<string, StoredDatabase>>;
  /** How often it was started on a restored directory, or with `--force-new-cluster`. Absent in older checkpoints. */
  restores?: number;
  /** The world's count of starts when it was started last; 0 if never. */
  startedAs: number;
  /** The cluster as its process told it last. */
  cluster: RemoteCluster | undefined;
  life: MemberLife;
  /** Why it crashed or stopped by itself. */
  crash: string | undefined;
  /** What kind of end that was. */
  ended: Exclude<Halt['type'], 'terminated'> | undefined;
  /** Its process ended by itself and its host has not been told yet what becomes of the disk. */
  fate: DiskOnExit | undefined;
  /** Where its process is to die. */
  armed: { readonly point: CrashPoint; readonly powerLoss: boolean } | undefined;
  disk: SimMemberDisk;
  incarnation: number;
  /** Number of its next trace event. */
  nextEvent: number;
  /** How it was started last. */
  info: StartInfo | undefined;
  status: MemberStatus | undefined;
  /** World time (µs) at which it was told last how far its peers are. Absent in older checkpoints. */
  probedAt?: number | undefined;
  /** World time (µs) at which it is stepped without an item. */
  wakeAt: number | undefined;
  clock: MemberClock;
  latency: Record<SaveTarget, LatencyRange>;
  /**
   * World time (µs) at which the last operation on a target is done; operations on one target do not overtake each
   * other.
   */
  busyUntil: Record<SaveTarget, number>;
  /** Stream `disk/<name>`. */
  readonly random: Prng;
  /** What came while it was frozen, in order. */
  backlog: SimEvent[];
  /** Work of the instant that is being collected. */
  ops: MemberOp[];
  inbox: InboxItem[];
}

/**
 * A slot whose fields lie in one order in memory, created or restored: compiled code that meets another order is thrown
 * away.
 */
const slotFrom = (from: SimMember): SimMember => ({
  actor: from.actor,
  name: from.name,
  config: from.config,
  directories: from.directories,
  begun: from.begun,
  databases: from.databases ?? {},
  restores: from.restores ?? 0,
  startedAs: from.startedAs,
  cluster: from.cluster,
  life: from.life,
  crash: from.crash,
  ended: from.ended,
  fate: from.fate,
  armed: from.armed,
  disk: from.disk,
  incarnation: from.incarnation,
  nextEvent: from.nextEvent,
  info: from.info,
  status: from.status,
  probedAt: from.probedAt,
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
  return slotFrom({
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
    disk: SOUND_DISK,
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

/** What its disk and its later processes draw comes from another seed. */
export function reseedSimMember(slot: SimMember, seed: number): void {
  slot.random.load(createPrng(seed, `disk/${slot.name}`).save());
  slot.config = { ...slot.config, seed };
}

/** The data directory that its process was started on last, or will be. */
export function directoryOf({ config }: SimMember): string {
  let known = DIRECTORIES.get(config);
  if (known === undefined) DIRECTORIES.set(config, (known = resolvePath(config.dataDir, HOME)));
  return known;
}

/** Asked for with every delivery: resolving a path anew cost a twentieth of an idle cluster's time. */
const DIRECTORIES = new WeakMap<MemberConfig, string>();

/** Whether a member was begun there. */
export const isBegun = (slot: SimMember): boolean => slot.begun.includes(directoryOf(slot));

/** Started again, it reads its disk and goes on: that is there and sound, and it was not removed. */
export const canComeBack = (slot: SimMember): boolean =>
  isBegun(slot) &&
  !slot.disk.isCorrupt &&
  !slot.disk.full &&
  !slot.disk.failFsync &&
  slot.ended !== 'removed';

/** Its process has begun or taken up its data directory. */
export function noteBegun(slot: SimMember): void {
  if (!isBegun(slot)) slot.begun.push(directoryOf(slot));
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

/** Its process tells of its database. While it applies its log again, it knows less than the one before it. */
export function noteDatabase(slot: SimMember, database: DatabaseFacts): void {
  const { database: before, versionAt = 0 } = databaseIn(slot);
  if (database.applied >= (before?.applied ?? 0))
    setDatabase(slot, {
      database,
      versionAt: database.version === before?.version ? versionAt : database.applied,
    });
}

/** What the member's clock shows at a world time. */
export function memberTime(slot: { readonly clock: MemberClock }, at: number): SimTime {
  const { since, base, rate } = slot.clock;
  return simTime(rate === 1 ? base + (at - since) : base + Math.floor((at - since) * rate));
}

/** For a step of the member; nothing for a clock that tells the right time. */
export const wallOffset = ({ clock: { offset } }: SimMember): { readonly wallOffset?: number } =>
  offset === 0 ? {} : { wallOffset: offset };

/** The first world time (µs, not rounded to the grid) at which the member's clock shows `time`. */
export function worldTime(slot: { readonly clock: MemberClock }, time: number): number {
  const { since, base, rate } = slot.clock;
  return rate === 1 ? since + (time - base) : since + Math.ceil((time - base) / rate);
}

const plainConfig = (config: MemberConfig): Bytes => encodePlain(config as unknown as Serializable); // plain data; interfaces have no index signature

export type SimMemberState = Omit<SimMember, 'random' | 'ops' | 'inbox'> & {
  readonly random: readonly [number, number, number, number];
};

/** Between instants a slot has no work. */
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

/** @param fresh the slot as the run begins with it: the same configuration is the same object, of the same shape */
export function restoreSimMember(state: SimMemberState, fresh: SimMember | undefined): SimMember {
  const isSame =
    fresh !== undefined && equalBytes(plainConfig(fresh.config), plainConfig(state.config));
  return slotFrom({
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
