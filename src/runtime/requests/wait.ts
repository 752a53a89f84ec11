/** The states of a request that waits without a timeout. */

import type { Obstacle } from '#protocol/request-record.ts';

type WaitState =
  /** The wait is still too short to mention. */
  | { readonly type: 'unreported' }
  | { readonly type: 'blocked'; readonly obstacle: Obstacle }
  /** The obstacle is gone, and only the next retry is awaited. */
  | { readonly type: 'retrying' };

/** Mutable. */
export interface Wait {
  readonly since: number;
  state: WaitState;
  /** The obstacle in the feed, which lists a wait once. */
  listed?: Obstacle;
}

/** Checkpoints store these fields. */
export interface SavedWait extends Omit<Wait, 'state'> {
  /** Absent while unreported, and null while retrying. */
  readonly shown?: Obstacle | null;
}

export function savedWait({ state, ...wait }: Wait): SavedWait {
  if (state.type === 'unreported') return wait;
  return { ...wait, shown: state.type === 'blocked' ? state.obstacle : null };
}

export function restoredWait({ shown, ...wait }: SavedWait): Wait {
  if (shown === undefined) return { ...wait, state: { type: 'unreported' } };
  return {
    ...wait,
    state: shown === null ? { type: 'retrying' } : { type: 'blocked', obstacle: shown },
  };
}
