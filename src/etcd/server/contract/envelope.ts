/**
 * Peer messages are prefixed with the sender's cluster ID, like etcd's X-Etcd-Cluster-ID header.
 * Two clusters can share a member's addresses and must reject each other's messages.
 */

import { EMPTY_BYTES, partOf, type Bytes } from '#base/bytes.ts';
import { DecodeError, encodeWith } from '#base/codec.ts';
import { concatDeferred, encodeNow, type DeferredBytes } from '#base/deferred-bytes.ts';
import { decodeMessage, writeMessage } from '#etcd/raft/codec/message-codec.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { ClusterId } from '#etcd/server/contract/ids.ts';

export const ID_BYTES = 8;
/**
 * Maximum number of cached headers. A run has one cluster, or two in a lesson about cluster IDs.
 */
const HEADS_MAX = 16;

interface Head {
  readonly clusterId: ClusterId;
  readonly bytes: Bytes;
}

/**
 * Header cache. Converting a 64-bit ID for every message cost more than the rest of the message.
 */
const heads: Head[] = [];

function remember(head: Head): Head {
  if (heads.length >= HEADS_MAX) heads.length = 0;
  heads.push(head);
  return head;
}

function headOf(clusterId: ClusterId): Bytes {
  for (const head of heads) if (head.clusterId === clusterId) return head.bytes;
  const bytes = new Uint8Array(ID_BYTES);
  new DataView(bytes.buffer).setBigUint64(0, clusterId);
  return remember({ clusterId, bytes }).bytes;
}

function isHead(bytes: Bytes, head: Bytes): boolean {
  for (let i = 0; i < ID_BYTES; i++) if (bytes[i] !== head[i]) return false;
  return true;
}

function clusterOf(bytes: Bytes): ClusterId {
  for (const head of heads) if (isHead(bytes, head.bytes)) return head.clusterId;
  const clusterId = new DataView(bytes.buffer, bytes.byteOffset, ID_BYTES).getBigUint64(0);
  return remember({ clusterId, bytes: bytes.slice(0, ID_BYTES) }).clusterId;
}

/** Prefixes a message with the cluster ID. */
export function sealEnvelope(clusterId: ClusterId, message: Bytes): Bytes {
  const out = new Uint8Array(ID_BYTES + message.length);
  out.set(headOf(clusterId));
  out.set(message, ID_BYTES);
  return out;
}

/** Encodes a Raft message directly into its envelope, which saves a copy. */
export const sealRaftMessage = (clusterId: ClusterId, message: Message): Bytes =>
  encodeWith((w, head) => writeMessage(w.raw(head), message), headOf(clusterId));

/** Like {@link sealRaftMessage}, with `data` in place of the snapshot's own. */
export function sealSnapshotMessage(
  clusterId: ClusterId,
  message: Extract<Message, { readonly type: 'MsgSnap' }>,
  data: DeferredBytes,
): DeferredBytes {
  const snapshot = { ...message.snapshot, data: EMPTY_BYTES };
  // The data is the last field, so the last byte is its length.
  const head = sealRaftMessage(clusterId, { ...message, snapshot }).subarray(0, -1);
  return concatDeferred([encodeNow((w) => w.raw(head).varint(data.length)), data]);
}

/**
 * Splits an envelope into cluster ID and message. The message may be a view into `bytes`.
 * @throws DecodeError
 */
export function openEnvelope(bytes: Bytes): {
  readonly clusterId: ClusterId;
  readonly message: Bytes;
} {
  if (bytes.length <= ID_BYTES)
    throw new DecodeError(`a message between members of ${bytes.length} bytes`);
  return { clusterId: clusterOf(bytes), message: partOf(bytes, ID_BYTES, bytes.length) };
}

/** Decodes a Raft message. Returns undefined for other peer messages. */
export function raftMessageIn(bytes: Bytes): Message | undefined {
  try {
    return decodeMessage(openEnvelope(bytes).message);
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}
