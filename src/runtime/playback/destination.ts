/** A time at which playback pauses, and which it reaches before an audience loses patience. */

import type { LiveRun } from '#runtime/run/live-run.ts';

/** Wall µs within which the quiet periods on the way should pass. */
const QUIET_MICROS = 4_000_000;
/** Wall µs for which slow motion is kept. */
const SLOW_MOTION_MICROS = 10_000_000;
/** Wall µs after which the rest is skipped, as it must be if the machine cannot keep up. */
export const JOURNEY_MICROS_MAX = 12_000_000;
/** The least wall µs that the rest of the way is spread over, so that playback eases in. */
const EASING_MICROS = 300_000;

/** Mutable: counts the wall time spent on the way. */
export class Destination {
  /** Virtual µs. */
  readonly at: number;
  #spentMicros = 0;

  constructor(at: number) {
    this.at = at;
  }

  /** Records wall µs of playing. */
  spend(micros: number): void {
    this.#spentMicros += micros;
  }

  /** Returns the rate at a virtual time: the selected one, or more if that would take too long. */
  rate(now: number, selected: number): number {
    const isQuiet = selected >= 1;
    if (!isQuiet && this.#spentMicros < SLOW_MOTION_MICROS) return selected;
    const left = (isQuiet ? QUIET_MICROS : JOURNEY_MICROS_MAX) - this.#spentMicros;
    return Math.max(selected, (this.at - now) / Math.max(EASING_MICROS, left));
  }

  /** Returns whether the run has arrived, or its time is up. */
  isOver(run: LiveRun): boolean {
    return run.moment >= this.at || this.#spentMicros >= JOURNEY_MICROS_MAX;
  }
}
