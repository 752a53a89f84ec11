/** Counts requests by their `client-api-version` metadata (v3rpc/interceptor.go). */

import { hasCorrection } from '#base/compatibility-level.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import { UNKNOWN_API_VERSION } from '#etcd/server/contract/step.ts';
import type { Sample } from '#etcd/server/metrics/format.ts';
import type { RequestCounts } from '#etcd/server/state/metrics.ts';
import { serverVersion, type ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

const typeOf = (method: string): keyof RequestCounts =>
  methodByPath(method)?.kind === 'unary' ? 'unary' : 'stream';

export function countClientRequest(
  { metrics, config }: ServerState,
  method: string,
  version: string = UNKNOWN_API_VERSION,
): void {
  // A replay must reach the same state as an older checkpoint, which has no such counts.
  if (!hasCorrection(config, 'clientApiVersion')) return;
  // gRPC rejects an unknown method before etcd's interceptors run.
  if (methodByPath(method) === undefined) return;
  let counts = metrics.clientRequests.get(version);
  if (counts === undefined) metrics.clientRequests.set(version, (counts = { stream: 0, unary: 0 }));
  counts[typeOf(method)]++;
}

function countsByVersion(server: ServerState): ReadonlyMap<string, RequestCounts> {
  if (hasCorrection(server.config, 'clientApiVersion')) return server.metrics.clientRequests;
  if (!versionRules(server.config).countsClientRequests) return new Map();
  const counts = { stream: 0, unary: 0 };
  for (const [method, { started }] of server.metrics.calls) counts[typeOf(method)] += started;
  return new Map([[serverVersion(server).split('.').slice(0, 2).join('.'), counts]]);
}

const escapeLabel = (value: string): string =>
  value.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n');

export const clientRequestSamples = (server: ServerState): readonly Sample[] =>
  [...countsByVersion(server)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([version, counts]) =>
      (['stream', 'unary'] as const).map((type) => ({
        labels: `{client_api_version="${escapeLabel(version)}",type="${type}"}`,
        value: counts[type],
      })),
    )
    .filter(({ value }) => value > 0);
