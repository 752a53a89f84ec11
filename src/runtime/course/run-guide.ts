/** Presents a copy of a named run, by playing from each bookmark to the next one. */

import { elementAt } from '#base/assert.ts';
import type { Session } from '#runtime/controller/session.ts';
import { releaseSession, type StepGuide } from '#runtime/course/step-guide.ts';
import {
  readRunScene,
  runSheetOf,
  type RunScene,
  type RunStep,
} from '#runtime/course/run-steps.ts';
import { sharedCount } from '#runtime/run/branches.ts';
import { Destination } from '#runtime/playback/destination.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { LessonSheet, LessonView } from '#protocol/lesson.ts';
import { userText } from '#protocol/lesson-text.ts';
import type { RunOrigin } from '#protocol/saved-runs.ts';

/** Mutable; owned by the session. */
class RunGuide implements StepGuide {
  readonly isOwnRun = true;
  readonly #session: Session;
  readonly #lesson: string;
  readonly #scene: RunScene;
  readonly #steps: readonly RunStep[];
  #stepIndex = 0;
  #isPlaying = false;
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
    this.#steps = scene.problem === undefined ? scene.steps : [standIn()];
  }

  get #step(): RunStep {
    return elementAt(this.#steps, this.#stepIndex);
  }

  get view(): LessonView {
    const { name, problem } = this.#scene;
    return {
      name: this.#lesson,
      run: { name, problem, branch: this.#step.branch },
      title: userText(name),
      chapter: undefined,
      stepIndex: this.#stepIndex,
      stepCount: this.#steps.length,
      outline: this.#steps.map(({ text }) => ({ type: 'see', text })),
      type: 'see',
      phase: this.#isPlaying ? 'playing' : 'standing',
      text: this.#step.text,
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

  get hasLearnerCommands(): boolean {
    const commands = this.#run?.sim.spec().commands ?? [];
    return sharedCount(commands, this.#step.spec.commands) < commands.length;
  }

  get isExperiment(): boolean {
    return this.hasLearnerCommands;
  }

  get origin(): RunOrigin {
    return { type: 'lesson', title: this.#scene.name };
  }

  /** Shows a step's bookmark. Going to the current step plays it again. */
  async begin(stepIndex: number): Promise<void> {
    const isFirst = this.#run === undefined;
    if (!isFirst && stepIndex === this.#stepIndex) return this.#play();
    this.#stepIndex = Math.min(Math.max(0, stepIndex), this.#steps.length - 1);
    await this.#showEnd();
    if (!isFirst) return;
    this.#session.playback.pace = { type: 'adaptive' };
    const [made, present] = [this.#step.spec.engine, ENGINE_VERSION];
    if (made !== present) this.#session.updates.tell({ type: 'other-engine', made, present });
  }

  async next(stepIndex = this.#stepIndex): Promise<boolean> {
    if (this.#isPlaying || stepIndex !== this.#stepIndex) return false;
    if (stepIndex + 1 === this.#steps.length) return true;
    this.#stepIndex++;
    await this.#play();
    return false;
  }

  async skip(): Promise<void> {
    const run = this.#session.leavePast();
    if (run === undefined || !this.#isPlaying) return;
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
    if (!this.#isPlaying || run === undefined) return;
    // The session's own way of skipping would leave out the commands that are still to come.
    if (this.#session.playback.destination?.isOver(run) === true) return this.skip();
    if (run.playhead < to || (run.sim.nextStepAt() ?? Infinity) <= to) return;
    run.sim.confirmTentative();
    this.#session.halt(run);
    run.savePosition();
    // The bookmark's name describes the prepared run, and not one that was changed on the way.
    if (this.#isAt(run, to)) this.#enter(false);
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
    this.#enter(false);
  }

  async #play(): Promise<void> {
    const { spec, from } = this.#step;
    const shown = this.#session.leavePast();
    const goesOn = shown !== undefined && !this.#isPlaying && this.#isAt(shown, from);
    const run = goesOn ? shown : await this.#openAt(from);
    run.sim.scheduleTentative(spec.commands.filter(({ at }) => at > from));
    this.#enter(true);
    this.#session.resume(run);
    await this.passed();
  }

  #enter(isPlaying: boolean): void {
    const { playback, updates } = this.#session;
    this.#isPlaying = isPlaying;
    playback.inLesson = true;
    playback.until = isPlaying ? this.#step.to : undefined;
    playback.destination = isPlaying ? new Destination(this.#step.to) : undefined;
    updates.overwrittenSince = this.#step.from + 1;
    updates.lesson = this.view;
  }
}

/** @param lesson the lesson name that stands for the run */
export const openRunGuide = async (session: Session, lesson: string): Promise<StepGuide> =>
  new RunGuide(session, lesson, await readRunScene(session, lesson));

export const runSheetFor = async (session: Session, lesson: string): Promise<LessonSheet> =>
  runSheetOf(lesson, await readRunScene(session, lesson));
