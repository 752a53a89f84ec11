import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { utf8 } from '#base/bytes.ts';
import { encodeLink } from '#runtime/share/export-run.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { newRunSpec } from '#sim/commands/spec.ts';

const SECOND = 1_000_000;

const boot = (storage = new FakeStorage()): Promise<Page> => new Page(storage).boot();

async function withLeader(): Promise<Page> {
  const page = await boot();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  return page;
}

describe('controller', () => {
  it('runs calls made before the first frame afterward, in order', async () => {
    const page = new Page(new FakeStorage());
    const asked = [
      page.controller.execute('main', 'echo one'),
      page.controller.execute('main', 'echo two'),
    ];
    await page.boot();
    await Promise.all(asked);
    await page.until(() => page.output().includes('two'), SECOND);
    expect(page.output()).toBe('one\ntwo\n');
  });

  it('shows the first leader within 2 s and a new one within 6 s of a kill', async () => {
    const page = await boot();
    expect(await page.until(() => page.leader !== undefined, 2 * SECOND)).toBeLessThan(2 * SECOND);
    const old = page.leader ?? '';
    await page.controller.execute('main', 'play kill leader');
    await page.until(() => page.leader !== undefined && page.leader !== old, 6 * SECOND);
    expect(page.frame.members.find((m) => m.name === old)).toMatchObject({ life: 'dead' });
    expect(
      page.timeline?.some((t) => t.type === 'mark' && t.kind === 'crash' && t.label === old),
    ).toBe(true);
    expect(page.feed.some((f) => f.fact.type === 'killed' && f.member === old)).toBe(true);
  });

  it("replicates a put from the terminal to every member's log", async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    expect(page.output()).toBe('OK\n');
    await page.until(
      () =>
        page.frame.members.every((m) =>
          m.log.cells.some((c) => c.label === 'foo=bar' && c.applied),
        ),
      5 * SECOND,
    );
    expect(await page.keys('etcd-3')).toMatchObject([
      { key: 'foo', value: 'bar', createRevision: 2, modRevision: 2, version: 1 },
    ]);
    const labels = page.feed.flatMap((f) =>
      f.fact.type === 'request' || f.fact.type === 'appended' || f.fact.type === 'answered'
        ? [[f.fact.type, f.fact.label]]
        : [],
    );
    expect(labels).toEqual(
      expect.arrayContaining([
        ['request', 'put foo bar'],
        ['appended', 'put foo bar'],
        ['answered', 'put foo bar'],
      ]),
    );
  });

  it("times out a put to a minority within 5 s with etcd's error message", async () => {
    const page = await withLeader();
    const old = page.leader ?? '';
    // This watch stays open without timing out.
    await page.controller.execute('watching', 'etcdctl watch --prefix a');
    await page.run(`play isolate ${old}`);
    const took = await page.run(`at ${old}: etcdctl put x 1`, 8 * SECOND);
    expect(took).toBeLessThan(5.5 * SECOND);
    expect(page.output()).toMatch(/context deadline exceeded|request timed out/);
    expect(page.exits().at(-1)).not.toBe(0);
  });

  it('stops time while paused or hidden and does not catch up afterward', async () => {
    const page = await withLeader();
    await page.controller.pause();
    const { now } = page.frame;
    await page.tab.passUntil(() => false, 2 * SECOND);
    expect(page.frame).toMatchObject({ now, playing: false, rate: 0, until: now });
    await page.controller.play();
    await page.controller.setVisible(false);
    await page.tab.passUntil(() => false, 2 * SECOND);
    await page.controller.setVisible(true);
    expect(page.frame.now).toBe(now);
    await page.tab.passUntil(() => false, 100_000);
    expect(page.frame.now).toBeLessThan(now + SECOND);
  });

  it('sends four frames per second with reduced motion, but reports user actions immediately', async () => {
    const page = await withLeader();
    await page.controller.setSpeed({ type: 'fixed', rate: 1 });
    const framesInTwoSeconds = async () => {
      const before = page.frames;
      await page.tab.passUntil(() => false, 2 * SECOND);
      return page.frames - before;
    };
    expect(await framesInTwoSeconds()).toBeGreaterThan(20);
    await page.controller.setReducedMotion(true);
    expect([7, 8, 9]).toContain(await framesInTwoSeconds());
    await page.controller.pause();
    expect(page.frame.playing).toBe(false);
  });

  it('reports that a command is blocked while paused and shows its request in flight', async () => {
    const page = await withLeader();
    await page.controller.pause();
    await page.controller.execute('main', 'etcdctl put foo bar');
    expect(page.terminal.at(-1)).toEqual({ type: 'needs-time', terminal: 'main' });
    expect(page.frame.messages.some((m) => m.kind === 'call' && m.from === 'you')).toBe(true);
    await page.controller.play();
    await page.until(() => page.exits().length === 1, 5 * SECOND);
    expect(page.output()).toBe('OK\n');
  });

  it('kills a member immediately while paused', async () => {
    const page = await withLeader();
    await page.controller.pause();
    await page.controller.execute('main', 'play kill etcd-2');
    expect(page.exits()).toEqual([0]);
    expect(page.frame.members[1]).toMatchObject({ life: 'dead' });
  });

  it('steps to the next event, message and term', async () => {
    const page = await withLeader();
    await page.controller.pause();
    const before = page.frame.now;
    await page.controller.step('event');
    expect(page.frame.now).toBeGreaterThan(before);
    await page.controller.execute('main', 'etcdctl put foo bar');
    const inFlight = page.frame.messages.length;
    await page.controller.step('message');
    expect(inFlight).toBeGreaterThan(0);
    await page.controller.execute('main', 'play kill leader');
    const term = Math.max(...page.frame.members.map((m) => m.term));
    // The kill waits for the put, and a step stops at each action.
    await page.controller.step('term');
    expect(page.frame.members.map(({ life }) => life)).toContain('dead');
    await page.controller.step('term');
    expect(Math.max(...page.frame.members.map((m) => m.term))).toBe(term + 1);
  });

  it('steps through heartbeats in an idle cluster', async () => {
    const page = await withLeader();
    await page.tab.passUntil(() => false, 2 * SECOND);
    await page.controller.pause();
    const kinds = new Set<string>();
    for (let n = 0; n < 20; n++) {
      const before = page.frame.now;
      await page.controller.step(n % 2 === 0 ? 'event' : 'message');
      expect(page.frame.now).toBeGreaterThan(before);
      expect(page.frame.now).toBeLessThan(before + 200_000);
      for (const { kind } of page.frame.messages) kinds.add(kind);
    }
    expect([...kinds].sort()).toEqual(['heartbeat', 'heartbeat-ack']);
  });

  it('interrupts a watch and a wait on Ctrl-C', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'etcdctl watch foo');
    await page.tab.passUntil(() => false, SECOND);
    await page.controller.execute('form', 'etcdctl put foo bar');
    await page.until(() => page.output().includes('PUT\nfoo\nbar\n'), 5 * SECOND);
    await page.controller.interrupt('main');
    await page.until(() => page.exits().length === 1, SECOND);
    await page.controller.execute('main', 'play run 1h');
    await page.controller.interrupt('main');
    expect(page.exits()).toHaveLength(2);
    expect(page.exits()[1]).toBe(130);
  });

  it('reports unknown commands like a shell', async () => {
    const page = await boot();
    await page.run('frobnicate --now');
    expect(page.output()).toContain('frobnicate: command not found');
    expect(page.exits()).toEqual([127]);
    await page.run('play kill etcd-9');
    expect(page.output()).toContain('etcd-9');
  });

  it('starts a new cluster from a command or from the page', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'play new --nodes 5 --seed 3');
    await page.until(() => page.frame.run.nodes === 5, SECOND);
    expect(page.frame.run).toMatchObject({ seed: 3, generation: 2 });
    await page.controller.newRun({ nodes: 1, seed: 4 });
    expect(page.frame.members.map((m) => m.name)).toEqual(['default']);
    await page.until(() => page.leader === 'default', 8 * SECOND);
  });

  it('reports safety property status with a broken rule and preserves the run in a link', async () => {
    const page = await boot();
    await page.controller.execute(
      'main',
      'play new --nodes 3 --seed 6 --break forget-vote-on-restart',
    );
    const standing = (shown: Page, property: string) =>
      shown.frame.safety.find((one) => one.property === property);
    await page.until(() => standing(page, 'election-safety')?.state === 'holds', 10 * SECOND);
    expect(page.frame.safe).toBe(true);
    expect(standing(page, 'watch-ordered')?.state).toBe('unchecked');
    const { fragment } = await page.controller.share();
    const again = await new Page(new FakeStorage()).boot(fragment);
    expect((await again.controller.share()).fragment?.split('&')[0]).toBe(fragment?.split('&')[0]);
  });

  it('reports client operations as intervals with their outcomes', async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    await page.run('etcdctl get foo --consistency=s');
    const { operations } = await page.controller.operations({ from: 0, to: Infinity });
    expect(operations).toEqual([
      expect.objectContaining({
        kind: 'put',
        key: 'foo',
        value: 'bar',
        outcome: 'ok',
        revision: 2,
        serializable: false,
        member: 'etcd-1',
      }),
      expect.objectContaining({
        kind: 'get',
        key: 'foo',
        value: 'bar',
        outcome: 'ok',
        revision: 2,
        serializable: true,
      }),
    ]);
    expect(operations[0]?.returnedAt).toBeLessThan(operations[1]?.invokedAt ?? 0);
  });

  it('reports operations as of a past time, including those before its checkpoint but no later responses', async () => {
    const page = await withLeader();
    await page.run('etcdctl put early 1; sleep 8; etcdctl put late 1');
    const [, late] = (await page.controller.operations({ from: 0, to: Infinity })).operations;
    const at = (late?.invokedAt ?? 0) + 1;
    await page.controller.seek(at);
    await page.until(() => page.frame.isRewound && page.frame.now === at, SECOND);
    const { operations } = await page.controller.operations({ from: 0, to: at });
    expect(operations.map(({ key, outcome }) => [key, outcome])).toEqual([
      ['early', 'ok'],
      ['late', 'open'],
    ]);
  });

  it('does not count a learner among the voters after a rewind', FULL_RUN_ONLY, async () => {
    const page = await withLeader();
    await page.run(
      'sleep 6; etcdctl member add etcd-4 --learner --peer-urls=http://127.0.0.1:2680',
    );
    await page.run('play start etcd-4; sleep 12');
    expect(page.frame.members).toHaveLength(4);
    const [at, old] = [page.frame.now - SECOND, page.leader];
    await page.controller.seek(at);
    await page.until(() => page.frame.isRewound, SECOND);
    await page.controller.execute('main', 'play kill leader');
    await page.controller.play();
    await page.until(() => page.leader !== undefined && page.leader !== old, 30 * SECOND);
    const won = page.feed.findLast(({ fact }) => fact.type === 'became-leader');
    expect(won).toMatchObject({ member: page.leader, fact: { votes: 2, voters: 3 } });
  });

  it('exports and loads a run as a script, and keeps the cluster if the script is invalid', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.run('etcdctl put from script');
    await page.run('play script > run.play');
    await page.run('echo "@1s play kill nobody" > wrong.play');
    const before = page.frame.run;
    await page.run('play load wrong.play');
    expect(page.exits().at(-1)).toBe(1);
    expect(page.output()).toContain('play: wrong.play:1: @1s play kill nobody');
    expect(page.frame.run).toEqual(before);
    await page.controller.execute('main', 'play load run.play');
    await page.until(() => page.frame.now < 100_000, 2 * SECOND);
    expect(page.frame.run.seed).toBe(before.seed);
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.until(() => page.frame.now > 4 * SECOND, 30 * SECOND);
    await page.run('etcdctl get from');
    expect(page.output()).toMatch(/from\nscript\n$/);
  });

  it('runs a command after the preceding sleep even if no events occurred meanwhile', async () => {
    const page = await withLeader();
    await page.run(
      'play kill etcd-1 etcd-2 etcd-3; play run 3s; play start etcd-1; play freeze etcd-1; sleep 0.03; play thaw etcd-1; play script',
    );
    const times = [...page.output().matchAll(/^@(\d+)us play (?:kill|start|thaw)/gm)].map(
      ([, at]) => Number(at),
    );
    expect(times.map((at) => at - (times[0] ?? 0))).toEqual([0, 3_000_000, 3_030_001]);
  });

  it('interrupts running commands when the cluster is replaced', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'etcdctl watch foo');
    await page.controller.newRun({});
    expect(page.exits()).toEqual([130]);
  });

  it.each(['fixed', 'fastest'] as const)(
    'recovers transparently from worker crashes at %s speed',
    async (type) => {
      const page = await new Page(new FakeStorage(), {
        readingMicros: type === 'fastest' ? 150 : 0,
      }).boot();
      await page.until(() => page.leader !== undefined, 8 * SECOND);
      expect(page.tab.workers).toHaveLength(3);
      await page.controller.setSpeed(type === 'fixed' ? { type, rate: 1 } : { type });
      for (let i = 1; i <= 4; i++) {
        for (const worker of page.tab.workers) worker.fail('RangeError: out of memory');
        await page.run(`etcdctl put k${i} v; play run 300ms`, 20 * SECOND);
      }
      await page.controller.pause();
      expect(page.output()).toBe('OK\n'.repeat(4));
      expect(
        page.frame.members.every(({ life, revision }) => life === 'up' && revision === 5),
      ).toBe(true);
      expect(page.notices).toEqual([]);
      expect(await page.isReproducible()).toBe(true);
    },
  );
});

