/**
 * What the page knows of a history that somebody brought: whether it is linearizable, and the operations that show it.
 */

import type { ClientOperation } from '#protocol/explain/operations.ts';

/** What a history is held against; the names are those of `npm run linearizable`. */
export const HISTORY_MODELS = [
  'register',
  'cas-register',
  'multi-register',
  'kv',
  'mutex',
  'etcd',
] as const;
export type HistoryModel = (typeof HISTORY_MODELS)[number];

/** What somebody says of a history. What is left out is guessed. */
export interface HistoryOptions {
  readonly model?: HistoryModel | undefined;
  /** What is there at the beginning, as it was typed. */
  readonly initial?: string | undefined;
}

/**
 * Where an operation stands in its file: by the file's own times, or by lines where it has none. Without `end` nobody
 * answered.
 */
export interface HistoryPlace {
  readonly by: 'time' | 'line';
  readonly begin: string;
  readonly end: string | undefined;
}

export type HistoryAnswer =
  | {
      readonly type: 'judged';
      readonly verdict: 'linearizable' | 'not linearizable' | 'undecided';
      readonly model: HistoryModel;
      /** Of the whole history. */
      readonly count: number;
      /** What may be there at the beginning, as text. */
      readonly initial: readonly string[];
      /**
       * Where it is wrong, the smallest part that still is; else the first ones. Times are those of the file, or places
       * in it.
       */
      readonly operations: readonly (ClientOperation & { readonly place: HistoryPlace })[];
    }
  | { readonly type: 'error'; readonly line: number; readonly message: string };
