/**
 * Persists a run so that a reload returns to the same point in time. Pending changes are written
 * atomically before each UI update.
 *
 * Records (see {@link StoredRun}):
 * - `form`: the format version
 * - `spec`: engine, seed and options
 * - `commands-N`: batches of commands
 * - `present`: the playback position
 * - `checkpoint`: the latest checkpoint
 * - `standing`: a checkpoint at the paused position
 * - `branches`, `origin`, `engine`: only when needed
 * - `settings`: the breakpoints and the viewed moment
 * - `summary`: whether the run has work or real keys, and the rest of its row (own-summary.ts)
 * - `packed-NAME`, `pack-N`: a checkpoint that is too large for one record (packed-checkpoints.ts)
 * - `turn-N`: empty and unused, in runs that an earlier release has written
 * - `owner-N`: the tabs that have had the run (ownership.ts)
 *
 * Invariants:
 * - At each `save`, the records describe a state that the run was in. In particular, `checkpoint`
 *   is not later than `present`.
 * - A write holds only the changes since the previous one, so it commits only if that one did. The
 *   storage therefore always holds the records as they were at some `save`.
 * - The commands only grow, unless the caller says that they were rewritten.
 */

import { assert } from '#base/assert.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { DecodeError, Writer } from '#base/codec.ts';
import { asSerializable, encodePlain } from '#base/serializable.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import { isPlainBookmark, type BranchState } from '#runtime/run/branches.ts';
import type { RecordChanges, RecordStorage } from '#runtime/workers/environment.ts';
import { sealCheckpoint } from '#runtime/run/checksummed.ts';
import type {
  StoredPosition,
  StoredCheckpoint,
  StoredResult,
  StoredRun,
  EngineHandover,
  RunSettings,
} from '#runtime/run/stored-run.ts';
import { OWNER_PREFIX } from '#runtime/run/ownership.ts';
import { PackedCheckpoints } from '#runtime/run/packed-checkpoints.ts';
import {
  commandParts,
  COMMANDS_PER_RECORD,
  FORMAT_VERSION,
  formatOf,
  readRecords,
  SLIDES_FORMAT_VERSION,
  UNPACKED_FORMAT_VERSION,
} from '#runtime/run/read-records.ts';
import { checkpointSize } from '#sim/simulator/checkpoint.ts';
import { readVersion1 } from '#runtime/run/version-1.ts';
import { WriteChain } from '#runtime/run/write-chain.ts';
import { encodeRunSpec, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';

/** Mutable. Owned by the controller. */
export class RunStore {
  readonly #records: RecordStorage;
  readonly #writes: WriteChain;
  #changes = new Map<string, Bytes | undefined>();
  #packed = new PackedCheckpoints();
  #commands: readonly TimedCommand[] = [];
  /** Number of stored commands, and of the records that hold them. */
  #stored = 0;
  #parts = 0;
  /** Time of the last step in `checkpoint`, and in `present`. */
  #checkpointAt = -1;
  #played = -1;
  /** The size of each stored record. */
  readonly #sizes = new Map<string, number>();
  #bytes = 0;
  #format = FORMAT_VERSION;

  /**
   * @param onRefused called when the browser rejects a write. The stored run stays as it was before
   * that write.
   */
  constructor(records: RecordStorage, onRefused: (error: unknown) => void) {
    this.#records = records;
    this.#writes = new WriteChain(records, onRefused);
  }

  /** Whether storage still works, so that the run survives a reload. */
  get works(): boolean {
    return !this.#writes.isBroken;
  }

  /** The size of the stored run as of the last save. */
  get bytes(): number {
    return this.#bytes;
  }

  #measure(changes: RecordChanges): void {
    for (const [name, record] of changes) {
      const size = record?.length ?? 0;
      this.#bytes += size - (this.#sizes.get(name) ?? 0);
      if (size === 0) this.#sizes.delete(name);
      else this.#sizes.set(name, size);
    }
  }

  /**
   * Loads the stored run. A format 1 run is migrated, and its old files are deleted only after the
   * migration is fully written.
   */
  async load(): Promise<StoredResult> {
    const records = await this.#records.read();
    this.#measure(records);
    this.#packed = new PackedCheckpoints(records.keys());
    try {
      if ([...records.keys()].some((name) => !name.startsWith(OWNER_PREFIX))) {
        // An earlier release leaves the packed checkpoints behind when it replaces a run.
        if (formatOf(records) === UNPACKED_FORMAT_VERSION) this.#packed.clear(this.#changes);
        const run = readRecords(records, this.#packed);
        if (formatOf(records) === SLIDES_FORMAT_VERSION) this.#format = SLIDES_FORMAT_VERSION;
        this.#commands = run.spec.commands;
        this.#stored = this.#commands.length;
        this.#parts = commandParts(records);
        this.#checkpointAt = run.checkpoint?.at ?? -1;
        this.#played = run.present.played;
        if (run.isRepaired) this.#replaceDamaged(run);
        return { type: 'run', run };
      }
      const run = readVersion1(await this.#records.readLegacyFiles());
      if (run === undefined) return { type: 'none' };
      this.put(run);
      await this.save();
      await this.settled();
      if (this.works) await this.#records.removeLegacyFiles();
      return { type: 'run', run };
    } catch (error) {
      if (error instanceof DecodeError || error instanceof SyntaxError)
        return { type: 'broken', detail: error.message };
      throw error;
    }
  }

  /** Makes the next save write a repaired run as it was read. */
  #replaceDamaged(run: StoredRun): void {
    this.put(run);
    if (run.settings !== undefined) this.settings(run.settings);
  }

  /** Replaces the stored run with a new one. */
  begin(spec: RunSpec): void {
    for (const name of ['branches', 'origin', 'engine', 'settings', 'commands-0'])
      this.#changes.set(name, undefined);
    for (const name of ['checkpoint', 'standing']) this.#delete(name);
    this.#checkpointAt = -1;
    this.#setFormat(FORMAT_VERSION);
    this.#changes.set('spec', encodeRunSpec({ ...spec, commands: [] }));
    this.commands(spec.commands, true);
    this.present({ now: 0, played: -1, paused: false });
  }

  /** Replaces the stored run with an existing one. */
  put({ spec, present, checkpoint, newest, origin, branches, takeOver }: StoredRun): void {
    this.begin(spec);
    if (checkpoint !== undefined) this.checkpoint(checkpoint);
    if (newest !== undefined && newest !== checkpoint) this.standing(newest);
    if (origin !== undefined) this.#changes.set('origin', sealCheckpoint(origin));
    if (branches !== undefined) this.branches(branches);
    if (takeOver !== undefined) this.takeOver(takeOver);
    this.present(present);
  }

  /** @param isRewritten true if the list does not extend the one from the previous call */
  commands(all: readonly TimedCommand[], isRewritten: boolean): void {
    if (isRewritten) this.#delete('standing');
    if (isRewritten) this.#stored = 0;
    assert(all.length >= this.#stored, () => `${this.#stored} commands shrank to ${all.length}`);
    this.#commands = all;
  }

  present(present: StoredPosition): void {
    this.#played = present.played;
    this.#changes.set('present', encodePlain(present));
  }

  branches(state: BranchState): void {
    this.#changes.set('branches', encodePlain(state));
    if (state.bookmarks?.every(isPlainBookmark) === false) this.#setFormat(SLIDES_FORMAT_VERSION);
  }

  #setFormat(format: string): void {
    this.#format = format;
    this.#changes.set('form', utf8(format));
  }

  settings(settings: RunSettings): void {
    this.#changes.set('settings', encodePlain(asSerializable(settings)));
  }

  summary(record: Bytes): void {
    this.#changes.set('summary', record);
  }

  /** Stores a checkpoint at the paused position. It is dropped when the commands branch. */
  standing(kept: StoredCheckpoint): void {
    this.#putCheckpoint('standing', kept);
  }

  checkpoint(kept: StoredCheckpoint): void {
    this.#checkpointAt = kept.at;
    this.#putCheckpoint('checkpoint', kept);
  }

  #putCheckpoint(name: string, kept: StoredCheckpoint): void {
    // An older page must refuse the run rather than misread this checkpoint and overwrite it.
    this.#setFormat(this.#format);
    if (checkpointSize(kept.checkpoint) <= THRESHOLDS.wholeCheckpointBytesMax) {
      this.#packed.delete(name, this.#changes);
      this.#changes.set(name, sealCheckpoint(kept));
      return;
    }
    this.#changes.set(name, undefined);
    this.#packed.write(name, kept, this.#changes);
  }

  #delete(name: string): void {
    this.#changes.set(name, undefined);
    this.#packed.delete(name, this.#changes);
  }

  /** Records that this engine version continues a run from another version. */
  takeOver({ by, isPastLost, from }: EngineHandover): void {
    const w = new Writer(1 << 16).text(by).bool(isPastLost);
    this.#changes.set('engine', (from === undefined ? w : w.bytes(sealCheckpoint(from))).finish());
  }

  /**
   * Hands all pending changes to the browser. Once this resolves, closing the tab does not lose
   * them.
   */
  async save(): Promise<void> {
    if (!this.works) return;
    assert(
      this.#checkpointAt <= this.#played,
      () => `the checkpoint at ${this.#checkpointAt} is after the position ${this.#played}`,
    );
    this.#encodeCommands();
    if (this.#changes.size === 0) return;
    const changes = this.#changes;
    this.#changes = new Map();
    this.#measure(changes);
    await this.#writes.write(changes);
  }

  /** Resolves when all writes so far have ended. */
  settled(): Promise<void> {
    return this.#writes.settled();
  }

  #encodeCommands(): void {
    const all = this.#commands;
    for (
      let at = this.#stored;
      at < all.length;
      at += COMMANDS_PER_RECORD - (at % COMMANDS_PER_RECORD)
    ) {
      const part = Math.floor(at / COMMANDS_PER_RECORD);
      this.#changes.set(
        `commands-${part}`,
        encodePlain(
          asSerializable(all.slice(part * COMMANDS_PER_RECORD, (part + 1) * COMMANDS_PER_RECORD)),
        ),
      );
    }
    const parts = Math.ceil(all.length / COMMANDS_PER_RECORD);
    for (let part = parts; part < this.#parts; part++)
      this.#changes.set(`commands-${part}`, undefined);
    // Reading stops at a missing record. A run that was replaced unread may have left more.
    if (parts > this.#parts) this.#changes.set(`commands-${parts}`, undefined);
    this.#stored = all.length;
    this.#parts = parts;
  }
}

/** Returns whether a run has been written to these records, without reading it. */
export const holdsRun = async (records: RecordStorage): Promise<boolean> =>
  (await records.read('form')).size > 0;
