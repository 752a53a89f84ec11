/**
 * Drives the page's run through a lesson. The lesson is simulated in advance, so the live run gets
 * the same commands at the same times and pauses at the end of each step. The learner's own actions
 * are merged in if the lesson remains valid. Otherwise, the lesson continues in its own cluster.
 */

import { formatSimCommand } from '#sim/commands/sim-command-line.ts';
import type { Guide, Session } from '#runtime/controller/session.ts';
import { Takeover } from '#runtime/takeover/takeover.ts';
import { keysOf, lostKeys, type KeyRevisions } from '#runtime/course/preserved-keys.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import {
  chooseAnswer,
  enterLessonStep,
  finishLessonStep,
  lessonViewOf,
  type LessonState,
} from '#runtime/lessons/lesson-state.ts';
import type { LearnerSolution, PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { Condition } from '#sim/conditions/condition.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

const isSame = (a: readonly TimedCommand[], b: readonly TimedCommand[]): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Virtual µs to wait for the response to a learner's command. Shorter than an election. */
const RESPONSE_WAIT_MICROS = 500_000;

/**
 * Virtual µs between checks for lost keys, and the time allowed for a new leader to apply its log.
 */
const LOSS_CHECK_MICROS = 100_000;
const CATCH_UP_MICROS = 1_000_000;

const linesOf = (commands: readonly TimedCommand[]): readonly string[] =>
  commands.flatMap(({ command }) => formatSimCommand(command) ?? []);

/** Mutable; one per open lesson, owned by the session. */
export class LessonGuide implements Guide {
  readonly #session: Session;
  readonly #name: string;
  readonly #lesson: Lesson;
  /** The lesson as it runs without learner actions. */
  readonly #model: PlayedLesson;
  #played: PlayedLesson;
  /** The learner's actions, which replace the lesson's own. */
  #done: readonly LearnerSolution[] = [];
  #state: LessonState;
  /** The run being guided. A run that replaces it does not belong to the lesson. */
  #run: LiveRun | undefined;
  /** Goal to check until it holds and the simulation pauses. */
  #goal: Condition | undefined;
  /** When the goal was reached, in virtual µs. */
  #reachedAt: number | undefined;
  /**
   * For a task that must preserve data: the acknowledged keys and the command count at its start.
   */
  #kept: { readonly keys: KeyRevisions; readonly commands: number } | undefined;
  /**
   * When the goal was first reached with keys missing, and when that was last checked, in virtual
   * µs.
   */
  #lossAt: { readonly first: number; readonly last: number } | undefined;
  #lost: readonly string[] = [];
  #ways: LessonView['ways'];
  #isAnew = false;
  readonly #pace: PlaybackSpeed;

  /** @param name the lesson's name in the course, or empty for an imported file */
  constructor(session: Session, name: string, lesson: Lesson, played: PlayedLesson) {
    this.#session = session;
    this.#name = name;
    this.#lesson = lesson;
    this.#model = played;
    this.#played = played;
    this.#state = enterLessonStep(lesson, 0);
    this.#pace = session.playback.pace;
  }

  get view(): LessonView {
    return {
      ...lessonViewOf(this.#name, this.#lesson, this.#played, this.#state, this.#isAnew),
      lost: this.#lost,
      ways: this.#ways,
    };
  }

  get #beat(): PlayedStep {
    const beat = this.#played.beats[this.#state.beat];
    if (beat === undefined) throw new RangeError(`the lesson has no step ${this.#state.beat}`);
    return beat;
  }

  /** Goes to a lesson step in the lesson's own cluster. */
  async begin(beat: number): Promise<void> {
    this.#session.playback.until = undefined;
    this.#played = this.#model;
    this.#done = [];
    this.#state = enterLessonStep(
      this.#lesson,
      Math.min(Math.max(0, beat), this.#lesson.beats.length - 1),
    );
    const { spec, before, from } = this.#beat;
    this.#run = await this.#session.openAt(
      { ...spec, commands: spec.commands.slice(0, before) },
      from,
    );
    await this.#enter();
  }

  /** Sets up the current lesson step. The run must be at the step's start time. */
  async #enter(): Promise<void> {
    const beat = this.#lesson.beats[this.#state.beat];
    const { playback } = this.#session;
    playback.inLesson = true;
    playback.pace =
      beat?.pace === undefined ? { type: 'adaptive' } : { type: 'fixed', rate: beat.pace };
    this.#reachedAt = undefined;
    this.#lossAt = undefined;
    this.#lost = [];
    this.#ways = undefined;
    const run = this.#run;
    const keys =
      beat?.type === 'do' && beat.keepsData && run !== undefined ? await keysOf(run) : undefined;
    this.#kept = keys && { keys, commands: run?.sim.commandCount ?? 0 };
    this.#goal =
      beat?.type === 'do'
        ? new Condition({
            predicate: beat.goal.predicate,
            since: 'last-look',
            violations: () => this.#run?.violations ?? [],
          })
        : undefined;
    this.#session.handBack();
    if (beat?.type === 'do' && beat.takes !== undefined && run !== undefined)
      Takeover.begin(this.#session, run, beat.takes);
    if (this.#state.phase === 'playing') await this.#play();
    else if (this.#state.phase === 'doing') this.#resume();
    this.#publish();
  }

  #publish(): void {
    this.#session.updates.lesson = this.view;
  }

  #resume(): void {
    if (this.#run !== undefined) this.#session.resume(this.#run);
  }

  /** Runs to the end of the lesson step using the lesson's own commands. */
  async #play(): Promise<void> {
    const { spec, before, to } = this.#beat;
    this.#run?.sim.scheduleTentative(spec.commands.slice(before));
    this.#session.playback.until = to;
    this.#resume();
    await this.passed();
  }

  /** Finishes the lesson step if time has reached its end. */
  async passed(): Promise<void> {
    const { playback } = this.#session;
    const run = this.#run;
    if (
      run === undefined ||
      run !== this.#session.run ||
      playback.until === undefined ||
      run.playhead < playback.until
    )
      return;
    if ((run.sim.nextStepAt() ?? Infinity) <= playback.until) return;
    playback.until = undefined;
    this.#session.halt(run);
    run.savePosition();
    if (this.#hasDiverged(run) && !(await this.#mergeLearnerActions(run))) await this.#showEnd();
    this.#state = finishLessonStep(this.#state);
    this.#publish();
  }

  /** Checks the goal after a simulation step. Returns whether to pause there. */
  async played(run: LiveRun): Promise<boolean> {
    const goal = this.#goal;
    if (goal === undefined || run !== this.#run) return false;
    if (this.#reachedAt !== undefined) return this.#settle(run, this.#reachedAt);
    goal.played(run.actors);
    let look = goal.look(run.sim);
    for (; look.type === 'asks'; look = goal.look(run.sim))
      for (const question of look.questions)
        goal.answer(question, await run.ask(question.actor, question.inspection));
    if (!look.holds || !(await this.#isKept(run))) return false;
    this.#reachedAt = run.played;
    this.#state = finishLessonStep(this.#state);
    this.#publish();
    return this.#settle(run, run.played);
  }

  /**
   * Returns whether the task preserved the acknowledged keys, if required. On success, records the
   * solutions to display.
   */
  async #isKept(run: LiveRun): Promise<boolean> {
    const kept = this.#kept;
    if (kept === undefined) return true;
    if (this.#lossAt !== undefined && run.played < this.#lossAt.last + LOSS_CHECK_MICROS)
      return false;
    const own = run.sim.spec().commands.slice(kept.commands);
    const now = await keysOf(run);
    const lost = now === undefined ? [] : lostKeys(kept.keys, now, own);
    if (lost.length === 0) {
      const { spec, before } = this.#model.beats[this.#state.beat] ?? this.#beat;
      this.#lost = [];
      this.#ways = { own: linesOf(own), known: linesOf(spec.commands.slice(before)) };
      return true;
    }
    this.#lossAt = { first: this.#lossAt?.first ?? run.played, last: run.played };
    if (run.played < this.#lossAt.first + CATCH_UP_MICROS || this.#lost.length > 0) return false;
    this.#lost = lost;
    this.#publish();
    return false;
  }

  /**
   * Pauses once the goal is reached and the learner's command has completed. Returns whether it
   * paused.
   */
  #settle(run: LiveRun, since: number): boolean {
    if (run.terminals.busy && run.played < since + RESPONSE_WAIT_MICROS) return false;
    this.#goal = undefined;
    this.#session.halt(run);
    return true;
  }

  moved(from: LiveRun, to: LiveRun): void {
    if (from === this.#run) this.#run = to;
  }

  /** Returns whether the run has diverged from the lesson's plan. */
  #hasDiverged(run: LiveRun): boolean {
    const { spec, to } = this.#beat;
    return (
      run !== this.#session.run ||
      Math.floor(run.playhead) !== to ||
      !isSame(run.sim.spec().commands, spec.commands)
    );
  }

  /**
   * Merges the learner's actions into the lesson. Returns whether the lesson is still valid with
   * them.
   */
  async #mergeLearnerActions(run: LiveRun): Promise<boolean> {
    if (run !== this.#session.run) return false;
    const { beat } = this.#state;
    const done = [
      ...this.#done.filter((each) => each.beat < beat),
      { beat, commands: run.sim.spec().commands, at: Math.floor(run.playhead) },
    ];
    const played = await planLesson(this.#lesson, done, this.#session.environment);
    if (played.problem !== undefined || !this.#hasSameAnswers(played)) return false;
    this.#played = played;
    this.#done = done;
    return true;
  }

  /**
   * Returns whether the correct answers still match the lesson's explanations. Click targets may
   * differ.
   */
  #hasSameAnswers(played: PlayedLesson): boolean {
    return this.#lesson.beats.every((beat, i) => {
      if (beat.type !== 'predict' || beat.click !== undefined) return true;
      const [now, model] = [played, this.#model].map(({ beats }) =>
        beats[i]?.choices.findIndex(({ isTrue }) => isTrue),
      );
      return now === model;
    });
  }

  /** Switches to the lesson's own cluster at the end of the step. */
  async #showEnd(): Promise<void> {
    this.#played = this.#model;
    this.#done = [];
    this.#isAnew = true;
    this.#run = await this.#session.openAt(this.#beat.spec, this.#beat.to);
  }

  /** Answers the current question. */
  async choose(name: string): Promise<void> {
    const next = chooseAnswer(this.#state, this.#played, name);
    if (next === this.#state) return;
    this.#state = next;
    await this.#play();
    this.#publish();
  }

  /** Advances to the next lesson step. Returns true if the lesson is finished. */
  async next(): Promise<boolean> {
    if (this.#state.phase !== 'standing') return false;
    const { beat } = this.#state;
    if (beat + 1 >= this.#lesson.beats.length) return true;
    const run = this.#session.leavePast();
    const before = this.#beat;
    this.#isAnew = false;
    const goesOn =
      run !== undefined &&
      run === this.#run &&
      (!this.#hasDiverged(run) || (await this.#mergeLearnerActions(run)));
    this.#state = enterLessonStep(this.#lesson, beat + 1);
    const { cluster, from } = this.#beat;
    if (goesOn && cluster === before.cluster && from === this.#played.beats[beat]?.to)
      await this.#enter();
    else if (goesOn) {
      const { spec, before: count } = this.#beat;
      this.#run = await this.#session.openAt(
        { ...spec, commands: spec.commands.slice(0, count) },
        from,
      );
      await this.#enter();
    } else {
      this.#isAnew = true;
      await this.begin(beat + 1);
    }
    return false;
  }

  /** Runs the lesson's own solution. */
  async showWay(): Promise<void> {
    if (this.#state.phase !== 'doing') return;
    await this.begin(this.#state.beat);
    this.#session.handBack();
    this.#goal = undefined;
    this.#state = { ...this.#state, phase: 'playing' };
    await this.#play();
    this.#publish();
  }

  /** Leaves the cluster to the learner and restores the previous speed. */
  leave(): void {
    const { playback, updates } = this.#session;
    this.#session.handBack();
    playback.until = undefined;
    playback.inLesson = false;
    playback.pace = this.#pace;
    updates.lesson = undefined;
  }
}
