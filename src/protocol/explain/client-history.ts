/** Types for checking an imported client history for linearizability. */

import type { ClientOperation } from '#protocol/explain/operations.ts';

/** Models to check a history against, named as in `npm run linearizable`. */
export const HISTORY_MODELS = [
  'register',
  'cas-register',
  'multi-register',
  'kv',
  'mutex',
  'etcd',
] as const;
export type HistoryModel = (typeof HISTORY_MODELS)[number];

/** User-supplied options. Omitted ones are inferred. */
export interface HistoryOptions {
  readonly model?: HistoryModel | undefined;
  /** Initial value, as typed. */
  readonly initial?: string | undefined;
}

/**
 * Position of an operation in its file: timestamps if the file has them, otherwise line numbers.
 * `end` is undefined if there was no response.
 */
export interface HistoryPosition {
  readonly by: 'time' | 'line';
  readonly begin: string;
  readonly end: string | undefined;
}

/** A read that started after an operation with a newer value had finished. */
export interface StaleRead {
  readonly client: string;
  readonly value: string;
  readonly newer: {
    readonly client: string;
    readonly type: 'read' | 'write';
    readonly value: string;
  };
}

/** A fact that a history lacks. One of the unknown fields may have it under a different name. */
export type HistoryGap = { readonly unknownFields: readonly string[] } &
  /** `operation` is empty if the line does not name it. */
  (
    | { readonly type: 'field'; readonly operation: string; readonly field: string }
    /** `found` is the field's value, as JSON. */
    | { readonly type: 'time'; readonly field: string; readonly found: string }
    | { readonly type: 'nothing-finished' }
  );

export interface HistoryError {
  readonly type: 'error';
  readonly line: number;
  /** In English. */
  readonly message: string;
  readonly gap?: HistoryGap;
}

export type HistoryCheckResult =
  | {
      readonly type: 'judged';
      readonly verdict: 'linearizable' | 'not linearizable' | 'undecided';
      readonly model: HistoryModel;
      /** Number of operations in the whole history. */
      readonly count: number;
      /** Number of operations without a response. */
      readonly unknownOutcomes: number;
      /** Number of finished operations that read nil, in a format where that means any value. */
      readonly nilReads: number;
      /** Names of the fields that the check ignored. */
      readonly unknownFields: readonly string[];
      /** Possible initial values, as text. */
      readonly initial: readonly string[];
      readonly staleRead: StaleRead | undefined;
      /**
       * A minimal non-linearizable subset if the check failed, otherwise the first operations.
       * Times are the file's timestamps or positions in it.
       */
      readonly operations: readonly (ClientOperation & { readonly place: HistoryPosition })[];
    }
  | HistoryError;

const FIELDS_MAX = 12;

/** Quotes the names of a history's fields. A long list is cut short. */
export const quoteFields = (names: readonly string[], separator = ', '): string =>
  [
    ...names.slice(0, FIELDS_MAX).map((name) => JSON.stringify(name)),
    ...(names.length > FIELDS_MAX ? ['…'] : []),
  ].join(separator);
