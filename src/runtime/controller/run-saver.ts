/**
 * Keeps one open run in storage, under its own ID. A run is stored from its first change, or from
 * the start if no link could open it again.
 */

import { describeError } from '#base/error-message.ts';
import {
  nextStorageState,
  ownedIn,
  type Refusal,
  type StorageEvent,
  type StorageState,
} from '#runtime/controller/storage-state.ts';
import { membershipOf } from '#runtime/frame/membership.ts';
import type { ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { RunLibrary } from '#runtime/run/library.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { encodeSummary } from '#runtime/run/own-summary.ts';
import type { LoadedRun } from '#runtime/run/owned-run.ts';
import { isTaken, latestOwner } from '#runtime/run/ownership.ts';
import type { RunSummary } from '#runtime/run/retention.ts';
import { detailsOf, hasRealData } from '#runtime/run/run-details.ts';
import { versionOf, type Naming, type StatedVersion } from '#runtime/run/run-version.ts';
import { edited } from '#runtime/run/version.ts';
import type { RunSettings, StoredRun } from '#runtime/run/stored-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Notice } from '#protocol/controller.ts';
import { isFromLesson } from '#protocol/saved-runs.ts';

/** The list is updated when a run's size or length has changed by this share. */
const TOLERANCE = 0.1;
/** The list shows a run's length to the second. */
const LENGTH_STEP_MICROS = 1_000_000;

export const storageNotice = (error: unknown): Extract<Notice, { type: Refusal }> =>
  error instanceof Error && error.name === 'QuotaExceededError'
    ? { type: 'storage-full' }
    : { type: 'no-storage', detail: describeError(error) };

export interface SaverSetup extends Pick<WorkerEnvironment, 'date' | 'newRunId'> {
  /** Undefined if this page stores nothing. */
  readonly library: RunLibrary | undefined;
  readonly travel: TimeTravel;
  readonly notify: (notice: Notice) => void;
}

/** Everything that a later saver needs in order to continue with the same run. */
export interface RunIdentity {
  readonly summary: RunSummary;
  readonly name?: string | undefined;
  readonly naming?: Naming | undefined;
  /** This tab's number among the run's owners (ownership.ts), if it has ever stored the run. */
  readonly owner?: number | undefined;
  /** The link or file that reopens a shared run while it is not stored. */
  readonly source?: string | undefined;
}

/** Mutable. Owned by the run manager. */
export class RunSaver {
  readonly #setup: SaverSetup;
  #state: StorageState = { type: 'unsaved' };
  #summary: RunSummary;
  #owner: number | undefined;
  /** The summary and the settings (as JSON) that were last written to the current records. */
  #written: { readonly summary?: RunSummary; readonly settings?: string } = {};
  /** The summary that was last copied from them to the list. */
  #listed: RunSummary | undefined;
  /** The state as of the last {@link #measure} that changed anything. */
  #measured: {
    readonly summary?: RunSummary;
    readonly branch?: number;
    readonly first?: TimedCommand | undefined;
  } = {};
  #naming: Naming | undefined;
  /** How the list last showed the run. */
  #arranged: ArrangedRun | undefined;
  /** The editor (version.ts) of this tab's changes. */
  #editor: string | undefined;
  /** Whether an edit may have changed how the run is listed. */
  isListingStale = false;
  name: string;
  source: string | undefined;

  /** @param loaded set if the run comes from storage */
  constructor(setup: SaverSetup, identity: RunIdentity, loaded?: LoadedRun) {
    this.#setup = setup;
    this.#summary = identity.summary;
    this.#owner = identity.owner;
    this.name = identity.name ?? '';
    this.#naming = identity.naming;
    this.source = identity.source;
    if (loaded !== undefined) this.#apply({ type: 'own', owned: loaded });
    if (loaded?.refusal !== undefined) this.refuse(loaded.refusal.error);
  }

  /** Returns whether the event has changed the state. */
  #apply(event: StorageEvent): boolean {
    const before = this.#state;
    this.#state = nextStorageState(before, event);
    const [had, has] = [ownedIn(before), ownedIn(this.#state)];
    if (had !== has) {
      had?.records.close();
      this.#owner = has?.owner ?? this.#owner;
      this.#written = {};
      this.#listed = undefined;
    }
    return this.#state !== before;
  }

  get summary(): RunSummary {
    return this.#summary;
  }

  get identity(): RunIdentity {
    const { name, source } = this;
    return { summary: this.#summary, name, naming: this.#naming, owner: this.#owner, source };
  }

  /** The version in its file. Without a name, a run has only a date. */
  get version(): StatedVersion {
    const version = versionOf({ ...this.#summary, name: this.name, naming: this.#naming });
    return this.name === '' ? { id: this.#summary.id, editedAt: version.editedAt } : version;
  }

  get listedName(): string {
    return this.#arranged?.name === this.name ? this.#arranged.listedName : this.name;
  }

  /** Whether storage has the run as of its last save. */
  get isStored(): boolean {
    return this.#state.type === 'stored';
  }

  get refusal(): Refusal | undefined {
    return this.#state.type === 'refused' ? this.#state.refusal : undefined;
  }

  /** Stores the run at the next save. */
  keep(): void {
    this.retry();
    this.#apply({ type: 'want' });
  }

  /** After a refusal, makes the next save write the whole run again. */
  retry(): void {
    this.#apply({ type: 'retry' });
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
    const { standing, listedName: other = '' } = this.#arranged ?? {};
    if (standing !== undefined && !this.isListingStale) {
      const change = { type: 'separate', name: standing.current.listedName, other } as const;
      if (this.#editor === undefined || standing.type === 'earlier')
        this.#setup.notify({ type: 'run-named', change });
      this.isListingStale = true;
    }
    const version = versionOf({ ...this.#summary, name: this.name, naming: this.#naming });
    this.#editor ??= this.#setup.newRunId();
    const { edits, editedAt: changedAt } = edited(version, this.#editor, this.#setup.date());
    this.#summary = { ...this.#summary, isChanged: true, changedAt, edits };
    this.source = undefined;
    if (!(this.#summary.isShared && this.#summary.hasRealData)) this.#apply({ type: 'want' });
  }

  /**
   * Follows the list, where another tab may have renamed the run. A duplicate of this tab may also
   * have stored its own version of a link under the same ID.
   */
  follow(runs: readonly ArrangedRun[]): void {
    const listed = runs.find(({ id }) => id === this.#summary.id);
    this.isListingStale = false;
    if (listed === undefined) return;
    if (this.#owner === undefined) this.#becomeCopy();
    else [this.name, this.#naming, this.#arranged] = [listed.name, listed.naming, listed];
  }

  /** Leaves the ID, and the name that goes with it, to the version of another tab. */
  #becomeCopy(): void {
    this.#summary = { ...this.#summary, id: this.#setup.newRunId() };
    if (this.#owner !== undefined)
      [this.name, this.#naming, this.#arranged] = ['', undefined, undefined];
    this.#owner = undefined;
  }

  /** Handles a failed write. Only the first is reported, and the run continues in memory. */
  readonly refuse = (error: unknown): void => {
    const notice = storageNotice(error);
    if (this.#apply({ type: 'refuse', refusal: notice.type })) this.#setup.notify(notice);
  };

  /** Handles a failed write to the run's own records. */
  readonly onRefused = (error: unknown): void => {
    if (isTaken(error)) this.#lose();
    else this.refuse(error);
  };

  #lose(): void {
    if (!this.#apply({ type: 'lose' })) return;
    // This tab may have been frozen just before it wrote the run's row.
    void this.#setup.library?.check(this.#summary.id);
    this.#becomeCopy();
    this.#setup.notify({ type: 'run-taken' });
  }

  /**
   * Continues with a copy if another tab has taken the run. Call this before naming or deleting the
   * run, which the owner check does not guard.
   */
  async checkOwner(): Promise<void> {
    const owned = ownedIn(this.#state);
    const latest = await (owned && latestOwner(owned.records).catch(this.onRefused));
    if (owned !== undefined && latest !== undefined && latest !== owned.owner) this.#lose();
  }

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
    if (library === undefined) return;
    if (this.#state.type === 'wanted') {
      this.#markCopy(run);
      await this.#claim(library, capture);
    }
    this.#measure(run);
    // If the tab closes right after real keys are stored, their row must lead pruning to them.
    if (this.isStored && this.#summary.hasRealData && this.#written.summary?.hasRealData !== true)
      await library.announce(this.#summary).catch(this.refuse);
    // The list can refuse a write while the run's own records still work.
    const owned = this.#state.type === 'stored' ? this.#state.owned : undefined;
    run.store = owned?.store;
    if (owned === undefined) return;
    this.source = undefined;
    const [summary, json] = [this.#summary, JSON.stringify(settings)];
    if (json !== this.#written.settings) owned.store.settings(settings);
    if (summary !== this.#written.summary) owned.store.summary(encodeSummary(summary, owned.owner));
    this.#written = { summary, settings: json };
    await owned.store.save();
    // The row must not get ahead of the run's own records.
    if (!this.isStored || this.#summary !== summary) return;
    this.#measure(run);
    // A new size alone is not worth another write to the run.
    this.#written = { summary: this.#summary, settings: json };
    await this.#describe(library);
  }

  /** Records the moment at which the cluster of an example or lesson is first stored. */
  #markCopy(run: LiveRun): void {
    const { origin } = this.#summary;
    if (!isFromLesson(origin) || origin.copiedAt !== undefined || this.#owner !== undefined) return;
    const copiedAt = Math.max(0, Math.floor(run.playhead));
    this.#summary = { ...this.#summary, origin: { ...origin, copiedAt } };
  }

  /** Takes the run's records, or new ones if another tab has stored its own version there. */
  async #claim(library: RunLibrary, capture: () => Promise<StoredRun>): Promise<void> {
    const claim = () => library.claim(this.#summary.id, this.#owner, this.onRefused);
    try {
      let owned = await claim();
      if (owned === undefined) {
        if (this.#owner !== undefined && this.name !== '')
          this.#setup.notify({ type: 'run-taken' });
        this.#becomeCopy();
      }
      owned ??= await claim();
      if (owned === undefined) throw new Error('the database is closed');
      if (!this.#apply({ type: 'own', owned })) return owned.records.close();
      // The list has the current name of a run that was stored before.
      const listed = await library.find(this.#summary.id);
      if (listed === undefined)
        await library.announce(this.#summary, { ...this.#naming, name: this.name });
      else [this.name, this.#naming] = [listed.name, listed.naming];
    } catch (error) {
      return this.refuse(error);
    }
    ownedIn(this.#state)?.store.put(await capture());
  }

  /** Updates the summary if the run has changed noticeably. */
  #measure(run: LiveRun): void {
    const { travel } = this.#setup;
    const summary = this.#summary;
    const { slots } = run.sim.core;
    const { removed, unstarted } = membershipOf(slots);
    const members = slots.length - removed.length + unstarted.length || summary.members;
    const bytes = ownedIn(this.#state)?.store.bytes ?? summary.bytes;
    const length = Math.floor(travel.whole.headOf(run));
    const branches = travel.branches.all.length;
    const drift = Math.abs(length - (summary.details?.length ?? 0));
    const spec = run.sim.spec();
    // It shows whether the run has real keys. A lecture adds the commands to its copy as it plays.
    const first = spec.commands[0];
    const isSame =
      first === this.#measured.first &&
      summary === this.#measured.summary &&
      travel.branches.current.id === this.#measured.branch &&
      members === summary.members &&
      branches === summary.details?.branches &&
      Math.abs(bytes - summary.bytes) <= TOLERANCE * bytes &&
      drift <= (run.paused ? 0 : Math.max(LENGTH_STEP_MICROS, TOLERANCE * length));
    if (isSame) return;
    const details = detailsOf(spec, length, branches);
    const isReal = summary.hasRealData || hasRealData({ spec });
    this.#summary = { ...summary, bytes, members, details, hasRealData: isReal };
    this.#measured = { summary: this.#summary, branch: travel.branches.current.id, first };
  }

  /** Updates the run's row. Only a tab whose write has just passed the owner check may do so. */
  async #describe(library: RunLibrary): Promise<void> {
    const [summary, listed] = [this.#summary, this.#listed];
    if (summary === listed) return;
    this.#listed = summary;
    // Until it has committed, the write keeps all tabs from the list, so no long work may follow.
    await library.describe(summary).catch(this.refuse);
    if (listed === undefined || listed.usedAt !== summary.usedAt)
      library.pruneAfterUse(listed?.usedAt !== undefined);
  }

  /** Waits for the submitted changes, and returns whether storage has accepted them all. */
  async confirm(): Promise<boolean> {
    await ownedIn(this.#state)?.store.settled();
    return this.isStored;
  }

  /** Stops saving, but keeps other tabs from opening the run. */
  reserve(): void {
    const owned = ownedIn(this.#state);
    if (owned !== undefined) this.#setup.library?.reserve(this.#summary.id, owned.records);
    this.#state = nextStorageState(this.#state, { type: 'close' });
  }

  /** Lets other tabs open the run. */
  close(): void {
    this.#apply({ type: 'close' });
  }
}
