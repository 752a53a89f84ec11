/**
 * Maps wall time to virtual time. Runs steps as they become due at the selected speed, and decides
 * when the UI needs a new frame. Time does not advance while the page is paused or hidden, and does
 * not catch up afterward.
 */

import type { Destination } from '#runtime/playback/destination.ts';
import { Overload } from '#runtime/playback/overload.ts';
import { AdaptiveSpeed, fixedRate, type SpeedInputs } from '#runtime/playback/speed.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { loadRate } from '#sim/traffic/load-commands.ts';
import { initialTerm } from '#runtime/frame/build.ts';
import { isQuorumPossible } from '#runtime/frame/possible-quorum.ts';
import { leaderName } from '#sim/conditions/evaluate-on-sim.ts';
import { GLIDE_MILLIS, REDUCED_MOTION_MILLIS, type PlaybackSpeed } from '#protocol/frame.ts';

/** Wall time between slices, in ms. */
export const SLICE_MILLIS = 16;
/** Wall time budget for a slice before it updates the UI and yields, in µs. */
const WORK_MICROS = 12_000;
/** Slice budget at the fastest speed and under overload, where not every slice is rendered. */
const WORK_FASTEST_MICROS = 40_000;
/**
 * Wall time between frames at the fastest speed and under heavy traffic, in µs. More frames would
 * be unreadable and take CPU time from the members.
 */
const FRAME_INTERVAL_MICROS = 100_000;
/** While playback is behind, frames are this share of its lag apart. */
const FRAME_LAG_SHARE = 1 / 4;
/** Requests per wall second above which each frame would show different entries and messages. */
const HEAVY_TRAFFIC = 100;
/** Rate below which a message lasts for several frames, so that its motion must stay smooth. */
const SLOW_MOTION_RATE = 1 / 4;
/** Maximum wall time that one slice accounts for, so a stalled tab does not catch up. */
const ELAPSED_MAX = 100_000;
/** The same under traffic, where playback makes up for checkpoints and garbage collections. */
const LAG_MAX = 1_000_000;

/** Wall µs for which a lesson waits while the members move. The page starts a little later. */
const SETTLE_MICROS = (GLIDE_MILLIS + 150) * 1000;

/** Virtual µs between frames while nothing is scheduled. */
const IDLE_FRAME_MICROS = 100_000;

/** Returns the time of the next frame if nothing is scheduled. */
export const idleFrameAt = (now: number): number =>
  (Math.floor(now / IDLE_FRAME_MICROS) + 1) * IDLE_FRAME_MICROS;

/** Returns whether to pause after the step that just ran. */
export type StopPredicate = (run: LiveRun) => Promise<boolean>;

/** Mutable. Owned by the controller. */
export class Playback {
  readonly #now: () => number;
  readonly #adaptive = new AdaptiveSpeed();
  readonly #overload = new Overload();
  #pace: PlaybackSpeed = { type: 'adaptive' };
  #lastWall: number | undefined;
  /** Total wall time spent playing, in µs. */
  #running = 0;
  #rate = 0;
  /** Whether the last slice ended before all due steps had run. */
  #isBehind = false;
  #hasHeavyTraffic = false;
  /** Whether requests are too many to follow. Keeping time then beats even motion. */
  #catchesUp = false;
  /** Wall µs that the last slice left for the next one to catch up on. */
  #lag = 0;
  /** Wall time at which {@link isFrameDue} last returned true. */
  #lastFrameAt = -Infinity;
  /** The member count and the partition as of the last step. They decide the members' places. */
  #grouping: string | undefined;
  /** Wall time at which the members have reached their places on the page. */
  #settledAt = -Infinity;
  /** Virtual time (µs) at which playback pauses, after running all steps up to and including it. */
  until: number | undefined;
  /** The bookmark that is being played to. Unlike `until`, it does not outlast a pause. */
  destination: Destination | undefined;
  /** Whether the user prefers reduced motion. */
  reducesMotion = false;
  /** Whether a lesson is open. Lessons show the start of a cluster in full. */
  inLesson = false;
  /** Replaces the selected speed with a rate for each virtual time. */
  tempo: ((now: number) => number) | undefined;
  /** Wall µs of playing that pass before virtual time starts to move. */
  delayMicros = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  get pace(): PlaybackSpeed {
    return this.#pace;
  }

