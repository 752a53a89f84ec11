/**
 * `/v2/members` (etcdserver/api/v2http/client.go). Lists members and changes the membership using
 * the v3 handlers.
 */

import * as rpc from '#etcd/api/gen/rpc.ts';
import { ClusterService } from '#etcd/api/rpc.ts';
import { scanWholeJson } from '#etcd/api/json/scan.ts';
import { NO_NODE } from '#base/brand.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { parseUrls } from '#base/text/member-urls.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { CLUSTER_HANDLERS } from '#etcd/server/cluster/member-changes.ts';
import {
  framingOf,
  headerOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { sendPlainError, sendHttpResponse } from '#etcd/server/responses/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { clusterHeader, JSON_TYPE, sendMessage, traceRequest } from '#etcd/server/responses/v2.ts';
import { mayAdminister } from '#etcd/server/v2/auth-access.ts';
import { memberJson } from '#etcd/server/responses/v2-members.ts';

export function serveMembers(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'GET', 'POST', 'DELETE', 'PUT')) return;
  const { item } = ask;
  if (item.method !== 'GET' && !mayAdminister(server, headerOf(item, 'authorization'))) {
    sendMessage(server, item.id, 401, 'Insufficient credentials', ask.event, []);
    return;
  }
  const rest = ask.path.slice('/v2/members'.length).replace(/^\//, '');
  if (item.method === 'GET') read(server, ask, rest);
  else if (item.method === 'POST') add(server, ask);
  else change(server, ask, rest);
}

function read(server: ServerState, ask: ParsedHttpRequest, rest: string): void {
  const members = server.machine.cluster.list().map(toMemberMessage);
  const ok = (body: string): void =>
    sendHttpResponse(
      server,
      ask.item.id,
      framingOf(ask, 200, [JSON_TYPE, clusterHeader(server)]),
      `${body}\n`,
      ask.event,
    );
  if (rest === '') ok(`{"members":[${members.map(memberJson).join(',')}]}`);
  else if (rest === 'leader') {
    const { lead } = coreOf(server);
    const leader = members.find(({ ID }) => ID === lead);
    if (lead === NO_NODE || leader === undefined)
      sendMessage(server, ask.item.id, 503, 'During election', ask.event);
    else ok(memberJson(leader));
  } else sendMessage(server, ask.item.id, 404, 'Not found', ask.event);
}

/** Parses the peer URLs in the request body. On failure, sends an error and returns undefined. */
function urlsOf(
  server: ServerState,
  { item, event }: ParsedHttpRequest,
): readonly string[] | undefined {
  const type = headerOf(item, 'content-type').split(';')[0]?.trim() ?? '';
  if (type !== 'application/json') {
    sendMessage(server, item.id, 415, `Bad Content-Type ${type}, accept application/json`, event);
    return undefined;
  }
  const read = readUrls(item.body);
  if (!read.ok) sendMessage(server, item.id, 400, read.message, event);
  return read.ok ? read.urls : undefined;
}

type Urls =
  | { readonly ok: true; readonly urls: readonly string[] }
  | { readonly ok: false; readonly message: string };

/** Parses `{"peerURLs":[…]}`, with Go's error messages. */
function readUrls(body: Bytes): Urls {
  const scanned = scanWholeJson(fromUtf8(body));
  if (scanned.type === 'error') return { ok: false, message: scanned.message };
  const { node } = scanned;
  const wrong = (what: string, into: string): Urls => ({
    ok: false,
    message: `json: cannot unmarshal ${what} into Go ${into}`,
  });
  if (node.type === 'null') return parseUrls([]);
  if (node.type !== 'object')
    return wrong(node.type, 'value of type struct { PeerURLs []string "json:\\"peerURLs\\"" }');
  const field = node.entries.findLast(([name]) => name.toLowerCase() === 'peerurls')?.[1];
  if (field === undefined || field.type === 'null') return parseUrls([]);
  if (field.type !== 'array') return wrong(field.type, 'struct field .peerURLs of type []string');
  const urls: string[] = [];
  for (const url of field.items) {
    if (url.type !== 'string' && url.type !== 'null')
      return wrong(url.type, 'struct field .peerURLs of type string');
    urls.push(url.type === 'string' ? url.text : '');
  }
  return parseUrls(urls);
}

const PATHS: ReadonlyMap<string, string> = new Map([
  ['POST', ClusterService.MemberAdd.path],
  ['PUT', ClusterService.MemberUpdate.path],
  ['DELETE', ClusterService.MemberRemove.path],
]);

/** Delegates to the v3 handler, whose result is sent as a v2 response. */
function callCluster(
  server: ServerState,
  ask: ParsedHttpRequest,
  memberId: bigint,
  body: Bytes,
): void {
  const { item } = ask;
  const method = PATHS.get(item.method) ?? '';
  const event = traceRequest(server, ask, '/v2/members', memberId === 0n ? '' : formatId(memberId));
  const call: OpenCall = {
    id: item.id,
    method,
    token: '',
    event,
    http: { kind: 'v2', started: false },
  };
  server.calls.open(call);
  server.v2.set(item.id, { type: 'members', method: item.method, memberId });
  CLUSTER_HANDLERS.find(([path]) => path === method)?.[1](server, call, body);
}

function add(server: ServerState, ask: ParsedHttpRequest): void {
  const peerURLs = urlsOf(server, ask);
  if (peerURLs !== undefined)
    callCluster(
      server,
      ask,
      0n,
      rpc.MemberAddRequest.encode(rpc.MemberAddRequest.create({ peerURLs })).finish(),
    );
}

/** Handles DELETE and PUT for the member named in the path. */
function change(server: ServerState, ask: ParsedHttpRequest, name: string): void {
  const { item, event } = ask;
  if (name === '') {
    sendPlainError(
      server,
      item.id,
      framingOf(ask, 405, [clusterHeader(server)]),
      'Method Not Allowed',
      event,
    );
    return;
  }
  const digits = name.replace(/^0+(?=.)/, '');
  if (!/^[0-9a-fA-F]{1,16}$/.test(digits)) {
    sendMessage(server, item.id, 404, `No such member: ${name}`, event);
    return;
  }
  const ID = BigInt(`0x${digits}`);
  if (item.method === 'DELETE') {
    callCluster(
      server,
      ask,
      ID,
      rpc.MemberRemoveRequest.encode(rpc.MemberRemoveRequest.create({ ID })).finish(),
    );
    return;
  }
  const peerURLs = urlsOf(server, ask);
  if (peerURLs !== undefined)
    callCluster(
      server,
      ask,
      ID,
      rpc.MemberUpdateRequest.encode(rpc.MemberUpdateRequest.create({ ID, peerURLs })).finish(),
    );
}
