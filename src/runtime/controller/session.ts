/**
 * A tab's session, which holds its current run. All access to the simulator is serialized
 * with the simulation steps. Failures are sent to the page with a report that includes the run.
 */

import { describeError } from '#base/error-message.ts';
import { textStart } from '#base/text/shorten.ts';
import { Breakpoints } from '#runtime/playback/breakpoints.ts';
import { PlayLoop } from '#runtime/controller/play-loop.ts';
import { RunSwitcher } from '#runtime/controller/run-switcher.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { withAction, type ActionSpan } from '#runtime/run/actions.ts';
import { PageUpdates } from '#runtime/controller/page-updates.ts';
import { Playback } from '#runtime/playback/playback.ts';
import { RunManager, type OpenedRun, type RunEvents } from '#runtime/controller/run-manager.ts';
import type { RunSettings } from '#runtime/run/stored-run.ts';
import { runToFile } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { verifySharedTrace } from '#runtime/share/trace-check.ts';
import { SerialQueue } from '#runtime/playback/serial-queue.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { Guide, ManualControl } from '#runtime/controller/session-hooks.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { BootOptions, Update } from '#protocol/controller.ts';
import { isFromLesson } from '#protocol/saved-runs.ts';
import {
  LAYOUT_OPTIONS,
  NOTE_MAX,
  VIEW_VALUE_MAX,
  type ViewOptions,
} from '#protocol/shared-run.ts';

const withOptions = (view: ViewOptions, isKept: (name: string) => boolean): ViewOptions =>
  Object.fromEntries(Object.entries(view).filter(([name]) => isKept(name)));
const isLayout = (name: string): boolean => LAYOUT_OPTIONS.includes(name);

/** Mutable; one per tab, owned by its controller. */
export class Session {
  readonly environment: WorkerEnvironment;
  readonly playback: Playback;
  readonly travel: TimeTravel;
  readonly keeper: RunManager;
  readonly breakpoints = new Breakpoints(
    () => this.#run,
    () => this.change(),
  );
  readonly updates: PageUpdates;
  readonly runs: RunSwitcher = new RunSwitcher(this);
  readonly loop: PlayLoop;
  readonly #turns = new SerialQueue();
  #run: LiveRun | undefined;
  /** Undefined unless a lesson is open. */
  guide: Guide | undefined;
  /** Undefined unless a member is controlled manually. */
  decider: ManualControl | undefined;
  /** The view that the run was opened with. */
  #view: ViewOptions = {};
  /** The user's own note. A sender's note is in the view. */
  #note: string | undefined;
  #picture: string | undefined;
  /** Whether the page has yet to show the moment of that view. */
  isOpeningView = false;
  #playing = false;
  #visible = true;
  #failed = false;
  /** Whether the branches have unsaved changes. */
  #hasUnsavedBranches = false;