describe('after a reload', () => {
  it('restores the same run and time, whenever the page was closed', async () => {
    let page = await boot();
    for (const micros of [300_000, 1_200_000, 2_000_000, 700_000, 4_000_000]) {
      await page.tab.passUntil(() => false, micros);
      const before = page.frame;
      page = await page.reload();
      expect(page.notices).toEqual([expect.objectContaining({ type: 'restored' })]);
      // The earlier frame may be up to one slice old.
      expect(Math.abs(page.frame.now - before.now)).toBeLessThan(200_000);
      expect(page.frame.members.map((m) => [m.name, m.term, m.role, m.lastIndex])).toEqual(
        before.members.map((m) => [m.name, m.term, m.role, m.lastIndex]),
      );
    }
    await page.until(() => page.leader !== undefined, 8 * SECOND);
  });

  it('continues the run as if it had not been interrupted', async () => {
    const straight = await boot();
    const broken = await boot();
    await straight.run('play until "leader"');
    await broken.run('play until "leader"');
    const again = await broken.reload();
    for (const page of [straight, again]) await page.run('play run 3s');
    const [a, b] = [straight.frame.members, again.frame.members].map((members) =>
      members.map((m) => [m.name, m.term, m.role, m.lastIndex, m.commit, m.revision]),
    );
    expect(b).toEqual(a);
  });

  it('restores earlier events in the feed and timeline', async () => {
    const page = await withLeader();
    await page.tab.passUntil(() => false, 5 * SECOND);
    await page.run('play kill leader');
    await page.until(() => page.feed.some((f) => f.fact.type === 'killed'), SECOND);
    const again = await page.reload();
    const past = again.feed;
    expect(past.length).toBeGreaterThan(20);
    expect(past).toEqual(page.feed.slice(-200).filter((f) => past.some((p) => p.seq === f.seq)));
    expect(past.some((f) => f.fact.type === 'killed')).toBe(true);
    expect(again.timeline?.filter((t) => t.type === 'mark' && t.kind === 'crash')).toHaveLength(1);
    expect(again.timeline?.filter((t) => t.type === 'mark' && t.kind === 'leader')).toHaveLength(1);
  });

  it('preserves the paused or playing state', async () => {
    const page = await withLeader();
    await page.controller.pause();
    const { now } = page.frame;
    const stopped = await page.reload();
    expect(stopped.frame).toMatchObject({ playing: false, now: Math.floor(now) });
    await stopped.controller.play();
    expect((await stopped.reload()).frame.playing).toBe(true);
  });

  it('preserves stored keys and the terminal of a running watch', async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    await page.controller.execute('main', 'etcdctl watch foo');
    await page.tab.passUntil(() => false, 2 * SECOND);
    const again = await page.reload();
    expect(await again.keys('etcd-1', 'f')).toHaveLength(1);
    await again.controller.execute('form', 'etcdctl put foo baz');
    await again.until(() => again.output().includes('baz'), 5 * SECOND);
  });

  it('reports a corrupted run and leaves it intact until the user deletes it', async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    page.tab.close();
    page.storage.records.set('spec', utf8('{'));
    const again = await new Page(page.storage).boot();
    expect(again.notices).toEqual([expect.objectContaining({ type: 'stored-run-broken' })]);
    const third = await again.revisit();
    expect(third.notices).toEqual([expect.objectContaining({ type: 'stored-run-broken' })]);
    await third.controller.deleteRun(FIRST_RUN);
    const fourth = await third.revisit();
    expect(fourth.notices.some((n) => n.type === 'stored-run-broken')).toBe(false);
  });
});

