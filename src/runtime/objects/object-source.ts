/** Reads keys and their changes in the form that the drawing of etcd's objects shows. */

import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { keyToBytes, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { LOOKAHEAD_BYTES, showLine } from '#protocol/data/byte-text.ts';
import type { KeyItem, KeySet, LeaseObject, ObjectClient } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { ITEMS_MAX, VALUE_BYTES, type Knowledge } from '#runtime/objects/client-knowledge.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

export interface ObjectSource {
  readonly run: ReadableRun;
  readonly known: Knowledge;
  /** The running member whose state counts as etcd's. */
  readonly member: SimMember;
  /** Read once per query, for both the locks and the leases. */
  leases?: Promise<readonly LeaseObject[]>;
}

interface Range {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
}

export const requestRange = ({ start, end }: ByteKeyRange): Range => ({
  key: keyToBytes(start),
  rangeEnd: end === undefined ? EMPTY_BYTES : keyToBytes(end || '\0'),
});

/** Converts a key or value from the engine's string form. */
export const shownText = (text: string): string => showLine(keyToBytes(text));

/** Clients remember only {@link VALUE_BYTES} of a value, which can end inside a character. */
const shownValue = (text: string): string =>
  showLine(keyToBytes(text), VALUE_BYTES - LOOKAHEAD_BYTES);

export const shownItem = ({ key, value, revision }: KeyItem): KeyItem => ({
  key: shownText(key),
  value: value === undefined ? undefined : shownValue(value),
  revision,
});

export const storedItem = (stored: {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly modRevision: number;
  readonly tombstone?: boolean;
}): KeyItem => ({
  key: showLine(stored.key),
  value:
    stored.tombstone === true ? undefined : showLine(stored.value, VALUE_BYTES - LOOKAHEAD_BYTES),
  revision: stored.modRevision,
});

export function objectClient(run: ReadableRun, name = ''): ObjectClient {
  const client = shownClientName(name);
  const isFrozen = [...run.sim.core.clients.values()].some(
    (each) => each.frozen && shownClientName(each.name) === client,
  );
  return { client, isFrozen };
}

export async function readKeySet(
  { run, member }: Pick<ObjectSource, 'run' | 'member'>,
  range: Range,
): Promise<KeySet | undefined> {
  const query = { type: 'keys', ...range, revision: 0, limit: ITEMS_MAX } as const;
  const read = await run.ask(member.actor, query);
  if (read?.error !== '') return undefined;
  return { revision: read.revision, items: read.keys.map(storedItem), hasMore: read.more };
}

/** Returns the latest changes, oldest first. */
export async function readLatestChanges(
  { run, member }: Pick<ObjectSource, 'run' | 'member'>,
  range: Range,
): Promise<readonly KeyItem[]> {
  const query = { type: 'key-changes', ...range, before: 0, limit: ITEMS_MAX } as const;
  const read = await run.ask(member.actor, query);
  return (read?.changes ?? []).map(storedItem).toReversed();
}
