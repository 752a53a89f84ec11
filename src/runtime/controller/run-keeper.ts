/**
 * Which run the tab has: the one of a link, the stored one, or a new one; and what of it is kept. Nothing that is
 * stored is replaced before the visitor asks for it: a run from a link, or one begun while what is stored could not be
 * opened, lives in memory only, and so does a new cluster made after it.
 */

import type { RunOptionsInput } from '#terminal/sim-command.ts';
import type { Environment, Storage } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { storedNow, type LeftRun } from '#runtime/controller/earlier-runs.ts';
import { moveTo, openNewRun, reopenRun, type OpenSetup } from '#runtime/controller/open-run.ts';
import { givenAsStored } from '#runtime/share/given-state.ts';
import { RunStore } from '#runtime/run/store.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/give-run.ts';
import type { GivenRunResult } from '#runtime/share/link.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { newRunSpec, type RunSpec } from '#sim/run/spec.ts';
import type { BootOptions, Notice } from '#protocol/controller.ts';

/** What the runs tell, besides storage. */
export type RunEvents = Pick<
  OpenSetup,
  'onNewRun' | 'onBreak' | 'onRefused' | 'onAssertion' | 'onBranched' | 'head'
>;

/** A run that somebody gave away is about to begin. */
export interface GivenEvents {
  readonly onGiven: (given: RunExport) => void;
}

/** Most visitors come without a link: what reads one is loaded for those who have it. */
async function readLink(fragment: string): Promise<GivenRunResult | undefined> {
  const { fragmentToRun, readGivenRun } = await import('#runtime/share/link.ts');
  return fragment.startsWith('{') ? readGivenRun(fragment) : fragmentToRun(fragment);
}

/** Mutable; owned by the conductor, called in turn. */
export class RunKeeper {
  readonly #environment: Environment;
  readonly #events: RunEvents;
  readonly #notify: (notice: Notice) => void;
  readonly #travel: TimeTravel;
  readonly #onGiven: GivenEvents['onGiven'];
  #scope = '';
  #storage: Storage = { type: 'refused', detail: '' };
  #store: RunStore | undefined;
  /** What is stored is not the present run: it may not be replaced unasked. */
  #guarded = false;
  /** The first checkpoint of a run that cannot be played from its beginning (stored-run.ts). */
  #origin: StoredRun['origin'];

  constructor(
    environment: Environment,
    travel: TimeTravel,
    events: RunEvents & GivenEvents,
    notify: (notice: Notice) => void,
  ) {
    this.#onGiven = events.onGiven;
    this.#travel = travel;
    this.#environment = environment;
    this.#events = events;
    this.#notify = notify;
  }

  get storage(): Storage {
    return this.#storage;
  }

  /** The present run began on disks that were not empty: its commands alone do not lead to it. */
  get isFromDisks(): boolean {
    return this.#origin !== undefined;
  }

