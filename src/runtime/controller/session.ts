/**
 * A tab's session: the run that it has, played as wall time passes. Everything that touches the world takes turns with
 * the instants. What goes wrong in here is told, with a report that carries the run.
 */

import { Breakpoints } from '#runtime/playback/breakpoints.ts';
import { Checkpoints } from '#runtime/time-travel/checkpoints.ts';
import { EarlierRuns } from '#runtime/controller/earlier-runs.ts';
import type { Environment } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { PageUpdates } from '#runtime/controller/page-updates.ts';
import { Playback, SLICE_MILLIS } from '#runtime/playback/playback.ts';
import { RunKeeper, type GivenEvents, type RunEvents } from '#runtime/controller/run-keeper.ts';
import { runToFile, type RunExport } from '#runtime/share/give-run.ts';
import { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { compareGiven } from '#runtime/share/trace-check.ts';
import { SerialQueue } from '#runtime/playback/serial-queue.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';
import type { BootOptions, Update } from '#protocol/controller.ts';

/** Who leads the run through a lesson (lesson-guide.ts). */
export interface Guide {
  /** Time has passed. */
  passed(): Promise<void>;
  /** An instant was played. @returns whether time stops there */
  played(run: LiveRun): Promise<boolean>;
  /** The run goes on as another object, from an instant of it. */
  moved(from: LiveRun, to: LiveRun): void;
  /** The visitor wants to be alone with the cluster, or began another. */
  leave(): void;
}

/** Who decides for a member of the run (`runtime/takeover/takeover.ts`). */
export interface Decider {
  /** A message waits for a decision, and time with it. */
  readonly isAsked: boolean;
  /** @param event of the message @param chosen undefined: nobody chose in time */
  answer(event: number, chosen: ManualAction | undefined): void;
  /** The run goes on as another object, from an instant of it. */
  moved(to: LiveRun): void;
  /** The member decides for itself again. */
  end(): void;
}

/** Mutable; one for each tab, owned by its conductor. */
export class Session {
  readonly environment: Environment;
  readonly playback: Playback;
  readonly travel: TimeTravel;
  readonly keeper: RunKeeper;
  readonly breakpoints = new Breakpoints(() => this.#run);
  readonly updates: PageUpdates;
  readonly earlier = new EarlierRuns();
  readonly #turns = new SerialQueue();
  readonly #checkpoints: Checkpoints;
  #run: LiveRun | undefined;
  /** Undefined while there is no lesson. */
  guide: Guide | undefined;
  /** Undefined while all members decide for themselves. */
  decider: Decider | undefined;
  /** The run that a lesson opened last. */
  #ofLesson: LiveRun | undefined;
  /** Of the run that is being opened, if somebody gave it away. */
  #given: RunExport | undefined;
  #playing = false;
  #visible = true;
  #failed = false;
  /** Instants were played that the page has not been told of. */
  #untold = false;
  /** The branches changed and are to be stored. */
  #branchesUnkept = false;

  constructor(environment: Environment) {
    this.environment = environment;
    this.playback = new Playback(environment.now);
    this.#checkpoints = new Checkpoints(environment.now);
    this.travel = new TimeTravel(environment, (detail) =>
      this.#fail(new Error(detail), { fatal: false }),
    );
    const events: RunEvents & GivenEvents = {
      onGiven: (given) => void (this.#given = given),
      onBranched: (before) => this.#branch(before),
      head: () => this.travel.whole.recordedHead,
      onNewRun: (next) =>
        void this.replace(() =>
          next.type === 'options'
            ? this.keeper.begin(next.options)
            : this.keeper.beginSpec(next.spec),
        ),
      onBreak: (action) => this.breakpoints.command(action),
      onRefused: () => undefined,
      onAssertion: (member, message) => this.#tellFailure(message, member, message),
    };
    this.keeper = new RunKeeper(environment, this.travel, events, (notice) =>
      this.updates.tell(notice),
    );
    this.updates = new PageUpdates(
      this.travel,
      this.playback,
      this.breakpoints,
      () => this.keeper.storage,
    );
  }

  /** The present run; undefined before the first was opened, and between two. */
  get run(): LiveRun | undefined {
    return this.#run;
  }

  /** What is shown: an instant of the past, or the present run. */
  get shown(): LiveRun | undefined {
    return this.travel.looking ?? this.#run;
  }

  /** The visitor lets time run. */
  get isPlaying(): boolean {
    return this.#playing;
  }

  /** The engine failed: time stands still until another run begins. */
  get hasFailed(): boolean {
    return this.#failed;
  }

  get #isRunning(): boolean {
    return this.#playing && this.#visible && !this.#failed;
  }

  /** Opens the run to begin with, and plays from then on. */
  async boot(
    options: BootOptions,
    onUpdate: (update: Update) => void | Promise<void>,
  ): Promise<void> {
    this.updates.onUpdate = onUpdate;
    if (options.newcomer === true) this.playback.welcome();
    try {
      await this.turn(async () => {
        const run = await this.keeper.open(options);
        await this.#install(run);
        // The first picture shows members that run.
        if (this.#isRunning && run.played < 0 && (await run.runNextStep())) await this.stops(run);
      });
      await this.environment.yieldToPage?.();
    } finally {
      // Also after a failure: the visitor may begin another run.
      this.#schedule();
    }
  }

  async #install(run: LiveRun): Promise<void> {
    this.handBack();
    this.#run = run;
    this.updates.begin();
    this.#failed = false;
    this.#playing = !run.paused;
    const given = this.#given;
    this.#given = undefined;
    // Otherwise a paused link would play until the page's seek arrives, and could overshoot on a slow machine.
    if (given?.head !== undefined && given.view['time'] === 'stands') {
      this.halt(run);
      run.keepPresent();
    }
    this.playback.reset();
    this.#checkpoints.reset(run, this.travel.past);
    this.travel.whole.arrive(run);
    this.updates.showAnew();
    await this.breakpoints.meet(run);
    if (given === undefined) return;
    this.updates.opened(given.view);
    void this.#checkGiven(given, run);
  }

  /** Replays a run that was given away, beside the present one, and tells whether its trace is what it was then. */
  async #checkGiven(given: RunExport, run: LiveRun): Promise<void> {
    const notice = await compareGiven(given, (at) => this.travel.learnGiven(run, at));
    await this.turn(() => {
      this.updates.tapeChanged();
      if (notice !== undefined) this.updates.tell(notice);
    });
  }

  /**
   * Puts another run in the place of the present one, which can be gone back to, and lets time run.
   * @param only nothing is done if this is no longer the present run when the turn comes
   */
  replace(next: () => Promise<LiveRun> | LiveRun, only?: LiveRun): Promise<void> {
    return this.turn(async () => {
      if (only !== undefined && only !== this.#run) return;
      this.endLesson();
      const left = await this.#leave();
      const ahead = this.#run?.terminals.typedAhead;
      await this.#close();
      const run = await next();
      this.earlier.began(run.sim.spec().commands, left?.id);
      await this.#install(run);
      for (const line of ahead?.lines ?? [])
        await run.terminals.execute(ahead?.terminal ?? '', line);
      run.keepCommands();
      if (left?.touched === true)
        this.updates.tell({ type: 'replaced', left: left.id, back: false });
    });
  }

  /** Puts another run in the place of the present one for good. */
  startOver(next: () => Promise<LiveRun> | LiveRun): Promise<void> {
    return this.turn(async () => {
      this.endLesson();
      this.earlier.clear();
      await this.#close();
      await this.#install(await next());
    });
  }

  /** Goes back to a run whose place another has taken, where it was left; called in turn. */
  async comeBack(id: number): Promise<void> {
    const earlier = this.earlier.take(id);
    if (earlier === undefined) return;
    this.endLesson();
    const left = await this.#leave();
    await this.#close();
    const run = await this.keeper.bringBack(earlier.run);
    this.earlier.cameBack(earlier);
    await this.#install(run);
    if (left !== undefined) this.updates.tell({ type: 'replaced', left: left.id, back: true });
  }

  /**
   * Keeps the present run to come back to; undefined if there is none that works. `touched`: something was done to it.
   */
  async #leave(): Promise<{ readonly id: number; readonly touched: boolean } | undefined> {
    const run = this.#run;
    if (run === undefined || this.#failed) return undefined;
    const touched = this.earlier.isTouched(run);
    return { id: this.earlier.leave(await this.keeper.leave(run)), touched };
  }

  handBack(): void {
    this.decider?.end();
    this.decider = undefined;
  }

  endLesson(): void {
    this.guide?.leave();
    this.guide = undefined;
  }

  /**
   * Puts the run of a lesson in the place of the present one. Time stands still, at an instant (virtual µs). To be
   * called in turn.
   */
  async openAt(spec: RunSpec, at: number): Promise<LiveRun> {
    // What was there before the lesson can be gone back to.
    const left = this.#run === this.#ofLesson ? undefined : await this.#leave();
    await this.#close();
    const run = this.keeper.beginLesson(spec);
    run.paused = true;
    if (left !== undefined) this.earlier.began(spec.commands, left.id);
    await this.#install(run);
    const replica = await this.travel.ahead(run, at);
    const moved =
      replica === undefined
        ? run
        : await this.moveTo(run, replica, (arrived) => this.travel.moved(replica, arrived));
    this.travel.whole.arrive(moved);
    this.#ofLesson = moved;
    return moved;
  }

  /** The present run, whatever was looked at. To be called in turn. */
  leavePast(): LiveRun | undefined {
    if (this.travel.looking !== undefined) this.updates.showAnew();
    this.travel.leave();
    return this.#run;
  }

  /** Ends the present run and its workers. */
  async #close(): Promise<void> {
    const run = this.#run;
    this.#run = undefined;
    run?.terminals.endAll();
    this.updates.tellEnded(run?.terminals.take() ?? []);
    await run?.host.dispose();
  }

  /** Asks in turn; the asker hears of what fails. */
  ask<T>(ask: () => Promise<T> | T): Promise<T> {
    return this.#turns.take(ask);
  }

  /** Acts in turn; what fails in it stops time and is told. The page is told what is new. */
  turn(act: (() => Promise<void>) | (() => void)): Promise<void> {
    return this.#turns.take(async () => {
      try {
        await act();
      } catch (error) {
        // Notices go with the frame of a run: without one, only the caller can tell the page.
        if (this.#run === undefined) throw error;
        this.#fail(error, { fatal: true });
      }
      await this.#push();
    });
  }

  /** Acts in turn on the run that there is; if an earlier instant is looked at, the run is brought there first. */
  withRun(act: (run: LiveRun) => Promise<void> | void): Promise<void> {
    this.travel.beginLook();
    return this.turn(async () => {
      await this.#comeAlong();
      if (this.#run === undefined) return;
      await act(this.#run);
      if (this.#branchesUnkept) this.keepBranches();
    });
  }

  /** Brings the members to the instant that is looked at. */
  async #comeAlong(): Promise<void> {
    const [run, replica] = [this.#run, this.travel.looking];
    if (run === undefined || replica === undefined) return;
    await this.moveTo(run, replica, (moved) => this.travel.moved(run, moved));
  }

  /**
   * Brings the members to a replica of the run; time is paused then.
   * @param settle called once they are there, before anything of it is kept
   */
  async moveTo(run: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun> {
    run.terminals.endAll();
    this.updates.tellEnded(run.terminals.take());
    const moved = await this.keeper.move(run, replica, settle);
    this.#run = moved;
    this.#playing = false;
    this.playback.reset();
    this.#checkpoints.reset(moved, this.travel.past);
    this.updates.showAnew();
    await this.breakpoints.meet(moved);
    this.keepBranches();
    this.guide?.moved(run, moved);
    this.decider?.moved(moved);
    return moved;
  }

  /** The branches changed: the page is told of them, and they are stored. */
  keepBranches(): void {
    if (this.#run === undefined) return;
    this.#branchesUnkept = false;
    this.updates.branchesChanged();
    this.keeper.keepBranches(this.#run);
  }

  /** A command in the past was accepted. */
  #branch(before: readonly TimedCommand[]): void {
    const run = this.#run;
    if (run === undefined) return;
    const pending = before.filter((command) => command.at > run.playhead).length;
    const at = Math.max(run.played, Math.floor(run.sim.now));
    const left = this.travel.branched(before, at);
    this.updates.tell({ type: 'branched', left: left.id, pending, at });
    this.updates.tapeChanged();
    this.#branchesUnkept = true;
  }

  resume(run: LiveRun): void {
    this.#playing = true;
    run.paused = false;
    run.keepPresent();
  }

  halt(run: LiveRun): void {
    this.#playing = false;
    run.paused = true;
    this.playback.halt();
  }

  /** The page is seen, or not: then time stands still. */
  set visible(visible: boolean) {
    this.#visible = visible;
    if (!visible) this.playback.halt();
  }

  /**
   * An instant of the present run was played: it may be due for a checkpoint.
   * @returns whether a breakpoint stops time there
   */
  readonly stops = async (run: LiveRun): Promise<boolean> => {
    if (run !== this.#run) return false;
    await this.#checkpoints.played(run, this.travel.past);
    if ((await this.guide?.played(run)) === true) return true;
    if (!this.breakpoints.isOn) return false;
    const hit = await this.breakpoints.played(run, run.actors);
    if (hit === undefined) return false;
    this.halt(run);
    this.updates.stopped(hit);
    return true;
  };

  #schedule(): void {
    const wait = this.#isRunning ? this.playback.restMillis : SLICE_MILLIS;
    this.environment.after(
      wait,
      () => void this.#turns.take(() => this.#slice()).finally(() => this.#schedule()),
    );
  }

  async #slice(): Promise<void> {
    const run = this.#run;
    if (run !== undefined) {
      this.travel.fillPast(run);
      if (this.keeper.keepProof(run)) await this.#push();
    }
    if (run === undefined || !this.#isRunning) {
      this.playback.halt();
      if (this.updates.isLate) await this.#push();
      if (run === undefined || this.#failed) return;
    }
    await this.#play(run, { mayDraw: true });
  }

  /**
   * Plays what is due without waiting for the next slice, which will draw it. To be called in turn.
   * @returns wall ms until more is due
   */
  async playDue(run: LiveRun): Promise<number> {
    if (!this.#isRunning || this.playback.pace.type !== 'fixed') return Infinity;
    await this.#play(run, { mayDraw: false });
    return this.playback.millisUntilDue(run);
  }

  async #play(run: LiveRun, { mayDraw }: { readonly mayDraw: boolean }): Promise<void> {
    try {
      if (!this.#isRunning) {
        await this.#checkpoints.stand(run, this.keeper.storeOf(run));
        return await this.keeper.save();
      }
      const played = await this.playback.slice(run, this.stops);
      await this.guide?.passed();
      run.keepPresent();
      this.#checkpoints.store(this.keeper.storeOf(run));
      this.travel.warmUp(run);
      if (this.travel.whole.arrive(run)) this.updates.tapeChanged();
      if (this.#branchesUnkept) this.keepBranches();
      this.#untold ||= played > 0 || this.updates.isLate || this.updates.wasToldOtherRate;
      if (
        this.#untold &&
        (!this.#isRunning || (mayDraw && (this.updates.isLate || this.playback.isPictureDue())))
      )
        await this.#push();
    } catch (error) {
      this.#fail(error, { fatal: true });
      await this.#push();
    }
  }

  /** Tells the page what is new. */
  async #push(): Promise<void> {
    const run = this.#run;
    if (run === undefined) return;
    this.#untold = false;
    try {
      await this.keeper.save();
      await this.updates.push(run, { playing: this.#playing, running: this.#isRunning });
    } catch (error) {
      if (this.#failed) throw error;
      this.#fail(error, { fatal: true });
    }
  }

  #fail(error: unknown, { fatal }: { readonly fatal: boolean }): void {
    const detail = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
    this.#tellFailure(
      detail,
      undefined,
      error instanceof Error ? `${detail}\n${error.stack ?? ''}` : detail,
    );
    if (!fatal) return;
    this.#failed = true;
    this.#playing = false;
  }

  #tellFailure(detail: string, member: string | undefined, trace: string): void {
    const run =
      this.#run === undefined ? '' : runToFile({ ...this.#run.sim.spec(), engine: ENGINE_VERSION });
    const who = member === undefined ? '' : `${member}: `;
    this.updates.tell({
      type: 'engine-failed',
      member,
      detail,
      report: `${who}${trace}\n\n${run}`,
    });
  }
}
