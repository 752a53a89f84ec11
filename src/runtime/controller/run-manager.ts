/**
 * Opens the tab's runs: new, shared or stored. Each has its own ID and storage (run-saver.ts), so
 * opening one never overwrites another.
 */

import { assertDefined } from '#base/assert.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { toSharedRun, toStoredRun } from '#runtime/controller/capture-run.ts';
import { moveTo, openNewRun, reopenRun, type OpenSetup } from '#runtime/controller/open-run.ts';
import { RunSaver, storageNotice, type RunIdentity } from '#runtime/controller/run-saver.ts';
import { sharedToStoredRun } from '#runtime/share/shared-state.ts';
import type { ArrangedRun } from '#runtime/run/arrange-runs.ts';
import { newSummary, RunLibrary } from '#runtime/run/library.ts';
import { readOwnSummary } from '#runtime/run/own-summary.ts';
import { abandonRun, type LoadedRun } from '#runtime/run/owned-run.ts';
import {
  hasWork,
  isLasting,
  lastOwnRun,
  type ListedRun,
  type RunSummary,
} from '#runtime/run/retention.ts';
import { summaryOf } from '#runtime/run/run-list.ts';
import { withVersion } from '#runtime/run/run-version.ts';
import type { RunStore } from '#runtime/run/store.ts';
import type { RunSettings, StoredRun } from '#runtime/run/stored-run.ts';
import { runToFile } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import type { SharedRunResult } from '#runtime/share/parse-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { PAPER_CLUSTER, type BootOptions, type Notice } from '#protocol/controller.ts';
import { FIRST_RUN, type RunAddress, type RunOrigin } from '#protocol/saved-runs.ts';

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

/** A run that is ready to become the current one. */
export interface OpenedRun {
  readonly run: LiveRun;
  readonly settings?: RunSettings | undefined;
  /** Set if it was opened from a link or a run file. */
  readonly given?: RunExport | undefined;
  /** Whether it stands in for a link that a newer release may open, so the page keeps that link. */
  readonly isUnlinked?: boolean;
}

interface StoredOpening extends OpenedRun {
  readonly isRestored?: true;
  /** How the run continues if a different engine version produced it. */
  readonly older?: 'goes-on' | 'played-again' | undefined;
}

const isRefusal = ({ type }: Notice): boolean => type === 'no-storage' || type === 'storage-full';

/** Parses a link. The parser is loaded lazily because most users arrive without one. */
async function readLink(fragment: string): Promise<SharedRunResult | undefined> {
  const { decodeLink, parseSharedRun } = await import('#runtime/share/parse-run.ts');
  return fragment.startsWith('{') ? parseSharedRun(fragment) : decodeLink(fragment);
}

/** Mutable; owned by the session and called from its queue. */
export class RunManager {
  readonly #environment: WorkerEnvironment;
  readonly #events: RunEvents;
  readonly #notify: (notice: Notice) => void;
  readonly #travel: TimeTravel;
  #library: RunLibrary | undefined;
  /** Undefined if seeds are random. */
  #nextSeed: number | undefined;
  #saver: RunSaver | undefined;
  #isKnownBlocked = false;
  /** First checkpoint of a run that cannot be replayed from the start (stored-run.ts). */
  #origin: StoredRun['origin'];

  constructor(
    environment: WorkerEnvironment,
    travel: TimeTravel,
    events: RunEvents,
    notify: (notice: Notice) => void,
  ) {
    this.#travel = travel;
    this.#environment = environment;
    this.#events = events;
    this.#notify = (notice) => {
      if (notice.type !== 'no-storage' || !this.#isKnownBlocked) notify(notice);
      this.#isKnownBlocked ||= notice.type === 'no-storage';
    };
  }

  /** Undefined if this page stores nothing. */
  get library(): RunLibrary | undefined {
    return this.#library;
  }

  /** The current run's saver. Undefined before the first run opens. */
  get saver(): RunSaver | undefined {
    return this.#saver;
  }

