/**
 * Keeps one open run in storage, under its own ID. A run is stored from its first change, or from
 * the start if no link could open it again.
 */

import { describeError } from '#base/error-message.ts';
import { membershipOf } from '#runtime/frame/membership.ts';
import type { LoadedRun, RunLibrary } from '#runtime/run/library.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunSummary } from '#runtime/run/retention.ts';
import type { RunSettings, StoredRun } from '#runtime/run/stored-run.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { Notice } from '#protocol/controller.ts';

/** The list is updated when a run's size has changed by this share. */
const SIZE_TOLERANCE = 0.1;

export const storageNotice = (error: unknown): Notice =>
  error instanceof Error && error.name === 'QuotaExceededError'
    ? { type: 'storage-full' }
    : { type: 'no-storage', detail: describeError(error) };

export interface SaverSetup extends Pick<WorkerEnvironment, 'date' | 'newRunId'> {
  /** Undefined if this page stores nothing. */
  readonly library: RunLibrary | undefined;
  readonly notify: (notice: Notice) => void;
}

/** Mutable. Owned by the run manager. */
export class RunSaver {
  readonly #setup: SaverSetup;
  #summary: RunSummary;
  /** The summary as the list has it. */
  #listed: RunSummary | undefined;
  /** A later change in the list was made by another tab. */
  #knownChange: number;
  #loaded: LoadedRun | undefined;
  #isWanted = false;
  #isRefused = false;
  /** The stored settings, as JSON. */
  #settings = '';

  /** @param loaded set if the run comes from storage */
  constructor(setup: SaverSetup, summary: RunSummary, loaded?: LoadedRun) {
    this.#setup = setup;
    this.#summary = summary;
    this.#knownChange = summary.changedAt;
    this.#loaded = loaded;
    this.#isWanted = loaded !== undefined;
  }

  get summary(): RunSummary {
    return this.#summary;
  }

  /** Whether storage has the run as of its last save. */
  get isStored(): boolean {
    return this.#loaded?.store.works === true && !this.#isRefused;
  }

  /** Stores the run at the next save. */
  keep(): void {
    this.retry();
    this.#isWanted = true;
  }

  /** After a refusal, makes the next save write the whole run again. */
  retry(): void {
    if (this.#isRefused) this.close();
    this.#isRefused = false;
  }

  /** Makes this the run that the plain address opens, if it is one of the user's own. */
  use(): void {
    const { isShared, isChanged, origin } = this.#summary;
    if (isShared || !(isChanged || origin.type === 'new' || origin.type === 'copy')) return;
    this.#summary = { ...this.#summary, usedAt: this.#setup.date() };
  }

  /** Sets the run that Undo returns to from the start of this one. */
  set replaces(replaces: string | undefined) {
    this.#summary = { ...this.#summary, replaces };
  }

  /** Records that the user has changed the run. */
  change(): void {
    this.#summary = { ...this.#summary, isChanged: true, changedAt: this.#setup.date() };
    this.#isWanted ||= !(this.#summary.isShared && this.#summary.hasRealData);
  }

  /** Reports the first failure. The run continues in memory. */
  readonly refuse = (error: unknown): void => {
    if (!this.#isRefused) this.#setup.notify(storageNotice(error));
    this.#isRefused = true;
  };

  /**
   * Submits all pending changes.
   * @param capture returns the whole run, for its first save
   */
  async save(
    run: LiveRun,
    settings: RunSettings,
    capture: () => Promise<StoredRun>,
  ): Promise<void> {
    const { library } = this.#setup;
    // The list can refuse a write while the run's own records still work.
    if (this.#isRefused) run.store = undefined;
    if (library === undefined || !this.#isWanted || this.#isRefused) return;
    const isNew = this.#loaded === undefined;
    const loaded = this.#loaded ?? (await this.#claim(library).catch(this.refuse));
    if (loaded === undefined) return;
    this.#loaded = loaded;
    const { store } = loaded;
    if (isNew) store.put(await capture());
    const json = JSON.stringify(settings);
    if (isNew || json !== this.#settings) store.settings(settings);
    this.#settings = json;
    await this.#describe(library, run);
    run.store = this.#isRefused ? undefined : store;
    await run.store?.save();
    await this.#describe(library, run);
    if (isNew) void library.prune();
  }

  /** Takes the run's records, or new ones if another tab has stored its own version there. */
  async #claim(library: RunLibrary): Promise<LoadedRun> {
    const others = await library.listAll();
    const { id } = this.#summary;
    const listed = others.find((run) => run.id === id);
    const isOurs = listed === undefined || listed.changedAt <= this.#knownChange;
    const loaded = isOurs ? await library.load(id, this.refuse) : undefined;
    if (loaded !== undefined) return loaded;
    this.#summary = { ...this.#summary, id: this.#setup.newRunId() };
    return this.#claim(library);
  }

  async #describe(library: RunLibrary, run: LiveRun): Promise<void> {
    const bytes = this.#loaded?.store.bytes ?? 0;
    const listed = this.#listed;
    if (this.#isRefused) return;
    const { slots } = run.sim.core;
    const { removed, unstarted } = membershipOf(slots);
    const members = slots.length - removed.length + unstarted.length || this.#summary.members;
    const isSame = listed === this.#summary && members === listed.members;
    if (isSame && Math.abs(bytes - listed.bytes) <= SIZE_TOLERANCE * bytes) return;
    this.#listed = this.#summary = { ...this.#summary, bytes, members };
    this.#knownChange = this.#summary.changedAt;
    const written = library.describe(this.#summary).catch(this.refuse);
    // Records that the list lacks could never be deleted, and unchanged runs expire.
    if (listed?.isChanged !== this.#summary.isChanged) await written;
  }

  /** Waits for the submitted changes, and returns whether storage has accepted them all. */
  async confirm(): Promise<boolean> {
    await this.#loaded?.store.settled();
    return this.isStored;
  }

  /** Stops saving, but keeps other tabs from opening the run. */
  reserve(): void {
    if (this.#loaded !== undefined)
      this.#setup.library?.reserve(this.#summary.id, this.#loaded.records);
    this.#loaded = undefined;
  }

  /** Lets other tabs open the run. */
  close(): void {
    this.#loaded?.records.close();
    this.#loaded = undefined;
    this.#listed = undefined;
  }
}
