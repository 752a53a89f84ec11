/** Routes for the v2 API (`--enable-v2`). */

import {
  framingOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { sendHttpResponse } from '#etcd/server/responses/http-head.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { serveAuth } from '#etcd/server/v2/auth.ts';
import { serveKeys } from '#etcd/server/v2/keys.ts';
import { serveMembers } from '#etcd/server/v2/members.ts';
import { serveStats } from '#etcd/server/v2/stats.ts';

const isUnder = (path: string, root: string): boolean =>
  path === root || path.startsWith(`${root}/`);

/**
 * Serves a v2 API request.
 * @returns false if the path is not a v2 route
 */
export function serveV2(server: ServerState, ask: ParsedHttpRequest): boolean {
  const { path } = ask;
  if (isUnder(path, '/v2/keys')) serveKeys(server, ask);
  else if (isUnder(path, '/v2/members')) serveMembers(server, ask);
  else if (path === '/v2/machines') serveMachines(server, ask);
  else if (path === '/v2/stats/store') serveStats(server, ask, 'store');
  else if (path === '/v2/stats/self') serveStats(server, ask, 'self');
  else if (path === '/v2/stats/leader') serveStats(server, ask, 'leader');
  else return serveAuth(server, ask);
  return true;
}

/** Serves the client URLs of all members as plain text. */
function serveMachines(server: ServerState, ask: ParsedHttpRequest): void {
  if (rejectUnlessMethod(server, ask, 'GET', 'HEAD')) return;
  const urls = server.machine.cluster.list().flatMap(({ clientUrls }) => clientUrls);
  const framing = { ...framingOf(ask, 200), detected: 'text/plain; charset=utf-8' };
  sendHttpResponse(server, ask.item.id, framing, urls.toSorted().join(', '), ask.event);
}