  set pace(pace: PlaybackSpeed) {
    this.#pace = pace;
    this.#lag = 0;
    if (pace.type !== 'adaptive') this.#adaptive.disableIntroSlowdown();
  }

  /** Virtual µs per wall µs as of the last slice, or 0 if the rate is unbounded. */
  get rate(): number {
    return Number.isFinite(this.#rate) ? this.#rate : 0;
  }

  /** Virtual time (µs) that playback does not pass. */
  get end(): number {
    return Math.min(this.until ?? Infinity, this.destination?.at ?? Infinity);
  }

  /** Wall ms until the next slice. */
  get restMillis(): number {
    return this.#isBehind && (this.#pace.type === 'fastest' || this.#catchesUp) ? 0 : SLICE_MILLIS;
  }

  get hasHeavyTraffic(): boolean {
    return this.#hasHeavyTraffic;
  }

  /** Whether the members run in this thread because their workers could not keep up. */
  get isOverloaded(): boolean {
    return this.#overload.isActive;
  }

  /** Returns the wall ms until the run's next step, at the rate of the last slice. */
  millisUntilDue(run: LiveRun): number {
    if (this.#lastWall === undefined || this.#rate === 0) return Infinity;
    const dueAt = this.#lastWall + ((run.sim.nextStepAt() ?? Infinity) - run.playhead) / this.#rate;
    return Math.max(0, dueAt - this.#now()) / 1000;
  }

  /**
   * Returns whether to render after this slice. Frames are throttled at the fastest speed, under
   * heavy traffic and with reduced motion.
   */
  isFrameDue(): boolean {
    if (this.#pace.type !== 'fastest' && !this.#hasHeavyTraffic && !this.reducesMotion) return true;
    const wall = this.#now();
    const interval = Math.max(
      this.reducesMotion ? REDUCED_MOTION_MILLIS * 1000 : FRAME_INTERVAL_MICROS,
      // Drawing competes with the simulation for the processor.
      this.#lag * FRAME_LAG_SHARE,
    );
    if (wall - this.#lastFrameAt < interval) return false;
    this.#lastFrameAt = wall;
    return true;
  }

  /** Enables the slower playback for first-time users. */
  welcome(): void {
    this.#adaptive.welcome();
  }

  /** Stops the clock. */
  halt(): void {
    this.#lastWall = undefined;
    this.#rate = 0;
    this.#lag = 0;
  }

  reset(): void {
    this.halt();
    this.destination = undefined;
    this.#adaptive.reset();
    this.#grouping = undefined;
    this.#settledAt = -Infinity;
  }

  /**
   * Runs the steps that became due since the last slice.
   * @param stops called after each step; returning true ends the slice
   * @returns the number of steps run
   */
  async slice(run: LiveRun, stops: StopPredicate): Promise<number> {
    // A round trip to a worker takes much longer than a step.
    await (this.#pace.type === 'fastest' || this.isOverloaded
      ? run.host.gather()
      : run.host.spread());
    const wall = this.#now();
    let elapsed = Math.min(
      this.#catchesUp ? LAG_MAX : ELAPSED_MAX,
      this.#lag + wall - (this.#lastWall ?? wall),
    );
    this.destination?.spend(wall - (this.#lastWall ?? wall));
    this.#lag = 0;
    this.#lastWall = wall;
    this.delayMicros = Math.max(0, this.delayMicros - elapsed);
    if (this.delayMicros > 0) return 0;
    let played = 0;
    // The user's own request is still reported in full.
    run.feed.isHurried = this.isOverloaded && !run.flights.isWaiting;
    const work =
      this.#pace.type === 'fastest' || this.isOverloaded ? WORK_FASTEST_MICROS : WORK_MICROS;
    for (let goesOn = true; goesOn && this.#now() - wall <= work;) {
      const instant = run.sim.nextStepAt() ?? Infinity;
      const awaited = run.terminals.nextAwaited ?? Infinity;
      const { end } = this;
      const next = Math.min(instant, awaited, end);
      if (this.#isSettling(run, wall) && next > run.playhead) {
        this.#rate = 0;
        break;
      }
      // Under traffic, the rate does not follow individual steps.
      if (played === 0 || !this.#catchesUp) this.#rate = this.#rateNow(run);
      if (next === Infinity) {
        played += this.#idle(run, elapsed);
        break;
      }
      const wait = Math.max(0, next - run.playhead) / this.#rate;
      if (wait > elapsed) {
        run.playhead = Math.min(next, run.playhead + elapsed * this.#rate);
        this.#running += elapsed;
        elapsed = 0;
        break;
      }
      elapsed -= wait;
      this.#running += wait;
      run.playhead = Math.max(run.playhead, next);
      if (end < Math.min(instant, awaited)) break;
      if (awaited < instant) goesOn = await resume(run, awaited);
      else {
        if (!(await run.runNextStep())) break;
        played++;
        goesOn = !(await stops(run));
      }
    }
    run.feed.isHurried = false;
    this.#isBehind = this.#now() - wall > work;
    // A breakpoint may have stopped the clock.
    if (this.#lastWall !== undefined) this.#recordLoad(run, wall, elapsed);
    if (run.terminals.busy) await run.pump();
    // A command that follows a sleep belongs to the moment that the page is about to show.
    if (run.isStepDue && (await run.runNextStep())) {
      played++;
      await stops(run);
    }
    return played;
  }

  /**
   * Lets time pass although nothing is scheduled, as when every member is down.
   * @returns 1 if a frame is due, as it would be after a step
   */
  #idle(run: LiveRun, wallMicros: number): number {
    if (!Number.isFinite(this.#rate)) this.#rate = 1;
    const frameAt = idleFrameAt(run.playhead);
    run.playhead += wallMicros * this.#rate;
    return run.playhead < frameAt ? 0 : 1;
  }

  /** Returns whether a lesson must wait, so that nothing happens while the members move. */
  #isSettling(run: LiveRun, wall: number): boolean {
    if (!this.inLesson || this.reducesMotion || this.#pace.type === 'fastest') {
      this.#grouping = undefined;
      return false;
    }
    const { slots, links } = run.sim.core;
    const grouping = JSON.stringify([slots.length, links.sides]);
    if (grouping !== (this.#grouping ?? grouping)) this.#settledAt = wall + SETTLE_MICROS;
    this.#grouping = grouping;
    return wall < this.#settledAt;
  }

  #recordLoad(run: LiveRun, wall: number, unplayedMicros: number): void {
    const load = loadRate(run.sim.core);
    const traffic = load * this.rate;
    this.#hasHeavyTraffic = this.rate >= SLOW_MOTION_RATE && traffic > HEAVY_TRAFFIC;
    this.#catchesUp = Math.min(load, traffic) > FOLLOWED_RATE_MAX;
    if (this.#catchesUp && this.#isBehind) this.#lag = unplayedMicros;
    this.#overload.record(wall, traffic, this.#lag);
  }

  #rateNow(run: LiveRun): number {
    const fixed = this.tempo?.(run.playhead) ?? fixedRate(this.#pace);
    const rate = fixed ?? this.#adaptive.rate(speedInputsOf(run, this.inLesson), this.#running);
    return this.destination?.rate(run.playhead, rate) ?? rate;
  }
}

/**
 * Resumes a command whose sleep ends between steps.
 * @returns whether it resumed
 */
async function resume(run: LiveRun, awaited: number): Promise<boolean> {
  await run.pump();
  return run.terminals.nextAwaited !== awaited;
}

/**
 * Above this load (requests per second), playback runs in real time instead of following individual
 * messages.
 */
const FOLLOWED_RATE_MAX = 20;

function speedInputsOf(run: LiveRun, inLesson: boolean): SpeedInputs {
  if (loadRate(run.sim.core) > FOLLOWED_RATE_MAX)
    return {
      now: run.playhead,
      followed: [],
      leaderless: false,
      waiting: false,
      awaitedUntil: undefined,
      callOpenedAt: undefined,
      fresh: false,
      inLesson,
    };
  return {
    now: run.playhead,
    followed: run.flights.look().followed,
    leaderless: leaderName(run.sim) === undefined && isQuorumPossible(run.sim),
    waiting: run.flights.isWaiting,
    awaitedUntil: run.terminals.awaitedUntil,
    callOpenedAt: run.flights.callOpenedAt,
    fresh: run.sim.core.slots.every(({ status }) => (status?.term ?? 0) <= initialTerm(run.sim)),
    inLesson,
  };
}
