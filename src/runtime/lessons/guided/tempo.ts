/** Chooses the speed of a guided step, so that messages are visible and no wait is long. */

import type { Simulator } from '#sim/simulator/simulator.ts';

/** A span of virtual µs in which messages are in flight. */
export type BusySpan = readonly [from: number, to: number];

/** The longest that a step plays, in wall µs. */
export const WALL_MAX = 7_000_000;
/** Idle time is not squeezed below this, so that timers and countdowns can still be followed. */
const IDLE_WALL_MIN = 2_500_000;
/** A message of 5 ms then takes half a second. */
const BUSY_RATE = 1 / 100;

/** Returns the kinds of the Raft messages in flight, with `call` for each client message. */
export function messagesInFlight(sim: Simulator): readonly string[] {
  return [...sim.core.agenda.entries()].flatMap(({ item }) => {
    if (item.type === 'peer' || item.type === 'swallowed') return [item.flight.kind];
    return item.type === 'call' || item.type === 'reply' ? ['call'] : [];
  });
}

export const isHeartbeat = (kind: string): boolean => kind.startsWith('MsgHeartbeat');

/**
 * Returns the playback rate (virtual µs per wall µs) as a function of virtual time.
 * @param pace the step's own speed, which is exceeded only to stay within {@link WALL_MAX}
 */
export function tempoOf(
  [from, to]: BusySpan,
  spans: readonly BusySpan[],
  pace: number | undefined,
): (now: number) => number {
  const busy = spans.reduce(
    (sum, [start, end]) => sum + Math.max(0, Math.min(end, to) - Math.max(start, from)),
    0,
  );
  const idle = to - from - busy;
  const [busyRate, idleRate] = [pace ?? BUSY_RATE, pace ?? 1];
  const idleWall = Math.min(idle / idleRate, Math.max(IDLE_WALL_MIN, WALL_MAX - busy / busyRate));
  const whileBusy = Math.max(busyRate, busy / (WALL_MAX - idleWall) || 0);
  const whileIdle = Math.max(idleRate, idle / idleWall || 0);
  return (now) => (spans.some(([start, end]) => start <= now && now < end) ? whileBusy : whileIdle);
}
