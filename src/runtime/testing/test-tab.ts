/**
 * In-memory controller environment for tests, with a manual wall clock, same-thread workers and
 * storage that survives a simulated reload.
 */

import type {
  WorkerEnvironment,
  LockedRecords,
  RecordChanges,
  RecordStorage,
  RunStorage,
} from '#runtime/workers/environment.ts';
import type { WorkerPort } from '#runtime/workers/node-client.ts';
import { decodeRequest, encodeReply } from '#runtime/workers/node-message.ts';
import { NodeRuntime } from '#runtime/workers/node-runtime.ts';
import type { Bytes } from '#base/bytes.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { SLICE_MILLIS } from '#runtime/playback/playback.ts';
import { SerialQueue } from '#runtime/playback/serial-queue.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

/** One fake database. */
export class FakeRecords implements RecordStorage {
  records: Map<string, Bytes>;
  /** Files in storage format 1, from the first release. */
  firstForm: Map<string, Bytes>;
  /** Called after each write. */
  onWrite: (() => void) | undefined;
  /** Number of writes so far. */
  writes = 0;
  /** The value of {@link writes} at the one write that the browser refuses. */
  refusedWrite: number | undefined;
  /** Set to refuse every write with this error. */
  refusal: Error | undefined;
  /** How often the database has been deleted, which closes all connections to it. */
  deletions = 0;

  constructor(
    records: ReadonlyMap<string, Bytes> = new Map(),
    firstForm: ReadonlyMap<string, Bytes> = new Map(),
  ) {
    this.records = new Map(records);
    this.firstForm = new Map(firstForm);
  }

  async read(prefix = ''): Promise<ReadonlyMap<string, Bytes>> {
    return new Map([...this.records].filter(([name]) => name.startsWith(prefix)));
  }

  async write(changes: RecordChanges, absent: readonly string[] = []): Promise<void> {
    const isRefused = this.writes++ === this.refusedWrite;
    if (this.refusal !== undefined) throw this.refusal;
    if (isRefused) throw new Error('no room');
    if (absent.some((name) => this.records.has(name)))
      throw new DOMException('the record already exists', 'ConstraintError');
    for (const [name, bytes] of changes) {
      if (bytes === undefined) this.records.delete(name);
      else this.records.set(name, bytes);
    }
    this.onWrite?.();
  }

  async readLegacyFiles(): Promise<ReadonlyMap<string, Bytes>> {
    return this.firstForm;
  }

  async removeLegacyFiles(): Promise<void> {
    this.firstForm = new Map();
    this.onWrite?.();
  }
}

/** Fake browser storage, which outlives a test's tabs. Its own records are the first run's. */
export class FakeStorage extends FakeRecords {
  list = new FakeRecords();
  readonly runs = new Map<string, FakeRecords>([[FIRST_RUN, this]]);
  /** The tab that has each run. */
  readonly locks = new Map<string, TestTab>();
  /** Without Web Locks, the runs of a {@link frozen} tab seem to be free. */
  hasLocks = true;
  readonly frozen = new Set<TestTab>();
  /** Serves as the date, and for the IDs of runs. */
  counter = 0;
  /** Added to the date, in ms. */
  clockError = 0;
  /** Keeps the IDs of several browsers apart. */
  idPrefix = '';
  readonly #exclusive = new SerialQueue();

  /** Returns the storage that a new tab would see if all tabs closed now. */
  copy(): FakeStorage {
    const copy = new FakeStorage(this.records, this.firstForm);
    copy.list = new FakeRecords(this.list.records);
    copy.counter = this.counter;
    for (const [id, run] of this.runs)
      if (id !== FIRST_RUN) copy.runs.set(id, new FakeRecords(run.records));
    return copy;
  }

  /** @param refuses the error that the browser reports instead of opening anything */
  accessFor(tab: TestTab, refuses: string | undefined): RunStorage {
    const refuse = refuses === undefined ? undefined : () => Promise.reject(new Error(refuses));
    const recordsOf = (id: string, close: () => void): LockedRecords => {
      const run = this.runs.get(id) ?? new FakeRecords();
      this.runs.set(id, run);
      const { deletions } = run;
      const closed = () => Promise.reject(new DOMException('closed', 'InvalidStateError'));
      return {
        read: (prefix) => (run.deletions > deletions ? closed() : run.read(prefix)),
        write: (changes, absent) =>
          run.deletions > deletions ? closed() : run.write(changes, absent),
        readLegacyFiles: () => run.readLegacyFiles(),
        removeLegacyFiles: () => run.removeLegacyFiles(),
        close,
        remove: async () => {
          run.deletions++;
          run.records.clear();
          run.firstForm.clear();
          close();
        },
      };
    };
    const isOpen = (id: string): boolean => {
      const holder = this.locks.get(id);
      return holder !== undefined && (this.hasLocks || holder === tab || !this.frozen.has(holder));
    };
    const openRun: RunStorage['openRun'] = async (id) => {
      if (isOpen(id)) return undefined;
      this.locks.set(id, tab);
      return recordsOf(id, () => {
        if (this.locks.get(id) === tab) this.locks.delete(id);
      });
    };
    return {
      openList: refuse ?? (async () => this.list),
      openRun: refuse ?? openRun,
      peekRun: refuse ?? (async (id) => recordsOf(id, () => undefined)),
      exclusively: (task) =>
        new Promise((resolve, reject) => {
          void this.#exclusive.take(() => Promise.race([task().then(resolve, reject), tab.closed]));
        }),
      openRuns: async () => new Set([...this.locks.keys()].filter(isOpen)),
    };
  }
}

