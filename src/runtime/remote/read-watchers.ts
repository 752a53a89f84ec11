/**
 * Reads each remote member's watcher counts from its metrics. etcd does not expose the watchers or
 * their keys.
 */

import type { WatchersQueryResult } from '#protocol/data/data.ts';
import { baseDataResponse } from '#runtime/remote/call.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

function mvccMetric(metrics: string, name: string): number {
  const at = metrics.indexOf(`\netcd_debugging_mvcc_${name} `);
  return at === -1 ? 0 : Number(/ (\S+)/.exec(metrics.slice(at))?.[1]);
}

export async function readWatchers(reader: RemoteClusterReader): Promise<WatchersQueryResult> {
  const counts = Array.from(await reader.metrics(), ([member, metrics]) => ({
    member,
    watchers: mvccMetric(metrics, 'watcher_total'),
    streams: mvccMetric(metrics, 'watch_stream_total'),
    slow: mvccMetric(metrics, 'slow_watcher_total'),
    pending: mvccMetric(metrics, 'pending_events_total'),
  }));
  return { type: 'watchers', watchers: [], counts, ...baseDataResponse('') };
}
