import { useEffect, useState } from 'react';
import { useMedia } from '#web/shared/hooks/use-media.ts';

const START_MILLIS = 900;
const MOVE_MILLIS = 1800;

export interface Playback {
  readonly at: number;
  readonly count: number;
  readonly isPlaying: boolean;
  /** Shows the position after a number of moves, and pauses there. */
  readonly seek: (at: number) => void;
  readonly play: (from: number) => void;
}

/** Steps through `count` moves. It starts automatically, unless the user prefers reduced motion. */
export function useReplay(count: number): Playback {
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const [state, setState] = useState({ at: 0, isPlaying: !isStill });
  const at = Math.min(state.at, count);
  const isPlaying = state.isPlaying && at < count;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(
      () => setState({ at: at + 1, isPlaying }),
      at === 0 ? START_MILLIS : MOVE_MILLIS,
    );
    return () => clearTimeout(timer);
  }, [at, isPlaying]);
  return {
    at,
    count,
    isPlaying,
    seek: (to) => setState({ at: Math.max(0, to), isPlaying: false }),
    play: (from) => setState({ at: from, isPlaying: true }),
  };
}
