/** Chooses the speed of a guided step, so that messages are visible and no wait is long. */

import type { Tempo } from '#protocol/lesson-animation.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** A span of virtual µs in which messages are in flight. */
export type BusySpan = readonly [from: number, to: number];

/** The longest that a step plays, in wall µs. */
export const WALL_MAX = 7_000_000;
/** Idle time is not squeezed below this, so that timers and countdowns can still be followed. */
const IDLE_WALL_MIN = 2_500_000;
/** A message of 5 ms then takes half a second. */
const BUSY_RATE = 1 / 100;
/** The pace of a fast reader, so that few are kept waiting. */
const WORD_MICROS = 150_000;
const READING_MAX = 6_000_000;

/** Returns the kinds of the Raft messages in flight, with `call` for each client message. */
export function messagesInFlight(sim: Simulator): readonly string[] {
  return [...sim.core.agenda.entries()].flatMap(({ item }) => {
    if (item.type === 'peer' || item.type === 'swallowed') return [item.flight.kind];
    return item.type === 'call' || item.type === 'reply' ? ['call'] : [];
  });
}

export const isHeartbeat = (kind: string): boolean => kind.startsWith('MsgHeartbeat');

/**
 * Returns the playback rates for a stretch of virtual time.
 * @param pace the step's own speed, which is exceeded only to stay within {@link WALL_MAX}
 */
export function tempoOf(
  [from, to]: BusySpan,
  spans: readonly BusySpan[],
  pace: number | undefined,
): Tempo {
  const busy = spans.reduce(
    (sum, [start, end]) => sum + Math.max(0, Math.min(end, to) - Math.max(start, from)),
    0,
  );
  const idle = to - from - busy;
  const [busyRate, idleRate] = [pace ?? BUSY_RATE, pace ?? 1];
  const idleWall = Math.min(idle / idleRate, Math.max(IDLE_WALL_MIN, WALL_MAX - busy / busyRate));
  const whileBusy = Math.max(busyRate, busy / (WALL_MAX - idleWall) || 0);
  const whileIdle = Math.max(idleRate, idle / idleWall || 0);
  // Idle and busy spans alternate.
  const starts = [from, ...spans.flat().map((at) => Math.min(to, Math.max(from, at)))];
  return starts
    .map((at, i) => ({ from: at, to: starts[i + 1] ?? to, rate: i % 2 ? whileBusy : whileIdle }))
    .filter((span) => span.from < span.to);
}

/** Counts the words of a text. A Chinese word has about two characters. */
export const wordCount = (text = ''): number =>
  text.match(/\p{sc=Han}{1,2}|[^\s\p{sc=Han}]+/gu)?.length ?? 0;

/** Returns the wall µs for which an animation waits while its text is read. */
export function readingMicrosOf(text: LessonText): number {
  // A translation takes about as long as the original.
  return Math.min(READING_MAX, wordCount(Object.values(text)[0]) * WORD_MICROS);
}
