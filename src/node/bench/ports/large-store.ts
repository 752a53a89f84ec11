/** Measures how long the leader's client waits while a follower goes through a large store. */

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { MaintenanceService, type Method } from '#etcd/api/rpc.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import type { RestartableCluster } from '#node/bench/ports/clusters.ts';
import { firstPut, leaderFirst, slowestPutDuring, sustain } from '#node/bench/ports/load.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

/** More than `--snapshot-count` and the catch-up entries, so that only a snapshot can help. */
const MISSED_PUTS = 110_000;
const CLIENTS = 100;
const ROUND_MILLIS = 100;

async function ask<Request, Response>(
  endpoint: string,
  method: Method<Request, Response>,
): Promise<void> {
  const client = new GrpcClient(endpoint);
  const { status, text } = await client.ask(method, method.request.decode(EMPTY_BYTES));
  client.close();
  if (status !== 0) throw new Error(`${method.path} failed: ${text}`);
}

/** Runs each operation once, on a cluster that already holds the data. */
export async function largeStoreRows(
  who: string,
  cluster: RestartableCluster,
): Promise<readonly Row[]> {
  const endpoints = await leaderFirst(cluster.endpoints);
  const [leader, follower] = [elementAt(endpoints, 0), elementAt(endpoints, 1)];
  const at = cluster.endpoints.indexOf(follower);
  const restart = async (): Promise<void> => {
    await cluster.restart(at);
    await firstPut({ endpoints: [follower], pids: [] });
  };
  const rows: Row[] = [];
  const measure = async (name: string, operation: () => Promise<void>): Promise<void> => {
    const start = performance.now();
    const slowest = await slowestPutDuring(leader, operation());
    rows.push(
      rowOf(`${who}: ${name}`, 'ms', [performance.now() - start]),
      rowOf(`${who}: ${name}, slowest put meanwhile`, 'ms', [slowest]),
    );
  };
  await measure('HashKV', () => ask(follower, MaintenanceService.HashKV));
  await measure('snapshot save', () => ask(follower, MaintenanceService.Snapshot));
  await measure('defragment', () => ask(follower, MaintenanceService.Defragment));
  await cluster.kill(at);
  await measure('restart', restart);
  await cluster.kill(at);
  await sustain({ endpoints: [leader], pids: [] }, CLIENTS, MISSED_PUTS, ROUND_MILLIS);
  await measure("restart with the leader's snapshot", restart);
  return rows;
}