  /** @param onLost called with an error that no update can report to the page */
  constructor(environment: WorkerEnvironment, onLost: (error: unknown) => void = () => undefined) {
    this.environment = environment;
    this.playback = new Playback(environment.now);
    this.loop = new PlayLoop(this, onLost);
    this.travel = new TimeTravel(environment, (detail) =>
      this.updates.tell({ type: 'replay-differs', report: this.#reportOf(detail) }),
    );
    const events: RunEvents = {
      onBranched: (before, at) => this.#branch(before, at),
      onAction: (action) => this.#recordAction(action),
      onMidStep: (run) => this.loop.checkBreakpoints(run),
      head: () => this.travel.whole.recordedHead,
      onNewRun: (next) =>
        void this.runs.startNew(() =>
          next.type === 'options' ? this.keeper.newSpec(next.options) : next.spec,
        ),
      onBreak: (action) => this.breakpoints.command(action),
      onRefused: () => undefined,
      onAssertion: (member, message) => this.#reportFailure(message, member, message),
    };
    this.keeper = new RunManager(environment, this.travel, events, (notice) =>
      this.updates.tell(notice),
    );
    this.updates = new PageUpdates(this.travel, this.playback, this.breakpoints, () =>
      this.runs.isAside ? undefined : this.keeper.address,
    );
  }

  /** The current run. Undefined before the first one opens and while switching runs. */
  get run(): LiveRun | undefined {
    return this.#run;
  }

  /** The displayed run: a replica at a past time, or the current run. */
  get shown(): LiveRun | undefined {
    return this.travel.viewedPast ?? this.#run;
  }

  /** Whether the user has left the simulation playing. */
  get isPlaying(): boolean {
    return this.#playing;
  }

  /** Whether the engine has failed. Time stays stopped until another run starts. */
  get hasFailed(): boolean {
    return this.#failed;
  }

  /** Whether time is advancing. */
  get isRunning(): boolean {
    return this.#playing && this.#visible && !this.#failed;
  }

  /** Opens the initial run and starts playback. */
  async boot(
    options: BootOptions,
    onUpdate: (update: Update) => void | Promise<void>,
  ): Promise<void> {
    this.updates.onUpdate = onUpdate;
    if (options.newcomer === true) this.playback.welcome();
    try {
      await this.turn(async () => {
        await this.runs.boot(options);
        const run = this.#run;
        // Run one step so that the first frame shows running members.
        if (this.isRunning && run !== undefined && run.played < 0 && (await run.runNextStep()))
          await this.loop.stops(run);
      });
      if (options.expectsLesson === true) this.visible = false;
      else await this.environment.yieldToPage?.();
      void this.keeper.library?.prune();
    } finally {
      // Schedule even after a failure, since the user may start another run.
      this.loop.schedule();
    }
  }

  /** Makes an opened run the current one. Must be called from the queue. */
  async install({ run, settings, given, isUnlinked }: OpenedRun): Promise<void> {
    this.handBack();
    this.#run = run;
    this.updates.begin(isUnlinked, settings?.note);
    this.#failed = false;
    this.#playing = !run.paused;
    const { picture, ...view } = settings?.view ?? {};
    this.#view = view;
    this.picture = picture;
    this.#note = settings?.note;
    this.isOpeningView = 'at' in this.#view;
    this.loop.reset(run);
    this.travel.whole.arrive(run);
    this.updates.resetView();
    this.breakpoints.restore(settings?.breakpoints ?? []);
    await this.breakpoints.meet(run);
    run.savePosition();
    this.saveBranches();
    if (given !== undefined || Object.keys(this.#view).length > 0) this.updates.opened(this.#view);
    if (given !== undefined) void this.#verifySharedRun(given, run);
    else if (run.played < 0) void this.#replayAhead(run);
  }

  /** Rebuilds the timeline of a stored run that has only been viewed so far. */
  async #replayAhead(run: LiveRun): Promise<void> {
    const at = this.travel.whole.recordedHead;
    if (at <= 0) return;
    await this.travel.replaySharedRun(run, { at }).catch(() => undefined);
    await this.turn(() => this.updates.timelineChanged());
  }

  /** The run's own picture, in the syntax of `picture:`. It is stored as a view option. */
  get picture(): string | undefined {
    return this.#picture;
  }

  set picture(text: string | undefined) {
    this.#picture = text && text.length <= VIEW_VALUE_MAX ? text : undefined;
  }

  /** The settings that are stored with the current run. */
  get settings(): RunSettings {
    const breakpoints = this.breakpoints.saved;
    const own = this.#note !== undefined && { note: this.#note };
    const picture = this.#picture !== undefined && { picture: this.#picture };
    if (this.isOpeningView) return { breakpoints, view: { ...this.#view, ...picture }, ...own };
    const isShared = this.keeper.saver?.summary.isShared === true;
    const { cells, note } = this.#view;
    // A link that hands a member to its recipient keeps doing so.
    const takes = isShared ? this.decider?.member : undefined;
    const shown = takes === undefined ? this.travel.viewedPast : this.shown;
    const view = {
      ...(shown && { at: String(shown.moment), time: 'stands' }),
      ...(isShared && withOptions(this.#view, isLayout)),
      ...(cells !== undefined && { cells }),
      ...picture,
      ...(note !== undefined && { note }),
      ...(takes !== undefined && { takes }),
    };
    return { breakpoints, view, ...own };
  }

  /** Whether the current run only plays an example or a lesson, whose text it does not contain. */
  get isUnchangedLesson(): boolean {
    const [{ guide }, { saver }] = [this, this.keeper];
    if (guide === undefined || saver === undefined || !isFromLesson(guide.origin)) return false;
    if (guide.isOwnRun === true) return false;
    // A detour is a copy that the user has asked for.
    if (guide.endDetour !== undefined || guide.hasLearnerCommands) return false;
    return !saver.summary.isChanged && saver.name === '';
  }

  setNote(typed: string): void {
    const note = textStart(typed, NOTE_MAX);
    if (note === (this.#note ?? this.#view['note'] ?? '')) return;
    this.#note = note;
    if (!this.runs.isAside) this.change();
  }

  setLayout(layout: ViewOptions): void {
    const rest = withOptions(this.#view, (name) => !isLayout(name));
    if (this.keeper.saver?.summary.isShared === true) this.#view = { ...rest, ...layout };
  }

  dismissNote(): void {
    const { note: _dismissed, ...view } = this.#view;
    this.#view = view;
  }

  /** Submits the current run's changes to storage. Must be called from the queue. */
  async save(): Promise<void> {
    if (this.#run !== undefined) await this.keeper.save(this.#run, this.settings);
    const { saver } = this.keeper;
    if (this.guide !== undefined && saver?.isStored === true)
      this.updates.experiment = saver.summary.id;
  }

  /** Records that the user has changed the current run, which is therefore stored. */
  change(): void {
    this.keeper.saver?.change();
    if (this.runs.isAside) return;
    this.keeper.saver?.use();
    this.updates.keepsLink = false;
  }

  /** Replays a shared run in the background and reports whether its trace matches the original. */
  async #verifySharedRun(given: RunExport, run: LiveRun): Promise<void> {
    const notice = await verifySharedTrace(given, (head) => this.travel.replaySharedRun(run, head));
    // A run that was rewound when it was saved has no trace hash for its end.
    if (
      given.branches &&
      this.#run === run &&
      this.travel.whole.recordedHead > (given.head?.at ?? 0)
    )
      await this.#replayAhead(run);
    await this.turn(() => {
      this.updates.timelineChanged();
      if (notice !== undefined) this.updates.tell(notice);
    });
  }

  handBack(): void {
    this.decider?.end();
    this.decider = undefined;
  }

  endLesson(): void {
    this.guide?.leave();
    this.guide = undefined;
  }

  /** Stops viewing the past and returns the current run. Must be called from the queue. */
  leavePast(): LiveRun | undefined {
    if (this.travel.viewedPast !== undefined) this.updates.resetView();
    this.travel.leave();
    return this.#run;
  }

  /** Shuts down the current run and its workers. Must be called from the queue. */
  async close(): Promise<void> {
    const run = this.#run;
    this.#run = undefined;
    run?.terminals.endAll();
    this.updates.queueTerminalEvents(run?.terminals.take() ?? []);
    await run?.host.dispose();
  }

  /** Queues a query. Errors propagate to the caller. */
  ask<T>(ask: () => Promise<T> | T): Promise<T> {
    return this.#turns.take(ask);
  }

  /**
   * Queues an action and then updates the page. An error stops the simulation and is reported to
   * the page.
   */
  turn(act: (() => Promise<void>) | (() => void)): Promise<void> {
    return this.#turns.take(async () => {
      try {
        await act();
      } catch (error) {
        // Notices are sent with a run's frame. Without a run, only the caller can inform the page.
        if (this.#run === undefined) throw error;
        this.fail(error);
      }
      await this.loop.push();
    });
  }

  /**
   * Queues an action on the current run. If a past time is displayed, first moves the run there.
   */
  withRun(act: (run: LiveRun) => Promise<void> | void): Promise<void> {
    this.travel.startSeek();
    return this.turn(() => this.actOnRun(act));
  }

  /** Like {@link withRun}, but lets earlier seeks finish. Must be called from the queue. */
  async actOnRun(act: (run: LiveRun) => Promise<void> | void): Promise<void> {
    this.isOpeningView = false;
    await this.#moveToViewedTime();
    if (this.#run === undefined) return;
    await act(this.#run);
    if (this.travel.whole.arrive(this.#run)) this.updates.timelineChanged();
    this.saveNewBranches();
  }

  /** Pauses and displays a different time. Must be called from the queue. */
  async look(at: (run: LiveRun) => Promise<void>): Promise<void> {
    const { run, travel } = this;
    if (run === undefined || this.hasFailed) return;
    const before = travel.viewedPast;
    if (this.isPlaying) {
      this.halt(run);
      run.savePosition();
    }
    await at(run);
    this.isOpeningView = false;
    await this.#returnToHead();
    if (before !== undefined || travel.viewedPast !== undefined) this.updates.resetView();
  }

  /** Pauses at the time that playback is heading for. Must be called from the queue. */
  async skipToDestination(seekId: number): Promise<void> {
    const at = this.playback.destination?.at;
    if (at === undefined) return;
    await this.look(async (run) => {
      if (run.moment >= at) return;
      // An older link can end before its last bookmark.
      if (at > this.travel.whole.headOf(run)) this.travel.whole.reaches(at);
      await this.travel.look(run, at, seekId);
    });
  }

  /**
   * Moves a stored run that was rewound to its head if that is displayed. A shared run's head is
   * the end of a recording instead of the present. Must be called from the queue.
   */
  async #returnToHead(): Promise<void> {
    const { viewedPast, whole } = this.travel;
    if (this.#run?.isKept !== true || whole.recordedHead < 0) return;
    if (this.keeper.saver?.summary.isShared === true) return;
    if (viewedPast === undefined || viewedPast.moment < Math.floor(whole.recordedHead)) return;
    await this.#moveToViewedTime();
    whole.arrive(this.#run);
  }

  /** Moves the members to the displayed time. */
  async #moveToViewedTime(): Promise<void> {
    const [run, replica] = [this.#run, this.travel.viewedPast];
    if (run === undefined || replica === undefined) return;
    await this.moveTo(run, replica, (moved) => this.travel.moved(run, moved));
  }

  /**
   * Moves the members to a replica's state and pauses.
   * @param settle called after the move, before anything is persisted
   */
  async moveTo(run: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun> {
    run.terminals.endForTimeTravel();
    this.updates.queueTerminalEvents(run.terminals.take());
    const moved = await this.keeper.move(run, replica, settle);
    this.#run = moved;
    this.#playing = false;
    this.loop.reset(moved);
    this.updates.resetView();
    await this.breakpoints.meet(moved);
    this.saveBranches();
    this.guide?.moved(run, moved);
    this.decider?.moved(moved);
    return moved;
  }

  /** Moves to the head of another branch and pauses. Must be called from the queue. */
  async switchBranch(id: number): Promise<void> {
    const run = this.#run;
    const replica = run && (await this.travel.headOfBranch(run, id));
    if (run === undefined || replica === undefined) return;
    this.halt(run);
    await this.moveTo(run, replica, (moved) => this.travel.switched(id, run, moved));
    // A reload must return to this branch.
    if (this.keeper.saver !== undefined) this.keeper.saver.source = undefined;
  }

  /** Has the page show the current run in a view, as if it had just been opened with it. */
  showView({ picture: _own, ...view }: ViewOptions): void {
    if (this.#run !== undefined) this.halt(this.#run);
    this.#view = view;
    this.isOpeningView = true;
    this.updates.opened(view);
  }

  /** Saves the branches and includes them in the next page update. */
  saveBranches(): void {
    if (this.#run === undefined) return;
    this.#hasUnsavedBranches = false;
    this.updates.branchesChanged();
    this.keeper.saveBranches(this.#run);
  }

  /** Saves the branches if a command has changed them. */
  saveNewBranches(): void {
    if (this.#hasUnsavedBranches) this.saveBranches();
  }

  /** Creates a branch after a command was accepted in the past. */
  #branch(before: readonly TimedCommand[], at: number): void {
    const pending = before.filter((command) => command.at > at).length;
    const left = this.travel.branched(before, at);
    // The bookmark ahead stays on the old branch.
    this.playback.destination = undefined;
    this.updates.tell({ type: 'branched', left: left.id, pending, at: Math.max(0, at) });
    this.updates.timelineChanged();
    this.#hasUnsavedBranches = true;
  }

  #recordAction(action: ActionSpan): void {
    if (this.guide?.isExperiment !== false) this.change();
    const { branches } = this.travel;
    const before = branches.actions;
    const after = withAction(before, action);
    if (after === before) return;
    branches.actions = after;
    this.#hasUnsavedBranches = true;
  }

  resume(run: LiveRun): void {
    this.#playing = true;
    run.paused = false;
    run.savePosition();
  }

  halt(run: LiveRun): void {
    this.#playing = false;
    run.paused = true;
    run.playhead = run.moment;
    this.playback.destination = undefined;
    this.playback.halt();
  }

  /** Sets page visibility. Time stops while the page is hidden. */
  set visible(visible: boolean) {
    this.#visible = visible;
    if (!visible) this.playback.halt();
  }

  /** Reports an error to the page, and stops time. */
  fail(error: unknown): void {
    const detail = describeError(error);
    this.#reportFailure(
      detail,
      undefined,
      error instanceof Error ? `${detail}\n${error.stack ?? ''}` : detail,
    );
    this.#failed = true;
    this.#playing = false;
  }

  /** Returns the text of a bug report: the problem, followed by the run. */
  #reportOf(problem: string): string {
    const run =
      this.#run === undefined ? '' : runToFile({ ...this.#run.sim.spec(), engine: ENGINE_VERSION });
    return `${problem}\n\n${run}`;
  }

  #reportFailure(detail: string, member: string | undefined, trace: string): void {
    const who = member === undefined ? '' : `${member}: `;
    this.updates.tell({
      type: 'engine-failed',
      member,
      detail,
      report: this.#reportOf(`${who}${trace}`),
    });
  }
}