  #beginAnew(): void {
    this.#travel.begin({ branches: undefined, checkpoint: undefined, origin: undefined });
    this.#origin = undefined;
  }

  /** Where a run is kept, if it is. */
  storeOf(run: LiveRun): RunStore | undefined {
    return run.isKept ? this.#store : undefined;
  }

  /** Opens the tab's storage and the run to begin with. */
  async open({ scope, fragment, forgets = false }: BootOptions): Promise<LiveRun> {
    this.#scope = scope;
    if (!forgets) await this.#openStorage();
    const linked = fragment === '' ? undefined : await readLink(fragment);
    if (linked?.type === 'ok') {
      await this.#environment.loadCommands();
      return this.openGiven(linked.run);
    }
    if (linked?.type === 'error')
      this.#notify({ type: 'bad-link', detail: `${linked.where} ${linked.message}`.trim() });
    return this.#openStored();
  }

  /** Begins a run that somebody gave away: it lives in memory only. */
  async openGiven(given: RunExport): Promise<LiveRun> {
    this.#guarded = true;
    const whole = given.spec.engine === ENGINE_VERSION ? undefined : await this.#openWhole(given);
    if (whole !== undefined) return whole;
    this.#beginAnew();
    if (given.head !== undefined) this.#travel.whole.reaches(given.head.at);
    for (const { at, name } of given.bookmarks ?? []) this.#travel.branches.bookmark(at, name);
    const made = given.spec.engine;
    if (made !== ENGINE_VERSION)
      this.#notify({ type: 'other-engine', made, present: ENGINE_VERSION });
    this.#onGiven(given);
    return openNewRun(this.#setup(), given.spec, undefined);
  }

  /**
   * A run of another version of the engine that was given away with its state goes on from that; undefined if it has
   * none that can be used.
   */
  async #openWhole(given: RunExport): Promise<LiveRun | undefined> {
    const stored = givenAsStored(given);
    const opened = stored && (await reopenRun(this.#setup(), stored, undefined));
    if (stored === undefined || opened?.type !== 'open') return undefined;
    const { run, takeOver } = opened;
    this.#comeBack({ ...stored, checkpoint: takeOver?.from, takeOver });
    for (const { at, name } of given.bookmarks ?? []) this.#travel.branches.bookmark(at, name);
    this.#notify({
      type: 'other-engine',
      made: given.spec.engine,
      present: ENGINE_VERSION,
      isWhole: true,
    });
    this.#onGiven({ ...given, head: undefined });
    return run;
  }

  async #openStorage(): Promise<void> {
    const storage = await this.#environment.openStorage(this.#scope);
    this.#storage = storage;
    const onRefused = (detail: string): void => this.#notify({ type: 'no-storage', detail });
    if (storage.type === 'refused') onRefused(storage.detail);
    if (storage.type === 'second-tab') this.#notify({ type: 'second-tab' });
    this.#store = storage.type === 'owned' ? new RunStore(storage.records, onRefused) : undefined;
  }

  async #openStored(): Promise<LiveRun> {
    const unreadable = (error: unknown) => ({ type: 'broken', detail: String(error) }) as const;
    const stored = (await this.#store?.load().catch(unreadable)) ?? { type: 'none' };
    if (this.#store === undefined || stored.type === 'none') return this.begin({});
    if (stored.type === 'run') {
      await this.#environment.loadCommands();
      const reopened = await reopenRun(this.#setup(), stored.run, this.#store);
      if (reopened.type === 'open') {
        const { run, takeOver } = reopened;
        this.#comeBack(
          takeOver === undefined
            ? stored.run
            : { ...stored.run, checkpoint: takeOver.from, takeOver },
        );
        const older = takeOver && {
          older: takeOver.from === undefined ? ('played-again' as const) : ('goes-on' as const),
        };
        if (run.played >= 0) this.#notify({ type: 'restored', now: run.playhead, ...older });
        return run;
      }
      this.#notify({ type: 'stored-run-broken', detail: reopened.detail });
    } else this.#notify({ type: 'stored-run-broken', detail: stored.detail });
    this.#guarded = true;
    return this.begin({});
  }

  /** What is known of the past of a run that came back. */
  #comeBack({ spec, branches, checkpoint, origin, takeOver }: StoredRun): void {
    const from = takeOver?.from;
    const takenOver = from && { spec, from, isPastLost: takeOver?.isPastLost === true };
    this.#travel.begin({ branches, checkpoint, origin, takenOver });
    this.#origin = origin;
  }

  /**
   * What another version of the engine played of a run can be gone to, or not: keeps what has become known.
   * @returns whether something has
   */
  keepProof(run: LiveRun): boolean {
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

  /** The present run as it is, for {@link RunKeeper.bringBack}. */
  async leave(run: LiveRun): Promise<LeftRun> {
    return { stored: await storedNow(run, this.#travel, this.#origin), guarded: this.#guarded };
  }

  /** A run that was left, where it stood then, in the place of the present one. */
  async bringBack({ stored, guarded }: LeftRun): Promise<LiveRun> {
    this.#guarded = guarded;
    const store = guarded ? undefined : this.#store;
    store?.put(stored);
    const reopened = await reopenRun(this.#setup(), stored, store);
    if (reopened.type !== 'open') throw new Error(reopened.detail);
    this.#comeBack(stored);
    reopened.run.keepPresent();
    return reopened.run;
  }

  /** A new cluster in the place of the present one. */
  begin(input: RunOptionsInput): LiveRun {
    const { seed, options } = optionsFromInput({ seed: this.#environment.newSeed(), ...input });
    return this.beginSpec(newRunSpec(seed, options));
  }

  /** A run from its beginning, in the place of the present one; its commands come by at their times. */
  beginSpec(spec: RunSpec): LiveRun {
    this.#beginAnew();
    return openNewRun(this.#setup(), spec, this.#guarded ? undefined : this.#store);
  }

  /** The cluster of a lesson: it lives in memory only. */
  beginLesson(spec: RunSpec): LiveRun {
    this.#guarded = true;
    this.#beginAnew();
    return openNewRun(this.#setup(), spec, undefined);
  }

  /** A new cluster in the place of whatever is stored, which the visitor has given up. */
  startOver(): LiveRun {
    this.#guarded = false;
    return this.begin({});
  }

  /**
   * The present run at the instant of a replica.
   * @param settle called once it is there, before anything of it is kept
   */
  async move(from: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun> {
    const store = this.storeOf(from);
    const run = await moveTo(this.#setup(), from, replica, store);
    settle(run);
    store?.commands(run.sim.spec().commands, true);
    const kept = { at: run.played, ...(await run.checkpoint()) };
    this.#travel.past.add(kept);
    store?.checkpoint(kept);
    run.keepPresent();
    return run;
  }

  /** Stores the branches of a run that is kept. */
  keepBranches(run: LiveRun): void {
    this.storeOf(run)?.branches(this.#travel.save(run));
  }

  /** Stores what is new. To be called before the page is told. */
  async save(): Promise<void> {
    await this.#store?.save();
  }

  /** Deletes everything that the site stored; the present run must have been closed. */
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
