/** Finds a client's request in log entries and forwarded proposals. */

import type { Bytes } from '#base/bytes.ts';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { BinaryReader } from '#etcd/api/wire.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Message } from '#etcd/raft/message.ts';

export const requestIn = (data: Bytes): InternalRaftRequest =>
  InternalRaftRequest.decode(new BinaryReader(data, 'view'));

export const requestIdOf = (request: InternalRaftRequest): bigint =>
  request.header?.ID ?? request.ID;

export const isEntryOf = ({ type, data }: Pick<Entry, 'type' | 'data'>, id: bigint): boolean =>
  type === 'EntryNormal' && data.length > 0 && requestIdOf(requestIn(data)) === id;

export const carriesRequest = (message: Message | undefined, id: bigint): boolean =>
  message?.type === 'MsgProp' && message.entries.some((entry) => isEntryOf(entry, id));
