/**
 * Sends heavy traffic to the playground, and expects real etcd's outcomes. `npm run soak` sends
 * five times as much, and also checks the expected outcomes on real etcd.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

import { skipIfMissing, type Prerequisite } from '#base/testing/skip.ts';
import {
  ETCD_RELEASES,
  ETCDCTL_RELEASES,
  type Release,
} from '#node/server/testing/etcd-releases.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { CONNECTION_WORKLOADS, IDLE_WORKLOAD } from '#node/server/testing/soak/connections.ts';
import { etcdctlWorkloads } from '#node/server/testing/soak/etcdctl.ts';
import { STREAM_WORKLOADS } from '#node/server/testing/soak/streams.ts';
import { put, type Workload } from '#node/server/testing/soak/workload.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

const IS_LONG = process.env['npm_lifecycle_event'] === 'soak';
const SCALE = IS_LONG ? 5 : 1;
const WORKLOADS = [
  ...STREAM_WORKLOADS,
  ...CONNECTION_WORKLOADS,
  ...(IS_LONG ? [IDLE_WORKLOAD] : []),
];

function releaseOf(releases: readonly Release[]): Release {
  const release = releases.find(({ version }) => version === '3.5.16');
  if (release === undefined) throw new Error('3.5.16 is not among the releases');
  return release;
}
const [ETCD, ETCDCTL] = [releaseOf(ETCD_RELEASES), releaseOf(ETCDCTL_RELEASES)];

interface Cluster {
  readonly endpoints: readonly string[];
  readonly stop: () => Promise<void>;
}

async function startReal(): Promise<Cluster> {
  // A busy machine must not cause an election.
  const etcd = await startEtcd(3, ['--election-timeout=10000'], ETCD.program);
  for (const endpoint of etcd.endpoints)
    for (let status = -1; status !== 0; await sleep(50)) {
      const client = new GrpcClient(endpoint);
      status = await put(client, 'ready');
      client.close();
    }
  return etcd;
}

async function startPlayground(): Promise<Cluster> {
  const cluster = await testCluster();
  return {
    endpoints: cluster.endpoints,
    stop: async () => expect((await cluster.stop()).violations).toEqual([]),
  };
}

type Target = [title: string, start: () => Promise<Cluster>, needs: readonly Prerequisite[]];
const REAL: Target = [ETCD.title, startReal, [ETCD]];
const PLAYGROUND: Target = ['the playground', startPlayground, []];

describe.each(IS_LONG ? [REAL, PLAYGROUND] : [PLAYGROUND])('%s', (_title, start, prerequisites) => {
  let cluster: Cluster | undefined;
  beforeAll(async () => {
    if (!prerequisites.some(({ isMissing }) => isMissing)) cluster = await start();
  });
  afterAll(() => cluster?.stop());

  function outcomeOf({ run }: Workload): Promise<unknown> {
    const endpoints = cluster?.endpoints ?? [];
    const [endpoint = ''] = endpoints;
    const clients: GrpcClient[] = [];
    onTestFinished(() => clients.forEach((client) => client.close()));
    const dial = (address = endpoint): GrpcClient => {
      const client = new GrpcClient(address);
      clients.push(client);
      return client;
    };
    return run({ endpoints, endpoint, dial, scale: SCALE });
  }

  for (const workload of WORKLOADS)
    it(`handles ${workload.name}`, async (context) => {
      skipIfMissing(context, ...prerequisites);
      expect(await outcomeOf(workload)).toEqual(workload.expected);
    });

  for (const workload of etcdctlWorkloads(ETCDCTL.program))
    it(`handles ${workload.name}`, async (context) => {
      skipIfMissing(context, ...prerequisites, ETCDCTL);
      expect(await outcomeOf(workload)).toEqual(workload.expected);
    });
});