/** A fake worker that runs in this thread. */
export class ThreadWorker implements WorkerPort {
  readonly #runtime = new NodeRuntime(ETCD_KIND);
  #listener: (bytes: Uint8Array) => void = () => undefined;
  #onError: (message: string) => void = () => undefined;
  isEnded = false;
  /** If true, the worker accepts requests but never responds. */
  isMute = false;

  post(bytes: Uint8Array<ArrayBuffer>): void {
    const { number, request } = decodeRequest(bytes);
    queueMicrotask(() => {
      if (this.isEnded) return;
      const reply = encodeReply(number, this.#runtime.handle(request));
      if (!this.isMute) this.#listener(reply);
    });
  }

  onMessage(listener: (bytes: Uint8Array) => void): void {
    this.#listener = listener;
  }

  onError(listener: (message: string) => void): void {
    this.#onError = listener;
  }

  /** Simulates a worker crash. */
  fail(message: string): void {
    this.#onError(message);
  }

  terminate(): void {
    this.isEnded = true;
  }
}

/** Waits one event loop turn so that pending promises settle. */
function turnOfLoop(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(0);
  });
}

interface Timer {
  readonly at: number;
  readonly run: () => void;
}

/** Timers of at least this many wall ms are watchdogs and never fire in tests. */
const WATCHDOG_MILLIS = 1000;

export interface TabOptions {
  /** Error that the browser reports instead of opening storage. */
  readonly refuses?: string;
  /** How far the clock advances on each read. At the fastest speed, nothing else advances it. */
  readonly readingMicros?: number;
  /** Wall ms between the play loop's slices, which are longer on a slow machine. */
  readonly sliceMillis?: number;
}

/** A simulated browser tab. Mutable. */
export class TestTab {
  readonly environment: WorkerEnvironment;
  readonly workers: ThreadWorker[] = [];
  readonly #storage: FakeStorage;
  readonly #timers: Timer[] = [];
  #wall = 0;
  #closed = false;
  #onClosed = (): void => undefined;
  readonly closed = new Promise<void>((resolve) => (this.#onClosed = resolve));

  constructor(storage: FakeStorage, options: TabOptions = {}) {
    const { refuses, readingMicros = 0, sliceMillis = SLICE_MILLIS } = options;
    this.#storage = storage;
    this.environment = {
      now: () => (this.#wall += readingMicros),
      after: (millis, run) => {
        if (millis >= WATCHDOG_MILLIS) return () => undefined;
        const wait = millis === SLICE_MILLIS ? sliceMillis : millis;
        const timer: Timer = { at: this.#wall + wait * 1000, run };
        this.#timers.push(timer);
        return () => this.#timers.splice(this.#timers.indexOf(timer), 1);
      },
      spawn: () => {
        const worker = new ThreadWorker();
        this.workers.push(worker);
        return worker;
      },
      programs: PROGRAMS,
      shell: () => SHELL,
      loadCommands: () => Promise.resolve(),
      memberKind: ETCD_KIND,
      date: () => ++storage.counter + storage.clockError,
      storageOf: () => storage.accessFor(this, refuses),
      newRunId: () => storage.idPrefix + String(++storage.counter),
      newSeed: () => 7,
    };
  }

  /** Wall time in µs. */
  get wall(): number {
    return this.#wall;
  }

  /**
   * Fires timers one at a time until `holds` returns true or `micros` have passed.
   * @returns whether the condition holds
   */
  async passUntil(holds: () => boolean, micros: number): Promise<boolean> {
    const end = this.#wall + micros;
    while (!this.#closed && !holds() && this.#wall < end) {
      const timer = this.#timers.shift();
      if (timer === undefined) {
        await turnOfLoop();
        continue;
      }
      this.#wall = Math.max(this.#wall + 1, timer.at);
      timer.run();
      await turnOfLoop();
    }
    return holds();
  }

  /** Advances wall time by exactly `micros`, firing each timer at its due time. */
  async passExactly(micros: number): Promise<void> {
    const end = this.#wall + micros;
    await turnOfLoop();
    await this.passUntil(
      () => (this.#timers.sort((a, b) => a.at - b.at)[0]?.at ?? Infinity) > end,
      micros,
    );
    this.#wall = Math.max(this.#wall, end);
  }

  /** Closes the tab abruptly. */
  close(): void {
    this.#closed = true;
    this.#onClosed();
    for (const [id, tab] of this.#storage.locks) if (tab === this) this.#storage.locks.delete(id);
    for (const worker of this.workers) worker.terminate();
  }
}
