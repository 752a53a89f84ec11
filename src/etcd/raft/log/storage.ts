/** The core's read-only interface to durable state. Only the application writes it. */

import type { LogIndex, Term } from '#base/brand.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { ConfState, HardState, Snapshot } from '#etcd/raft/state.ts';

/** Why an entry or term cannot be read: it was compacted, or it is past the end of the log. */
export type StorageError = 'compacted' | 'unavailable';

export type StorageResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: StorageError };

export const storageValue = <T>(value: T): StorageResult<T> => ({ ok: true, value });
export const COMPACTED: StorageResult<never> = { ok: false, error: 'compacted' };
export const UNAVAILABLE: StorageResult<never> = { ok: false, error: 'unavailable' };

export interface Storage {
  /** Returns the last saved state. Called once, at startup. */
  initialState(): { readonly hardState: HardState; readonly confState: ConfState };
  /** Returns entries in [lo, hi), up to `sizeMax` bytes (see entry.ts) but at least one. */
  entries(lo: LogIndex, hi: LogIndex, sizeMax: number): StorageResult<readonly Entry[]>;
  /**
   * Returns the term at an index in [firstIndex-1, lastIndex]. The term before the first entry is
   * retained.
   */
  term(index: LogIndex): StorageResult<Term>;
  /** Returns the index of the first entry, even if it does not exist yet. */
  firstIndex(): LogIndex;
  /** Returns the index of the last entry, or firstIndex-1 if there is none. */
  lastIndex(): LogIndex;
  /**
   * Returns the latest snapshot, for a peer that needs compacted entries. Returns undefined if it
   * is temporarily unavailable.
   */
  snapshot(): Snapshot | undefined;
}
