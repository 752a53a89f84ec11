/**
 * What members ask each other by HTTP, for whoever asks at that port. Raft's own messages travel otherwise here
 * (`src/etcd/server/loop`).
 */

import { rfc3339 } from '#etcd/v2store/event.ts';
import { framingOf, isRefused, type Ask } from '#etcd/server/answers/http-request.ts';
import { sendPlainError, sendWhole, type Header } from '#etcd/server/answers/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { wallNanos } from '#etcd/server/contract/time-of-day.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { serverVersion, storageVersion, type Parts } from '#etcd/server/state/parts.ts';
import { sendMembers } from '#etcd/server/answers/peer-calls.ts';
import { PROMOTE_PATH, serveHash, serveLease, servePromotion } from '#etcd/server/http/peer-calls.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';

export const notFound = (m: Parts, ask: Ask): void => sendPlainError(m, ask.item.id, framingOf(ask, 404), '404 page not found', ask.event);

export function serveVersion(m: Parts, ask: Ask): void {
  if (isRefused(m, ask, 'GET')) return;
  const storage = versionRules(m.config).hasStorageVersion ? `,"storage":"${storageVersion(m) ?? 'unknown'}"` : '';
  const body = `{"etcdserver":"${serverVersion(m)}","etcdcluster":"${m.machine.cluster.version ?? 'not_decided'}"${storage}}`;
  sendWhole(m, ask.item.id, framingOf(ask, 200, [['Content-Type', 'application/json']]), body, ask.event);
}

export function servePeer(m: Parts, ask: Ask): void {
  if (ask.path === '/version') serveVersion(m, ask);
  else if (ask.path === '/members') {
    if (!isRefused(m, ask, 'GET')) sendMembers(m, ask.item.id, m.machine.cluster.list().map(toMemberMessage), ask.event);
  } else if (ask.path === '/members/hashkv') serveHash(m, ask);
  else if (ask.path.startsWith(PROMOTE_PATH)) servePromotion(m, ask);
  else if (ask.path === '/leases' || ask.path === '/leases/internal') serveLease(m, ask);
  else serveOthers(m, ask);
}

/** Raft's paths take messages of members: to anybody else they say what is missing. */
function serveOthers(m: Parts, ask: Ask): void {
  const { path, item, event } = ask;
  const own: Header = ['X-Etcd-Cluster-Id', formatId(m.clusterId)];
  const refuse = (status: number, headers: readonly Header[], text: string): void =>
    sendPlainError(m, item.id, framingOf(ask, status, headers), text, event);
  if (path === '/raft/probing') {
    const body = `{"OK":true,"Now":"${rfc3339(wallNanos(m))}"}\n`;
    sendWhole(m, item.id, { ...framingOf(ask, 200), detected: 'text/plain; charset=utf-8' }, body, event);
  } else if (path === '/raft' || path === '/raft/snapshot') {
    if (!isRefused(m, ask, 'POST')) refuse(412, [own], 'incompatible version');
  } else if (path.startsWith('/raft/stream/')) {
    if (!isRefused(m, ask, 'GET')) refuse(412, [own, ['X-Server-Version', serverVersion(m)]], 'incompatible version');
  } else if (path === '/downgrade/enabled' && versionRules(m.config).hasProbes) {
    if (!isRefused(m, ask, 'GET'))
      sendWhole(
        m,
        item.id,
        framingOf(ask, 200, [['Content-Type', 'text/plain'], own]),
        `${m.machine.cluster.downgradeTo !== undefined}`,
        event,
      );
  } else notFound(m, ask);
}
