/**
 * Pages and scans over a range of keys. etcd walks the index of the whole requested range to count
 * it, whatever the limit, so a page of a large range is counted once and then refreshed within its
 * own bounds.
 */

import type { Bytes } from '#base/bytes.ts';
import type { RangeQueryResult, RangeQuery, StoredKey } from '#protocol/data/data.ts';
import { includesBytes } from '#protocol/data/key-range.ts';

type AskRange = (query: RangeQuery) => Promise<RangeQueryResult>;

/** A range of up to this many keys is cheap enough to count on every refresh. */
const RECOUNTED_MAX = 2000;
/** Keys per request of a scan. */
const SCAN_BATCH = 5000;

/** `count` covers this page and all later ones. */
export interface KeyPage extends RangeQueryResult {
  /** The first key of the next page; undefined on the last page. */
  readonly next: Bytes | undefined;
  /** The revision at which the keys were read. */
  readonly readAt: number;
  /** The revision at which `count` was exact. */
  readonly countedAt: number;
}

/**
 * Reads the page of `query.limit` keys that starts at `query.key`.
 * @param known the previous result for the same page
 */
export async function readPage(
  ask: AskRange,
  query: RangeQuery,
  known?: KeyPage,
): Promise<KeyPage> {
  const bound = known !== undefined && known.count > RECOUNTED_MAX ? known.next : undefined;
  const answer = await ask({
    ...query,
    rangeEnd: bound ?? query.rangeEnd,
    limit: query.limit + 1,
    keysOnly: true,
  });
  // A source may return fewer keys than requested, so the count decides whether more follow.
  const size = Math.min(
    query.limit,
    answer.count > answer.keys.length ? answer.keys.length - 1 : Infinity,
  );
  const readAt = query.revision || answer.revision;
  const page = {
    ...answer,
    readAt,
    keys: answer.keys.slice(0, size),
    next: answer.keys[size]?.key ?? bound,
  };
  if (known === undefined || bound === undefined) return { ...page, countedAt: readAt };
  return { ...page, count: known.count, countedAt: known.countedAt, readable: known.readable };
}

/** The progress of a search for keys that contain some bytes. */
export interface KeyScan {
  readonly matches: readonly StoredKey[];
  readonly scanned: number;
  readonly remaining: number;
  /** Where the scan resumes; undefined once it has covered the range. */
  readonly next: Bytes | undefined;
  readonly error: string | undefined;
}

export const newScan = (from: Bytes): KeyScan => ({
  matches: [],
  scanned: 0,
  remaining: 0,
  next: from,
  error: undefined,
});

/**
 * Scans the next batch of keys at the newest revision, so that a compaction cannot invalidate a
 * paused scan.
 */
export async function scanBatch(
  ask: AskRange,
  { member, rangeEnd }: Pick<RangeQuery, 'member' | 'rangeEnd'>,
  part: Bytes,
  scan: KeyScan,
): Promise<KeyScan> {
  if (scan.next === undefined) return scan;
  const { keys, count, next, error } = await readPage(ask, {
    type: 'range',
    member,
    key: scan.next,
    rangeEnd,
    revision: 0,
    limit: SCAN_BATCH,
  });
  if (error !== undefined) return { ...scan, error };
  const matches = [...scan.matches, ...keys.filter(({ key }) => includesBytes(key, part))];
  return {
    matches,
    scanned: scan.scanned + keys.length,
    remaining: count - keys.length,
    next,
    error,
  };
}