  /** Undefined if this page stores nothing. */
  get address(): RunAddress | undefined {
    if (this.#library === undefined || this.#saver === undefined) return undefined;
    const { summary, listedName: name, source } = this.#saver;
    const { id, isShared, isChanged } = summary;
    return { id, isShared, isChanged, source, name, hasWork: hasWork({ ...summary, name }) };
  }

  /** Whether the user has been told that storage is blocked, and no run has been stored since. */
  get isKnownBlocked(): boolean {
    return this.#isKnownBlocked;
  }

  /**
   * Whether the current run started from non-empty disks, so that its commands alone cannot
   * reproduce it.
   */
  get isFromDisks(): boolean {
    return this.#origin !== undefined;
  }

  #resetHistory(branches?: StoredRun['branches']): void {
    this.#travel.begin({ branches, checkpoint: undefined, origin: undefined });
    this.#origin = undefined;
  }

  /** Returns the run's store, or undefined if it is not persisted. */
  storeOf(run: LiveRun): RunStore | undefined {
    return run.isKept ? run.store : undefined;
  }

  configure({ scope, forgets = false, firstSeed }: BootOptions): void {
    this.#nextSeed = firstSeed;
    if (!forgets)
      this.#library = new RunLibrary(this.#environment.storageOf(scope), this.#environment);
  }

  /**
   * Opens the run that the page's address and history entry select.
   * @param isQuiet whether to leave out the notice that a stored run was restored
   */
  async open(options: BootOptions, { isQuiet = false } = {}): Promise<OpenedRun> {
    const opened: StoredOpening = await this.#openAddressed(options);
    const { run, older, settings, isRestored } = opened;
    const now = Number(settings?.view['at'] ?? run.playhead);
    if (isRestored && (run.played >= 0 || now > 0) && (!isQuiet || older !== undefined))
      this.#notify({ type: 'restored', now, ...(older && { older }) });
    return opened;
  }

  async #openAddressed({ fragment, preset, address }: BootOptions): Promise<OpenedRun> {
    const source = address === undefined ? fragment : (address.source ?? '');
    const runs = address === undefined ? [] : await this.#list(address.id);
    const saved = runs?.[0];
    if (saved !== undefined && source === '') return this.#openOrStart(saved);
    // The entry has changes that the browser refused to store, or that have real keys.
    const isNewer = address?.isChanged === true;
    const stored = saved && !isNewer ? await this.#load(saved) : undefined;
    if (stored !== undefined && 'run' in stored) return stored;
    if (stored !== undefined && stored.type !== 'run-missing') this.#notify(stored);
    const linked = source === '' ? undefined : await readLink(source);
    if (linked?.type === 'ok') {
      await this.#environment.loadCommands();
      if (saved !== undefined && isNewer) await this.#library?.check(saved.id);
      // The stored run may be the version of a duplicate tab, which must not be overwritten.
      const renewed = saved && { ...address, id: this.#environment.newRunId() };
      const opened = await this.openShared(linked.run, { type: 'link' }, renewed ?? address);
      const saver = assertDefined(this.#saver, () => 'the shared run has no saver');
      // Earlier releases kept a shared run's changes in the history entry, as a file.
      if (isNewer || (address === undefined && source.startsWith('{'))) saver.change();
      saver.source = source;
      return opened;
    }
    if (linked?.type === 'error')
      this.#notify({ type: 'bad-link', detail: `${linked.where} ${linked.message}`.trim() });
    else if (address?.hasWork === true && runs !== undefined) this.#notify({ type: 'run-missing' });
    if (preset === undefined) {
      const own = await this.#openOwn(runs && (await this.#list()));
      return { ...own, isUnlinked: linked?.type === 'error' };
    }
    const spec = this.newSpec(PAPER_CLUSTER);
    return this.openShared({ spec, head: undefined, view: {} }, { type: 'link' });
  }

  /** Returns the stored runs, or only the one with an ID, or undefined if there is no storage. */
  async #list(id?: string): Promise<readonly (ListedRun & Partial<ArrangedRun>)[] | undefined> {
    const library = this.#library;
    if (library === undefined) return undefined;
    try {
      if (id === undefined) return await library.list();
      const run = await library.find(id);
      return run === undefined ? [] : [run];
    } catch (error) {
      this.#notify(storageNotice(error));
      return undefined;
    }
  }

