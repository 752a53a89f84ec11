/**
 * Selects the tab's run (linked, stored or new) and manages its persistence. Stored data is never
 * replaced unless the user asks. A run opened from a link, or started because the stored one was
 * unreadable, stays in memory, as does any new cluster created after it.
 */

import type { RunOptionsInput } from '#terminal/sim-command.ts';
import type { WorkerEnvironment, OpenStorageResult } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { toStoredRun, type ReplacedRun } from '#runtime/controller/earlier-runs.ts';
import { moveTo, openNewRun, reopenRun, type OpenSetup } from '#runtime/controller/open-run.ts';
import { sharedToStoredRun } from '#runtime/share/shared-state.ts';
import { RunStore } from '#runtime/run/store.ts';
import type { StoredResult, StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/export-run.ts';
import type { SharedRunResult } from '#runtime/share/parse-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { PAPER_CLUSTER, type BootOptions, type Notice } from '#protocol/controller.ts';

/** Run callbacks, other than those for storage. */
export type RunEvents = Pick<
  OpenSetup,
  | 'onNewRun'
  | 'onBreak'
  | 'onRefused'
  | 'onAssertion'
  | 'onBranched'
  | 'onAction'
  | 'onMidStep'
  | 'head'
>;

/** Callback invoked just before a shared run starts. */
export interface SharedRunEvents {
  readonly onSharedRun: (given: RunExport) => void;
}

/** Parses a link. The parser is loaded lazily because most users arrive without one. */
async function readLink(fragment: string): Promise<SharedRunResult | undefined> {
  const { decodeLink, parseSharedRun } = await import('#runtime/share/parse-run.ts');
  return fragment.startsWith('{') ? parseSharedRun(fragment) : decodeLink(fragment);
}

/** Returns a stored run as this engine version continues it. */
const withHandover = (stored: StoredRun, takeOver: StoredRun['takeOver']): StoredRun =>
  takeOver === undefined ? stored : { ...stored, checkpoint: takeOver.from, takeOver };

/** Mutable; owned by the session and called from its queue. */
export class RunManager {
  readonly #environment: WorkerEnvironment;
  readonly #events: RunEvents;
  readonly #notify: (notice: Notice) => void;
  readonly #travel: TimeTravel;
  readonly #onSharedRun: SharedRunEvents['onSharedRun'];
  #scope = '';
  /** Undefined if seeds are random. */
  #nextSeed: number | undefined;
  #storage: OpenStorageResult = { type: 'refused', detail: '' };
  #store: RunStore | undefined;
  /** Whether storage holds a different run, which must not be replaced unless the user asks. */
  #guarded = false;
  #isDeferred = false;
  /** First checkpoint of a run that cannot be replayed from the start (stored-run.ts). */
  #origin: StoredRun['origin'];

  constructor(
    environment: WorkerEnvironment,
    travel: TimeTravel,
    events: RunEvents & SharedRunEvents,
    notify: (notice: Notice) => void,
  ) {
    this.#onSharedRun = events.onSharedRun;
    this.#travel = travel;
    this.#environment = environment;
    this.#events = events;
    this.#notify = notify;
  }

  get storage(): OpenStorageResult {
    return this.#storage;
  }

  /**
   * Whether the current run started from non-empty disks, so that its commands alone cannot
   * reproduce it.
   */
  get isFromDisks(): boolean {
    return this.#origin !== undefined;
  }

  get isGuarded(): boolean {
    return this.#guarded;
  }

  /** Whether the tab started with a lesson, and a placeholder stands in for the stored run. */
  get isDeferred(): boolean {
    return this.#isDeferred;
  }

  #resetHistory(): void {
    this.#travel.begin({ branches: undefined, checkpoint: undefined, origin: undefined });
    this.#origin = undefined;
  }

  /** Returns the run's store, or undefined if it is not persisted. */
  storeOf(run: LiveRun): RunStore | undefined {
    return run.isKept ? this.#store : undefined;
  }

  /** Opens the tab's storage and the initial run. */
  async open({
    scope,
    fragment,
    forgets = false,
    preset,
    expectsLesson = false,
    firstSeed,
  }: BootOptions): Promise<LiveRun> {
    this.#scope = scope;
    this.#nextSeed = firstSeed;
    this.#isDeferred = expectsLesson && !forgets && fragment === '' && preset === undefined;
    if (this.#isDeferred) return this.begin({});
    if (!forgets) await this.#openStorage();
    const linked = fragment === '' ? undefined : await readLink(fragment);
    if (linked?.type === 'ok') {
      await this.#environment.loadCommands();
      return this.openShared(linked.run);
    }
    if (linked?.type === 'error')
      this.#notify({ type: 'bad-link', detail: `${linked.where} ${linked.message}`.trim() });
    if (preset === undefined) return this.openStored();
    const { seed, options } = optionsFromInput({
      seed: this.#newSeed(),
      ...PAPER_CLUSTER,
    });
    return this.openShared({ spec: newRunSpec(seed, options), head: undefined, view: {} });
  }

  /** Starts a shared run, in memory only. */
  async openShared(given: RunExport): Promise<LiveRun> {
    this.#guarded = true;
    const whole = given.spec.engine === ENGINE_VERSION ? undefined : await this.#openWhole(given);
    if (whole !== undefined) return whole;
    this.#resetHistory();
    if (given.head !== undefined) this.#travel.whole.reaches(given.head.at);
    this.#annotate(given);
    const made = given.spec.engine;
    if (made !== ENGINE_VERSION)
      this.#notify({ type: 'other-engine', made, present: ENGINE_VERSION });
    this.#onSharedRun(given);
    return openNewRun(this.#setup(), given.spec, undefined);
  }

  /**
   * Continues a shared run from a different engine version using its embedded state. Returns
   * undefined if it has no usable state.
   */
  async #openWhole(given: RunExport): Promise<LiveRun | undefined> {
    const stored = sharedToStoredRun(given);
    const opened = stored && (await reopenRun(this.#setup(), stored, undefined));
    if (stored === undefined || opened?.type !== 'open') return undefined;
    const { run, takeOver } = opened;
    this.#restoreEarlierRun({ ...stored, checkpoint: takeOver?.from, takeOver });
    this.#annotate(given);
    this.#notify({
      type: 'other-engine',
      made: given.spec.engine,
      present: ENGINE_VERSION,
      isWhole: true,
    });
    this.#onSharedRun({ ...given, head: undefined });
    return run;
  }

  /** Gives the current branch the bookmarks and actions of a shared run. */
  #annotate({ bookmarks = [], actions }: RunExport): void {
    const { branches } = this.#travel;
    for (const { at, name } of bookmarks) branches.bookmark(at, name);
    if (actions !== undefined) branches.actions = actions;
  }

  async #openStorage(): Promise<void> {
    const storage = await this.#environment.openStorage(this.#scope);
    this.#storage = storage;
    const onRefused = (detail: string): void => this.#notify({ type: 'no-storage', detail });
    if (storage.type === 'refused') onRefused(storage.detail);
    if (storage.type === 'second-tab') this.#notify({ type: 'second-tab' });
    this.#store = storage.type === 'owned' ? new RunStore(storage.records, onRefused) : undefined;
  }

  /** Reads the run in the tab's storage, without opening it. */
  async #readStored(): Promise<StoredResult> {
    if (this.#isDeferred && this.#store === undefined) await this.#openStorage();
    const unreadable = (error: unknown) => ({ type: 'broken', detail: String(error) }) as const;
    return (await this.#store?.load().catch(unreadable)) ?? { type: 'none' };
  }

  /** Returns whether the stored run has any commands. */
  async hasStoredWork(): Promise<boolean> {
    const stored = await this.#readStored();
    return stored.type === 'run' && stored.run.spec.commands.length > 0;
  }

  /** Opens the stored run, or a new one if there is none. */
  async openStored(): Promise<LiveRun> {
    this.#guarded = false;
    const stored = await this.#readStored();
    const wasDeferred = this.#isDeferred;
    this.#isDeferred = false;
    if (this.#store === undefined || stored.type === 'none') return this.begin({});
    if (stored.type === 'run') {
      await this.#environment.loadCommands();
      const reopened = await reopenRun(this.#setup(), stored.run, this.#store);
      if (reopened.type === 'open') {
        const { run, takeOver } = reopened;
        this.#restoreEarlierRun(withHandover(stored.run, takeOver));
        const older = takeOver && {
          older: takeOver.from === undefined ? ('played-again' as const) : ('goes-on' as const),
        };
        if (run.played >= 0 && (!wasDeferred || older !== undefined))
          this.#notify({ type: 'restored', now: run.playhead, ...older });
        return run;
      }
      this.#notify({ type: 'stored-run-broken', detail: reopened.detail });
    } else this.#notify({ type: 'stored-run-broken', detail: stored.detail });
    this.#guarded = true;
    return this.begin({});
  }

  /** Restores the history of a reopened run. */
  #restoreEarlierRun({ spec, branches, checkpoint, origin, takeOver }: StoredRun): void {
    const from = takeOver?.from;
    const takenOver = from && { spec, from, isPastLost: takeOver?.isPastLost === true };
    this.#travel.begin({ branches, checkpoint, origin, takenOver });
    this.#origin = origin;
  }

  /**
   * Persists whether the history produced by a different engine version can be replayed, once that
   * is known.
   * @returns whether there was a new result
   */
  saveReplayCheck(run: LiveRun): boolean {
    const [from, proof] = [this.#travel.takenOverFrom, this.#travel.takeProof()];
    if (proof === undefined) return false;
    const isPastLost = proof === 'other';
    this.storeOf(run)?.takeOver({
      by: ENGINE_VERSION,
      from: isPastLost ? from : undefined,
      isPastLost,
    });
    return true;
  }

  /** Captures the current run for {@link RunManager.bringBack}. */
  async leave(run: LiveRun): Promise<ReplacedRun> {
    return { stored: await toStoredRun(run, this.#travel, this.#origin), guarded: this.#guarded };
  }

  /** Replaces the current run with an earlier one, at the time it was left. */
  async bringBack({ stored, guarded }: ReplacedRun): Promise<LiveRun> {
    this.#guarded = guarded;
    const store = guarded ? undefined : this.#store;
    store?.put(stored);
    const reopened = await reopenRun(this.#setup(), stored, store);
    if (reopened.type !== 'open') throw new Error(reopened.detail);
    this.#restoreEarlierRun(withHandover(stored, reopened.takeOver));
    reopened.run.savePosition();
    return reopened.run;
  }

  /** Replaces the current run with a new cluster. */
  begin(input: RunOptionsInput): LiveRun {
    return this.startSpec(this.newSpec(input));
  }

  #newSeed(): number {
    return this.#nextSeed === undefined ? this.#environment.newSeed() : this.#nextSeed++;
  }

  /** Returns the spec of a new cluster, with a random seed unless one is given. */
  newSpec(input: RunOptionsInput): RunSpec {
    const { seed, options } = optionsFromInput({ seed: this.#newSeed(), ...input });
    return newRunSpec(seed, options);
  }

  /** Replaces the current run with one that starts at time 0 and runs its commands as scheduled. */
  startSpec(spec: RunSpec): LiveRun {
    this.#resetHistory();
    return openNewRun(this.#setup(), spec, this.#guarded ? undefined : this.#store);
  }

  /** Starts a lesson's cluster, in memory only. This does not affect where later runs are kept. */
  startLesson(spec: RunSpec): LiveRun {
    this.#resetHistory();
    return openNewRun(this.#setup(), spec, undefined);
  }

  /** Starts a new cluster that overwrites the stored run, which the user has discarded. */
  startOver(): LiveRun {
    this.#guarded = false;
    return this.begin({});
  }

  /**
   * Moves the current run to a replica's time.
   * @param settle called after the move, before anything is persisted
   */
  async move(from: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun> {
    const store = this.storeOf(from);
    const run = await moveTo(this.#setup(), from, replica, store);
    settle(run);
    const kept = { at: run.played, ...(await run.checkpoint()) };
    store?.commands(run.sim.spec().commands, true);
    this.#travel.past.add(kept);
    store?.checkpoint(this.#travel.past.deduplicated(kept));
    run.savePosition();
    return run;
  }

  /** Saves the branches of a persisted run. */
  saveBranches(run: LiveRun): void {
    this.storeOf(run)?.branches(this.#travel.save(run));
  }

  /** Saves pending changes. Call this before updating the page. */
  async save(): Promise<void> {
    await this.#store?.save();
  }

  /** Deletes all of the site's stored data. The current run must already be closed. */
  async deleteAll(): Promise<LiveRun> {
    await this.#environment.deleteStored(this.#scope);
    await this.#openStorage();
    this.#guarded = false;
    return this.begin({});
  }

  #setup(): OpenSetup {
    return {
      environment: this.#environment,
      isFromDisks: () => this.isFromDisks,
      onPlayed: (run, before) => this.#travel.passes(run, before),
      ...this.#events,
    };
  }
}
