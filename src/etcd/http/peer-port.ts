/**
 * What members ask each other by HTTP, for whoever asks at that port. Raft's own messages travel otherwise here
 * (`src/etcd/loop`).
 */

import { rfc3339 } from '#v2/event.ts';
import { framingOf, isRefused, type Ask } from '#etcd/answers/http-request.ts';
import { sendPlainError, sendWhole, type Header } from '#etcd/answers/http-head.ts';
import { formatId } from '#etcd/contract/ids.ts';
import { wallNanos } from '#etcd/contract/time-of-day.ts';
import { versionRules } from '#etcd/contract/versions.ts';
import { serverVersion, storageVersion, type Parts } from '#etcd/state/parts.ts';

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
    if (isRefused(m, ask, 'GET')) return;
    const members = m.machine.cluster.list().map(({ id, peerUrls, name, clientUrls, isLearner }) => {
      const urls = clientUrls.length === 0 ? '' : `,"clientURLs":${JSON.stringify(clientUrls)}`;
      const learner = isLearner ? ',"isLearner":true' : '';
      return `{"id":${id},"peerURLs":${JSON.stringify(peerUrls)}${learner}${name === '' ? '' : `,"name":${JSON.stringify(name)}`}${urls}}`;
    });
    const headers: readonly Header[] = [
      ['Content-Type', 'application/json'],
      ['X-Etcd-Cluster-Id', formatId(m.clusterId)],
    ];
    sendWhole(m, ask.item.id, framingOf(ask, 200, headers), `[${members.join(',')}]\n`, ask.event);
  } else serveOthers(m, ask);
}

/** The paths of Raft and leases, which take messages of members: to anybody else they say what is missing. */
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
  } else if (path === '/leases' || path === '/leases/internal') {
    if (item.method === 'POST') refuse(404, [], 'lease not found');
    else refuse(405, [], 'Method Not Allowed');
  } else if (path === '/downgrade/enabled' && versionRules(m.config).hasProbes) {
    if (!isRefused(m, ask, 'GET'))
      sendWhole(
        m,
        item.id,
        framingOf(ask, 200, [['Content-Type', 'text/plain'], own]),
        `${m.machine.cluster.downgradeTo !== undefined}`,
        event,
      );
  } else if (path === '/members/hashkv') {
    if (!isRefused(m, ask, 'GET')) refuse(400, [], 'error unmarshalling request');
  } else if (path.startsWith('/members/promote/')) {
    if (!isRefused(m, ask, 'POST')) refuse(404, [own], 'membership: ID not found');
  } else notFound(m, ask);
}
