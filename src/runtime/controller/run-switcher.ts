/** Replaces a session's run with a new, stored or lesson run, and offers the way back. */

import { assertDefined } from '#base/assert.ts';
import { equalBytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import { saveLeftState } from '#runtime/controller/capture-run.ts';
import type { OpenedRun } from '#runtime/controller/run-manager.ts';
import type { RunIdentity } from '#runtime/controller/run-saver.ts';
import type { SessionState } from '#runtime/controller/session-state.ts';
import type { Playback } from '#runtime/playback/playback.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { hasWork, isLasting } from '#runtime/run/retention.ts';
import type { RunSettings, StoredRun } from '#runtime/run/stored-run.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import type { BootOptions } from '#protocol/controller.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

/** The number of left runs that the tab remembers, apart from those that storage has refused. */
const LEFT_RUNS_MAX = 4;

interface SwitchedSession extends SessionState {
  readonly playback: Playback;
  readonly settings: RunSettings;
  picture: string | undefined;
  turn(act: () => Promise<void>): Promise<void>;
  install(opened: OpenedRun): Promise<void>;
  close(): Promise<void>;
  save(): Promise<void>;
  saveBranches(): void;
  resume(run: LiveRun): void;
  moveTo(run: LiveRun, replica: LiveRun, settle: (moved: LiveRun) => void): Promise<LiveRun>;
  leavePast(): LiveRun | undefined;
  endLesson(): void;
}

/** A run that the tab has left, with everything about it that storage does not keep. */
interface LeftRun extends RunIdentity {
  /** Whether storage had its last state. */
  readonly wasStored: boolean;
  /** The run itself, unless storage will keep it. */
  readonly held: StoredRun | undefined;
  readonly given: readonly TimedCommand[];
  readonly pace: PlaybackSpeed;
  readonly settings: RunSettings;
}

const isSame = (a: TimedCommand | undefined, b: TimedCommand | undefined): boolean =>
  a !== undefined && b !== undefined && equalBytes(encodePlain(a), encodePlain(b));

/** Returns whether a run has work, and storage has refused its latest state. */
const isUnstored = ({ wasStored, owner, summary, name = '' }: LeftRun): boolean =>
  !wasStored && (owner !== undefined || name !== '') && hasWork({ ...summary, name });

/** Mutable; owned by the session. */
export class RunSwitcher {
  readonly #session: SwitchedSession;
  #left: readonly LeftRun[] = [];
  /** Commands that the current run started with, as opposed to those the user entered. */
  #given: readonly TimedCommand[] = [];
  /**
   * The user's own run, while a lesson's run is shown in its place. `left` is undefined if it had
   * failed, or has not been opened yet.
   */
  #setAside: { readonly left: LeftRun | undefined; readonly wasPlaying: boolean } | undefined;
  /** Set while a placeholder stands in for the user's run in a tab that started with a lesson. */
  #deferred: BootOptions | undefined;

  constructor(session: SwitchedSession) {
    this.#session = session;
  }

  /** Whether the current run is a lesson's or a placeholder, which a reload does not return to. */
  get isAside(): boolean {
    return this.#setAside !== undefined || this.#deferred !== undefined;
  }

  /** The runs that the tab has left after storage refused their latest state. */
  get unstored(): readonly LeftRun[] {
    return this.#left.filter(isUnstored);
  }

  /** Opens the tab's first run. Must be called from the queue. */
  async boot(options: BootOptions): Promise<void> {
    const { keeper } = this.#session;
    const { expectsLesson, forgets, fragment, preset } = options;
    keeper.configure(options);
    if (expectsLesson !== true || forgets === true || fragment !== '' || preset !== undefined)
      return this.#install(await keeper.open(options));
    this.#deferred = options;
    await this.#install(keeper.startUnsaved(keeper.newSpec({}), { type: 'new' }));
  }

  /** Opens the user's run if a linked lesson has deferred that. Must be called from the queue. */
  async openDeferred(): Promise<void> {
    const options = this.#deferred;
    if (options === undefined) return;
    this.#endLesson();
    this.#deferred = undefined;
    await this.#install(await this.#session.keeper.open(options, { isQuiet: true }));
  }

  /** Replaces the current run and starts playback. The replaced run can be restored. */
  replace(next: () => Promise<OpenedRun> | OpenedRun): Promise<void> {
    return this.#session.turn(async () => {
      const ahead = this.#session.run?.terminals.typedAhead;
      const left = await this.#leaveOwnRun();
      await this.#session.close();
      const { run, settings, given } = await next();
      const breakpoints = given?.breakpoints ?? left?.settings.breakpoints ?? [];
      await this.#install({ run, given, settings: { view: {}, ...settings, breakpoints } });
      if (ahead !== undefined) await run.terminals.submit(ahead.terminal, ahead.inputs);
      run.saveCommands();
      await this.#replaced(left);
    });
  }

  /** Starts a new cluster. During a detour, it replaces only the detour's cluster. */
  startNew(spec: () => RunSpec): Promise<void> {
    const { keeper, guide } = this.#session;
    if (guide?.endDetour === undefined)
      return this.replace(() => keeper.start(spec(), { type: 'new' }));
    return this.#session.turn(async () => this.#session.resume(await this.openAt(spec(), 0)));
  }

  /**
   * Replaces the current run with a new cluster, without a way back. Must be called from the queue.
   * @param between called while no run is open
   */
  async discard(between: () => Promise<void>): Promise<void> {
    const { keeper } = this.#session;
    this.#endLesson();
    this.#deferred = undefined;
    await this.#session.close();
    keeper.saver?.close();
    try {
      await between();
    } finally {
      await this.#install(keeper.start(keeper.newSpec({}), { type: 'new' }));
    }
  }

  /** Forgets a deleted run, or all runs. */
  forget(id?: string): void {
    const isForgotten = (left?: LeftRun): boolean => id === undefined || left?.summary.id === id;
    this.#left = this.#left.filter((left) => !isForgotten(left));
    if (this.#setAside !== undefined && isForgotten(this.#setAside.left))
      this.#setAside = { left: undefined, wasPlaying: false };
  }

  /**
   * Returns the run that Undo restores, unless the user has issued commands in the current one.
   * Named runs and run files are work that the user came to edit, so Undo stays in them.
   */
  async undoTarget(run: LiveRun): Promise<string | undefined> {
    const { commands } = run.sim.spec();
    const last = commands.findLastIndex((command) => command.at <= run.playhead);
    const { saver } = this.#session.keeper;
    if (saver === undefined || saver.name !== '') return undefined;
    const { replaces: id, origin, isShared, isChanged } = saver.summary;
    const isRunFile = isShared && origin.type === 'file';
    const isAtStart = isRunFile
      ? last < 0 && !isChanged
      : last < 0 || isSame(commands[last], this.#given[last]);
    if (id === undefined || !isAtStart) return undefined;
    const { library } = this.#session.keeper;
    return (this.#leftRun(id)?.held ?? (await library?.find(id).catch(() => undefined))) && id;
  }

  /** Switches to an earlier run, paused, and offers the way back. Must be called from the queue. */
  async switchTo(id: string): Promise<void> {
    const { keeper } = this.#session;
    if (id === keeper.saver?.summary.id) return;
    const target = this.#leftRun(id);
    const left = this.#deferred && !this.#setAside ? undefined : await this.#leave();
    if (!(await this.#reopen(id, target))) return;
    keeper.saver?.use();
    await this.#tidyUp(left);
    if (left !== undefined) this.#offer(left, true);
  }

  /**
   * Ends the lesson and returns to the user's own run. If the learner experimented in the lesson's
   * run, a notice offers to switch back to it. Must be called from the queue.
   */
  async returnFromLesson(): Promise<void> {
    if (this.#setAside === undefined) return;
    const { keeper, guide } = this.#session;
    const { left, wasPlaying } = this.#setAside;
    const isChanged = guide?.hasLearnerCommands === true;
    if (isChanged) keeper.saver?.change();
    const lesson = isChanged ? await this.#leave() : undefined;
    if (this.#deferred !== undefined) await this.openDeferred();
    else if (left === undefined || !(await this.#reopen(left.summary.id, left))) {
      this.#endLesson();
      await this.#install(keeper.startBeside());
    } else if (wasPlaying && !isChanged && this.#session.run !== undefined)
      this.#session.resume(this.#session.run);
    if (lesson !== undefined) this.#offer(lesson, true);
  }

  /**
   * Ends the lesson and continues its run in place of the user's own. Must be called from the
   * queue.
   */
  async keepLessonRun(): Promise<void> {
    const current = this.#session.leavePast();
    const { keeper, guide } = this.#session;
    if (current === undefined || this.#session.hasFailed) return this.returnFromLesson();
    if (guide?.hasLearnerCommands === true) keeper.saver?.change();
    const saver = assertDefined(keeper.saver, () => 'the lesson has no run');
    const { breakpoints, note } = this.#session.settings;
    const { picture } = this.#session;
    const view = { ...(picture !== undefined && { picture }) };
    this.#session.endLesson();
    const held = { ...(await keeper.capture(current)), settings: { breakpoints, view, note } };
    const left = await this.#leaveOwnRun();
    const opened = await keeper.openHeld(held, saver.identity);
    await this.#install(opened, held.spec.commands);
    keeper.saver?.use();
    this.#session.resume(opened.run);
    await this.#replaced(left);
  }

  /**
   * Replaces the current run with a lesson's run, paused at `at` (virtual µs). Must be called from
   * the queue.
   */
  async openAt(spec: RunSpec, at: number): Promise<LiveRun> {
    const { keeper, guide, isPlaying: wasPlaying } = this.#session;
    if (this.#setAside !== undefined) await this.#session.save();
    else {
      const left = this.#deferred === undefined ? await this.#leave() : undefined;
      this.#setAside = { left, wasPlaying };
      this.#given = spec.commands;
      // A tab that opens during the lesson must not take the run that the user returns to.
      keeper.saver?.reserve();
    }
    await this.#session.close();
    const { run } = keeper.startUnsaved(spec, guide?.origin ?? { type: 'lesson' });
    if (keeper.saver !== undefined) keeper.saver.replaces = this.#setAside.left?.summary.id;
    run.paused = true;
    await this.#install({ run }, this.#given);
    this.#session.picture = guide?.picture;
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

  /** @param given by default, all commands of a run that the user has not changed */
  async #install(opened: OpenedRun, given?: readonly TimedCommand[]): Promise<void> {
    const isChanged = this.#session.keeper.saver?.summary.isChanged === true;
    this.#given = given ?? (isChanged ? [] : opened.run.sim.spec().commands);
    await this.#session.close();
    await this.#session.install(opened);
  }

  /** Ends any lesson, whose speed does not outlast it. */
  #endLesson(): void {
    const { playback, keeper } = this.#session;
    this.#session.endLesson();
    keeper.library?.release();
    if (this.#setAside !== undefined)
      playback.pace = this.#setAside.left?.pace ?? { type: 'adaptive' };
    this.#setAside = undefined;
  }

  #leftRun(id: string): LeftRun | undefined {
    return [...this.#left, this.#setAside?.left].find((left) => left?.summary.id === id);
  }

  /** Makes an earlier run the current one, paused. If that fails, a notice says why. */
  async #reopen(id: string, left: LeftRun | undefined): Promise<boolean> {
    const { keeper, playback, updates } = this.#session;
    let missing: 'run-missing' | 'run-unavailable' = 'run-missing';
    const finding = left?.wasStored === false ? undefined : keeper.library?.find(id);
    const listed = await finding?.catch(() => void (missing = 'run-unavailable'));
    // A stored run that is no longer listed has lost any name that it had.
    const identity = left?.wasStored ? { ...left, name: '' } : left;
    const opened =
      listed === undefined
        ? identity?.held && (await keeper.openHeld(identity.held, identity))
        : await keeper.openStored(listed);
    if (listed === undefined && opened === undefined) updates.tell({ type: missing });
    if (opened === undefined) return false;
    this.#endLesson();
    this.#deferred = undefined;
    this.#left = this.#left.filter((each) => each !== left);
    if (left !== undefined) playback.pace = left.pace;
    opened.run.paused = true;
    await this.#install(opened, left?.given);
    return true;
  }

  /** Saves the current run before it is replaced. Returns undefined if it has failed. */
  async #leave(): Promise<LeftRun | undefined> {
    const { run, keeper, playback, settings } = this.#session;
    if (run === undefined || keeper.saver === undefined || this.#session.hasFailed)
      return undefined;
    run.savePosition();
    this.#session.saveBranches();
    const { saver } = keeper;
    if (isLasting({ ...saver.summary, name: saver.name }))
      await saveLeftState(run, this.#session.travel);
    const store = (): Promise<boolean> => this.#session.save().then(() => saver.confirm());
    // If the first attempt finds that another tab has taken the run, the second stores a copy.
    const wasStored = (await store()) || (await store());
    const { summary } = saver;
    const isKept = wasStored && isLasting({ ...summary, name: '' });
    const left: LeftRun = {
      ...saver.identity,
      wasStored,
      held: isKept ? undefined : { ...(await keeper.capture(run)), settings },
      given: this.#given,
      pace: playback.pace,
      settings,
    };
    const others = this.#left.filter((each) => each.summary.id !== summary.id);
    this.#left = [...others, left].filter(
      (each, i, all) => i >= all.length - LEFT_RUNS_MAX || isUnstored(each),
    );
    return left;
  }

  /** Ends any lesson, and returns the user's own run. */
  async #leaveOwnRun(): Promise<LeftRun | undefined> {
    await this.openDeferred();
    const aside = this.#setAside;
    this.#endLesson();
    return aside === undefined ? this.#leave() : aside.left;
  }

  /** Links the current run to the one that it has replaced. */
  async #replaced(left: LeftRun | undefined): Promise<void> {
    const { saver, library } = this.#session.keeper;
    // Opening a scenario again deletes its unchanged run.
    const isDeleted = left !== undefined && !this.#left.includes(left);
    await this.#tidyUp(left);
    if (left === undefined || saver === undefined) return;
    const { id, hasRealData } = left.summary;
    saver.replaces = isDeleted ? left.summary.replaces : id;
    if (isDeleted) return;
    // Another tab may have named the run.
    const listed = hasRealData ? await library?.find(id).catch(() => undefined) : undefined;
    const name = listed?.name ?? left.name ?? '';
    if (hasWork({ ...left.summary, name })) this.#offer({ ...left, name }, false);
  }

  /** Deletes the real keys that the current run displaces, and stores the refused runs. */
  async #tidyUp(left: LeftRun | undefined): Promise<void> {
    const { library, saver, isKnownBlocked } = this.#session.keeper;
    if (library === undefined) return;
    const pruned = saver?.summary.isShared === false ? library.prune(true) : undefined;
    if (left?.summary.hasRealData === true) await pruned;
    for (const each of isKnownBlocked ? [] : this.unstored) {
      const { held, summary, owner } = each;
      if (held === undefined || owner === undefined) continue;
      const result = await library.storeAgain(held, summary, owner).catch(() => undefined);
      this.#left = this.#left.map((other) => (other === each ? { ...each, ...result } : other));
    }
  }

  #offer({ summary, name = '' }: LeftRun, back: boolean): void {
    const current = this.#session.keeper.saver?.summary;
    const wasStored = this.#leftRun(summary.id)?.wasStored === true;
    const isDisplaced = summary.hasRealData && current?.isShared === false;
    const isLastOwn = summary.usedAt !== undefined && current?.usedAt === undefined && !isDisplaced;
    const isStored = wasStored && (isLasting({ ...summary, name }) || (back && isLastOwn));
    this.#session.updates.tell({ type: 'replaced', left: summary.id, back, isStored });
  }
}
