/** Tests the Client panel's queries against a cluster in a test page. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const AT_2 = 'etcdctl --endpoints=127.0.0.1:2479';

/** Runs the lines on three members, with etcd-1 as the leader. */
async function after(...lines: readonly string[]): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('play new --nodes 3 --seed 7');
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.run('play until leader; sleep 1', 60 * SECOND);
  const id = page.frame.members[0]?.id ?? '';
  for (const line of [`at leader: etcdctl move-leader ${id}`, 'sleep 1', ...lines])
    await page.run(line, 60 * SECOND);
  return page;
}

async function table(page: Page, key = '', member = 'etcd-1'): Promise<readonly string[]> {
  const { rows } = await page.controller.keyCopies({ member, key });
  return rows.map(
    (row) =>
      `${row.key}: ${row.copies.map((copy) => ('value' in copy ? `${copy.value} ${copy.type}` : copy.type)).join(', ')}`,
  );
}

describe('the number of keys in a result', () => {
  it.each([
    ['short values', 4, 'v'],
    ['more output than a request keeps', 25, 'v'.repeat(500)],
    ['values whose lines look like keys', 2, "$'x\\napp/9\\ny'"],
    ['empty values', 3, "''"],
  ])('counts %s, also after a rewind', async (_, count, value) => {
    const page = await after(
      `for i in $(seq ${count}); do etcdctl put app/$i ${value}; done; etcdctl put b v`,
      'etcdctl get app/ --prefix; sleep 1',
    );
    const then = page.frame.now;
    expect(page.frame.requests?.typed?.keyCount).toBe(count);
    await page.run('etcdctl get app/1; sleep 1', 60 * SECOND);
    expect(page.frame.requests?.typed).not.toHaveProperty('keyCount');
    await page.controller.seek(then);
    expect(page.frame.requests?.typed?.keyCount).toBe(count);
  });
});

describe('the states of the members', () => {
  const blue = { type: 'value', text: 'blue' };

  it('include the last values when no member is running, also in the past', async () => {
    const page = await after(
      'play kill etcd-3; etcdctl put color blue; sleep 1',
      'play kill etcd-2; play kill etcd-1; sleep 1',
    );
    const then = page.frame.now;
    const expected = { 'etcd-1': blue, 'etcd-2': blue, 'etcd-3': { type: 'absent' } };
    expect((await page.controller.memberStates('color')).values).toEqual(expected);
    await page.run('play restart etcd-1; play restart etcd-3; sleep 5', 60 * SECOND);
    expect((await page.controller.memberStates('color')).values['etcd-3']).toEqual(blue);
    await page.controller.seek(then);
    expect((await page.controller.memberStates('color')).values).toEqual(expected);
  });

  it("read a stopped member's value from history if it had many keys", FULL_RUN_ONLY, async () => {
    const page = await after(
      'for i in $(seq 20); do etcdctl put a$i v; done; etcdctl put color blue; sleep 1',
      'play kill etcd-2; etcdctl put color red; sleep 1',
    );
    expect((await page.controller.memberStates('color')).values['etcd-2']).toEqual(blue);
  });

  it('count neither learners nor a member that was removed while it was down', async () => {
    const page = await after('sleep 6; play kill etcd-3; sleep 1');
    await page.run(`etcdctl member remove ${page.frame.members[2]?.id}`, 60 * SECOND);
    await page.run(
      'etcdctl member add etcd-4 --learner --peer-urls=http://127.0.0.1:2680; sleep 1',
      60 * SECOND,
    );
    const { voters, ...rest } = assertDefined(page.frame.membership, 'the membership');
    expect(voters.toSorted()).toEqual(['etcd-1', 'etcd-2']);
    expect(rest).toEqual({
      learners: [expect.stringMatching(/^[\da-f]+$/)],
      unstarted: rest.learners,
      quorum: 2,
      voterCounts: { 'etcd-1': 2, 'etcd-2': 2, 'etcd-3': 3 },
      removed: ['etcd-3'],
    });
  });

  it('list wiped members as removed only once the survivor forces a new cluster', async () => {
    const page = await after('play wipe etcd-1 etcd-2; sleep 1');
    expect(page.frame.membership?.removed).toEqual([]);
    await page.run('play kill etcd-3; play start etcd-3 --force-new-cluster; sleep 3', 60 * SECOND);
    expect(page.frame.membership).toMatchObject({
      voters: ['etcd-3'],
      removed: ['etcd-1', 'etcd-2'],
    });
  });
});

