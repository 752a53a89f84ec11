import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const MINUTE = 60_000_000;
const SAVED = { term: 2, vote: 'etcd-1', lastIndex: 8 };
const WRITTEN = { ...SAVED, lastIndex: 9 };

/** Returns a cluster in which etcd-2 has written entry 9 and is still waiting for the fsync. */
async function duringFsync(flags = ''): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  for (const line of [
    `play new --nodes 3 --seed 7 ${flags}`,
    'play timeout etcd-1',
    'play until "leader = etcd-1 and commit >= 8 on all"; sleep 0.2',
    'play disk etcd-2 --latency 30s',
    'etcdctl put color blue; sleep 0.1',
  ])
    await page.run(line, MINUTE);
  return page;
}

const second = async (page: Page): Promise<unknown> =>
  (await page.controller.persistentStates())[1];

it.each(['', '--break ack-before-flush'])(
  'reports an entry only in memory until its fsync completes, with flags "%s"',
  async (flags) => {
    const page = await duringFsync(flags);
    expect((await page.controller.persistentStates()).slice(0, 2)).toEqual([
      { name: 'etcd-1', memory: WRITTEN, disk: WRITTEN },
      { name: 'etcd-2', memory: WRITTEN, disk: SAVED },
    ]);
  },
);

it.each([
  ['loses the entry in a power loss', '--power-loss', SAVED],
  ['keeps the entry when only the process dies', '', WRITTEN],
])('reports that the disk %s', async (_, flag, disk) => {
  const page = await duringFsync();
  await second(page);
  await page.run(`play kill etcd-2 ${flag}`, MINUTE);
  expect(await second(page)).toEqual({ name: 'etcd-2', memory: undefined, disk });
});
