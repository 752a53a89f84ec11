/**
 * Thresholds so low that a store of a few keys takes the paths for large data. The test files in a
 * worker share one table, so a test must always restore it. A store and its checkpoints are valid
 * only under the layout that they were created with.
 */

import { THRESHOLDS, type LayoutThresholds, type Thresholds } from '#base/thresholds.ts';

export const TINY_LAYOUT: LayoutThresholds = {
  chunkChanges: 4,
  blockRevisions: 4,
  undividedKeysMax: 4,
  pendingKeysMax: 3,
  groupLeaves: 2,
  checksInvariants: true,
};

export const TINY_THRESHOLDS: Thresholds = {
  instantNanos: 20_000,
  sliceNanos: 40_000,
  pieceNanos: 10_000,
  ...TINY_LAYOUT,
  wholeCheckpointBytesMax: 0,
};

/**
 * Replaces thresholds until the returned function is called. An asynchronous test should return
 * that function from `beforeEach`, so that Vitest calls it even after a failure or a timeout.
 */
export function overrideThresholds(changes: Partial<Thresholds>): () => void {
  const before = { ...THRESHOLDS };
  Object.assign(THRESHOLDS, changes);
  return () => void Object.assign(THRESHOLDS, before);
}

/** Replaces thresholds while a synchronous function runs. */
export function withThresholds<T>(changes: Partial<Thresholds>, run: () => T): T {
  const restore = overrideThresholds(changes);
  try {
    return run();
  } finally {
    restore();
  }
}
