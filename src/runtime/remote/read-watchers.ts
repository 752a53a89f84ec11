/**
 * Reads each remote member's watcher counts from its metrics. etcd does not expose the watchers or
 * their keys.
 */

import type { WatchersAnswer } from '#protocol/data/data.ts';
import { answered } from '#runtime/remote/call.ts';
import type { RealClusterReader } from '#runtime/remote/real-cluster.ts';

function figure(metrics: string, name: string): number {
  const at = metrics.indexOf(`\netcd_debugging_mvcc_${name} `);
  return at === -1 ? 0 : Number(/ (\S+)/.exec(metrics.slice(at))?.[1]);
}

export async function readWatchers(reader: RealClusterReader): Promise<WatchersAnswer> {
  const counts = Array.from(await reader.metrics(), ([member, metrics]) => ({
    member,
    watchers: figure(metrics, 'watcher_total'),
    streams: figure(metrics, 'watch_stream_total'),
    slow: figure(metrics, 'slow_watcher_total'),
    pending: figure(metrics, 'pending_events_total'),
  }));
  return { type: 'watchers', watchers: [], counts, ...answered('') };
}
