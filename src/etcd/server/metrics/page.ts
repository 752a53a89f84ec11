/**
 * `/metrics`, with etcd's names for the metrics that apply to the simulator. Omits metrics for the
 * Go runtime, the proxy and unmodeled code paths. The help strings are our own.
 */

import { versionRules } from '#etcd/server/contract/versions.ts';
import { counterMetrics } from '#etcd/server/metrics/counters.ts';
import { formatMetric } from '#etcd/server/metrics/format.ts';
import { memberMetrics } from '#etcd/server/metrics/member.ts';
import { networkMetrics } from '#etcd/server/metrics/network.ts';
import { requestTimeMetrics } from '#etcd/server/metrics/request-times.ts';
import { callMetrics, workMetrics } from '#etcd/server/metrics/requests.ts';
import { storageMetrics } from '#etcd/server/metrics/storage.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** Metrics removed in 3.5. */
const REMOVED_IN_35: ReadonlySet<string> = new Set(
  ['put_total', 'delete_total', 'txn_total', 'db_total_size_in_bytes'].map(
    (name) => `etcd_debugging_mvcc_${name}`,
  ),
);

/** Metric removed in 3.6. */
const REMOVED_IN_36 = 'etcd_debugging_mvcc_range_total';

const SUBJECTS = [
  memberMetrics,
  counterMetrics,
  storageMetrics,
  networkMetrics,
  callMetrics,
  workMetrics,
  requestTimeMetrics,
];

/** Renders the `/metrics` page, sorted by name, with HELP and TYPE lines. */
export function formatMetrics(server: ServerState): string {
  const { hasDebugRangeCounter, hasDebugStoreMetrics } = versionRules(server.config);
  const isRemoved = (name: string): boolean =>
    name === REMOVED_IN_36
      ? !hasDebugRangeCounter
      : !hasDebugStoreMetrics && REMOVED_IN_35.has(name);
  return SUBJECTS.flatMap((subject) => subject(server))
    .filter(({ name, samples }) => samples.length > 0 && !isRemoved(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(formatMetric)
    .join('');
}
