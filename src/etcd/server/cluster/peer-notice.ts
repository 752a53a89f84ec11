/**
 * Rejection notices for peers (rafthttp's checks on streams and posts). A removed peer is notified
 * and stops permanently. A peer from a different cluster is notified, and both sides log the
 * mismatch. Notices are distinguished from Raft messages by their first byte.
 */

import { nodeId, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import type { Message } from '#etcd/raft/message.ts';
import { formatId, type ClusterId } from '#etcd/server/contract/ids.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

/** Leading byte of notices. No Raft message starts with it. */
export const NOTICE_MESSAGE = 0xf1;

/** Reason for rejecting a peer. */
type Notice = 'removed' | 'other-cluster';
const NOTICES: readonly Notice[] = ['removed', 'other-cluster'];

/**
 * How long a removed member keeps running so that its peers learn that the change is committed, in
 * µs (etcd's stopWithDelay).
 */
export const STOP_DELAY_MICROS = 1_000_000;

/** etcd's error message for a removed member. */
export const REMOVED_TEXT = 'the member has been permanently removed from the cluster';

function sendNotice(server: ServerState, to: NodeId, notice: Notice, cause: EventId): void {
  const bytes = new Writer(16)
    .u8(NOTICE_MESSAGE)
    .u8(NOTICES.indexOf(notice))
    .u64(server.self)
    .finish();
  const kind = 'Refusal';
  const none = { logTerm: 0, index: 0, entries: 0, commit: 0 };
  const fields = {
    to,
    message: kind,
    term: coreOf(server).term,
    ...none,
    reject: true,
    bytes: bytes.length,
  };
  server.out.send(to, kind, bytes, server.out.emit('message-sent', fields, cause));
}

/** Rejects a message from a removed member. */
export function rejectRemovedPeer(server: ServerState, from: NodeId, cause: EventId): void {
  if (server.peers.refuse(from))
    server.out.log(
      'rejected-removed',
      { 'local-member-id': formatId(server.self), 'remote-peer-id-from': formatId(from) },
      cause,
    );
  sendNotice(server, from, 'removed', cause);
}

/**
 * Rejects a message from a member of a different cluster that has mistaken this member for its
 * peer.
 */
export function rejectClusterMismatch(
  server: ServerState,
  { from }: Message,
  clusterId: ClusterId,
  cause: EventId,
): void {
  if (!server.peers.refuse(from)) return;
  const fields = {
    'local-member-id': formatId(server.self),
    'local-member-cluster-id': formatId(server.clusterId),
    'remote-peer-server-name': formatId(from),
    'remote-peer-cluster-id': formatId(clusterId),
  };
  sendNotice(server, from, 'other-cluster', server.out.log('cluster-mismatch', fields, cause));
}

/**
 * Handles a peer's rejection notice.
 * @param clusterId the peer's cluster ID
 * @throws DecodeError
 */
export function onNotice(
  server: ServerState,
  bytes: Bytes,
  clusterId: ClusterId,
  cause: EventId,
): void {
  const r = new Reader(bytes);
  r.u8();
  const notice = NOTICES[r.u8()];
  const from = nodeId(r.u64());
  if (notice === 'other-cluster' && server.peers.refuse(from)) {
    const fields = {
      'remote-peer-id': formatId(from),
      'remote-peer-cluster-id': formatId(clusterId),
      'local-member-id': formatId(server.self),
      'local-member-cluster-id': formatId(server.clusterId),
      error: 'cluster ID mismatch',
    };
    server.out.log('request-ignored', fields, cause);
  }
  if (notice !== 'removed' || clusterId !== server.clusterId) return;
  const error = `failed to dial ${formatId(from)} on stream MsgApp v2 (${REMOVED_TEXT})`;
  if (server.peers.lost(from))
    server.out.log('peer-inactive', { 'peer-id': formatId(from), error }, cause);
  stopRemoved(server, cause);
}

/** Halts a removed member after this step. Its data directory can no longer be used. */
export function stopRemoved(server: ServerState, cause: EventId): void {
  server.out.log('server-error', { error: REMOVED_TEXT }, cause);
  server.out.log('data-dir-must-go', {}, cause);
  server.halt = { type: 'removed', message: REMOVED_TEXT, event: server.out.cause };
}
