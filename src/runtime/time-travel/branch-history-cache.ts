/**
 * History and trace window of an inactive branch, kept so that explanations still work after
 * switching back.
 */

import type { HistoryBuilder } from '#runtime/feed/diagram.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { TraceWindow } from '#runtime/explain/trace-window.ts';

export interface BranchHistory {
  readonly history: HistoryBuilder;
  readonly window: TraceWindow;
}

/** Number of most recently left branches whose history is kept. */
const MEMORIES_MAX = 4;

/** Extends a history backward with an earlier one of the same branch, up to `at` (virtual µs). */
export function extendHistory(own: BranchHistory, earlier: BranchHistory, at: number): void {
  own.history.adopt(earlier.history, at);
  own.window.adopt(earlier.window, at);
}

/** Copies the saved history into a restored run, up to the run's position. */
export const adoptBranchHistory = (run: LiveRun, earlier: BranchHistory): void =>
  extendHistory(run, earlier, run.played);

/** Returns the time up to which a history is known, in virtual µs. */
export const endOfHistory = ({ history, window }: BranchHistory): number =>
  Math.max(history.since, window.until);

/** Mutable. One per run. */
export class BranchHistoryCache {
  /** Keyed by branch ID, with the most recently left branch last. */
  readonly #memories = new Map<number, BranchHistory>();

  keep(id: number, memory: BranchHistory): void {
    this.#memories.delete(id);
    this.#memories.set(id, memory);
    const [oldest] = this.#memories.keys();
    if (this.#memories.size > MEMORIES_MAX && oldest !== undefined) this.#memories.delete(oldest);
  }

  /** Removes and returns a branch's saved history, if any. */
  take(id: number): BranchHistory | undefined {
    const memory = this.#memories.get(id);
    this.#memories.delete(id);
    return memory;
  }

  clear(): void {
    this.#memories.clear();
  }
}
