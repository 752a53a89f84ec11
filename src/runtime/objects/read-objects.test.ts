import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { courseText } from '#node/cli/testing/course-files.ts';
import type { ObjectChoice } from '#protocol/data/objects.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

/** Opens a lesson at the start of a 1-based step. */
async function before(lesson: string, step: number): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson(lesson, courseText(lesson), step - 1);
  return page;
}

const read = async (page: Page, type: ObjectChoice['type'], argument = '') =>
  (await page.controller.objects([{ type, argument }]))[0];

it('tells the holder of a lock from a client that believes it is', async () => {
  const page = await before('locks', 4);
  const contenders = [
    { client: 'alice', state: 'believes', isFrozen: true, token: 2 },
    { client: 'bob', state: 'holds', write: { value: 'by-bob', isUnprotected: false } },
  ];
  expect(await read(page, 'locks')).toMatchObject({ locks: [{ name: 'mutex', contenders }] });
  expect(await read(page, 'watches')).toMatchObject({ watches: [] });
});

it('keeps a client that wrote after losing its lock, once its command has ended', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('', courseText('locks').replace(/^---$[^]*/m, 'see: Done.'), 4);
  const contenders = [{ state: 'lost', write: { isUnprotected: true } }, { state: 'holds' }];
  expect(await read(page, 'locks')).toMatchObject({ locks: [{ contenders }] });
});

it('shows that a new leader restarted a countdown', async () => {
  expect(await read(await before('leases', 9), 'leases')).toMatchObject({
    leases: [
      {
        client: 'web',
        state: 'running',
        extension: 1,
        resetBy: expect.stringMatching(/etcd-[23]/),
      },
    ],
  });
});

it('keeps a deleted key in the cache of a client whose watch was compacted', async () => {
  const page = await before('kubernetes-informers', 6);
  expect(await read(page, 'watches')).toMatchObject({
    watches: [{ state: 'compacted', nextRevision: 6, events: [{ revision: 4 }, { revision: 5 }] }],
  });
  expect(await read(page, 'cache', 'kube-apiserver')).toMatchObject({
    cache: { revision: 5, items: { length: 3 } },
    store: { revision: 8, items: { length: 2 } },
  });
});

it('marks the changes that a watch missed because a restore reused their revisions', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson(
    '',
    courseText('revision-bump').replace(/^---\nsignal kube-apiserver_1[^]*/m, 'see: Done.'),
    5,
  );
  const states = ['received', 'received', 'received', 'missed', 'missed', 'missed', 'received'];
  expect(await read(page, 'watches')).toMatchObject({
    watches: [{ events: states.map((state) => ({ state })) }],
  });
});

it('reads the contents of backups while no member is running', async () => {
  const down = { content: 'down' };
  expect(await read(await before('disaster-recovery', 5), 'backups')).toMatchObject({
    acknowledged: { length: 3 },
    copies: [
      down,
      down,
      down,
      { name: 'backup.db', content: { items: { length: 1 } } },
      { name: 'survivor.db', content: { items: { length: 2 } } },
    ],
  });
});

it(
  'marks an expired lease but not a revoked one, also after rewinding',
  FULL_RUN_ONLY,
  async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.setSpeed({ type: 'fixed', rate: 10 });
    await page.run('play until leader; sleep 1', 60 * SECOND);
    expect(page.frame.hasObjects).toBeUndefined();
    const grant = "L=$(etcdctl lease grant 2 | cut -d' ' -f2); etcdctl put x fig --lease=$L";
    await page.run(`${grant}; sleep 12`, 60 * SECOND);
    const expired = { leases: [{ state: 'expired', keys: ['x'] }] };
    expect(await read(page, 'leases')).toMatchObject(expired);
    const then = page.frame.now;
    await page.run(`sleep 1; ${grant}; etcdctl lease revoke $L; sleep 3`, 60 * SECOND);
    expect(await read(page, 'leases')).toMatchObject({ leases: [] });
    await page.controller.seek(then);
    expect(await read(page, 'leases')).toMatchObject(expired);
    expect(page.frame.hasObjects).toBe(true);
  },
);

