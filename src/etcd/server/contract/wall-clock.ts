/**
 * Wall-clock time on a member's machine. It jumps when the clock is set (`play clock --jump`). This
 * affects etcd wherever Go's `time.Now()` is displayed, sent or compared across machines: HTTP
 * dates, v2 expirations, time-based IDs and `/v2/stats`. Durations (ticks, timeouts, leases and
 * tokens) use the monotonic clock, `server.out.now`.
 */

import type { SimTime } from '#base/brand.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';

/** A time on the member's monotonic clock and the wall-clock offset at that time, in µs. */
export interface WallClockReading {
  readonly at: SimTime;
  readonly wallOffset: number;
}

type Clock = Pick<MemberConfig, 'epochMillis'>;
interface Now {
  readonly now: SimTime;
  readonly wallOffset: number;
}
interface Clocked {
  readonly config: Clock;
  readonly out: Now;
}

export const readWallClock = ({ now, wallOffset }: Now): WallClockReading => ({
  at: now,
  wallOffset,
});

/** Returns the machine's wall-clock time at that moment, in Unix microseconds. */
export const wallMicrosOf = (
  { epochMillis }: Clock,
  { at, wallOffset }: WallClockReading,
): number => epochMillis * 1000 + at + wallOffset;

export const nanosOfMicros = (micros: number): bigint => BigInt(Math.round(micros)) * 1000n;

/** Returns the wall-clock time in fractional Unix milliseconds. */
export const wallMillis = ({ config, out }: Clocked): number =>
  wallMicrosOf(config, readWallClock(out)) / 1000;

/** Returns the wall-clock time in Unix nanoseconds. */
export const wallNanos = ({ config, out }: Clocked): bigint =>
  nanosOfMicros(wallMicrosOf(config, readWallClock(out)));
