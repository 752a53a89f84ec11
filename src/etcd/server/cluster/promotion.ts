/**
 * Forwarding of learner promotions. Only the leader knows a learner's progress, so other members
 * forward the request to it (etcd posts to `/members/promote` on the leader's peer port). Transient
 * errors are not returned to the client. The member retries until the request times out
 * (proposals/forwarded-calls.ts).
 */

import type { ForwardedCall } from '#etcd/server/state/waits.ts';
import { ClusterService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { nodeId, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import { respondUnary, fail, headerWithoutRevision } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';
import { decodeMember, encodeMember } from '#etcd/server/state/membership.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import {
  chooseLeader,
  firstForwarded,
  forwardDeadline,
  removeForwarded,
  retryLater,
} from '#etcd/server/proposals/forwarded-calls.ts';

/** Leading byte of promotion messages. No Raft message starts with it. */
export const PROMOTE_MESSAGE = 0xf2;

/** Response codes. Errors other than `refused` are returned to the client immediately. */
const RESPONSE_CODES = {
  promoted: 0,
  'not-ready': 1,
  'not-learner': 2,
  refused: 3,
  'not-found': 4,
} as const;

function post(server: ServerState, to: NodeId, kind: string, bytes: Bytes, cause: EventId): void {
  const none = { logTerm: 0, index: 0, entries: 0, commit: 0, reject: false };
  server.out.send(
    to,
    kind,
    bytes,
    server.out.emit(
      'message-sent',
      { to, message: kind, term: coreOf(server).term, ...none, bytes: bytes.length },
      cause,
    ),
  );
}

const writeHeader = (server: ServerState, isQuestion: boolean, call: CallId): Writer =>
  new Writer(64)
    .u8(PROMOTE_MESSAGE)
    .bool(isQuestion)
    .u64(server.self)
    .varint(call.client)
    .varint(call.call);

/** Forwards a client's promotion request to the leader. */
export function forwardPromotion(server: ServerState, call: OpenCall, learner: NodeId): void {
  const waiting = { call: call.id, deadline: forwardDeadline(server), promote: learner };
  server.forwarded.push(waiting);
  sendPromotionRequest(server, waiting, learner, call.event);
}

/** Makes one attempt to reach the leader. */
export function sendPromotionRequest(
  server: ServerState,
  waiting: ForwardedCall,
  learner: NodeId,
  cause: EventId,
): void {
  const leader = chooseLeader(server, waiting);
  if (leader === undefined) return;
  const request = writeHeader(server, true, waiting.call).u64(learner).finish();
  post(server, leader, 'PromoteQuestion', request, cause);
}

/** Sends the result of a forwarded promotion back to the requesting member. */
export function sendPromotionResponse(
  server: ServerState,
  to: NodeId,
  call: CallId,
  refusal: ApiError | undefined,
  cause: EventId,
): void {
  const known =
    refusal === undefined
      ? 'promoted'
      : refusal === ERRORS.MemberLearnerNotReady
        ? 'not-ready'
        : refusal === ERRORS.MemberNotLearner
          ? 'not-learner'
          : refusal === ERRORS.MemberNotFound
            ? 'not-found'
            : 'refused';
  const w = writeHeader(server, false, call).u8(RESPONSE_CODES[known]);
  if (known === 'promoted')
    writeList(w, server.machine.cluster.list(), (out, member) => out.bytes(encodeMember(member)));
  post(server, to, 'PromoteAnswer', w.finish(), cause);
}

/**
 * Handles a promotion request or response.
 * @param promote performs the requested promotion
 * @throws DecodeError
 */
export function onPromoteMessage(
  server: ServerState,
  bytes: Bytes,
  cause: EventId,
  promote: (
    server: ServerState,
    from: NodeId,
    call: CallId,
    learner: NodeId,
    cause: EventId,
  ) => void,
): void {
  const r = new Reader(bytes);
  r.u8();
  const isQuestion = r.bool();
  const from = nodeId(r.u64());
  const call = { client: r.varint(), call: r.varint() };
  if (isQuestion) return promote(server, from, call, nodeId(r.u64()), cause);
  const outcome = r.u8();
  const waiting = firstForwarded(server, call);
  if (waiting?.sentTo !== from) return;
  if (outcome === RESPONSE_CODES.refused) return retryLater(server, waiting);
  removeForwarded(server, waiting);
  if (outcome === RESPONSE_CODES['not-ready'])
    return fail(server, call, ERRORS.MemberLearnerNotReady, cause);
  if (outcome === RESPONSE_CODES['not-learner'])
    return fail(server, call, ERRORS.MemberNotLearner, cause);
  if (outcome === RESPONSE_CODES['not-found'])
    return fail(server, call, ERRORS.MemberNotFound, cause);
  const members = readList(r, (inner) => toMemberMessage(decodeMember(inner.copy())));
  respondUnary(
    server,
    call,
    ClusterService.MemberPromote,
    { header: headerWithoutRevision(server), members },
    cause,
  );
}
