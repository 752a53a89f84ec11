/** Responses to promotion and lease requests on the peer HTTP port. */

import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import {
  LeaseKeepAliveResponse,
  LeaseTimeToLiveResponse,
  MemberPromoteResponse,
  ResponseHeader,
  type Member,
} from '#etcd/api/gen/rpc.ts';
import { ClusterService, LeaseService } from '#etcd/api/rpc.ts';
import { BinaryWriter } from '#etcd/api/wire.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { sendPlainError, sendHttpResponse, type Header } from '#etcd/server/responses/http-head.ts';
import { clusterHeader, JSON_TYPE } from '#etcd/server/responses/v2.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** Tag of field 1 in the messages that wrap `/leases/internal` requests and responses. */
export const LEASE_WRAPPER_TAG = 0x0a;

const PROTOBUF_TYPE: Header = ['Content-Type', 'application/protobuf'];

/** Sends the member list in the peer port's JSON format. */
export function sendMembers(
  server: ServerState,
  call: CallId,
  all: readonly Member[],
  event: EventId,
): void {
  const members = all.map(
    ({ ID: id, peerURLs: peerUrls, name, clientURLs: clientUrls, isLearner }) => {
      const urls = clientUrls.length === 0 ? '' : `,"clientURLs":${JSON.stringify(clientUrls)}`;
      const learner = isLearner ? ',"isLearner":true' : '';
      return `{"id":${id},"peerURLs":${JSON.stringify(peerUrls)}${learner}${name === '' ? '' : `,"name":${JSON.stringify(name)}`}${urls}}`;
    },
  );
  sendHttpResponse(
    server,
    call,
    { status: 200, headers: [JSON_TYPE, clusterHeader(server)], isPeer: true },
    `[${members.join(',')}]\n`,
    event,
  );
}

/** @returns undefined if there is no such lease */
function leaseBody(method: string, response: object): Bytes | undefined {
  if (method === LeaseService.LeaseKeepAlive.path) {
    const renewed = LeaseKeepAliveResponse.create({ ...response, header: undefined });
    return renewed.TTL === 0n ? undefined : LeaseKeepAliveResponse.encode(renewed).finish();
  }
  const left = LeaseTimeToLiveResponse.create({ ...response, header: ResponseHeader.create() });
  if (left.grantedTTL === 0n) return undefined;
  return new BinaryWriter()
    .uint32(LEASE_WRAPPER_TAG)
    .bytes(LeaseTimeToLiveResponse.encode(left).finish())
    .finish();
}

/** @param response the response of the equivalent gRPC call */
export function respondToPeerCall(
  server: ServerState,
  { id, method }: OpenCall,
  response: object,
  event: EventId,
): void {
  if (method === ClusterService.MemberPromote.path)
    return sendMembers(server, id, MemberPromoteResponse.create(response).members, event);
  const body = leaseBody(method, response);
  if (body === undefined)
    sendPlainError(server, id, { status: 404, isPeer: true }, 'lease not found', event);
  else
    sendHttpResponse(
      server,
      id,
      { status: 200, headers: [PROTOBUF_TYPE], isPeer: true },
      body,
      event,
    );
}

/** Promotion errors that have a specific HTTP status. */
const PROMOTION_ERRORS: ReadonlyMap<string, readonly [status: number, text: string]> = new Map([
  [ERRORS.MemberNotFound.message, [404, 'membership: ID not found']],
  [ERRORS.MemberNotLearner.message, [412, 'membership: can only promote a learner member']],
  [ERRORS.MemberLearnerNotReady.message, [412, ERRORS.MemberLearnerNotReady.message]],
]);

/** Ends a peer call. Sends nothing if it already succeeded. */
export function endPeerCall(
  server: ServerState,
  { id, method }: OpenCall,
  error: Pick<ApiError, 'code' | 'message'>,
  event: EventId,
): void {
  if (error.code === Code.OK) return;
  if (method !== ClusterService.MemberPromote.path)
    return sendPlainError(server, id, { status: 400, isPeer: true }, error.message, event);
  const [status = 500, text] = PROMOTION_ERRORS.get(error.message) ?? [];
  if (text !== undefined)
    sendPlainError(
      server,
      id,
      { status, headers: [clusterHeader(server)], isPeer: true },
      text,
      event,
    );
  else
    sendHttpResponse(
      server,
      id,
      { status, headers: [JSON_TYPE, clusterHeader(server)], isPeer: true },
      '{"message":"Internal Server Error"}',
      event,
    );
}
