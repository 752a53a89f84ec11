/** Format-independent types for client requests and responses. */

import type { Value } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

/** One action on one key. Registers and locks use the empty key. */
export type OperationStep =
  /** `value` is the result. `isKnown` is false if the response does not include it. */
  | {
      readonly type: 'read';
      readonly key: string;
      readonly value: Value;
      readonly isKnown: boolean;
    }
  | { readonly type: 'write' | 'append'; readonly key: string; readonly value: Value }
  /** Compare-and-set. `done` is false if the response reported a different value. */
  | {
      readonly type: 'cas';
      readonly key: string;
      readonly expected: Value;
      readonly value: Value;
      readonly done: boolean;
    }
  | { readonly type: 'acquire' | 'release'; readonly key: string };

export interface JepsenOperation {
  /** The lines on which it starts and ends. */
  readonly lines: readonly [begin: number, end: number | undefined];
  readonly process: string;
  /** Performed atomically, in this order. */
  readonly steps: readonly OperationStep[];
  /** Position among the file's events, or the file's own timestamp if every operation has one. */
  readonly invokedAt: number;
  /** Infinity if the outcome is unknown. */
  readonly returnedAt: number;
  /** The timestamps as written in the file. */
  readonly times: readonly [begin: string | undefined, end: string | undefined];
  /** etcd's revision or the key's version after the operation, if the response includes it. */
  readonly revision: number | undefined;
}

export type HistoryResult =
  | {
      readonly type: 'ok';
      readonly operations: readonly JepsenOperation[];
      readonly isLog: boolean;
      /** Whether revisions are per-key versions. */
      readonly isVersioned: boolean;
      /** Number of finished operations that read nil, in a format where that means any value. */
      readonly nilReads: number;
      /** The unknown fields of all client operations. */
      readonly unknownFields: readonly string[];
    }
  | HistoryError;
