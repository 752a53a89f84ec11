import { expect, it } from 'vitest';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { buildFrame } from '#runtime/frame/build.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';

const FACTS = { generation: 0, engine: '1', storage: 'memory' } as const;
const TIME = {
  now: 0,
  rate: 1,
  until: 0,
  playing: false,
  pace: { type: 'fixed', rate: 1 },
  head: 0,
  isRewound: false,
  since: 0,
} as const;
const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];

/** Returns the frame after a fault, in a run with two connections of the user agent `app`. */
async function frameAfter(fault: string) {
  const lab = new LiveRunFixture(7, { compatibilityLevel: NEWEST_LEVEL });
  const { sim } = lab.run;
  await lab.untilLeader();
  const clients = new ExternalClients();
  for (const address of ['127.0.0.1:50001', '127.0.0.1:50002'])
    clients
      .connect(
        { endpoint: '127.0.0.1:2379', agent: 'app', address },
        { call: () => undefined, ended: () => undefined },
      )
      .say({ do: 'call', call: 1, method: KVService.Range.path, body: EMPTY_BYTES });
  clients.submit(sim);
  await lab.pass(10_000);
  await lab.type(fault);
  await lab.pass(10_000);
  return buildFrame(sim, FACTS, TIME, { messages: [], crowd: [] }, new Map(), []);
}

it('shows an isolated group as its connections, on one side', async () => {
  const { clients, partition } = await frameAfter('play isolate app');
  expect.soft(clients.map(({ name }) => name)).toEqual(['app-1', 'app-2']);
  expect(partition).toEqual([MEMBERS, ['app', 'app-1', 'app-2']]);
});

it('gives each connection its own side if they are isolated by name', async () => {
  const { partition } = await frameAfter('play isolate app-1 app-2');
  expect(partition).toEqual([MEMBERS, ['app-1'], ['app-2']]);
});

it('shows a declared client that has no connections', async () => {
  const { clients } = await frameAfter('play client worker --retry blind');
  expect(clients.map(({ name }) => name)).toContain('worker');
});
