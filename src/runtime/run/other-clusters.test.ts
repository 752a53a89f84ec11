/**
 * A restored cluster and a second cluster each have their own history, and the checks must keep
 * them separate.
 */
import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

async function after(...lines: readonly string[]): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('play new --nodes 3 --seed 7');
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  for (const line of ['play until leader', ...lines]) await page.run(line, 60 * SECOND);
  return page;
}

const broken = ({ frame }: Page) =>
  frame.safety.flatMap(({ state, property }) => (state === 'violated' ? [property] : []));

const PEERS =
  'etcd-1=http://127.0.0.1:2380,etcd-2=http://127.0.0.1:2480,etcd-3=http://127.0.0.1:2580';
const RESTORE = [
  'etcdctl put a old; etcdctl snapshot save backup.db; etcdctl put a lost; etcdctl put b lost',
  'play kill all; rm -rf etcd-1.etcd etcd-2.etcd etcd-3.etcd',
  `for i in 1 2 3; do etcdutl snapshot restore backup.db --name etcd-$i --data-dir etcd-$i.etcd --initial-cluster ${PEERS} --initial-advertise-peer-urls http://127.0.0.1:$((2280 + 100 * i)); done`,
  'play restart all; play until leader; sleep 1',
];

it('reports no violation after a restore into the same directories', FULL_RUN_ONLY, async () => {
  const page = await after(...RESTORE, 'etcdctl put c new; etcdctl put d new; etcdctl get a');
  expect(page.output()).toMatch(/OK\nOK\na\nold\n$/);
  expect(broken(page)).toEqual([]);
});

it('reports no violation after --force-new-cluster', async () => {
  const page = await after(
    'etcdctl put a old; sleep 1; play kill etcd-1; play until leader; etcdctl --endpoints 127.0.0.1:2479 put a lost; play kill etcd-2 etcd-3',
    'etcd --name etcd-1 --data-dir etcd-1.etcd --force-new-cluster 2> forced.log &',
    'sleep 3; etcdctl put c new; etcdctl get a',
  );
  expect(page.output()).toMatch(/^OK\nOK\n[^]*OK\na\nold\n$/);
  expect(broken(page)).toEqual([]);
});

it('reports no violation or stale leader for a second cluster', async () => {
  const [client, peer] = ['http://127.0.0.1:3379', 'http://127.0.0.1:3380'];
  const page = await after(
    `etcd --name copy --listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer} --initial-cluster copy=${peer} 2> copy.log &`,
    `sleep 3; etcdctl put a 1; etcdctl put a 2; etcdctl --endpoints ${client} put a 3; etcdctl get a`,
  );
  expect(page.output()).toMatch(/OK\nOK\nOK\na\n2\n$/);
  expect.soft(broken(page)).toEqual([]);
  expect(page.frame.headline).toMatchObject({ type: 'leader', stale: [] });
});

it('checks the clients of a second cluster', FULL_RUN_ONLY, async () => {
  const [client, peer] = ['http://127.0.0.1:3379', 'http://127.0.0.1:3380'];
  const start = `etcd --name copy --listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer} --initial-cluster copy=${peer} 2> copy.log &`;
  const put = `etcdctl --endpoints ${client} put a`;
  const page = await after(start, `sleep 3; ${put} 1; ${put} 2`);
  expect(broken(page)).toEqual([]);
  // The second cluster loses both acknowledged writes.
  for (const line of ['play kill copy; play wipe copy; play restart copy', `sleep 3; ${put} 3`])
    await page.run(line, 60 * SECOND);
  expect(broken(page)).toEqual(expect.arrayContaining(['linearizability', 'one-revision']));
  const { operations } = await page.controller.operations({ from: 0, to: Infinity });
  expect(operations.map(({ member, value }) => `${member} ${value}`)).toEqual([
    'copy 1',
    'copy 2',
    'copy 3',
  ]);
});