describe('links and storage', () => {
  it('runs a link from a different engine version and shows a notice', async () => {
    const spec = { ...newRunSpec(99, { ...defaultRunOptions(), nodes: 5 }), engine: '0' };
    const recipient = await new Page(new FakeStorage()).boot(`#${encodeLink(spec)}`);
    expect(recipient.frame.run).toMatchObject({ nodes: 5, seed: 99, engine: '0' });
    expect(recipient.notices).toEqual([
      { type: 'other-engine', made: '0', present: ENGINE_VERSION },
    ]);
  });

  it("opens a link's run without affecting the saved run", async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    await page.controller.pause();
    page.tab.close();
    const recipient = await new Page(page.storage).boot(
      `#${encodeLink(newRunSpec(99, { ...defaultRunOptions(), nodes: 5 }))}`,
    );
    expect(recipient.frame.run).toMatchObject({ nodes: 5, seed: 99, storage: 'memory' });
    recipient.tab.close();
    const again = await new Page(page.storage).boot();
    expect(await again.keys('etcd-1')).toHaveLength(1);
    const { fragment } = await again.controller.share();
    expect(fragment).toMatch(/^run=[\w-]+&head=\d+\.[0-9a-f]{64}$/);
  });

  it("reports an invalid link and opens the user's own cluster", async () => {
    const page = await new Page(new FakeStorage()).boot('#run=AAAA');
    expect(page.notices).toEqual([expect.objectContaining({ type: 'bad-link' })]);
    expect(page.frame.run.storage).toBe('browser');
  });

  it('falls back to memory with a notice when storage is denied', async () => {
    const refused = await new Page(new FakeStorage(), { refuses: 'SecurityError' }).boot();
    expect(refused.notices).toEqual([{ type: 'no-storage', detail: 'Error: SecurityError' }]);
    await refused.until(() => refused.leader !== undefined, 8 * SECOND);
    await refused.run('play kill leader');
    await refused.run('play restart all');
    await refused.until(() => refused.frame.members.every((m) => m.life === 'up'), SECOND);
  });

  it('reports unreadable records, keeps them and runs another cluster', async () => {
    const storage = (await withLeader()).storage.copy();
    const before = new Map(storage.records);
    storage.read = () => Promise.reject(new Error('no such file'));
    const page = await boot(storage);
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    expect(page.notices).toEqual([{ type: 'stored-run-broken', detail: 'Error: no such file' }]);
    expect(storage.records).toEqual(before);
  });

  it('reports a boot failure and still allows a new run', async () => {
    const page = new Page(new FakeStorage());
    Object.assign(page.tab.environment, {
      storageOf: () => {
        throw new Error('no way');
      },
    });
    await expect(page.boot()).rejects.toThrow('no way');
    await page.controller.newRun({});
    await page.until(() => page.leader !== undefined, 8 * SECOND);
  });

  it('reports full storage and restores the last saved state on reload', async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    await page.tab.passUntil(() => false, SECOND);
    page.storage.refusedWrite = page.storage.writes;
    await page.run('etcdctl put late 1');
    expect(page.notices).toEqual([{ type: 'no-storage', detail: 'Error: no room' }]);
    expect(page.frame.run.storage).toBe('memory');
    const again = await page.reload();
    expect((await again.keys('etcd-1')).map(({ key }) => key)).toEqual(['foo']);
  });

  it('leaves nothing of the old cluster after deleting stored data', async () => {
    const page = await withLeader();
    await page.run('etcdctl put foo bar');
    await page.controller.deleteStored();
    expect(page.frame.members.every((m) => m.revision <= 1)).toBe(true);
    const again = await page.reload();
    await again.until(() => again.leader !== undefined, 8 * SECOND);
    expect(await again.keys('etcd-1')).toEqual([]);
  });
});

