/**
 * A process between its launch and Raft's first step. With a large store, it loads its files and
 * replays its log in slices. Meanwhile it ignores its peers and keeps its clients waiting, like an
 * etcd whose ports are open but not served yet.
 */

import { simTime, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { decodeAs, type PlainEncoder } from '#base/serializable.ts';
import { SLICE_MICROS } from '#base/thresholds.ts';
import type { InboxItem, MemberConfig, StartInfo, StepInput } from '#etcd/server/contract/step.ts';
import { restoreServerState, saveServerState } from '#etcd/server/member/checkpoint.ts';
import { checkCommandLine } from '#etcd/server/start/checks.ts';
import { loadDataDir, type LoadedDataDir } from '#etcd/server/start/data-directory.ts';
import { isReplayLong, replaySlice, type ReplayProgress } from '#etcd/server/start/replay.ts';
import { announceStart, restartTicks, startServerState } from '#etcd/server/start/start.ts';
import { Outbox } from '#etcd/server/state/outbox.ts';
import { PacedWork } from '#etcd/server/state/paced-work.ts';
import { holdItem, type ServerState } from '#etcd/server/state/server-state.ts';
import type { Disk } from '#etcd/wal/disk.ts';

/** Starts the checkpoint of a starting member, in place of a running one's format version. */
const STARTING = 0;

export const isStartupCheckpoint = (bytes: Bytes): boolean => bytes[0] === STARTING;

interface Saved {
  /** The simulator keeps the configuration of the next start, which can differ. */
  readonly config: MemberConfig;
  readonly held: readonly InboxItem[];
  readonly sliceAt: SimTime;
  readonly nextEvent: number;
  /** The progress of loading. Once that has ended, the server's state follows instead. */
  readonly slices: number;
  readonly replay: ReplayProgress;
}

/** Mutable and owned by the member. */
export class Startup {
  config: MemberConfig;
  readonly out: Outbox;
  /** Undefined until the files are loaded. */
  server: ServerState | undefined;
  /** The input to handle once the member runs. */
  readonly held: InboxItem[] = [];
  sliceAt: SimTime;
  readonly #info: StartInfo;
  readonly #disk: Disk;
  #loading: PacedWork<LoadedDataDir> | undefined;
  #slices = 0;
  #replay: ReplayProgress = { prepared: 0 };
  #rewrites: number;

  constructor(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
    out = new Outbox(info.actor, info.nextEvent, info.now),
  ) {
    this.config = config;
    this.out = out;
    this.sliceAt = simTime(info.now + SLICE_MICROS);
    this.#info = info;
    this.#disk = disk;
    this.#rewrites = disk.rewrites;
    out.cause = info.cause;
  }

  /**
   * Does the part of the work that takes no time.
   * @returns the server, if it is ready to run
   * @throws StartError
   */
  begin(): ServerState | undefined {
    this.out.wallOffset = this.#info.wallOffset ?? 0;
    checkCommandLine(this.config);
    announceStart(this.config, this.#info, this.#disk, this.out);
    this.#load();
    return this.server === undefined || isReplayLong(this.server) ? undefined : this.server;
  }

  /**
   * Holds a step's input, and runs a slice if one is due.
   * @returns the server, if it is ready to run
   * @throws StartError
   */
  step({ now, items }: StepInput): ServerState | undefined {
    for (const item of items) {
      if ('id' in item) holdItem(this, item);
      else if (item.type !== 'wake' && item.type !== 'peer') this.held.push(item);
    }
    if (now < this.sliceAt) return undefined;
    this.sliceAt = simTime(now + SLICE_MICROS);
    if (this.server === undefined) {
      this.#noticeDamage();
      this.#slices++;
      this.#load();
    } else if (replaySlice(this.server, this.#replay)) {
      restartTicks(this.server);
      return this.server;
    }
    return undefined;
  }

  #load(): void {
    const { config, out } = this;
    this.#loading?.runSlice();
    const { result } = (this.#loading ??= new PacedWork(
      loadDataDir(config, this.#disk),
      this.#slices,
    ));
    if (result === undefined) return;
    this.#loading = undefined;
    this.server = startServerState(config, this.#info, this.#disk, result, out);
  }

  /** Starts over if a file has changed, because a restored member would read the changed one. */
  #noticeDamage(): void {
    if (this.server !== undefined || this.#rewrites === this.#disk.rewrites) return;
    this.#rewrites = this.#disk.rewrites;
    this.#loading = undefined;
    this.#slices = 0;
  }

  save(encode: PlainEncoder, blocks?: Bytes[]): Bytes {
    this.#noticeDamage();
    const { config, held, sliceAt, out, server } = this;
    const saved: Saved = {
      config,
      held,
      sliceAt,
      nextEvent: out.nextEvent,
      slices: this.#slices,
      replay: this.#replay,
    };
    const w = new Writer().u8(STARTING).bytes(encode(saved));
    if (server !== undefined) w.bytes(saveServerState(server, encode, blocks));
    return w.finish();
  }

  /** @throws DecodeError */
  static restore(info: StartInfo, disk: Disk, bytes: Bytes, blocks?: readonly Bytes[]): Startup {
    const r = new Reader(bytes.subarray(1));
    const { config, held, sliceAt, nextEvent, slices, replay } = decodeAs<Saved>(r.bytes());
    const server = r.done ? undefined : restoreServerState(config, info, disk, r.bytes(), blocks);
    const startup = new Startup(
      config,
      info,
      disk,
      server?.out ?? new Outbox(info.actor, nextEvent, info.now),
    );
    startup.server = server;
    for (const item of held) startup.held.push(item);
    startup.sliceAt = sliceAt;
    startup.#slices = slices;
    startup.#replay = replay;
    return startup;
  }
}
