/**
 * Messages that members exchange to compare hashes. etcd uses `/members/hashkv` on the peer HTTP
 * port. Here they are separate peer messages, distinguished from Raft messages by their first byte.
 */

import type { HashCheckResponse, HashCheckRequest } from '#etcd/server/state/corruption.ts';
import { type EventId, nodeId, type NodeId, simTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

/** Leading byte of hash check messages. No Raft message starts with it. */
export const CHECK_MESSAGE = 0xf3;

export type CheckMessage = HashCheckRequest | HashCheckResponse;

const TYPES = ['question', 'answer'] as const;
const OUTCOMES = ['hash', 'future', 'compacted', 'unsettled'] as const;

function encode(message: CheckMessage): Bytes {
  const w = new Writer(48)
    .u8(CHECK_MESSAGE)
    .u8(TYPES.indexOf(message.type))
    .u64(message.from)
    .varint(message.since)
    .varint(message.revision);
  if (message.type === 'answer')
    w.u8(OUTCOMES.indexOf(message.outcome))
      .varint(message.hash)
      .varint(message.compactRevision + 1)
      .varint(message.applied);
  return w.finish();
}

/** @throws DecodeError */
export function decodeCheck(bytes: Bytes): CheckMessage {
  const r = new Reader(bytes);
  r.u8();
  const type = TYPES[r.u8()];
  const from = nodeId(r.u64());
  const head = { from, since: simTime(r.varint()), revision: r.varint() };
  if (type === 'question') return { type, ...head };
  const outcome = OUTCOMES[r.u8()];
  if (type === undefined || outcome === undefined)
    throw new DecodeError('unknown message of the corruption check');
  return {
    type,
    ...head,
    outcome,
    hash: r.varint(),
    compactRevision: r.varint() - 1,
    applied: r.varint(),
  };
}

export function sendCheck(
  server: ServerState,
  to: NodeId,
  message: CheckMessage,
  cause: EventId,
): void {
  const bytes = encode(message);
  const kind = message.type === 'question' ? 'HashQuestion' : 'HashAnswer';
  const none = { logTerm: 0, index: 0, entries: 0, commit: 0 };
  const event = server.out.emit(
    'message-sent',
    { to, message: kind, term: coreOf(server).term, ...none, reject: false, bytes: bytes.length },
    cause,
  );
  server.metrics.sent(to, bytes.length);
  server.out.send(to, kind, bytes, event);
}
