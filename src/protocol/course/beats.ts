/**
 * Links and saved progress name a step by its `beat`, a permanent number from 1. It is the step's
 * position, unless content/course.json lists the lesson's beats because steps were cut or added.
 */

import ids from '#protocol/course/ids.json' with { type: 'json' };

const BEATS = new Map(Object.entries<readonly number[]>(ids.beats));

export function beatOf(name: string, stepIndex: number): number {
  const beats = BEATS.get(name) ?? [];
  return beats[stepIndex] ?? Math.max(0, ...beats) + stepIndex - beats.length + 1;
}

/**
 * Returns the index of a beat's step, or of the one in its place if it was cut. A beat that the
 * lesson never had yields an index that it does not have.
 */
export function stepIndexOf(name: string, beat: number): number {
  if (!Number.isInteger(beat) || beat < 1) return -1;
  const beats = BEATS.get(name) ?? [];
  const highest = Math.max(0, ...beats);
  if (beat > highest) return beats.length + beat - highest - 1;
  const index = beats.indexOf(Math.max(...beats.filter((each) => each <= beat)));
  return beats[index] === beat ? index : Math.min(index + 1, beats.length - 1);
}