/** Runs commands in a cluster of three that etcd-1 leads. */
async function after(commands: string, flags = ''): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  const setup = `play new --preset paper --nodes 3 ${flags}\nplay timeout etcd-1\nplay run 100ms`;
  await page.controller.openLesson('', `lesson: Test\n${setup}\n${commands}\nsee: Done.\n`, 0);
  return page;
}

it('does not read the store of a leader that has been replaced', async () => {
  const page = await after(`etcdctl put x fig
play isolate etcd-1
play timeout etcd-2
play run 100ms
at etcd-2: etcdctl put x pear
play run 100ms
play kill etcd-2`);
  expect(await read(page, 'store')).toMatchObject({ store: { items: [{ value: 'pear' }] } });
});

it('reports an expiry after a failed revoke, and does not call the expired key lost', async () => {
  const page = await after(`etcdctl put x fig
L=$(etcdctl lease grant 2 | cut -d' ' -f2)
etcdctl put x pear --lease=$L
play isolate etcd-3
at etcd-3: etcdctl --command-timeout=200ms lease revoke $L
play run 3s`);
  expect(await read(page, 'leases')).toMatchObject({ leases: [{ state: 'expired' }] });
  expect(await read(page, 'backups')).toMatchObject({ acknowledged: [] });
});

it('keeps a membership change that only stopped members know', async () => {
  const page = await after(`play run 6s
play isolate etcd-3
etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680
play start etcd-4
play run 500ms
play kill etcd-1 etcd-2 etcd-4`);
  expect(page.frame.membership).toMatchObject({ quorum: 3, removed: [] });
});

const CURL = 'curl -sN http://127.0.0.1:2379/v3';

it('tells a lease that curl revoked from one that expired, and ignores malformed calls', async () => {
  const page = await after(`${CURL}/lease/grant -d '{"ID":7,"TTL":2}'
${CURL}/lease/revoke -d '{"ID":7'
&bob ${CURL}/lease/grant -d '{"ID":8,"TTL":2}'
play run 200ms
${CURL}/lease/revoke -d '{"ID":8}'
play run 3s`);
  expect(await read(page, 'leases')).toMatchObject({ leases: [{ id: '7', state: 'expired' }] });
});

it('reads a bounded number of leases', async () => {
  const page = await after('for i in $(seq 20); do etcdctl lease grant 60; done');
  expect(await read(page, 'leases')).toMatchObject({ leases: { length: 16 } });
});

it.each([
  ['', 'received', undefined],
  ['--break compact-tombstone', 'missed', { type: 'erased', revision: 3 }],
  ['--break watch-resume', 'missed', { type: 'late', revision: 3 }],
])('shows a curl watch from a compacted deletion with flags "%s"', async (flags, state, fault) => {
  const page = await after(
    `etcdctl put x fig; etcdctl del x; etcdctl compact 3
play run 200ms
&api ${CURL}/watch -d '{"create_request":{"key":"eA==","start_revision":3}}'
play run 200ms
etcdctl put x pear
play run 200ms`,
    `--profile 3.6 ${flags}`,
  );
  const events = [
    { revision: 3, state },
    { value: 'pear', state: 'received' },
  ];
  expect(await read(page, 'watches')).toMatchObject({ watches: [{ events, fault }] });
});

it('shows that a snapshot moved a watch back, before any event arrives', async () => {
  const page = await after(
    `&api at etcd-3: etcdctl watch x --rev=40
play run 100ms
play isolate etcd-3
for i in $(seq 12); do etcdctl put y fig; done
play heal
play until "event snapshot-applied on etcd-3" --within 10s`,
    '--snapshot-count 5 --catch-up-entries 1 --break watch-back-in-time',
  );
  expect(await read(page, 'watches')).toMatchObject({ watches: [{ fault: { type: 'rewound' } }] });
});

it('shows that a new leader did not restart a countdown', async () => {
  const page = await after(
    'play run 3s\netcdctl lease grant 3\nplay run 100ms\nplay timeout etcd-2\nplay run 1s',
    '--break lease-clock',
  );
  expect(await read(page, 'leases')).toMatchObject({ leases: [{ isCutShort: true }] });
});