describe('the copies of the keys', () => {
  it.each(['isolate', 'kill'])('show stale and missing values after play %s', async (fault) => {
    const page = await after(
      'etcdctl put same 1; etcdctl put gone 1; etcdctl put a 1; sleep 1',
      `play ${fault} etcd-2`,
      'etcdctl put same 1; etcdctl del gone; etcdctl put a 2; etcdctl put b 1; sleep 1',
    );
    expect(await table(page, 'a')).toEqual([
      'a: 2 current, 1 stale, 2 current',
      'b: 1 current, missing, 1 current',
      'gone: absent, 1 stale, absent',
      'same: 1 current, 1 current, 1 current',
    ]);
  });

  it('are unknown for a stopped member whose last revision was compacted', async () => {
    const page = await after(
      'etcdctl put a 1; sleep 1; play kill etcd-2',
      'etcdctl put b 1; etcdctl put b 2; etcdctl compact 4; sleep 1',
    );
    expect(await table(page)).toEqual([
      'b: 2 current, unknown, 2 current',
      'a: 1 current, unknown, 1 current',
    ]);
  });

  it('are limited to the newest keys, escape binary values and follow time travel', async () => {
    const page = await after("etcdctl put k0 $'\\x01'; sleep 1");
    const then = page.frame.now;
    await page.run('for i in 1 2 3 4 5 6; do etcdctl put k$i v; done; sleep 1', 60 * SECOND);
    expect((await table(page)).map((row) => row.slice(0, 2))).toEqual([
      'k6',
      'k5',
      'k4',
      'k3',
      'k2',
    ]);
    await page.controller.seek(then);
    expect(await table(page)).toEqual(['k0: \\x01 current, \\x01 current, \\x01 current']);
  });

  it('are not compared across clusters', async () => {
    const [client, peer] = ['http://127.0.0.1:3379', 'http://127.0.0.1:3380'];
    const page = await after(
      `etcd --name copy --listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer} --initial-cluster copy=${peer} 2> copy.log &`,
      `sleep 3; etcdctl put a 1; etcdctl --endpoints ${client} put a 2; sleep 1`,
    );
    expect(await table(page)).toEqual(['a: 1 current, 1 current, 1 current']);
    expect(await table(page, '', 'copy')).toEqual(['a: 2 current']);
  });
});

const lastRequest = (page: Page) => page.frame.requests?.list.at(-1);

describe('after a reload', () => {
  it.each(
    sampleEvery(3, [
      ['etcdctl watch a -w json', { key: 'a', prefix: false, members: ['etcd-1'] }],
      [
        "etcdctl --endpoints=127.0.0.1:2479,127.0.0.1:2579 watch '' --prefix -w json",
        { key: '', prefix: true, members: ['etcd-2', 'etcd-3'] },
      ],
      [
        `ETCDCTL_WATCH_KEY=-a ${AT_2} watch -w json`,
        { key: '-a', prefix: false, members: ['etcd-2'] },
      ],
    ]),
  )('"%s" is reported, delivers events and can be interrupted', async (line, watch) => {
    const before = await after();
    await before.controller.execute('request-1', line);
    await before.run('sleep 1');
    const page = await before.reload();
    await page.run(`etcdctl put -- ${watch.key || 'b'} 1; sleep 1`, 60 * SECOND);
    const { members, ...input } = watch;
    expect(lastRequest(page)).toMatchObject({ input, members, events: [{ revision: 2 }] });
    await page.controller.interrupt('request-1');
    await page.run('sleep 1', 60 * SECOND);
    expect(lastRequest(page)).toBeUndefined();
  });

  it('a pending put is not taken for a watch, and does not delay the next request', async () => {
    const before = await after('play isolate etcd-1');
    await before.controller.execute('request-1', 'etcdctl put watch 1');
    await before.run('sleep 0.1');
    const page = await before.reload();
    await page.run('true');
    await page.controller.execute('request-1', 'echo next');
    await page.run('true');
    expect(lastRequest(page)?.input).toEqual({ method: 'put', key: 'watch', value: '1' });
    expect(page.output('request-1')).toBe('next\n');
  });
});

