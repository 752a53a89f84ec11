import { expect, it } from 'vitest';
import { Calls } from '#etcd/server/state/calls.ts';
import { NO_EVENT, simTime } from '#base/brand.ts';
import { Reader, Writer } from '#base/codec.ts';
import { FORMAT_VERSIONS } from '#etcd/server/state/checkpoint-format.ts';

it('a restored call keeps its deadline and trailer preference', () => {
  const call = {
    id: { client: 1, call: 2 },
    method: '/m',
    token: '',
    event: NO_EVENT,
    http: { kind: 'unary', started: false, takesTrailers: true },
  } as const;
  const [calls, w] = [new Calls(), new Writer(32)];
  calls.open(call);
  calls.limit(call.id, simTime(7));
  calls.save(w);
  const restored = Calls.restore(new Reader(w.finish()), FORMAT_VERSIONS.newest);
  expect([restored.overdue(simTime(6)), restored.overdue(simTime(7))]).toEqual([[], [call]]);
  restored.close(call.id);
  expect(restored.nextDeadline).toBe(0);
});