  /** Opens the user's last own run, or starts a new one. */
  async #openOwn(
    runs: readonly (ListedRun & Partial<ArrangedRun>)[] | undefined,
  ): Promise<OpenedRun> {
    if (runs === undefined) return this.startUnsaved(this.newSpec({}), { type: 'new' });
    const last = lastOwnRun(runs);
    if (last === undefined && runs.length > 0) return this.start(this.newSpec({}), { type: 'new' });
    return this.#openOrStart(last?.standing?.current ?? last);
  }

  async #openOrStart(listed: ListedRun | undefined): Promise<OpenedRun> {
    const opened = await this.#load(listed);
    if ('run' in opened) return opened;
    if (opened.type !== 'run-missing' || (listed && hasWork(listed))) this.#notify(opened);
    // A stored substitute would dismiss the notice, and a reload would not try again.
    if (isRefusal(opened)) return this.startUnsaved(this.newSpec({}), { type: 'new' });
    if (listed?.isShared === true && !listed.hasRealData && opened.type === 'second-tab') {
      const copy = await this.#openCopy(listed).catch(() => undefined);
      if (copy !== undefined) return copy;
    }
    const runs = listed && (await this.#list());
    const isGone = runs?.every(({ id }) => id !== listed?.id) === true;
    return isGone ? this.#openOwn(runs) : this.startBeside();
  }

  /** Copies a shared run that another tab has, because a new cluster is no substitute for it. */
  async #openCopy({ id, origin }: RunSummary): Promise<OpenedRun | undefined> {
    const stored = await this.#library?.peek(id);
    if (stored?.type !== 'run') return undefined;
    await this.#environment.loadCommands();
    return this.openHeld(stored.run, {
      summary: newSummary(this.#environment, stored.run, origin, true),
    });
  }

  /** Starts a cluster in place of one that is unavailable, which remains the last own run. */
  startBeside(): OpenedRun {
    const opened = this.startUnsaved(this.newSpec({}), { type: 'new' });
    this.#saver?.keep();
    return opened;
  }

  /** Opens a stored run. If that fails, sends a notice and leaves the current run as it is. */
  async openStored(listed: ListedRun): Promise<StoredOpening | undefined> {
    const opened = await this.#load(listed);
    if ('run' in opened) return opened;
    if (opened.type === 'second-tab') this.#notify({ type: 'run-elsewhere' });
    // A notice about storage would describe the current run, which may be stored.
    else this.#notify(isRefusal(opened) ? { type: 'run-unavailable' } : opened);
    return undefined;
  }

  /**
   * @param listed undefined for the scope's first run, while the list is empty
   * @returns the run, or a notice that says why it cannot be opened
   */
  async #load(listed: ListedRun | undefined): Promise<StoredOpening | Notice> {
    const library = this.#library;
    let saver: RunSaver | undefined;
    let loaded: LoadedRun | undefined;
    try {
      loaded = await library?.load(listed?.id ?? FIRST_RUN, (error) => saver?.onRefused(error));
    } catch (error) {
      return storageNotice(error);
    }
    if (library === undefined || loaded === undefined) return { type: 'second-tab' };
    const { stored, store, records } = loaded;
    if (stored.type === 'none' && listed !== undefined) {
      // The browser refused its first save.
      records.close();
      await library.check(listed.id);
      return { type: 'run-missing' };
    }
    if (stored.type === 'none') {
      const spec = this.newSpec({});
      const summary = this.#summarize(spec, { type: 'new' }, false);
      saver = this.#adopt({ summary: { ...summary, id: FIRST_RUN } }, loaded);
      saver.use();
      this.#resetHistory();
      return { run: openNewRun(this.#setup(), spec, store) };
    }
    await this.#environment.loadCommands();
    const broken = async (detail: string): Promise<Notice> => {
      await abandonRun(loaded);
      return { type: 'stored-run-broken', detail };
    };
    if (stored.type === 'broken') return broken(stored.detail);
    const reopened = await reopenRun(this.#setup(), stored.run, store);
    if (reopened.type === 'broken') return broken(reopened.detail);
    const { run, takeOver } = reopened;
    // The first run may have been listed while another tab had it, without its details.
    const isKnown = listed?.members !== undefined;
    const row = isKnown ? summaryOf(listed) : library.summarizeFirst(stored);
    const writer = loaded.refusal === undefined ? loaded.owner - 1 : loaded.owner;
    const summary = await readOwnSummary(records, row, writer).catch(() => row);
    const { name, naming } = listed ?? {};
    saver = this.#adopt({ summary, name, naming }, loaded);
    if (name) await this.refreshName();
    this.#restoreHistory(reopened.stored);
    if (reopened.stored.isRepaired) this.#notify({ type: 'run-rebuilt' });
    const older = takeOver && (takeOver.from === undefined ? 'played-again' : 'goes-on');
    return { run, settings: stored.run.settings, older, isRestored: true };
  }

  /** Opens a run that the tab has held in memory. */
  async openHeld(held: StoredRun, identity: RunIdentity): Promise<OpenedRun> {
    const reopened = await reopenRun(this.#setup(), held, undefined);
    if (reopened.type !== 'open') throw new Error(reopened.detail);
    const saver = this.#adopt(identity);
    const { summary, name, source } = saver;
    // A shared run also has a source if the browser refused its changes. It may have room by now.
    const wasRefused = summary.isChanged && isLasting({ ...summary, name });
    if (source === undefined || wasRefused) saver.keep();
    this.#restoreHistory(reopened.stored);
    if (reopened.stored.isRepaired) this.#notify({ type: 'run-rebuilt' });
    return { run: reopened.run, settings: held.settings };
  }

  /**
   * Starts a run from a link or a run file. Unless it has a name, it is stored once it changes.
   * @param address the run's address before a reload
   */
  async openShared(given: RunExport, origin: RunOrigin, address?: RunAddress): Promise<OpenedRun> {
    const summary = withVersion(newSummary(this.#environment, given, origin, true), given.version);
    const saver = this.#adopt({
      summary: { ...summary, id: address?.id ?? summary.id },
      name: given.name,
      naming:
        given.name && given.version?.edits ? { ...given.version, name: given.name } : undefined,
    });
    if (saver.name !== '') saver.keep();
    const view = address?.view ?? given.view;
    const [made, present] = [given.spec.engine, ENGINE_VERSION];
    const whole = made === present ? undefined : await this.#openWhole(given);
    if (whole === undefined) this.#resetHistory(given.branches);
    // After a reload, the run may be further than its sender got.
    const head = Math.max(
      this.#travel.whole.recordedHead,
      given.head?.at ?? -1,
      Number(address?.view?.['at'] ?? -1),
    );
    if (head > (whole?.moment ?? -1)) this.#travel.whole.reaches(head);
    const { branches } = this.#travel;
    if (given.branches === undefined)
      for (const bookmark of given.bookmarks ?? []) branches.bookmark(bookmark.at, bookmark);
    if (given.actions !== undefined) branches.actions = given.actions;
    if (made !== present)
      this.#notify({ type: 'other-engine', made, present, ...(whole && { isWhole: true }) });
    const run = whole ?? openNewRun(this.#setup(), given.spec, undefined);
    // Otherwise a paused link would play until the page's seek arrives, and could overshoot on a
    // slow machine.
    if (head >= 0 && view['time'] === 'stands') run.paused = true;
    const verified = whole === undefined ? given : { ...given, head: undefined };
    // A file may be its author's only copy, so its note outlasts a dismissal.
    const isFile = origin.type === 'file' || address?.source?.startsWith('{') === true;
    const note = isFile ? given.view['note'] : undefined;
    return { run, settings: { breakpoints: given.breakpoints ?? [], view, note }, given: verified };
  }

  /** Starts a run from a run file, and stores it unless it has real keys and no name. */
  async openFile(given: RunExport, origin: RunOrigin): Promise<OpenedRun> {
    const opened = await this.openShared(given, origin);
    if (this.#saver?.summary.hasRealData === false) this.#saver.keep();
    return opened;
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
    this.#restoreHistory({ ...stored, checkpoint: takeOver?.from, takeOver });
    return run;
  }

  /** Restores the history of a reopened run. */
  #restoreHistory({ spec, branches, checkpoint, origin, takeOver }: StoredRun): void {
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

  #summarize(spec: RunSpec, origin: RunOrigin, isShared: boolean): RunSummary {
    return newSummary(this.#environment, { spec }, origin, isShared);
  }

  /** Makes a run's saver the current one, and releases the previous run, which may then expire. */
  #adopt(identity: RunIdentity, loaded?: LoadedRun): RunSaver {
    const { date, newRunId } = this.#environment;
    const library = this.#library;
    const setup = { date, newRunId, library, travel: this.#travel, notify: this.#notify };
    const wasListed = this.#saver?.identity.owner !== undefined;
    this.#saver?.close();
    if (wasListed) void library?.prune();
    return (this.#saver = new RunSaver(setup, identity, loaded));
  }

  #newSeed(): number {
    return this.#nextSeed === undefined ? this.#environment.newSeed() : this.#nextSeed++;
  }

  /** Returns the spec of a new cluster, with a random seed unless one is given. */
  newSpec(input: RunOptionsInput): RunSpec {
    const { seed, options } = optionsFromInput({ seed: this.#newSeed(), ...input });
    return newRunSpec(seed, options);
  }

  /** Starts a run at time 0, which is stored once it changes. Its commands run as scheduled. */
  startUnsaved(spec: RunSpec, origin: RunOrigin): OpenedRun {
    this.#adopt({ summary: this.#summarize(spec, origin, origin.type === 'link') });
    this.#resetHistory();
    return { run: openNewRun(this.#setup(), spec, undefined) };
  }

  /** Starts a stored run. A file becomes the user's last own run only once it changes. */
  start(spec: RunSpec, origin: RunOrigin): OpenedRun {
    const opened = this.startUnsaved(spec, origin);
    this.#saver?.keep();
    this.#saver?.use();
    return opened;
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

  /** Reads the current run's name from the list, where another tab may have changed it. */
  async refreshName(): Promise<void> {
    const saver = this.#saver;
    // Saving a file must not wait for storage that does not respond.
    if (saver?.identity.owner === undefined || saver.refusal === 'no-storage') return;
    saver.follow((await this.#library?.list().catch(() => undefined)) ?? []);
  }

  /** Saves the branches of a persisted run. */
  saveBranches(run: LiveRun): void {
    this.storeOf(run)?.branches(this.#travel.save(run));
  }

  /** Returns the whole current run. */
  capture(run: LiveRun): Promise<StoredRun> {
    return toStoredRun(run, this.#travel, this.#origin);
  }

  /** Saves pending changes. Call this before updating the page. */
  async save(run: LiveRun, settings: RunSettings): Promise<void> {
    const saver = this.#saver;
    await saver?.save(run, settings, () => this.capture(run));
    if (saver?.isStored === true) this.#isKnownBlocked = false;
    if (saver?.isListingStale === true) await this.refreshName();
    if (this.#library === undefined || saver?.summary.isShared !== true) return;
    if (saver.isStored || saver.source !== undefined) return;
    const shared = await toSharedRun(run, this.#travel, saver, settings);
    const { note } = settings;
    saver.source = runToFile(shared.spec, { ...shared, view: note === undefined ? {} : { note } });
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
