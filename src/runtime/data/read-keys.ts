/** Reads a member's keys at a revision, and their change history. */

import { responseBase, queryMember } from '#runtime/data/query-member.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import { nodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import {
  VALUE_BYTES_MAX,
  type ChangesQueryResult,
  type ChangesQuery,
  type RangeQueryResult,
  type RangeQuery,
  type StoredKey,
} from '#protocol/data/data.ts';
import { changedValues, storedValue } from '#protocol/data/stored-value.ts';

/** Maximum keys per response. */
const KEYS_MAX = 10_000;
const CHANGES_MAX = 1000;
/** Value bytes to include when listing many keys, more than a row shows. */
const LISTED_BYTES_MAX = 128;
const MANY = 50;

interface Stored {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: bigint;
}

function storedKey(kv: Stored, max: number): StoredKey {
  const { key, value, createRevision, modRevision, version, lease } = kv;
  return {
    key,
    ...storedValue(value, max),
    createRevision,
    modRevision,
    version,
    lease: lease === 0n ? '' : idToHex(nodeId(lease)),
  };
}

export async function readRange(run: ReadableRun, query: RangeQuery): Promise<RangeQueryResult> {
  const { member, key, rangeEnd, revision } = query;
  const nothing = { type: 'range' as const, revision: 0, compactRevision: 0, count: 0, keys: [] };
  const limit = Math.min(KEYS_MAX, Math.max(1, query.limit));
  const asked = await queryMember(run, member, { type: 'keys', key, rangeEnd, revision, limit });
  if ('error' in asked) return { ...nothing, ...responseBase(run, member, asked.error) };
  const found = asked.answer;
  const at = { revision: found.revision, compactRevision: found.compactRevision };
  // Match what a client sees. The server prefixes store errors with its name.
  if (found.error !== '')
    return { ...nothing, ...at, ...responseBase(run, member, `etcdserver: ${found.error}`) };
  const max = found.keys.length > MANY ? LISTED_BYTES_MAX : VALUE_BYTES_MAX;
  return {
    type: 'range',
    ...at,
    count: found.count,
    keys: found.keys.map((kv) => storedKey(kv, max)),
    ...responseBase(run, member),
  };
}

export async function readChanges(
  run: ReadableRun,
  query: ChangesQuery,
): Promise<ChangesQueryResult> {
  const { member, key, rangeEnd, before } = query;
  const limit = Math.min(CHANGES_MAX, Math.max(1, query.limit));
  const asked = await queryMember(run, member, {
    type: 'key-changes',
    key,
    rangeEnd,
    before,
    limit,
  });
  if ('error' in asked)
    return {
      type: 'changes',
      revision: 0,
      compactRevision: 0,
      more: false,
      changes: [],
      ...responseBase(run, member, asked.error),
    };
  const found = asked.answer;
  const max =
    rangeEnd.length > 0 && found.changes.length > MANY ? LISTED_BYTES_MAX : VALUE_BYTES_MAX;
  return {
    type: 'changes',
    revision: found.revision,
    compactRevision: found.compactRevision,
    more: found.more,
    changes: found.changes.map((change) => ({
      ...storedKey(change, max),
      tombstone: change.tombstone,
      ...changedValues(change.before, change.value, max),
    })),
    ...responseBase(run, member),
  };
}
