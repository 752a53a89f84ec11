/** The rows of the `keys` panel. */

import { showBytes } from '#protocol/data/byte-text.ts';
import type { StoredKey } from '#protocol/data/data.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { chooseRows } from '#web/features/course/panels/store/choose-rows.ts';

export interface KeyRow {
  readonly key: string;
  /** Undefined for a highlighted key that does not exist. */
  readonly stored: StoredKey | undefined;
}

export const highlightedKeys = (highlights: readonly LessonHighlight[]): readonly string[] => [
  ...new Set(highlights.flatMap(({ kind, name }) => (kind === 'key' ? (name ?? []) : []))),
];

/** Returns the highlighted keys and the most recently modified others, in key order. */
export function keyRows(
  keys: readonly StoredKey[],
  highlighted: readonly string[],
  limit: number,
): readonly KeyRow[] {
  const rows = new Map<string, StoredKey | undefined>([
    ...highlighted.map((key) => [key, undefined] as const),
    ...keys.map((stored) => [showBytes(stored.key), stored] as const),
  ]);
  return chooseRows(
    [...rows]
      .map(([key, stored]) => ({ key, stored }))
      .toSorted((a, b) => (a.key < b.key ? -1 : 1)),
    limit,
    ({ key, stored }) =>
      stored === undefined || highlighted.includes(key) ? Infinity : stored.modRevision,
  );
}
