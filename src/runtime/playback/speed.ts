/**
 * How fast virtual time passes (pace is presentation). No constant speed shows both a 2 ms message and a 1 s election,
 * so the adaptive pace is slow while something worth following travels and quick through quiet stretches, the quicker
 * the longer somebody waits. Nothing here reaches the engine: it only decides when the next instant is played.
 *
 * Targets: a message worth following takes at least 250 ms of wall time; first leader within 8 s, a new one within 6 s
 * of a kill, a client's timeout or a lease within 5 s.
 */

import type { Followed } from '#runtime/frame/flight-view.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

/** What the pace looks at. Virtual times in µs. */
export interface Scene {
  readonly now: number;
  readonly followed: readonly Followed[];
  /** No member leads with a majority behind it, and members that could elect one are up. */
  readonly leaderless: boolean;
  /** Somebody waits in the foreground: a terminal's or a form's command. */
  readonly waiting: boolean;
  /** The last thing that it waits for (timeout of a client, end of a lease), if known. */
  readonly awaitedUntil: number | undefined;
  /** When the newest open call was made; undefined if there is none. */
  readonly callOpenedAt: number | undefined;
}

/** Least wall time that a followed message is in flight, µs. */
export const FLIGHT_WALL_MICROS = 250_000;
/** Virtual time through nothing but heartbeats, nobody waiting: as it is. */
const IDLE_RATE = 1;
/** Fastest that a followed message is carried once it was long enough in flight. */
const FOLLOW_RATE_MAX = 1 / 40;
/** The same after an election that takes long. */
const FOLLOW_RATE_LATE = 1 / 10;
/** While a call is young, its disk writes and read confirmations are seen too. */
const REQUEST_RATE = 1 / 20;
const REQUEST_MICROS = 60_000;
/**
 * The same for whoever sees the first election or the first request of a life: what each message does can be read
 * before the next one.
 */
const FIRST_FLIGHT_WALL_MICROS = 900_000;
const FIRST_REQUEST_RATE = 1 / 100;
const WAIT_RATE = 1.2;
const WAIT_PATIENCE_MICROS = 1_000_000;
const WAIT_DOUBLING_MICROS = 800_000;
const WAIT_RATE_MAX = 20;
/** An awaited moment is reached within this much wall time of waiting. */
const AWAITED_WALL_MICROS = 3_500_000;
const AWAITED_WALL_LEAST = 300_000;
const LATE_MICROS = 3_000_000;
const RATE_MAX = 500;
const RATE_MIN = 1 / 2000;

/** The adaptive pace. Mutable: remembers since when (wall time) it sees what. */
export class AdaptiveSpeed {
  #seenAt = new Map<number, number>();
  #waitingSince: number | undefined;
  #leaderlessSince: number | undefined;
  #leaderlessSeen = false;
  #callSeen = false;
  /** What is still to be seen for the first time. */
  #first = { election: false, request: false };

  /** Somebody looks who has seen neither an election nor a request. */
  welcome(): void {
    this.#first = { election: true, request: true };
  }

  /** Who chooses a pace needs none of that. */
  atHome(): void {
    this.#first = { election: false, request: false };
  }

  /**
   * @param wall wall µs for which time has been running; stands still while paused
   * @returns virtual µs for one µs of wall time, until the scene changes
   */
  rate(scene: Scene, wall: number): number {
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

  /** A new run, or a jump: nothing was seen yet. */
  reset(): void {
    this.#seenAt.clear();
    this.#waitingSince = undefined;
    this.#leaderlessSince = undefined;
  }

  /** Whether the first election or the first request is under way. Each is over when what it was for is there. */
  #isFirst({ leaderless, callOpenedAt }: Scene): boolean {
    const { election, request } = this.#first;
    if (!leaderless && this.#leaderlessSeen) this.#first = { ...this.#first, election: false };
    if (callOpenedAt === undefined && this.#callSeen)
      this.#first = { ...this.#first, request: false };
    this.#leaderlessSeen = leaderless;
    this.#callSeen = callOpenedAt !== undefined;
    return (election && leaderless) || (request && callOpenedAt !== undefined);
  }

  #remember(scene: Scene, wall: number): void {
    const seenAt = new Map<number, number>();
    for (const { id } of scene.followed) seenAt.set(id, this.#seenAt.get(id) ?? wall);
    this.#seenAt = seenAt;
    this.#waitingSince =
      scene.waiting || scene.awaitedUntil !== undefined ? (this.#waitingSince ?? wall) : undefined;
    this.#leaderlessSince = scene.leaderless ? (this.#leaderlessSince ?? wall) : undefined;
  }

  #quietRate(scene: Scene, wall: number): number {
    const since = Math.min(this.#waitingSince ?? Infinity, this.#leaderlessSince ?? Infinity);
    if (since === Infinity) return IDLE_RATE;
    const waited = wall - since;
    const impatience = 2 ** (Math.max(0, waited - WAIT_PATIENCE_MICROS) / WAIT_DOUBLING_MICROS);
    const quiet = Math.min(WAIT_RATE_MAX, WAIT_RATE * impatience);
    if (scene.awaitedUntil === undefined || this.#waitingSince === undefined) return quiet;
    const left = Math.max(AWAITED_WALL_LEAST, AWAITED_WALL_MICROS - (wall - this.#waitingSince));
    return Math.max(quiet, (scene.awaitedUntil - scene.now) / left);
  }

  /** @param least wall µs that a message is in flight */
  #followRate(scene: Scene, wall: number, least: number): number {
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

/** The rate of a pace that does not look at the scene; undefined for the adaptive one. `fastest` has none: Infinity. */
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
