/** Reads a few keys from every member of a cluster and compares them. */

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { isRunning } from '#base/process-status.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { clusterOf, freshestOf } from '#sim/state/cluster-members.ts';
import { canRecoverFromDisk, type SimMember } from '#sim/state/sim-member.ts';
import { byteId, showLine } from '#protocol/data/byte-text.ts';
import {
  COPIED_KEYS_MAX,
  type KeyCopies,
  type KeyCopiesQuery,
  type KeyCopy,
} from '#protocol/data/key-copies.ts';

/** Bytes of a key or value to show. */
const KEY_MAX = 200;
export const VALUE_MAX = 48;
/** Number of keys to try. Some of them may have been deleted on every member. */
const CANDIDATES_MAX = COPIED_KEYS_MAX + 3;

export type Value = Bytes | 'absent' | 'unknown';

/**
 * Reads a member's value. A member that is down cannot be queried, but all members apply the same
 * changes, so its value is the one in `source`'s history at the last revision that it applied.
 */
export async function valueOf(
  run: ReadableRun,
  member: SimMember,
  source: SimMember,
  key: Bytes,
): Promise<Value> {
  if (!isRunning(member) && !canRecoverFromDisk(member) && member.ended !== 'removed')
    return 'unknown';
  const revision = isRunning(member) ? 0 : member.status?.revision;
  if (revision === undefined) return 'unknown';
  const { actor } = isRunning(member) ? member : source;
  const found = await run.ask(actor, {
    type: 'keys',
    key,
    rangeEnd: EMPTY_BYTES,
    revision,
    limit: 1,
  });
  return found?.error === '' ? (found.keys[0]?.value ?? 'absent') : 'unknown';
}

function compare(value: Value, latest: Value): KeyCopy {
  if (value === 'unknown') return { type: 'unknown' };
  if (value === 'absent') return { type: typeof latest === 'string' ? 'absent' : 'missing' };
  const isCurrent = typeof latest !== 'string' && equalBytes(value, latest);
  return { type: isCurrent ? 'current' : 'stale', value: showLine(value, VALUE_MAX) };
}

export async function readKeyCopies(run: ReadableRun, query: KeyCopiesQuery): Promise<KeyCopies> {
  const member = run.sim.core.slots.find(({ name }) => name === query.member);
  const cluster = member === undefined ? [] : clusterOf(run.sim.core, member);
  const members = cluster.map((each) => ({ name: each.name, isDown: !isRunning(each) }));
  const source = freshestOf(cluster);
  if (source === undefined) return { members, rows: [] };
  const recent = await run.ask(source.actor, { type: 'recent-keys', limit: CANDIDATES_MAX });
  const keys = [...(query.key === '' ? [] : [utf8(query.key)]), ...(recent?.keys ?? [])];
  const distinct = [...new Map(keys.map((key) => [byteId(key), key])).values()];
  // The simulation waits for this query, so all reads share one round trip to the members.
  const rows = await Promise.all(
    distinct.map(async (key) => {
      const values = await Promise.all(cluster.map((each) => valueOf(run, each, source, key)));
      if (values.every((value) => typeof value === 'string')) return [];
      const latest = elementAt(values, cluster.indexOf(source));
      return [{ key: showLine(key, KEY_MAX), copies: values.map((each) => compare(each, latest)) }];
    }),
  );
  return { members, rows: rows.flat().slice(0, COPIED_KEYS_MAX) };
}
