/** Finds the moment that Step back goes to. */

import type { StepSize } from '#protocol/controller.ts';
import { playStep } from '#runtime/playback/step.ts';
import type { Action } from '#runtime/run/actions.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { replayTo, type ReplayToOptions } from '#runtime/time-travel/replay/replica.ts';

const TRAIL_MAX = 1000;

interface TakenStep {
  readonly size: StepSize;
  readonly from: number;
  readonly to: number;
}

/**
 * The steps that the user took on the current branch. A step can start at any moment, so a replay
 * cannot tell where it came from. Mutable.
 */
export class StepTrail {
  #steps: readonly TakenStep[] = [];

  add(step: TakenStep): void {
    if (step.from < step.to) this.#steps = [...this.#steps, step].slice(-TRAIL_MAX);
  }

  /** Returns the start of the latest step of this size that ended at a moment. */
  startOf(size: StepSize, to: number): number | undefined {
    return this.#steps.findLast((step) => step.size === size && step.to === to)?.from;
  }

  forgetAfter(moment: number): void {
    this.#steps = this.#steps.filter(({ to }) => to <= moment);
  }
}

/**
 * Returns the previous moment at which a step of this size ends, but stops on both sides of an
 * action. Returns undefined if the request became stale.
 * @param action the last action before the shown moment
 */
export async function previousStop(
  { moment, played }: LiveRun,
  size: StepSize,
  action: Action | undefined,
  replay: ReplayToOptions,
): Promise<number | undefined> {
  if (action !== undefined && moment <= action.after) return action.before;
  const first = Math.max(replay.past.floor, action?.after ?? 0);
  const bases = [first, ...replay.past.times.filter((time) => time > first)];
  const hasArrived = async (run: LiveRun): Promise<boolean> => run.played >= played;
  for (const base of bases.filter((time) => time < played).toReversed()) {
    const run = await replayTo(base, replay);
    if (run === undefined) return undefined;
    let last = base;
    while (run.moment < played) {
      last = run.moment;
      await playStep(run, size, hasArrived);
      run.terminals.take();
      if (run.moment === last) break;
    }
    if (last > base) return last;
  }
  return first;
}
