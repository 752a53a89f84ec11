/**
 * Leads the page's run through a lesson. The lesson was played beforehand; here the run gets the same commands at the
 * same times, and time stops where a beat ends. What a learner does otherwise is taken into the lesson's run where that
 * still holds, else the lesson goes on in a cluster of its own.
 */

import { simCommandLine } from '#terminal/sim-command-line.ts';
import type { Guide, Session } from '#runtime/controller/session.ts';
import { Takeover } from '#runtime/takeover/takeover.ts';
import { keysOf, lostKeys, type Keys } from '#runtime/course/kept-data.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { choose, enter, stand, viewOf, type LessonState } from '#runtime/lessons/lesson-state.ts';
import type { Done, PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { Condition } from '#sim/conditions/condition.ts';
import type { TimedCommand } from '#sim/run/spec.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

const isSame = (a: readonly TimedCommand[], b: readonly TimedCommand[]): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Virtual µs that the answer to a learner's command may take: less than an election. */
const ANSWER_MICROS = 500_000;

/**
 * Virtual µs between two looks at what is lost, and how long it may take until a new leader has carried out all that it
 * has.
 */
const LOOK_MICROS = 100_000;
const CATCH_UP_MICROS = 1_000_000;

const linesOf = (commands: readonly TimedCommand[]): readonly string[] =>
  commands.flatMap(({ command }) => simCommandLine(command) ?? []);

/** Mutable; one for each lesson that is opened, owned by the session. */
export class LessonGuide implements Guide {
  readonly #session: Session;
  readonly #name: string;
  readonly #lesson: Lesson;
  /** As it would go by itself. */
  readonly #model: PlayedLesson;
  #played: PlayedLesson;
  /** What the learner did in the place of it. */
  #done: readonly Done[] = [];
  #state: LessonState;
  /** The run that it leads; another one in its place is not the lesson's. */
  #run: LiveRun | undefined;
  /** Looked at until it holds, and time stands still. */
  #goal: Condition | undefined;
  /** When it came to hold, virtual µs. */
  #reachedAt: number | undefined;
  /** Confirmed when a task began that must keep it, and how many commands had been given then. */
  #kept: { readonly keys: Keys; readonly commands: number } | undefined;
  /** When its goal was first reached with something lost, and when that was looked at last, virtual µs. */
  #lossAt: { readonly first: number; readonly last: number } | undefined;
  #lost: readonly string[] = [];
  #ways: LessonView['ways'];
  #isAnew = false;
  readonly #pace: PlaybackSpeed;

  /** @param name in the course; empty for a file that somebody brought */
  constructor(session: Session, name: string, lesson: Lesson, played: PlayedLesson) {
    this.#session = session;
    this.#name = name;
    this.#lesson = lesson;
    this.#model = played;
    this.#played = played;
    this.#state = enter(lesson, 0);
    this.#pace = session.playback.pace;
  }

  get view(): LessonView {
    return {
      ...viewOf(this.#name, this.#lesson, this.#played, this.#state, this.#isAnew),
      lost: this.#lost,
      ways: this.#ways,
    };
  }

  get #beat(): PlayedStep {
    const beat = this.#played.beats[this.#state.beat];
    if (beat === undefined) throw new RangeError(`the lesson has no beat ${this.#state.beat}`);
    return beat;
  }

  /** Goes to a beat, in the lesson's own cluster. */
  async begin(beat: number): Promise<void> {
    this.#session.playback.until = undefined;
    this.#played = this.#model;
    this.#done = [];
    this.#state = enter(this.#lesson, Math.min(Math.max(0, beat), this.#lesson.beats.length - 1));
    const { spec, before, from } = this.#beat;
    this.#run = await this.#session.openAt(
      { ...spec, commands: spec.commands.slice(0, before) },
      from,
    );
    await this.#enter();
  }

  /** The run stands where the beat begins. */
  async #enter(): Promise<void> {
    const beat = this.#lesson.beats[this.#state.beat];
    const { playback } = this.#session;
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
    this.#tell();
  }

  #tell(): void {
    this.#session.updates.lesson = this.view;
  }

  #resume(): void {
    if (this.#run !== undefined) this.#session.resume(this.#run);
  }

  /** Lets the run come to the end of the beat by the lesson's own commands. */
  async #play(): Promise<void> {
    const { spec, before, to } = this.#beat;
    this.#run?.sim.foresee(spec.commands.slice(before));
    this.#session.playback.until = to;
    this.#resume();
    await this.passed();
  }

  /** Time has passed: perhaps up to the end of the beat. */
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
    run.keepPresent();
    if (this.#hasStrayed(run) && !(await this.#takeOver(run))) await this.#showEnd();
    this.#state = stand(this.#state);
    this.#tell();
  }

  /** An instant was played. @returns whether time stops there */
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
    this.#state = stand(this.#state);
    this.#tell();
    return this.#settle(run, run.played);
  }

  /** Whether a task that must keep what was confirmed did so; then it is told how it was done. */
  async #isKept(run: LiveRun): Promise<boolean> {
    const kept = this.#kept;
    if (kept === undefined) return true;
    if (this.#lossAt !== undefined && run.played < this.#lossAt.last + LOOK_MICROS) return false;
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
    this.#tell();
    return false;
  }

  /** The goal is reached: time stands still once the learner's command has been answered. @returns whether it does */
  #settle(run: LiveRun, since: number): boolean {
    if (run.terminals.busy && run.played < since + ANSWER_MICROS) return false;
    this.#goal = undefined;
    this.#session.halt(run);
    return true;
  }

  moved(from: LiveRun, to: LiveRun): void {
    if (from === this.#run) this.#run = to;
  }

  /** Whether the run is not where the lesson has it. */
  #hasStrayed(run: LiveRun): boolean {
    const { spec, to } = this.#beat;
    return (
      run !== this.#session.run ||
      Math.floor(run.playhead) !== to ||
      !isSame(run.sim.spec().commands, spec.commands)
    );
  }

  /** What the learner did becomes part of the lesson. @returns whether it still holds then */
  async #takeOver(run: LiveRun): Promise<boolean> {
    if (run !== this.#session.run) return false;
    const { beat } = this.#state;
    const done = [
      ...this.#done.filter((each) => each.beat < beat),
      { beat, commands: run.sim.spec().commands, at: Math.floor(run.playhead) },
    ];
    const played = await planLesson(this.#lesson, done, this.#session.environment);
    if (played.problem !== undefined || !this.#isStillSo(played)) return false;
    this.#played = played;
    this.#done = done;
    return true;
  }

  /** Whether its questions have the answers that its sentences explain. What is clicked on may be another. */
  #isStillSo(played: PlayedLesson): boolean {
    return this.#lesson.beats.every((beat, i) => {
      if (beat.type !== 'predict' || beat.click !== undefined) return true;
      const [now, model] = [played, this.#model].map(({ beats }) =>
        beats[i]?.choices.findIndex(({ isTrue }) => isTrue),
      );
      return now === model;
    });
  }

  /** The lesson's own cluster at the end of the beat. */
  async #showEnd(): Promise<void> {
    this.#played = this.#model;
    this.#done = [];
    this.#isAnew = true;
    this.#run = await this.#session.openAt(this.#beat.spec, this.#beat.to);
  }

  /** A question is answered. */
  async choose(name: string): Promise<void> {
    const next = choose(this.#state, this.#played, name);
    if (next === this.#state) return;
    this.#state = next;
    await this.#play();
    this.#tell();
  }

  /** Goes on; after the last beat the lesson is over. @returns whether it is */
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
      (!this.#hasStrayed(run) || (await this.#takeOver(run)));
    this.#state = enter(this.#lesson, beat + 1);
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

  /** Plays the lesson's own way to the goal. */
  async showWay(): Promise<void> {
    if (this.#state.phase !== 'doing') return;
    await this.begin(this.#state.beat);
    this.#session.handBack();
    this.#goal = undefined;
    this.#state = { ...this.#state, phase: 'playing' };
    await this.#play();
    this.#tell();
  }

  /** The cluster is the learner's: time runs as before. */
  leave(): void {
    const { playback, updates } = this.#session;
    this.#session.handBack();
    playback.until = undefined;
    playback.pace = this.#pace;
    updates.lesson = undefined;
  }
}
