/** How much of a long computation (`#base/work.ts`) a member does in one step. */

/** Work up to this cost takes no virtual time, so a small store never waits. */
export const INSTANT_NANOS = 50_000_000;

/** The rest is done in slices of this length, one per step. */
export const SLICE_MICROS = 5000;
export const SLICE_NANOS = SLICE_MICROS * 1000;
