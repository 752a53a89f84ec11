/**
 * Backend work that takes time (mvcc/backend). During a commit or defragmentation, etcd holds the
 * backend locks, which blocks applies and reads. Raft keeps running, so a slow backend causes slow
 * responses but not elections.
 */

import { simTime, type SimTime } from '#base/brand.ts';
import type { CallId } from '#etcd/server/contract/step.ts';

export type BackendWork =
  | { readonly type: 'idle' }
  /** Waiting for disk operation `op`. */
  | { readonly type: 'committing'; readonly op: number; readonly since: SimTime }
  | {
      readonly type: 'defragmenting';
      readonly call: CallId;
      readonly since: SimTime;
      /** When the data has been copied. */
      readonly doneAt: SimTime;
      /** The disk operation that syncs the new file, or 0 once it has completed. */
      readonly op: number;
    };

export const IDLE: BackendWork = { type: 'idle' };

/** Defragmentation time per MiB in use, in µs. Roughly matches bolt on a fast disk. */
const DEFRAGMENT_MICROS_PER_MIB = 20_000;
/** Fixed cost of opening, renaming and syncing the new file, in µs. */
const DEFRAGMENT_MICROS_MIN = 5000;

/**
 * Returns when a defragmentation that starts now will finish.
 * @param bytes the database size in use
 */
export const defragmentedAt = (now: SimTime, bytes: number): SimTime =>
  simTime(now + DEFRAGMENT_MICROS_MIN + Math.round((DEFRAGMENT_MICROS_PER_MIB * bytes) / 2 ** 20));
