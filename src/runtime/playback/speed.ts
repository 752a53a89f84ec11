/**
 * Playback speed. No constant speed can show both a 2 ms message and a 1 s election. The adaptive
 * speed slows down while interesting messages are in flight and speeds up through quiet periods,
 * more so the longer the user waits. It only decides when the next step runs and never affects the
 * engine.
 *
 * Targets, in wall time:
 * - A followed message is in flight for at least 250 ms, and a write or vote request for 450 ms.
 * - Unless the vote is split, the first leader appears within 2 s, and a new one within 5 s of a
 *   kill.
 * - A client timeout or lease expiry is reached within 5 s.
 */

import type { FollowedMessage } from '#runtime/frame/flight-view.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

/** Inputs to the adaptive speed. Times are in virtual µs. */
export interface SpeedInputs {
  readonly now: number;
  readonly followed: readonly FollowedMessage[];
  /** No leader has a quorum, but enough members are up to elect one. */
  readonly leaderless: boolean;
  /** A foreground command from a terminal or form is pending. */
  readonly waiting: boolean;
  /** Latest time that the command waits for, such as a client timeout or lease expiry, if known. */
  readonly awaitedUntil: number | undefined;
  /** Start time of the latest pending call, if any. */
  readonly callOpenedAt: number | undefined;
  /** No member has started an election for a new term yet. */
  readonly fresh: boolean;
  readonly inLesson: boolean;
}

/** Minimum wall time that a followed message is in flight, in µs. */
export const FLIGHT_WALL_MICROS = 250_000;
/** Additional wall time for reading the text of a notable message, in µs. */
const NOTABLE_WALL_MICROS = 200_000;
/** Real-time rate, used when there are only heartbeats and no command is waiting. */
const IDLE_RATE = 1;
/** Maximum rate while a followed message is in flight, once it has had its minimum time. */
const FOLLOW_RATE_MAX = 1 / 40;
/** Higher limit for a new cluster's election, and for any election that takes a long time. */
const FOLLOW_RATE_LATE = 1 / 10;
/** Virtual time that the first leader needs to replicate the bootstrap entries. */
const BOOTSTRAP_MICROS = 100_000;

/** How slowly elections and requests are shown. */
interface Slowdown {
  /** Minimum wall time that a followed message is in flight, in µs. */
  readonly flightWallMicros: number;
  /** Rate at the start of a call, slow enough to show its disk writes and read confirmations. */
  readonly requestRate: number;
  /** Virtual time for which `requestRate` applies. */
  readonly requestMicros: number;
}

const USUAL: Slowdown = {
  flightWallMicros: FLIGHT_WALL_MICROS,
  requestRate: 1 / 20,
  requestMicros: 60_000,
};
/** For a user's first election and first request, so that each message can be read. */
const FIRST: Slowdown = { flightWallMicros: 600_000, requestRate: 1 / 60, requestMicros: 30_000 };
/** The same in a lesson, where the user reads a text as well. */
const FIRST_IN_LESSON: Slowdown = {
  flightWallMicros: 900_000,
  requestRate: 1 / 100,
  requestMicros: 60_000,
};

const WAIT_RATE = 1.2;
const WAIT_PATIENCE_MICROS = 1_000_000;
const WAIT_DOUBLING_MICROS = 800_000;
const WAIT_RATE_MAX = 20;
/** Wall time within which an awaited moment is reached. */
const AWAITED_WALL_MICROS = 3_500_000;
const AWAITED_WALL_LEAST = 300_000;
const LATE_MICROS = 3_000_000;
const RATE_MAX = 500;
const RATE_MIN = 1 / 2000;

/**
 * Computes the adaptive speed. Mutable: tracks the wall time at which each message and wait was
 * first seen.
 */
export class AdaptiveSpeed {
  #seenAt = new Map<number, number>();
  #waitingSince: number | undefined;
  #leaderlessSince: number | undefined;
  #leaderlessSeen = false;
  #callSeen = false;
  /** Events that the user has not seen yet. */
  #first = { election: false, request: false };
  /** Virtual time of a new cluster's first leader, or Infinity while it waits for one. */
  #firstLeaderAt: number | undefined;

  /** Enables the slowdown for a user who has not seen an election or a request yet. */
  welcome(): void {
    this.#first = { election: true, request: true };
  }

  /** Disables the first-time slowdown, because the user has selected a speed. */
  disableIntroSlowdown(): void {
    this.#first = { election: false, request: false };
  }

