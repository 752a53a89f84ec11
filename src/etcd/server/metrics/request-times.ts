/** Histograms of request durations and of the watch send loop, which 3.7 adds. */

import type { SimTime } from '#base/brand.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { histogram, samplesOf, type Metric } from '#etcd/server/metrics/format.ts';
import { BUCKETS_MICROS, NO_OBSERVATIONS } from '#etcd/server/state/metrics.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** Help texts, keyed by the end of the metric's name. */
const SEND_LOOP = {
  watch_stream_duration: 'How long a watch response took to send.',
  watch_stream_duration_per_event: 'How long a watch response took to send, per event.',
  control_stream_duration: 'How long the response to a create or cancel request took to send.',
  progress_duration: 'How long a round of progress notifications took.',
} as const;

/** @param type etcd's name for the request, such as `Put` or `ReadonlyTxn` */
export function observeRequest(
  { config, metrics, out }: ServerState,
  type: string,
  isOk: boolean,
  since: SimTime,
): void {
  if (versionRules(config).measuresRequestDuration)
    metrics.observeKeyed('requests', `success="${isOk}",type="${type}"`, out.now - since);
}

/** Counts a pass through the send loop. Deviation: sending takes no virtual time. */
export function observeWatchSend(
  { config, metrics }: ServerState,
  part: keyof typeof SEND_LOOP,
): void {
  if (versionRules(config).measuresWatchSendLoop) metrics.observeKeyed('watchSends', part, 0);
}

export function requestTimeMetrics({ config, metrics }: ServerState): readonly Metric[] {
  const { requests, watchSends } = metrics.keyed;
  const sendLoop = versionRules(config).measuresWatchSendLoop ? Object.entries(SEND_LOOP) : [];
  return [
    {
      name: 'etcd_server_request_duration_seconds',
      type: 'histogram',
      help: 'How long requests took, by their type.',
      samples: [...requests]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .flatMap(([labels, times]) => samplesOf(times, BUCKETS_MICROS, labels)),
    },
    ...sendLoop.map(([part, help]) =>
      histogram(
        `etcd_debugging_server_watch_send_loop_${part}_seconds`,
        help,
        watchSends.get(part) ?? NO_OBSERVATIONS,
      ),
    ),
  ];
}
