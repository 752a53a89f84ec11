/** Responses for `/v2/members`. */

import type * as rpc from '#etcd/api/gen/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { goJsonString } from '#etcd/api/json/encode.ts';
import { nodeId, type EventId } from '#base/brand.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { sendHttpResponse } from '#etcd/server/responses/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { clusterHeader, JSON_TYPE, sendMessage } from '#etcd/server/responses/v2.ts';
import type { V2Call } from '#etcd/server/state/v2-calls.ts';

type MemberLike = Pick<rpc.Member, 'ID' | 'name' | 'peerURLs' | 'clientURLs'>;

/** Formats a member as v2 API JSON. */
export const memberJson = ({ ID, name, peerURLs, clientURLs }: MemberLike): string => {
  const list = (urls: readonly string[]): string => `[${urls.map(goJsonString).join(',')}]`;
  return `{"id":"${formatId(ID)}","name":${goJsonString(name)},"peerURLs":${list(peerURLs)},"clientURLs":${list(clientURLs)}}`;
};

/**
 * Responds after a membership change is applied.
 * @param response the response of the v3 call
 */
export function sendMemberResponse(
  server: ServerState,
  call: OpenCall,
  response: object,
  cause: EventId,
): void {
  server.v2.take(call.id);
  if ('member' in response && response.member !== undefined) {
    // Only MemberAddResponse has a `member` field.
    const { member } = response as rpc.MemberAddResponse;
    const body =
      member === undefined ? '' : `${memberJson({ ...member, name: '', clientURLs: [] })}\n`;
    sendHttpResponse(
      server,
      call.id,
      { status: 201, headers: [JSON_TYPE, clusterHeader(server)] },
      body,
      cause,
    );
  } else
    sendHttpResponse(server, call.id, { status: 204, headers: [clusterHeader(server)] }, '', cause);
}

type Failure = Pick<ApiError, 'code' | 'message'>;

/** Reports a rejected membership change. Errors that etcd does not map to a status become 500. */
export function failMemberChange(
  server: ServerState,
  id: CallId,
  call: Extract<V2Call, { type: 'members' }>,
  error: Failure,
  cause: EventId,
): void {
  const is = (other: ApiError): boolean => error.message === other.message;
  const { method, memberId } = call;
  const hex = formatId(memberId);
  const isGone = server.machine.cluster.isRemoved(nodeId(memberId));
  if (method !== 'DELETE' && is(ERRORS.PeerURLExist))
    sendMessage(server, id, 409, 'membership: peerURL exists', cause);
  else if (method === 'POST' && is(ERRORS.MemberExist))
    sendMessage(server, id, 409, 'membership: ID exists', cause);
  else if (method !== 'POST' && is(ERRORS.MemberNotFound) && !isGone)
    sendMessage(server, id, 404, `No such member: ${hex}`, cause);
  else if (method === 'DELETE' && is(ERRORS.MemberNotFound))
    sendMessage(server, id, 410, `Member permanently removed: ${hex}`, cause);
  else sendMessage(server, id, 500, 'Internal Server Error', cause);
}
