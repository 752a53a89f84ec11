/**
 * Sends Raft messages to peers (processMessages in server/etcdserver/raft.go).
 * - Only the last of several acknowledgments is sent.
 * - Messages to removed members are dropped.
 * - A snapshot message carries the current state.
 * - The leader logs late heartbeats.
 */

import type { EventId } from '#base/brand.ts';
import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { isTermRejection, type Message } from '#etcd/raft/message.ts';
import { ID_BYTES, raftMessageIn, sealRaftMessage } from '#etcd/server/contract/envelope.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { encodeSnapshotMessage } from '#etcd/server/snapshot/raft-snapshots.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';

export function sendMessages(
  server: ServerState,
  messages: readonly Message[],
  cause: EventId,
): void {
  let lastAck: Message | undefined;
  // A rejection for a stale leader must not replace the acknowledgment for the current one.
  for (const message of messages)
    if (message.type === 'MsgAppResp' && !isTermRejection(message)) lastAck = message;
  for (const message of messages) {
    if (message.type === 'MsgAppResp' && message !== lastAck && !message.reject) continue;
    if (server.machine.cluster.isRemoved(message.to)) continue;
    if (message.type === 'MsgHeartbeat') checkHeartbeatDelay(server, message, cause);
    if (message.type === 'MsgSnap') {
      const done = encodeSnapshotMessage(server, message, cause);
      if (done !== undefined) sendSnapshotMessage(server, done);
    } else send(server, message, sealRaftMessage(server.out.clusterId, message), cause);
  }
}

export function sendSnapshotMessage(
  server: ServerState,
  { sealed, cause }: ResultOf<'snapshot-message'>,
): void {
  send(server, assertDefined(raftMessageIn(sealed), 'snapshot message'), sealed, cause);
}

function checkHeartbeatDelay(server: ServerState, message: Message, cause: EventId): void {
  const late = server.peers.beat(message.to, server.out.now, 2 * server.config.heartbeatMicros);
  if (late === 0) return;
  server.metrics.add('heartbeatFailures');
  const fields = {
    to: formatId(message.to),
    'heartbeat-interval': `${server.config.heartbeatMicros / 1000}ms`,
    'expected-duration': `${server.config.heartbeatMicros / 500}ms`,
    'exceeded-duration': `${late / 1000}ms`,
  };
  server.out.log('heartbeat-late', fields, cause);
}

function send(server: ServerState, message: Message, sealed: Bytes, cause: EventId): void {
  const bytes = sealed.length - ID_BYTES;
  const event = server.out.emit(
    'message-sent',
    {
      to: message.to,
      message: message.type,
      term: message.term,
      logTerm: 'logTerm' in message ? message.logTerm : 0,
      index:
        'index' in message
          ? message.index
          : message.type === 'MsgSnap'
            ? message.snapshot.index
            : 0,
      entries: 'entries' in message ? message.entries.length : 0,
      commit: 'commit' in message ? message.commit : 0,
      reject: 'reject' in message && message.reject,
      bytes,
    },
    cause,
  );
  server.metrics.sent(message.to, bytes);
  // These repeat at least once per randomized election timeout for as long as a peer is silent.
  if (
    message.type === 'MsgHeartbeat' ||
    message.type === 'MsgPreVote' ||
    message.type === 'MsgVote'
  )
    server.metrics.asked(message.to, server.out.now, 3 * server.config.electionMicros);
  if (message.type === 'MsgApp') server.v2Stats.onSent(message.to, bytes, server.out.now);
  server.out.sendSealed(message.to, message.type, sealed, event);
}
