/** Compares the log entries of two branches. */

import { equalBytes, type Bytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { WireError } from '#etcd/api/wire.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { decodeConfChange, toV2 } from '#etcd/raft/membership/conf-change-entry.ts';

type Operation = Pick<Entry, 'type' | 'data'>;

function withoutRequestId({ type, data }: Operation): Bytes {
  if (type !== 'EntryNormal') return encodePlain(toV2(decodeConfChange(type, data)));
  try {
    const { header, v2, ...request } = InternalRaftRequest.decode(data);
    return InternalRaftRequest.encode({
      ...request,
      ID: 0n,
      header: header && { ...header, ID: 0n },
      v2: v2 && { ...v2, ID: 0n },
    }).finish();
  } catch (error) {
    if (error instanceof WireError) return data;
    throw error;
  }
}

/** Ignores request IDs, which depend on the proposing member and on its earlier reads. */
export const isSameOperation = (a: Operation, b: Operation): boolean =>
  a.type === b.type &&
  (equalBytes(a.data, b.data) || equalBytes(withoutRequestId(a), withoutRequestId(b)));
