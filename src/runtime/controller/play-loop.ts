/** Advances a session's run in slices of real time, takes its checkpoints and updates the page. */

import type { SessionState } from '#runtime/controller/session-state.ts';
import type { Breakpoints } from '#runtime/playback/breakpoints.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import { SLICE_MILLIS, type Playback } from '#runtime/playback/playback.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { Checkpoints } from '#runtime/time-travel/checkpoints.ts';
import { SizeGuard } from '#runtime/memory/size-guard.ts';

/** Maximum commands that one line applies without time passing. */
const APPLIED_AT_ONCE_MAX = 50;

interface PlayedSession extends SessionState {
  readonly environment: WorkerEnvironment;
  readonly playback: Playback;
  readonly breakpoints: Breakpoints;
  readonly isRunning: boolean;
  ask(task: () => Promise<void>): Promise<void>;
  turn(act: () => Promise<void>): Promise<void>;
  halt(run: LiveRun): void;
  skipToDestination(seekId: number): Promise<void>;
  save(): Promise<void>;
  saveNewBranches(): void;
  fail(error: unknown): void;
}

/** Mutable; owned by the session. */
export class PlayLoop {
  readonly #session: PlayedSession;
  readonly #onLost: (error: unknown) => void;
  #sizeGuard = new SizeGuard();
  readonly #checkpoints: Checkpoints;
  /** Whether the run's size paused it at the last step. */
  #isTooLarge = false;
  /** Whether a breakpoint was hit during the current step. */
  #isHit = false;

  constructor(session: PlayedSession, onLost: (error: unknown) => void) {
    this.#session = session;
    this.#onLost = onLost;
    this.#checkpoints = new Checkpoints(session.environment.now);
  }

  /** Continues with a run that was just opened or moved to a different time. */
  reset(run: LiveRun): void {
    const { playback, travel } = this.#session;
    playback.reset();
    this.#checkpoints.reset(run, travel.past);
    // If the run is already too large here, the user was warned on the way.
    this.#sizeGuard = new SizeGuard(travel.past.sizeAt(run.played));
  }

  /**
   * Called after each step of the current run. Takes a checkpoint if one is due.
   * @returns whether a breakpoint, the lesson or the run's size pauses the simulation there
   */
  readonly stops = async (run: LiveRun): Promise<boolean> => {
    const session = this.#session;
    if (run !== session.run) return false;
    const bytes = await this.#checkpoints.played(run, session.travel.past);
    this.#isTooLarge = bytes !== undefined && this.#sizeGuard.shouldPause(bytes);
    if (this.#isTooLarge) {
      session.halt(run);
      session.updates.tell({ type: 'run-too-large' });
    }
    if ((await session.guide?.played(run)) === true) return true;
    if (!session.breakpoints.isOn) return this.#isTooLarge;
    await this.checkBreakpoints(run);
    const isHit = this.#isHit;
    this.#isHit = false;
    return isHit || this.#isTooLarge;
  };

  /** Pauses at the end of the current step if a breakpoint's condition has just become true. */
  async checkBreakpoints(run: LiveRun): Promise<void> {
    const session = this.#session;
    const hit = await session.breakpoints.played(run, run.actors);
    if (hit === undefined) return;
    this.#isHit = true;
    session.halt(run);
    session.updates.stopped(hit);
  }

  /**
   * Runs all steps up to a virtual time (µs) as fast as possible, unless the run grows too large.
   * Must be called from the queue.
   */
  async runTo(run: LiveRun, end: number): Promise<void> {
    while ((run.sim.nextStepAt() ?? Infinity) <= end && (await run.runNextStep()))
      if ((await this.stops(run)) && this.#isTooLarge) break;
    run.savePosition();
  }

  /** Runs the steps that apply the submitted commands. Must be called from the queue. */
  async applySubmitted(run: LiveRun): Promise<void> {
    const { isPlaying } = this.#session;
    for (let n = 0; n < APPLIED_AT_ONCE_MAX && run.sim.hasSubmissions; n++) {
      // A breakpoint has paused the run.
      if (isPlaying && !this.#session.isPlaying) return;
      if (await run.runNextStep()) await this.stops(run);
      run.savePosition();
    }
  }

  /** Schedules the next slice, which schedules the one after it. */
  schedule(): void {
    const session = this.#session;
    const wait = session.isRunning ? session.playback.restMillis : SLICE_MILLIS;
    session.environment.after(wait, () => {
      const slice = session.ask(() => this.#slice());
      void slice.catch(this.#onLost).finally(() => this.schedule());
    });
  }

  async #slice(): Promise<void> {
    const session = this.#session;
    const run = session.run;
    if (run !== undefined) {
      if (session.travel.adoptRebuiltHistory(run)) session.updates.historyRebuilt();
      session.travel.backfill(run);
      if (session.keeper.saveReplayCheck(run)) session.updates.frameChanged();
    }
    if (run === undefined || !session.isRunning) {
      session.playback.halt();
      if (run !== undefined && session.updates.isDue(run, session.isPlaying)) await this.push();
      if (run === undefined || session.hasFailed) return;
    }
    await this.#play(run, { mayDraw: true });
    const { destination } = session.playback;
    if (destination?.isOver(run) !== true) return;
    const seekId = session.travel.continueSeek();
    void session.turn(async () => {
      // A key press may have been ahead in the queue.
      if (destination === session.playback.destination) await session.skipToDestination(seekId);
    });
  }

  /**
   * Runs due steps without waiting for the next slice, which will render them. Must be called from
   * the queue.
   * @returns wall ms until the next step is due
   */
  async playDue(run: LiveRun): Promise<number> {
    const session = this.#session;
    if (!session.isRunning || session.playback.pace.type !== 'fixed') return Infinity;
    await this.#play(run, { mayDraw: false });
    return session.playback.millisUntilDue(run);
  }

  async #play(run: LiveRun, { mayDraw }: { readonly mayDraw: boolean }): Promise<void> {
    const session = this.#session;
    try {
      if (!session.isRunning) {
        await this.#checkpoints.stand(run, session.travel.past, session.keeper.storeOf(run));
        return await session.save();
      }
      if ((await session.playback.slice(run, this.stops)) > 0) session.updates.frameChanged();
      await session.guide?.passed();
      run.savePosition();
      this.#checkpoints.store(session.keeper.storeOf(run));
      // The members' code is already warm in this thread, which has no time to spare.
      if (!session.playback.isOverloaded) session.travel.warmUp(run);
      if (session.travel.whole.arrive(run)) session.updates.timelineChanged();
      session.saveNewBranches();
      if (
        session.updates.isDue(run, session.isPlaying) &&
        (!session.isRunning ||
          (mayDraw && (session.updates.isLate || session.playback.isFrameDue())))
      )
        await this.push();
    } catch (error) {
      session.fail(error);
      await this.push();
    }
  }

  /** Sends pending changes to the page. */
  async push(): Promise<void> {
    const session = this.#session;
    const run = session.run;
    if (run === undefined) return;
    try {
      await session.save();
      await session.updates.push(run, { playing: session.isPlaying, running: session.isRunning });
    } catch (error) {
      if (session.hasFailed) throw error;
      session.fail(error);
      // Time has stopped, so no later slice would send the notice.
      await this.push();
    }
  }
}