describe('the progress of a request', () => {
  async function progressOf(page: Page, line: string) {
    await page.controller.execute('request-1', line);
    await page.run('sleep 0.5', 60 * SECOND);
    return lastRequest(page)?.progress;
  }

  it.each(
    sampleEvery(3, [
      ['play isolate etcd-1', 'etcdctl put a 1', { type: 'replicating', written: 1, quorum: 2 }],
      ['play isolate etcd-1', 'etcdctl get a', { type: 'confirming' }],
      ['play kill etcd-1', `${AT_2} put a 1`, { type: 'forward-lost', leader: 'etcd-1' }],
      ['play kill etcd-2', `${AT_2} put a 1`, { type: 'unreachable' }],
      ['play isolate etcd-2; sleep 3', `${AT_2} put a 1`, { type: 'no-leader' }],
    ]),
  )('after "%s", "%s" stops at %j', async (fault, line, step) => {
    expect((await progressOf(await after(fault), line))?.step).toEqual(step);
  });

  it("does not count a new leader's entry at the same index as a copy", async () => {
    const page = await after('play isolate etcd-1');
    await page.controller.execute('request-1', 'etcdctl put a 1');
    await page.run('sleep 4', 60 * SECOND);
    expect(lastRequest(page)?.progress?.step).toEqual({
      type: 'replicating',
      written: 1,
      quorum: 2,
    });
  });

  it('says that a put was overwritten while its client still waits', async () => {
    const page = await after('play isolate etcd-1');
    await page.controller.execute('request-1', 'etcdctl --command-timeout=60s put a 1');
    await page.run('sleep 4; play heal; sleep 0.5', 60 * SECOND);
    expect(lastRequest(page)?.code).toBeUndefined();
    expect(lastRequest(page)?.progress?.step).toMatchObject({ isOverwritten: true });
  });

  it('says that a watch waits for a frozen member only while it is frozen', async () => {
    const page = await after();
    await progressOf(page, 'etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:2479 watch a -w json');
    await page.run('play freeze etcd-1; sleep 1', 60 * SECOND);
    expect(lastRequest(page)?.record?.fact.reason).toEqual({ type: 'frozen', member: 'etcd-1' });
    await page.run('play kill etcd-1 etcd-2; sleep 1', 60 * SECOND);
    expect(lastRequest(page)?.record?.fact.reason).toMatchObject({ type: 'down' });
    await page.run('play restart etcd-2; play freeze etcd-2; sleep 5', 60 * SECOND);
    expect(lastRequest(page)?.record?.fact.reason).toEqual({ type: 'frozen', member: 'etcd-2' });
  });

  it('stops blaming a restarted member while a watch awaits its next retry', async () => {
    const page = await after('play kill etcd-2');
    await page.controller.execute('request-1', `${AT_2} watch a -w json`);
    await page.run('sleep 0.5', 60 * SECOND);
    expect(lastRequest(page)?.record?.fact.reason).toMatchObject({ type: 'down' });
    await page.run('play restart etcd-2; sleep 0.001', 60 * SECOND);
    expect(lastRequest(page)?.record?.fact).toMatchObject({
      type: 'request-waiting',
      reason: undefined,
    });
  });

  it('marks a serializable read as stale only if its own key changed', async () => {
    const page = await after(
      'etcdctl put a 1; etcdctl put b 1; sleep 1',
      'play isolate etcd-2; etcdctl put a 2',
    );
    const read = async (key: string) => {
      const progress = await progressOf(page, `${AT_2} get ${key} --consistency=s`);
      expect(progress).toMatchObject({ member: 'etcd-2', revision: 3 });
      return lastRequest(page)?.record?.fact;
    };
    expect(await read('a')).toMatchObject({ type: 'read-stale', latest: 4, isCertain: true });
    expect(await read('b')).toBeUndefined();
  });
});
