/** Metrics of gRPC calls, applies and reads. */

import { Code, codeName } from '#etcd/api/errors.ts';
import { METHODS, methodByPath } from '#etcd/api/rpc.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { lacksMethod, versionRules } from '#etcd/server/contract/versions.ts';
import { samplesOf, type Metric, type Sample } from '#etcd/server/metrics/format.ts';
import {
  CALL_BUCKETS_MICROS,
  NO_OBSERVATIONS,
  WORK_BUCKETS_MICROS,
  type MethodCounts,
} from '#etcd/server/state/metrics.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { clientRequestSamples } from '#etcd/server/metrics/client-versions.ts';

/** Returns histograms of apply duration (3.5 and later) and range duration (3.6). */
export function workMetrics({ metrics, config }: ServerState): readonly Metric[] {
  const { measuresApplyDuration, measuresRangeDuration } = versionRules(config);
  const applies: Sample[] = [];
  const ranges: Sample[] = [];
  for (const op of new Set([...metrics.failed.keys(), ...metrics.succeeded.keys()].sort())) {
    const version = op === op.toUpperCase() ? 'v2' : 'v3';
    for (const isOk of [false, true]) {
      const times = (isOk ? metrics.succeeded : metrics.failed).get(op);
      if (times === undefined) continue;
      if (op === 'Range')
        ranges.push(...samplesOf(times, WORK_BUCKETS_MICROS, `success="${isOk}"`));
      else
        applies.push(
          ...samplesOf(
            times,
            WORK_BUCKETS_MICROS,
            `op="${op}",success="${isOk}",version="${version}"`,
          ),
        );
    }
  }
  const type = 'histogram';
  return [
    {
      name: 'etcd_server_apply_duration_seconds',
      type,
      help: 'How long entries took to apply.',
      samples: measuresApplyDuration ? applies : [],
    },
    {
      name: 'etcd_server_range_duration_seconds',
      type,
      help: 'How long ranges took to read.',
      samples: measuresRangeDuration ? ranges : [],
    },
  ];
}

const KINDS = { unary: 'unary', 'server-stream': 'server_stream', bidi: 'bidi_stream' } as const;

/**
 * Codes that are listed for every method, even at 0, so that a dashboard's sums of ended and failed
 * calls have a value. Deviation: etcd lists all 17.
 */
const LISTED_CODES = [Code.OK, Code.Unavailable].map((code) => [code, 0] as const);
const UNCALLED: MethodCounts = { started: 0, received: 0, sent: 0, handled: new Map() };

/** Returns the gRPC library's counters, by method and status code. */
export function callMetrics(server: ServerState): readonly Metric[] {
  const { metrics } = server;
  const uncalled = [...METHODS.keys()]
    .filter((path) => !lacksMethod(server.config, path))
    .map((path) => [path, UNCALLED] as const);
  const calls = [...new Map([...uncalled, ...metrics.calls])].sort(([a], [b]) => (a < b ? -1 : 1));
  const labelsOf = (path: string, code?: number): string => {
    const [, service = '', method = ''] = path.split('/');
    const first = code === undefined ? '' : `grpc_code="${codeName(code)}",`;
    return `${first}grpc_method="${method}",grpc_service="${service}",grpc_type="${KINDS[methodByPath(path)?.kind ?? 'unary']}"`;
  };
  const counter = (name: string, help: string, samples: readonly Sample[]): Metric => ({
    name,
    type: 'counter',
    help,
    samples,
  });
  const each = (value: (counts: MethodCounts) => number): readonly Sample[] =>
    calls.map(([path, counts]) => ({ labels: `{${labelsOf(path)}}`, value: value(counts) }));
  const handled = calls.flatMap(([path, counts]) =>
    [...new Map([...LISTED_CODES, ...counts.handled])]
      .sort(([a], [b]) => a - b)
      .map(([code, value]) => ({ labels: `{${labelsOf(path, code)}}`, value })),
  );
  return [
    counter(
      'grpc_server_started_total',
      'Calls that began.',
      each(({ started }) => started),
    ),
    counter(
      'grpc_server_msg_received_total',
      'Messages of clients.',
      each(({ received }) => received),
    ),
    counter(
      'grpc_server_msg_sent_total',
      'Messages to clients.',
      each(({ sent }) => sent),
    ),
    counter('grpc_server_handled_total', 'Calls that ended, by their code.', handled),
    {
      name: 'grpc_server_handling_seconds',
      type: 'histogram',
      help: 'How long calls took.',
      samples:
        settingsOf(server.config).extensiveMetrics === true
          ? calls.flatMap(([path]) =>
              samplesOf(
                metrics.handling.get(path) ?? NO_OBSERVATIONS,
                CALL_BUCKETS_MICROS,
                labelsOf(path),
              ),
            )
          : [],
    },
    counter(
      'etcd_server_client_requests_total',
      'Requests by the version of the client.',
      clientRequestSamples(server),
    ),
  ];
}
