import { describe, expect, it } from 'vitest';
import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  AlarmType,
  PutRequest,
} from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { utf8 } from '#base/bytes.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

describe('concurrent writes that together exceed the quota', () => {
  const filled = (nodes: number) => {
    const c = new TestCluster({ nodes, config: { quotaBackendBytes: 400_000 } }).boot();
    c.run(500 * MS);
    // Requests that arrive just before a backend commit are applied after it, once the database has
    // grown.
    for (const slot of c.slots) slot.backendMicros = 300 * MS;
    const puts = Array.from({ length: 30 }, (_, i) => {
      const put = c.open(
        c.leader,
        KVService.Put,
        PutRequest.create({ key: utf8(`k${i}`), value: new Uint8Array(30_000) }),
      );
      c.run(5 * MS);
      return put;
    });
    c.until(() => puts.every((id) => c.record(id).end !== undefined));
    const codes = puts.map((id) => c.record(id).end?.message);
    return { c, codes };
  };
  const alarms = (c: TestCluster) =>
    c.call(
      c.leader,
      MaintenanceService.Alarm,
      AlarmRequest.create({ action: AlarmRequest_AlarmAction.GET }),
    ).response?.alarms ?? [];

  it('fail at apply time, and the member raises NOSPACE before responding', () => {
    const { c, codes } = filled(3);
    expect(codes[0]).toBe('');
    expect(codes.at(-1)).toBe(ERRORS.NoSpace.message);
    const raised = alarms(c);
    expect(raised).toContainEqual({ memberID: c.status(c.leader).id, alarm: AlarmType.NOSPACE });
    const raising = c.trace
      .flatMap((block) => decodeTrace(block))
      .filter(
        (event) =>
          event.type === 'log' && event.message === 'message exceeded backend quota; raising alarm',
      );
    expect(raising.length).toBeGreaterThan(0);
  });

  it('do not raise the alarm again when the log is replayed after a restart', () => {
    const { c } = filled(1);
    for (const { memberID } of alarms(c))
      c.call(
        0,
        MaintenanceService.Alarm,
        AlarmRequest.create({ action: AlarmRequest_AlarmAction.DEACTIVATE, memberID, alarm: 1 }),
      );
    expect(alarms(c)).toHaveLength(0);
    c.kill(0);
    c.start(0);
    c.until(() => c.status(0).role === 'leader');
    c.run(1000 * MS);
    expect(alarms(c)).toHaveLength(0);
  });
});