describe('member added to the cluster', () => {
  it('appears on the page, survives a reload and stops when removed', FULL_RUN_ONLY, async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.setSpeed({ type: 'fixed', rate: 1 });
    await page.run('play run 8s', 60 * SECOND);
    await page.run('etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680', 60 * SECOND);
    expect(page.frame.members).toHaveLength(3);
    await page.run('play start etcd-4', 60 * SECOND);
    await page.run(
      'play until "members = 4 on all and voters = 4 on all and leader" --within 10s',
      60 * SECOND,
    );
    expect(page.exits().at(-1)).toBe(0);
    expect(page.frame.members.map((m) => [m.name, m.life, m.clientUrl])).toContainEqual([
      'etcd-4',
      'up',
      'http://127.0.0.1:2679',
    ]);
    const id = page.frame.members[3]?.id ?? '';
    const again = await page.reload();
    expect(again.notices).toMatchObject([{ type: 'restored' }]);
    expect(again.frame.members[3]).toMatchObject({ name: 'etcd-4', id, life: 'up' });
    await again.controller.setSpeed({ type: 'fixed', rate: 1 });
    await again.run('play run 6s', 60 * SECOND);
    await again.run(`etcdctl member remove ${id}`, 60 * SECOND);
    await again.run('play until "dead etcd-4" --within 5s', 60 * SECOND);
    expect(again.exits().at(-1)).toBe(0);
    expect(again.frame.members[3]).toMatchObject({ life: 'dead', crash: undefined });
    expect(again.feed.map(({ fact }) => fact.type)).toContain('stopped');
  });
});
