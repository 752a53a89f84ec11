/**
 * Interpolates virtual time between frames. Each frame gives its time, the playback rate, and how
 * far the clock may advance.
 */

import type { Frame } from '#protocol/frame.ts';

export interface VirtualClock {
  /** Records a frame that arrived at `wall` (ms). */
  readonly anchor: (
    frame: Pick<Frame, 'now' | 'rate' | 'until' | 'playing' | 'run'>,
    wall: number,
  ) => void;
  /** Registers a listener that is called after each frame. It cannot be removed. */
  readonly onAnchor: (listener: () => void) => void;
  /** Returns the virtual time (µs) to draw at `wall` (ms). */
  readonly at: (wall: number) => number;
  /** Returns true while time is advancing. */
  readonly moves: () => boolean;
}

/** Creates a clock that stays at 0 until the first frame arrives. */
export function createVirtualClock(): VirtualClock {
  let from = { now: 0, rate: 0, until: 0, wall: 0, generation: -1 };
  let shown = 0;
  const listeners: (() => void)[] = [];
  const at = (wall: number): number => {
    const passed = Math.max(0, wall - from.wall) * 1000 * from.rate;
    const now = Math.max(from.now, Math.min(from.until, from.now + passed));
    // Do not jump backward if the display ran slightly ahead of the new frame.
    shown = Math.max(now, Math.min(shown, from.until));
    return shown;
  };
  return {
    anchor: (frame, wall) => {
      if (frame.run.generation !== from.generation || frame.now + 1_000_000 < shown)
        shown = frame.now;
      from = {
        now: frame.now,
        rate: frame.playing ? frame.rate : 0,
        until: Math.max(frame.now, frame.until),
        wall,
        generation: frame.run.generation,
      };
      shown = Math.min(shown, from.until);
      if (from.rate === 0) shown = frame.now;
      for (const listener of listeners) listener();
    },
    onAnchor: (listener) => void listeners.push(listener),
    at,
    moves: () => from.rate > 0,
  };
}
