/** The animation of a guided step, and the mapping between its scrubber and virtual time. */

/** A stretch of virtual µs that plays at one rate, in virtual µs per wall µs. */
export interface TempoSpan {
  readonly from: number;
  readonly to: number;
  readonly rate: number;
}

/** Consecutive spans that cover an animation. */
export type Tempo = readonly TempoSpan[];

export interface AnimationView {
  readonly tempo: Tempo;
  readonly isSlow: boolean;
  /** The whole wait for the learner to read the step, in wall µs, or 0 once it is over. */
  readonly readingMicros: number;
}

export type AnimationCommand =
  /** Pauses, continues, ends the wait for the reader, or plays a finished animation again. */
  | { readonly type: 'toggle' }
  /** Ends the wait for the reader. It is ignored if the wait has just ended. */
  | { readonly type: 'start' }
  | { readonly type: 'speed'; readonly isSlow: boolean }
  /** Pauses at a virtual time. A time outside the animation is ignored. */
  | { readonly type: 'seek'; readonly at: number };

export const rateAt = (tempo: Tempo, now: number): number =>
  (tempo.find(({ to }) => now < to) ?? tempo.at(-1))?.rate ?? 1;

/** Returns the wall µs that it takes to play up to a virtual time, by default to the end. */
export const playingMicros = (tempo: Tempo, now = Infinity): number =>
  tempo.reduce((sum, { from, to, rate }) => sum + Math.max(0, Math.min(now, to) - from) / rate, 0);

/** Returns the virtual time after a share (0 to 1) of the playing time. */
export function timeAtShare(tempo: Tempo, share: number): number {
  let wall = share * playingMicros(tempo);
  let at = 0;
  for (const { from, to, rate } of tempo) {
    at = Math.min(to, Math.round(from + wall * rate));
    wall -= (to - from) / rate;
    if (wall <= 0) break;
  }
  return at;
}
