/** Watches the live run for the goal of a task that the learner solves by any means. */

import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import { keysOf, lostKeys, type KeyRevisions } from '#runtime/course/preserved-keys.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { LessonCondition } from '#runtime/lessons/lesson.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { Condition } from '#sim/conditions/condition.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { LessonView } from '#protocol/lesson.ts';

/** Virtual µs to wait for the response to a learner's command. Shorter than an election. */
const RESPONSE_WAIT_MICROS = 500_000;

/**
 * Virtual µs between checks for lost keys, and the time allowed for a new leader to apply its log.
 */
const LOSS_CHECK_MICROS = 100_000;
const CATCH_UP_MICROS = 1_000_000;

const linesOf = (commands: readonly TimedCommand[]): readonly string[] =>
  commands.flatMap(({ command }) => formatShownCommand(command) ?? []);

/** Mutable. One per attempt at a task. */
export class LiveTask {
  readonly #goal: Condition;
  readonly #model: PlayedStep;
  /** The acknowledged keys and the command count at the start of a task that must keep data. */
  #kept: { readonly keys: KeyRevisions; readonly commands: number } | undefined;
  /** When the goal was first reached with keys missing, and when that was last checked. */
  #lossAt: { readonly first: number; readonly last: number } | undefined;
  #reachedAt: number | undefined;
  lost: LessonView['lost'] = [];
  ways: LessonView['ways'];

  /** @param model the step with the lesson's own solution */
  constructor(
    { predicate }: LessonCondition,
    model: PlayedStep,
    violations: () => readonly string[],
  ) {
    this.#goal = new Condition({ predicate, since: 'last-look', violations });
    this.#model = model;
  }

  get isReached(): boolean {
    return this.#reachedAt !== undefined;
  }

  /** Requires the run's current keys to survive. */
  async keepData(run: LiveRun): Promise<void> {
    const keys = await keysOf(run);
    this.#kept = keys && { keys, commands: run.sim.commandCount };
  }

  /** Checks the goal after a simulation step. */
  async played(run: LiveRun): Promise<void> {
    if (this.isReached) return;
    this.#goal.played(run.actors);
    let look = this.#goal.look(run.sim);
    for (; look.type === 'asks'; look = this.#goal.look(run.sim))
      for (const question of look.questions)
        this.#goal.answer(question, await run.ask(question.actor, question.inspection));
    if (look.holds && (await this.#isKept(run))) this.#reachedAt = run.played;
  }

  /** Returns whether the goal is reached and the learner's command has completed. */
  isSettled(run: LiveRun): boolean {
    if (this.#reachedAt === undefined) return false;
    return !run.terminals.busy || run.played >= this.#reachedAt + RESPONSE_WAIT_MICROS;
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
      const { spec, before } = this.#model;
      this.lost = [];
      this.ways = { own: linesOf(own), known: linesOf(spec.commands.slice(before)) };
      return true;
    }
    this.#lossAt = { first: this.#lossAt?.first ?? run.played, last: run.played };
    if (run.played >= this.#lossAt.first + CATCH_UP_MICROS && this.lost.length === 0)
      this.lost = lost;
    return false;
  }
}
