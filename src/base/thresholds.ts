/**
 * The sizes at which code switches to its paths for large data. They are not run options. Only
 * tests replace them (`#base/testing/tiny-thresholds.ts`), so that small runs take those paths too.
 */

/** How much of a long computation (`#base/work.ts`) fits in a step. Changes here change traces. */
export interface PaceThresholds {
  /** Work up to this cost takes no virtual time, so a small store never waits. */
  readonly instantNanos: number;
  /** The rest is done in slices of this cost, one per {@link SLICE_MICROS}. */
  readonly sliceNanos: number;
  /** Yielding is slower than handling a small item, so items are combined up to this cost. */
  readonly pieceNanos: number;
}

/** How a member's store is divided in memory and in checkpoints. Traces never depend on this. */
export interface LayoutThresholds {
  /** Maximum changes per chunk of the revision log. */
  readonly chunkChanges: number;
  /** The number of main revisions that a block of a checkpoint spans. */
  readonly blockRevisions: number;
  /** A map with no more keys is not sharded, because one table stays in the processor's cache. */
  readonly undividedKeysMax: number;
  /** Maximum number of new keys that the key index buffers before it inserts them. */
  readonly pendingKeysMax: number;
  /** Maximum leaves per group in the bbolt model. */
  readonly groupLeaves: number;
  /** Whether to verify the layout's invariants, which takes a pass over the whole store. */
  readonly checksInvariants: boolean;
}

export interface Thresholds extends PaceThresholds, LayoutThresholds {
  /** The browser stores a larger checkpoint in packs, instead of as one record. */
  readonly wholeCheckpointBytesMax: number;
}

/** The virtual time between two slices of work. */
export const SLICE_MICROS = 5000;

/** Read a field where it is used. A copy in a module constant would ignore a test's table. */
export const THRESHOLDS: Thresholds = {
  instantNanos: 50_000_000,
  sliceNanos: SLICE_MICROS * 1000,
  pieceNanos: 250_000,
  chunkChanges: 1024,
  blockRevisions: 32,
  undividedKeysMax: 1024,
  pendingKeysMax: 1024,
  groupLeaves: 128,
  checksInvariants: false,
  wholeCheckpointBytesMax: 2 * 1024 * 1024,
};
