/**
 * The stored run: what it takes to come back to the same instant after a reload, in the second form. All of it is
 * written by this, as records that change together or not at all: whenever the page is about to be told something, what
 * is new since the last time.
 *
 * `form`, `spec` (engine, seed, options), `commands-N` (some at a time), `present`, `checkpoint` (the newest),
 * `standing` (where time stood still), and where there is something to say `branches`, `origin` and `engine` (see
 * {@link StoredRun}).
 */

import { EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { asPlain, decodePlain, encodePlain } from '#base/serializable.ts';
import { branchesFrom, type BranchState } from '#runtime/run/branches.ts';
import type { Records } from '#runtime/workers/environment.ts';
import { sealCheckpoint, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import type {
  Present,
  StoredCheckpoint,
  StoredResult,
  StoredRun,
  TakeOver,
} from '#runtime/run/stored-run.ts';
import { readVersion1 } from '#runtime/run/version-1.ts';
import {
  decodeRunSpec,
  encodeRunSpec,
  validateRunSpec,
  type RunSpec,
  type TimedCommand,
} from '#sim/run/spec.ts';

const FORM = '2';
/** Commands in one record. */
const TOGETHER = 100;
/** Writings that may be under way: over that the next one waits for the oldest. */
const UNDER_WAY_MAX = 8;

/** Mutable; owned by the conductor. */
export class RunStore {
  readonly #records: Records;
  readonly #onRefused: (detail: string) => void;
  #changes = new Map<string, Bytes | undefined>();
  #commands: readonly TimedCommand[] = [];
  /** So many of the commands are stored, in so many records. */
  #stored = 0;
  #parts = 0;
  #underWay: readonly Promise<void>[] = [];
  #isRefused = false;

  /** @param onRefused the browser takes nothing any more: what is stored stays as it was when that began */
  constructor(records: Records, onRefused: (detail: string) => void) {
    this.#records = records;
    this.#onRefused = onRefused;
  }

  /** Whether a reload comes back to what is kept here. */
  get works(): boolean {
    return !this.#isRefused;
  }

  /**
   * Reads what is there. A run in the first form is carried over: what the first release had written goes when it lies
   * here as a whole.
   */
  async load(): Promise<StoredResult> {
    const records = await this.#records.read();
    try {
      if (records.size > 0) {
        const run = readRecords(records);
        this.#commands = run.spec.commands;
        this.#stored = this.#commands.length;
        this.#parts = Math.ceil(this.#stored / TOGETHER);
        return { type: 'run', run };
      }
      const run = readVersion1(await this.#records.readFirstForm());
      if (run === undefined) return { type: 'none' };
      this.put(run);
      await this.save();
      await Promise.all(this.#underWay);
      if (this.works) await this.#records.removeFirstForm();
      return { type: 'run', run };
    } catch (error) {
      if (error instanceof DecodeError || error instanceof SyntaxError)
        return { type: 'broken', detail: error.message };
      throw error;
    }
  }

  /** Begins a new run in the place of whatever is stored. */
  begin(spec: RunSpec): void {
    for (const name of ['checkpoint', 'standing', 'branches', 'origin', 'engine'])
      this.#changes.set(name, undefined);
    this.#changes.set('form', utf8(FORM));
    this.#changes.set('spec', encodeRunSpec({ ...spec, commands: [] }));
    this.commands(spec.commands, true);
    this.present({ now: 0, played: -1, paused: false });
  }

  /** Puts a whole run in the place of whatever is stored. */
  put({ spec, present, checkpoint, newest, origin, branches, takeOver }: StoredRun): void {
    this.begin(spec);
    if (checkpoint !== undefined) this.checkpoint(checkpoint);
    if (newest !== undefined && newest !== checkpoint) this.standing(newest);
    if (origin !== undefined) this.#changes.set('origin', sealCheckpoint(origin));
    if (branches !== undefined) this.branches(branches);
    if (takeOver !== undefined) this.takeOver(takeOver);
    this.present(present);
  }

  /** @param isRewritten the list does not continue that of the last call */
  commands(all: readonly TimedCommand[], isRewritten: boolean): void {
    if (isRewritten) this.#changes.set('standing', undefined);
    if (isRewritten) this.#stored = 0;
    this.#commands = all;
  }

  present(present: Present): void {
    this.#changes.set('present', encodePlain(asPlain(present)));
  }

  branches(state: BranchState): void {
    this.#changes.set('branches', encodePlain(asPlain(state)));
  }

  /** Keeps where time stands still, until the commands branch. */
  standing(kept: StoredCheckpoint): void {
    this.#changes.set('standing', sealCheckpoint(kept));
  }

  checkpoint(kept: StoredCheckpoint): void {
    this.#changes.set('checkpoint', sealCheckpoint(kept));
  }

  /** This engine goes on with a run that another version had played. */
  takeOver({ by, isPastLost, from }: TakeOver): void {
    const w = new Writer(1 << 16).text(by).bool(isPastLost);
    this.#changes.set('engine', (from === undefined ? w : w.bytes(sealCheckpoint(from))).finish());
  }

  /** Hands all that is new to the browser; from then on the end of the tab loses none of it. */
  async save(): Promise<void> {
    if (this.#isRefused) return;
    this.#encodeCommands();
    if (this.#changes.size === 0) return;
    const changes = this.#changes;
    this.#changes = new Map();
    if (this.#underWay.length >= UNDER_WAY_MAX) await this.#underWay[0];
    const writing = this.#records.write(changes).then(
      () => undefined,
      (error: unknown) => this.#refuse(error),
    );
    this.#underWay = [...this.#underWay, writing];
    void writing.then(() => {
      this.#underWay = this.#underWay.filter((each) => each !== writing);
    });
    if (this.#records.endsWithTab === true) await writing;
  }

  #refuse(error: unknown): void {
    if (this.#isRefused) return;
    this.#isRefused = true;
    this.#onRefused(error instanceof Error ? `${error.name}: ${error.message}` : String(error));
  }

  #encodeCommands(): void {
    const all = this.#commands;
    for (let at = this.#stored; at < all.length; at += TOGETHER - (at % TOGETHER)) {
      const part = Math.floor(at / TOGETHER);
      this.#changes.set(
        `commands-${part}`,
        encodePlain(asPlain(all.slice(part * TOGETHER, (part + 1) * TOGETHER))),
      );
    }
    const parts = Math.ceil(all.length / TOGETHER);
    for (let part = parts; part < this.#parts; part++)
      this.#changes.set(`commands-${part}`, undefined);
    this.#stored = all.length;
    this.#parts = parts;
  }
}

/** @throws DecodeError if the run cannot be used */
function readRecords(records: ReadonlyMap<string, Bytes>): StoredRun {
  const read = (name: string): Bytes => records.get(name) ?? EMPTY_BYTES;
  const form = fromUtf8(read('form'));
  if (form !== FORM)
    throw new DecodeError(`a later version of this page stored it, in form ${form}`);
  const decoded = decodeRunSpec(read('spec'));
  if (decoded.type === 'error')
    throw new DecodeError(`the stored run: ${decoded.where} ${decoded.message}`.trim());
  const commands: unknown[] = [];
  for (let part = 0; records.has(`commands-${part}`); part++) {
    const some = decodePlain(read(`commands-${part}`));
    if (Array.isArray(some)) commands.push(...(some as readonly unknown[])); // isArray forgets the items' type
  }
  const checked = validateRunSpec({ ...decoded.spec, commands });
  if (checked.type === 'error')
    throw new DecodeError(`the stored commands: ${checked.where} ${checked.message}`.trim());
  const { spec } = checked;
  const checkpointOf = (name: string): StoredCheckpoint | undefined =>
    records.has(name) ? unsealCheckpoint(read(name), name) : undefined;
  const [origin, stood, takeOver] = [
    checkpointOf('origin'),
    checkpointOf('standing'),
    readTakeOver(records.get('engine')),
  ];
  const checkpoint = checkpointOf('checkpoint') ?? takeOver?.from ?? origin;
  return {
    spec,
    present: decodePlain(read('present')) as unknown as Present, // written by RunStore.present
    checkpoint,
    newest: stood !== undefined && stood.at > (checkpoint?.at ?? -1) ? stood : checkpoint,
    origin,
    branches: records.has('branches')
      ? branchesFrom(decodePlain(read('branches')), spec)
      : undefined,
    takeOver,
  };
}

function readTakeOver(bytes: Bytes | undefined): TakeOver | undefined {
  if (bytes === undefined) return undefined;
  const r = new Reader(bytes);
  return {
    by: r.text(),
    isPastLost: r.bool(),
    from: r.done ? undefined : unsealCheckpoint(r.bytes(), 'engine'),
  };
}
