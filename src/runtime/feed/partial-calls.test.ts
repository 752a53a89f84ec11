import { expect, it } from 'vitest';
import { asSerializable } from '#base/serializable.ts';
import { restoredFeed } from '#runtime/run/stored-feed.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const AUTH = 'etcdctl user add root:p; etcdctl auth enable';

it.each([
  ['put a 1', 1, 'true'],
  ['put -- a --cluster', 1, 'true'],
  ['endpoint status --cluster=false', 1, 'true'],
  ['endpoint status --cluster', 0, 'true'],
  ['lock m', 0, 'true'],
  ['elect m a', 0, 'true'],
  ['move-leader 1', 0, 'true'],
  ['make-mirror --prefix a --dest-prefix b 127.0.0.1:2379', 0, 'etcdctl put a 1'],
  ['check perf', 0, 'true'],
  ['check datascale', 0, 'true'],
  ['endpoint health', 0, 'true'],
  ['alarm disarm', 0, 'true'],
  ['defrag', 1, 'true'],
  ['defrag --endpoints 127.0.0.1:2379,127.0.0.1:1', 0, 'true'],
  ['endpoint status --endpoints 127.0.0.1:2379,127.0.0.1:1', 0, 'true'],
  ['auth enable', 1, 'etcdctl user add root:p'],
  ['--user root:p user get root --detail', 0, AUTH],
  ['--user root:p put a 1', 1, AUTH],
  ['--user root:p put a 1 --lease=1', 0, AUTH],
])('says that "%s" succeeded %i times', async (command, count, setup) => {
  const lab = new LiveRunFixture(7, { nodes: 3 });
  await lab.untilLeader();
  for (const line of [setup, `etcdctl ${command}`]) {
    lab.items.length = 0;
    await lab.type(line);
    await lab.pass(1_000_000);
  }
  const responses = lab.items.flatMap(({ fact }) =>
    fact.type === 'answered' && fact.ok ? fact : [],
  );
  expect(responses).not.toEqual([]);
  expect(responses.filter(({ mayStillFail }) => mayStillFail !== true)).toHaveLength(count);
  expect(restoredFeed({ feed: asSerializable(lab.items) })).toEqual(lab.items);
});

it.each(['watch --forever k', 'watch -f k', 'exec-watch -r k -- true'])(
  'does not say that "%s" succeeded after an event',
  async (command) => {
    const lab = new LiveRunFixture(7, { nodes: 3, enableV2: true });
    await lab.untilLeader();
    await lab.type(`export ETCDCTL_API=2; etcdctl ${command} & sleep 0.2; etcdctl set k v`);
    await lab.pass(1_000_000);
    const responses = lab.items.flatMap(({ fact }) =>
      fact.type === 'answered' && fact.label.includes('watch') ? fact : [],
    );
    expect(responses).toMatchObject([{ ok: true, mayStillFail: true }]);
  },
);

it.each(['lock m', 'defrag --cluster', 'make-mirror a:1', 'check perf'])(
  'recognizes "%s" in an older checkpoint',
  (label) => {
    const fact = {
      type: 'answered',
      client: 'you',
      label,
      ok: true,
      error: '',
      revision: 1,
    } as const;
    const item = { seq: 1, id: 1, cause: 0, at: 0, member: 'etcd-1', term: 2, fact };
    expect(restoredFeed({ feed: asSerializable([item]) })).toMatchObject([
      { fact: { mayStillFail: true } },
    ]);
  },
);
