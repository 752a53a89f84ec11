/** `/v2/stats/store`, `/v2/stats/self` and `/v2/stats/leader` (etcdserver/api/v2http, v2stats). */

import { goDuration } from '#base/text/go-duration.ts';
import { goJsonString } from '#etcd/api/json/encode.ts';
import { NO_NODE } from '#base/brand.ts';
import { rfc3339 } from '#etcd/v2store/event.ts';
import {
  framingOf,
  rejectUnlessMethod,
  type ParsedHttpRequest,
} from '#etcd/server/responses/http-request.ts';
import { sendHttpResponse } from '#etcd/server/responses/http-head.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import {
  nanosOfMicros,
  wallMicrosOf,
  type WallClockReading,
} from '#etcd/server/contract/wall-clock.ts';
import { JSON_TYPE, sendMessage } from '#etcd/server/responses/v2.ts';

const stamp = (server: ServerState, moment: WallClockReading): string =>
  rfc3339(nanosOfMicros(wallMicrosOf(server.config, moment)));

/** Formats a float as Go's encoding/json does. */
function goFloat(value: number): string {
  const size = Math.abs(value);
  if (value !== 0 && (size < 1e-6 || size >= 1e21))
    return value
      .toExponential()
      .replace(/e([+-])(\d)$/, 'e$10$2')
      .replace('e-0', 'e-');
  return size >= 1e17 ? BigInt(value).toString() : `${value}`;
}

function selfJson(server: ServerState): string {
  const { v2Stats: stats, out, config } = server;
  const core = coreOf(server);
  const rates = (
    name: string,
    { packages, bandwidth }: ReturnType<typeof stats.sent.rates>,
  ): string =>
    `${packages === 0 ? '' : `,"${name}PkgRate":${goFloat(packages)}`}${bandwidth === 0 ? '' : `,"${name}BandwidthRate":${goFloat(bandwidth)}`}`;
  const leads = isLeader(server);
  const leader = core.lead === NO_NODE ? '' : formatId(core.lead);
  const since = core.lead === NO_NODE ? '0001-01-01T00:00:00Z' : stamp(server, stats.leaderSince);
  const info = `{"leader":"${leader}","uptime":"${goDuration(out.now - stats.leaderSince.at)}","startTime":"${since}"}`;
  return (
    `{"name":${goJsonString(config.name)},"id":"${formatId(server.self)}","state":"${leads ? 'StateLeader' : 'StateFollower'}"` +
    `,"startTime":"${stamp(server, stats.startedAt)}","leaderInfo":${info}` +
    `,"recvAppendRequestCnt":${stats.received.count}${leads ? '' : rates('recv', stats.received.rates(out.now))}` +
    `,"sendAppendRequestCnt":${stats.sent.count}${leads ? rates('send', stats.sent.rates(out.now)) : ''}}`
  );
}

function leaderJson(server: ServerState): string {
  const followers = server.machine.cluster
    .list()
    .filter(({ id }) => id !== server.self)
    .map(({ id }) => [formatId(id), server.v2Stats.of(id)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, f]) => {
      const deviation = Math.sqrt(Math.max(0, f.averageSquare - f.average * f.average));
      const [current, average, spread, least, most] = [
        f.current,
        f.average,
        deviation,
        f.minimum,
        f.maximum,
      ].map(goFloat);
      const latency = `{"current":${current},"average":${average},"standardDeviation":${spread},"minimum":${least},"maximum":${most}}`;
      return `"${id}":{"latency":${latency},"counts":{"fail":${f.fail},"success":${f.success}}}`;
    });
  return `{"leader":"${formatId(server.self)}","followers":{${followers.join(',')}}}`;
}

/** @param name the path segment after `/v2/stats/` */
export function serveStats(
  server: ServerState,
  ask: ParsedHttpRequest,
  name: 'store' | 'self' | 'leader',
): void {
  if (rejectUnlessMethod(server, ask, 'GET')) return;
  if (name === 'leader' && !isLeader(server)) {
    sendMessage(server, ask.item.id, 403, 'not current leader', ask.event, []);
    return;
  }
  const body =
    name === 'store'
      ? server.machine.v2.statsJson()
      : name === 'self'
        ? selfJson(server)
        : leaderJson(server);
  sendHttpResponse(server, ask.item.id, framingOf(ask, 200, [JSON_TYPE]), body, ask.event);
}
