/** What clients of a database asked and heard, whatever wrote it down. */

import type { Value } from '#analysis/jepsen/value.ts';

/** One thing that an operation did to one key. Registers and locks are keys with the empty name. */
export type Step =
  /** `value`: what was read; `isKnown` false: the answer does not say what. */
  | {
      readonly type: 'read';
      readonly key: string;
      readonly value: Value;
      readonly isKnown: boolean;
    }
  | { readonly type: 'write' | 'append'; readonly key: string; readonly value: Value }
  /** Compare and set. `done` false: the answer says that another value was there. */
  | {
      readonly type: 'cas';
      readonly key: string;
      readonly expected: Value;
      readonly value: Value;
      readonly done: boolean;
    }
  | { readonly type: 'acquire' | 'release'; readonly key: string };

export interface ClientOperation {
  /** The lines on which it begins and ends. */
  readonly lines: readonly [begin: number, end: number | undefined];
  readonly process: string;
  /** Done at once, in this order. */
  readonly steps: readonly Step[];
  /** Places in the order of the file's events, or the file's own times where every operation has them. */
  readonly invokedAt: number;
  /** Infinity: nobody knows whether it was done. */
  readonly returnedAt: number;
  /** The file's own times, as it writes them. */
  readonly times: readonly [begin: string | undefined, end: string | undefined];
  /** etcd's revision after it, or the version of its key, if the answer says so. */
  readonly revision: number | undefined;
}

export type HistoryResult =
  | {
      readonly type: 'ok';
      readonly operations: readonly ClientOperation[];
      readonly isLog: boolean;
      /** Revisions are versions: each key counts its own writes. */
      readonly isVersioned: boolean;
    }
  | { readonly type: 'error'; readonly line: number; readonly message: string };
