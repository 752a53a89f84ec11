import { expect, it } from 'vitest';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { HEALTH_CHECK, HEALTH_WATCH } from '#etcd/server/responses/grpc-health.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

it.each([
  [true, [[1, 2, 1], [2], [1]]],
  [false, [[1], [1], [1]]],
])(
  'a defragmenting member reports NOT_SERVING only with stopGrpcOnDefrag: %s',
  (stopGrpcOnDefrag, expected) => {
    const c = new TestCluster({
      nodes: 1,
      config: { profile: '3.6', settings: { stopGrpcOnDefrag } },
    }).boot();
    // Health requests are empty, like Status requests.
    const ask = (path: string) => c.open(0, { ...MaintenanceService.Status, path }, {});
    const watch = ask(HEALTH_WATCH);
    c.run(200 * MS);
    c.swap(0);
    c.open(0, MaintenanceService.Defragment, {});
    const during = ask(HEALTH_CHECK);
    c.run(50 * MS);
    const after = ask(HEALTH_CHECK);
    c.run(50 * MS);
    expect(
      [watch, during, after].map((call) => c.record(call).messages.map(([, status]) => status)),
    ).toEqual(expected);
  },
);
