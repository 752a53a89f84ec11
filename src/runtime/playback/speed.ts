/**
 * Playback speed. No constant speed can show both a 2 ms message and a 1 s election. The adaptive
 * speed slows down while interesting messages are in flight and speeds up through quiet periods,
 * more so the longer the user waits. It only decides when the next step runs and never affects the
 * engine.
 *
 * Targets, in wall time:
 * - A followed message is in flight for at least 250 ms.
 * - The first leader appears within 8 s, and a new one within 6 s of a kill.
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
}

/** Minimum wall time that a followed message is in flight, in µs. */
export const FLIGHT_WALL_MICROS = 250_000;
/** Real-time rate, used when there are only heartbeats and no command is waiting. */
const IDLE_RATE = 1;
/** Maximum rate while a followed message is in flight, once it has had its minimum time. */
const FOLLOW_RATE_MAX = 1 / 40;
/** Higher limit that applies when an election takes a long time. */
const FOLLOW_RATE_LATE = 1 / 10;
/** Rate during the start of a call, slow enough to show its disk writes and read confirmations. */
const REQUEST_RATE = 1 / 20;
const REQUEST_MICROS = 60_000;
/**
 * Slower settings for a user's first election and first request, so that each message can be read
 * before the next.
 */
const FIRST_FLIGHT_WALL_MICROS = 900_000;
const FIRST_REQUEST_RATE = 1 / 100;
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
    const first = this.#isFirst(scene);
    let rate = this.#quietRate(scene, wall);
    if (scene.callOpenedAt !== undefined && scene.now - scene.callOpenedAt < REQUEST_MICROS)
      rate = Math.min(rate, first ? FIRST_REQUEST_RATE : REQUEST_RATE);
    if (scene.followed.length > 0)
      rate = Math.min(
        rate,
        this.#followRate(scene, wall, first ? FIRST_FLIGHT_WALL_MICROS : FLIGHT_WALL_MICROS),
      );
    return Math.min(RATE_MAX, Math.max(RATE_MIN, rate));
  }

  /** Clears the tracked state after a seek or for a new run. */
  reset(): void {
    this.#seenAt.clear();
    this.#waitingSince = undefined;
    this.#leaderlessSince = undefined;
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
    let rate = late ? FOLLOW_RATE_LATE : FOLLOW_RATE_MAX;
    for (const { id, endsAt } of scene.followed) {
      const need = least - (wall - (this.#seenAt.get(id) ?? wall));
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
