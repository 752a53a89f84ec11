/**
 * HTTP endpoints on the peer port, available to any caller. Simulated Raft messages do not use them
 * (see `src/etcd/server/loop`).
 */

import { rfc3339 } from '#etcd/v2store/event.ts';
import {
  framingOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { sendPlainError, sendHttpResponse, type Header } from '#etcd/server/responses/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { wallNanos } from '#etcd/server/contract/wall-clock.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import {
  serverVersion,
  storageVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { sendMembers } from '#etcd/server/responses/peer-calls.ts';
import {
  PROMOTE_PATH,
  serveHash,
  serveLease,
  servePromotion,
} from '#etcd/server/http/peer-calls.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';

export const notFound = (server: ServerState, ask: ParsedHttpRequest): void =>
  sendPlainError(server, ask.item.id, framingOf(ask, 404), '404 page not found', ask.event);

export function serveVersion(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'GET')) return;
  const storage = versionRules(server.config).hasStorageVersion
    ? `,"storage":"${storageVersion(server) ?? 'unknown'}"`
    : '';
  const body = `{"etcdserver":"${serverVersion(server)}","etcdcluster":"${server.machine.cluster.version ?? 'not_decided'}"${storage}}`;
  sendHttpResponse(
    server,
    ask.item.id,
    framingOf(ask, 200, [['Content-Type', 'application/json']]),
    body,
    ask.event,
  );
}

export function servePeer(server: ServerState, ask: ParsedHttpRequest): void {
  if (ask.path === '/version') serveVersion(server, ask);
  else if (ask.path === '/members') {
    if (!rejectUnlessMethod(server, ask, 'GET'))
      sendMembers(
        server,
        ask.item.id,
        server.machine.cluster.list().map(toMemberMessage),
        ask.event,
      );
  } else if (ask.path === '/members/hashkv') serveHash(server, ask);
  else if (ask.path.startsWith(PROMOTE_PATH)) servePromotion(server, ask);
  else if (ask.path === '/leases' || ask.path === '/leases/internal') serveLease(server, ask);
  else serveOthers(server, ask);
}

/**
 * Serves the remaining peer paths. The Raft paths only accept member traffic, so other callers get
 * etcd's error responses.
 */
function serveOthers(server: ServerState, ask: ParsedHttpRequest): void {
  const { path, item, event } = ask;
  const own: Header = ['X-Etcd-Cluster-Id', formatId(server.clusterId)];
  const refuse = (status: number, headers: readonly Header[], text: string): void =>
    sendPlainError(server, item.id, framingOf(ask, status, headers), text, event);
  if (path === '/raft/probing') {
    const body = `{"OK":true,"Now":"${rfc3339(wallNanos(server))}"}\n`;
    sendHttpResponse(
      server,
      item.id,
      { ...framingOf(ask, 200), detected: 'text/plain; charset=utf-8' },
      body,
      event,
    );
  } else if (path === '/raft' || path === '/raft/snapshot') {
    if (!rejectUnlessMethod(server, ask, 'POST')) refuse(412, [own], 'incompatible version');
  } else if (path.startsWith('/raft/stream/')) {
    if (!rejectUnlessMethod(server, ask, 'GET'))
      refuse(412, [own, ['X-Server-Version', serverVersion(server)]], 'incompatible version');
  } else if (path === '/downgrade/enabled' && versionRules(server.config).hasProbes) {
    if (!rejectUnlessMethod(server, ask, 'GET'))
      sendHttpResponse(
        server,
        item.id,
        framingOf(ask, 200, [['Content-Type', 'text/plain'], own]),
        `${server.machine.cluster.downgradeTo !== undefined}`,
        event,
      );
  } else notFound(server, ask);
}
