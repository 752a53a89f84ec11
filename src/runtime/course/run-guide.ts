/** Presents a copy of a named run, by playing from each bookmark to the next one. */

import { elementAt } from '#base/assert.ts';
import type { Session } from '#runtime/controller/session.ts';
import { releaseSession, type StepGuide } from '#runtime/course/step-guide.ts';
import {
  outlineOf,
  readRunScene,
  runSheetOf,
  type RunScene,
  type RunStep,
} from '#runtime/course/run-steps.ts';
import { sharedCount } from '#runtime/run/branches.ts';
import {
  pressForward,
  startSlide,
  type SlidePhase,
  type SlidePlayer,
} from '#runtime/playback/clicker.ts';
import { Destination } from '#runtime/playback/destination.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { LessonSheet, LessonView } from '#protocol/lesson.ts';
import { userText } from '#protocol/lesson-text.ts';
import type { RunOrigin } from '#protocol/saved-runs.ts';

/** Mutable; owned by the session. */
class RunGuide implements StepGuide, SlidePlayer {
  readonly isOwnRun = true;
  readonly slides: readonly RunStep[];
  index = 0;
  phase: SlidePhase = 'standing';
  readonly #session: Session;
  readonly #lesson: string;
  readonly #scene: RunScene;
  /** The pictures that were chosen during the lecture. The stored run is never changed. */
  readonly #pictures = new Map<RunStep, string>();
  #run: LiveRun | undefined;

  /** @param lesson the lesson name that stands for the run */
  constructor(session: Session, lesson: string, scene: RunScene) {
    this.#session = session;
    this.#lesson = lesson;
    this.#scene = scene;
    const standIn = (): RunStep => {
      const spec = session.keeper.newSpec({});
      return { text: userText(scene.name), branch: undefined, spec, from: 0, to: 0 };
    };
    this.slides = scene.problem === undefined ? scene.steps : [standIn()];
  }