  /**
   * @param wall total wall time spent playing, in µs, excluding pauses
   * @returns virtual µs per wall µs, valid until the scene changes
   */
  rate(scene: SpeedInputs, wall: number): number {
    this.#remember(scene, wall);
    const startup = this.#startupPhase(scene);
    // The bootstrap entries teach nothing, and the cluster serves no requests until they apply.
    if (startup === 'bootstrap') return IDLE_RATE;
    // The user has just arrived. The slow election is saved for the first one that they cause.
    const slowdown = startup === 'election' ? USUAL : this.#slowdown(scene);
    let rate = this.#quietRate(scene, wall);
    if (
      startup === undefined &&
      scene.callOpenedAt !== undefined &&
      scene.now - scene.callOpenedAt < slowdown.requestMicros
    )
      rate = Math.min(rate, slowdown.requestRate);
    if (scene.followed.length > 0)
      rate = Math.min(rate, this.#followRate(scene, wall, slowdown.flightWallMicros));
    return Math.min(RATE_MAX, Math.max(RATE_MIN, rate));
  }

  /** Clears the tracked state after a seek or for a new run. */
  reset(): void {
    this.#seenAt.clear();
    this.#waitingSince = undefined;
    this.#leaderlessSince = undefined;
    this.#firstLeaderAt = undefined;
  }

  /** Returns what a new cluster is doing, or undefined once it has started and in lessons. */
  #startupPhase(scene: SpeedInputs): 'election' | 'bootstrap' | undefined {
    if (scene.inLesson) return undefined;
    if (scene.fresh && scene.leaderless) this.#firstLeaderAt = Infinity;
    if (this.#firstLeaderAt === undefined) return undefined;
    if (this.#firstLeaderAt === Infinity && scene.leaderless) return 'election';
    this.#firstLeaderAt = Math.min(this.#firstLeaderAt, scene.now);
    // A scenario may send its first request right away, and that must not be skipped.
    const hasNewCall = (scene.callOpenedAt ?? -Infinity) >= this.#firstLeaderAt;
    if (!hasNewCall && scene.now < this.#firstLeaderAt + BOOTSTRAP_MICROS) return 'bootstrap';
    this.#firstLeaderAt = undefined;
    return undefined;
  }

  #slowdown(scene: SpeedInputs): Slowdown {
    if (!this.#isFirst(scene)) return USUAL;
    return scene.inLesson ? FIRST_IN_LESSON : FIRST;
  }

  /**
   * Returns whether the first election or first request is in progress. They end when a leader is
   * elected or the call completes.
   */
  #isFirst({ leaderless, callOpenedAt }: SpeedInputs): boolean {
    const { election, request } = this.#first;
    if (!leaderless && this.#leaderlessSeen) this.#first = { ...this.#first, election: false };
    if (callOpenedAt === undefined && this.#callSeen)
      this.#first = { ...this.#first, request: false };
    this.#leaderlessSeen = leaderless;
    this.#callSeen = callOpenedAt !== undefined;
    return (election && leaderless) || (request && callOpenedAt !== undefined);
  }

  #remember(scene: SpeedInputs, wall: number): void {
    const seenAt = new Map<number, number>();
    for (const { id } of scene.followed) seenAt.set(id, this.#seenAt.get(id) ?? wall);
    this.#seenAt = seenAt;
    this.#waitingSince =
      scene.waiting || scene.awaitedUntil !== undefined ? (this.#waitingSince ?? wall) : undefined;
    this.#leaderlessSince = scene.leaderless ? (this.#leaderlessSince ?? wall) : undefined;
  }

  #quietRate(scene: SpeedInputs, wall: number): number {
    const since = Math.min(this.#waitingSince ?? Infinity, this.#leaderlessSince ?? Infinity);
    if (since === Infinity) return IDLE_RATE;
    const waited = wall - since;
    const impatience = 2 ** (Math.max(0, waited - WAIT_PATIENCE_MICROS) / WAIT_DOUBLING_MICROS);
    const quiet = Math.min(WAIT_RATE_MAX, WAIT_RATE * impatience);
    if (scene.awaitedUntil === undefined || this.#waitingSince === undefined) return quiet;
    const left = Math.max(AWAITED_WALL_LEAST, AWAITED_WALL_MICROS - (wall - this.#waitingSince));
    return Math.max(quiet, (scene.awaitedUntil - scene.now) / left);
  }

  /** @param least minimum wall time that a message is in flight, in µs */
  #followRate(scene: SpeedInputs, wall: number, least: number): number {
    const late = this.#leaderlessSince !== undefined && wall - this.#leaderlessSince > LATE_MICROS;
    let rate = late || this.#firstLeaderAt === Infinity ? FOLLOW_RATE_LATE : FOLLOW_RATE_MAX;
    for (const { id, endsAt, isNotable } of scene.followed) {
      const isRead = isNotable === true && !late && this.#firstLeaderAt === undefined;
      const need =
        least + (isRead ? NOTABLE_WALL_MICROS : 0) - (wall - (this.#seenAt.get(id) ?? wall));
      const way = endsAt - scene.now;
      if (need > 0 && way > 0) rate = Math.min(rate, way / need);
    }
    return rate;
  }
}

/**
 * Returns the rate of a non-adaptive speed (Infinity for `fastest`), or undefined for the adaptive
 * speed.
 */
export function fixedRate(pace: PlaybackSpeed): number | undefined {
  switch (pace.type) {
    case 'adaptive':
      return undefined;
    case 'fixed':
      return Math.min(1000, Math.max(1 / 1000, pace.rate));
    case 'fastest':
      return Infinity;
  }
}
