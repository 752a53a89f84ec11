/** A manual cluster's log entries. They use etcd's encoding, so they get the usual labels. */

import { equalBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { PutRequest } from '#etcd/api/gen/rpc.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { describeEntry } from '#etcd/server/member/entry-label.ts';
import type { EntryView } from '#protocol/frame.ts';
import { memberName } from '#runtime/manual/names.ts';

export function encodeWrite(value: string): Bytes {
  const put = PutRequest.create({ key: utf8('x'), value: utf8(value) });
  return InternalRaftRequest.encode(InternalRaftRequest.create({ put })).finish();
}

/** Returns undefined for a no-op or a membership change. */
export function writtenValue({ type, data }: Entry): string | undefined {
  if (type !== 'EntryNormal' || data.length === 0) return undefined;
  const { put } = InternalRaftRequest.decode(data);
  return put && fromUtf8(put.value);
}

/** Compares the content too, because a broken rule can give two entries one index and term. */
export function hasEntry(log: readonly Entry[], { index, term, data }: Entry): boolean {
  const own = log[index - 1];
  return own?.term === term && equalBytes(own.data, data);
}

export const entryView = (entry: Entry): EntryView => ({
  index: entry.index,
  term: entry.term,
  ...describeEntry(entry, memberName),
});