  get #step(): RunStep {
    return elementAt(this.slides, this.index);
  }

  get view(): LessonView {
    const { name, problem } = this.#scene;
    const { text, question = '' } = this.#step;
    return {
      name: this.#lesson,
      run: { name, problem, branch: this.#step.branch },
      title: userText(name),
      chapter: undefined,
      stepIndex: this.index,
      stepCount: this.slides.length,
      outline: this.slides.map(outlineOf),
      type: outlineOf(this.#step).type,
      phase: this.phase,
      text: this.phase === 'standing' ? text : userText(question),
      answers: [],
      click: undefined,
      chosen: undefined,
      right: undefined,
      idea: undefined,
      because: undefined,
      source: undefined,
      moment: undefined,
      hint: undefined,
      panels: ['log'],
      isAnew: false,
      heard: [],
      lost: [],
      ways: undefined,
      asked: [],
    };
  }

  get picture(): string | undefined {
    return this.#pictures.get(this.#step) ?? this.#step.picture;
  }

  pictureChosen(picture: string): void {
    this.#pictures.set(this.#step, picture);
  }

  get hasLearnerCommands(): boolean {
    const commands = this.#run?.sim.spec().commands ?? [];
    return sharedCount(commands, this.#step.spec.commands) < commands.length;
  }

  get isExperiment(): boolean {
    return this.hasLearnerCommands;
  }

  get origin(): RunOrigin {
    return { type: 'lesson', title: this.#scene.name, isOwnRun: true };
  }

  /** Shows a step's question, or else its bookmark. Going to the current step starts it again. */
  async begin(stepIndex: number): Promise<void> {
    const isFirst = this.#run === undefined;
    if (!isFirst && stepIndex === this.index) return startSlide(this, stepIndex);
    this.index = Math.min(Math.max(0, stepIndex), this.slides.length - 1);
    // A lecture that goes back into the run asks for a step beyond the last one.
    if (this.slides[stepIndex]?.question === undefined) await this.#showEnd();
    else await this.ask(stepIndex);
    if (!isFirst) return;
    this.#session.playback.pace = { type: 'adaptive' };
    const [made, present] = [this.#step.spec.engine, ENGINE_VERSION];
    if (made !== present) this.#session.updates.tell({ type: 'other-engine', made, present });
  }

  async next(stepIndex = this.index): Promise<boolean> {
    return this.phase === 'standing' && stepIndex === this.index && !(await pressForward(this));
  }

  async choose(): Promise<void> {
    if (this.phase === 'asking') await pressForward(this);
  }

  async ask(index: number): Promise<void> {
    this.#session.halt(await this.#goToStart(index));
    this.#enter('asking');
  }

  async play(index: number): Promise<void> {
    const run = await this.#goToStart(index);
    const { spec, from } = this.#step;
    run.sim.scheduleTentative(spec.commands.filter(({ at }) => at > from));
    this.#enter('playing');
    this.#session.resume(run);
    await this.passed();
  }

  async skip(): Promise<void> {
    await this.choose();
    const run = this.#session.leavePast();
    if (run === undefined || this.phase !== 'playing') return;
    const { to } = this.#step;
    this.#session.playback.destination = undefined;
    await run.host.gather();
    while ((run.sim.nextStepAt() ?? Infinity) <= to && (await run.runNextStep()))
      await this.#session.loop.stops(run);
    run.playhead = Math.max(run.playhead, to);
    await this.passed();
  }

  async passed(): Promise<void> {
    const [run, { to }] = [this.#run, this.#step];
    if (this.phase !== 'playing' || run === undefined) return;
    // The session's own way of skipping would leave out the commands that are still to come.
    if (this.#session.playback.destination?.isOver(run) === true) return this.skip();
    if (run.playhead < to || (run.sim.nextStepAt() ?? Infinity) <= to) return;
    run.sim.confirmTentative();
    this.#session.halt(run);
    run.savePosition();
    // The caption describes the prepared run, and not one that was changed on the way.
    if (this.#isAt(run, to)) this.#enter('standing');
    else await this.#showEnd();
  }

  played(): Promise<boolean> {
    return Promise.resolve(false);
  }

  moved(from: LiveRun, to: LiveRun): void {
    if (from === this.#run) this.#run = to;
  }

  leave(): void {
    releaseSession(this.#session);
  }

  #commandsUpTo(time: number): RunStep['spec']['commands'] {
    return this.#step.spec.commands.filter(({ at }) => at <= time);
  }

  /** Returns whether a run is the prepared one, at a moment of the current step. */
  #isAt(run: LiveRun, time: number): boolean {
    const [{ commands }, planned] = [run.sim.spec(), this.#commandsUpTo(time)];
    return (
      run === this.#run &&
      Math.floor(run.playhead) === time &&
      commands.length === planned.length &&
      sharedCount(commands, planned) === planned.length
    );
  }

  async #openAt(time: number): Promise<LiveRun> {
    const commands = this.#commandsUpTo(time);
    const spec = { ...this.#step.spec, engine: ENGINE_VERSION, commands };
    return (this.#run = await this.#session.runs.openAt(spec, time));
  }

  async #showEnd(): Promise<void> {
    await this.#openAt(this.#step.to);
    this.#enter('standing');
  }

  async #goToStart(index: number): Promise<LiveRun> {
    this.index = index;
    const { from } = this.#step;
    const shown = this.#session.leavePast();
    const goesOn = shown !== undefined && this.phase !== 'playing' && this.#isAt(shown, from);
    return goesOn ? shown : this.#openAt(from);
  }

  #enter(phase: SlidePhase): void {
    const { playback, updates } = this.#session;
    const isPlaying = phase === 'playing';
    this.phase = phase;
    playback.inLesson = true;
    playback.until = isPlaying ? this.#step.to : undefined;
    playback.destination = isPlaying ? new Destination(this.#step.to) : undefined;
    updates.overwrittenSince = this.#step.from + 1;
    this.#session.picture = this.picture;
    updates.lesson = this.view;
  }
}

/** @param lesson the lesson name that stands for the run */
export const openRunGuide = async (session: Session, lesson: string): Promise<StepGuide> =>
  new RunGuide(session, lesson, await readRunScene(session, lesson));

export const runSheetFor = async (session: Session, lesson: string): Promise<LessonSheet> =>
  runSheetOf(lesson, await readRunScene(session, lesson));
