/** Replaces a session's run with a new, earlier or lesson run, and keeps the old one for undo. */

import { EarlierRuns } from '#runtime/controller/earlier-runs.ts';
import type { SessionState } from '#runtime/controller/session-state.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunSpec } from '#sim/commands/spec.ts';

interface SwitchedSession extends SessionState {
  turn(act: () => Promise<void>): Promise<void>;
  install(run: LiveRun): Promise<void>;
  close(): Promise<void>;
  resume(run: LiveRun): void;
  moveTo(run: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun>;
  leavePast(): LiveRun | undefined;
  endLesson(): void;
}

/** A run that was saved for undo. */
interface LeftRun {
  readonly id: number;
  /** Whether the user would lose work with it. */
  readonly touched: boolean;
}

/** Mutable; owned by the session. */
export class RunSwitcher {
  readonly earlier = new EarlierRuns();
  readonly #session: SwitchedSession;
  /**
   * The user's own run, while a lesson's run is shown in its place. `left` is undefined if it had
   * failed.
   */
  #setAside: { readonly left: LeftRun | undefined; readonly wasPlaying: boolean } | undefined;

  constructor(session: SwitchedSession) {
    this.#session = session;
  }

  /** Whether replacing the user's own run would replace any work, even if a lesson is open. */
  get isTouched(): boolean {
    if (this.#setAside !== undefined) return this.#setAside.left?.touched === true;
    return this.#session.run !== undefined && this.earlier.isTouched(this.#session.run);
  }

  /**
   * Replaces the current run and starts playback. The replaced run can be restored.
   * @param only skips the replacement if this is no longer the current run when the task executes
   */
  replace(next: () => Promise<LiveRun> | LiveRun, only?: LiveRun): Promise<void> {
    return this.#session.turn(async () => {
      if (only !== undefined && only !== this.#session.run) return;
      const ahead = this.#session.run?.terminals.typedAhead;
      const left = await this.#leaveOwnRun();
      await this.#session.close();
      const run = await next();
      this.earlier.began(run.sim.spec().commands, left?.id);
      await this.#session.install(run);
      if (ahead !== undefined) await run.terminals.submit(ahead.terminal, ahead.inputs);
      run.saveCommands();
      if (left?.touched === true)
        this.#session.updates.tell({ type: 'replaced', left: left.id, back: false });
    });
  }

  /** Starts a new cluster. During a detour, it replaces only the detour's cluster. */
  startNew(spec: () => RunSpec): Promise<void> {
    if (this.#session.guide?.endDetour === undefined)
      return this.replace(() => this.#session.keeper.startSpec(spec()));
    return this.#session.turn(async () => this.#session.resume(await this.openAt(spec(), 0)));
  }

  /** Replaces the current run permanently. */
  startOver(next: () => Promise<LiveRun> | LiveRun): Promise<void> {
    return this.#session.turn(async () => {
      await this.openDeferred();
      await this.#replaceForGood(next);
    });
  }

  /** Opens the stored run if a linked lesson has deferred that. Must be called from the queue. */
  async openDeferred(): Promise<void> {
    const { keeper } = this.#session;
    if (keeper.isDeferred) await this.#replaceForGood(() => keeper.openStored());
  }

  async #replaceForGood(next: () => Promise<LiveRun> | LiveRun): Promise<void> {
    this.#session.endLesson();
    this.#setAside = undefined;
    this.earlier.clear();
    await this.#session.close();
    await this.#session.install(await next());
  }

  /**
   * Restores a replaced run at the time it was left. Must be called from the queue.
   * @param keepsCurrent whether to offer a way back to the current run
   */
  async restoreEarlierRun(id: number, keepsCurrent = true): Promise<void> {
    const earlier = this.earlier.take(id);
    if (earlier === undefined) return;
    this.#session.endLesson();
    const left = keepsCurrent ? await this.#leave() : undefined;
    this.#setAside = undefined;
    await this.#session.close();
    const { keeper } = this.#session;
    const run = await (keeper.isDeferred ? keeper.openStored() : keeper.bringBack(earlier.run));
    this.earlier.markRestored(earlier);
    await this.#session.install(run);
    // The page saves a run that it was given in the tab's history entry instead.
    if (earlier.run.guarded) this.#session.updates.opened({});
    if (left !== undefined)
      this.#session.updates.tell({ type: 'replaced', left: left.id, back: true });
  }

  /**
   * Ends the lesson and returns to the user's own run. If the learner experimented in the lesson's
   * run, a notice offers to switch back to it. Must be called from the queue.
   */
  async returnFromLesson(): Promise<void> {
    if (this.#setAside === undefined) return;
    const { left, wasPlaying } = this.#setAside;
    if (left === undefined) return this.#replaceForGood(() => this.#session.keeper.openStored());
    const isChanged = this.#session.guide?.hasLearnerCommands === true;
    // A stored run records whether it was playing.
    const resumes = wasPlaying && !isChanged && !this.#session.keeper.isDeferred;
    await this.restoreEarlierRun(left.id, isChanged);
    if (resumes && this.#session.run !== undefined) this.#session.resume(this.#session.run);
  }

  /**
   * Ends the lesson and replaces the user's own run with the lesson's. Must be called from the
   * queue.
   */
  async keepLessonRun(): Promise<void> {
    const current = this.#session.leavePast();
    if (current === undefined || this.#session.hasFailed) return this.returnFromLesson();
    const { keeper } = this.#session;
    this.#session.endLesson();
    const { stored } = await keeper.leave(current);
    const left = await this.#leaveOwnRun();
    this.earlier.began(stored.spec.commands, left?.id);
    await this.#session.close();
    const run = await keeper.bringBack({ stored, guarded: keeper.isGuarded });
    await this.#session.install(run);
    this.#session.resume(run);
    if (!run.isKept) this.#session.updates.opened({});
    if (left?.touched === true)
      this.#session.updates.tell({ type: 'replaced', left: left.id, back: false });
  }

  /** Saves the current run for undo. Returns undefined if there is none or it has failed. */
  async #leave(): Promise<LeftRun | undefined> {
    const run = this.#session.run;
    if (run === undefined || this.#session.hasFailed) return undefined;
    const { stored, guarded } = await this.#session.keeper.leave(run);
    const touched = this.earlier.hasWork(stored);
    const isLesson = this.#setAside !== undefined;
    return { id: this.earlier.leave({ stored, guarded: guarded || isLesson }), touched };
  }

  /** Ends any lesson, and returns the user's own run, saved for undo. */
  async #leaveOwnRun(): Promise<LeftRun | undefined> {
    this.#session.endLesson();
    await this.openDeferred();
    const aside = this.#setAside;
    this.#setAside = undefined;
    return aside === undefined ? this.#leave() : aside.left;
  }

  /**
   * Replaces the current run with a lesson's run, paused at `at` (virtual µs). Must be called from
   * the queue.
   */
  async openAt(spec: RunSpec, at: number): Promise<LiveRun> {
    if (this.#setAside === undefined) {
      const left = await this.#leave();
      this.#setAside = { left, wasPlaying: this.#session.isPlaying };
      this.earlier.began(spec.commands, left?.id);
    }
    await this.#session.close();
    const run = this.#session.keeper.startLesson(spec);
    run.paused = true;
    await this.#session.install(run);
    const replica = await this.#session.travel.ahead(run, at);
    const moved =
      replica === undefined
        ? run
        : await this.#session.moveTo(run, replica, (arrived) =>
            this.#session.travel.moved(replica, arrived),
          );
    this.#session.travel.whole.arrive(moved);
    return moved;
  }
}
