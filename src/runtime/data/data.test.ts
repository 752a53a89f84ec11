/** Tests data view queries against a cluster in a test tab. */
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { fromUtf8, utf8, prefixEnd } from '#base/bytes.ts';
import type { TerminalEvent } from '#protocol/controller.ts';
import type { ResponseFor, DataQuery } from '#protocol/data/data.ts';
import type { Frame } from '#protocol/frame.ts';

const SECOND = 1_000_000;
const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

class Tab {
  readonly tab = new TestTab(new FakeStorage());
  readonly controller = createController(this.tab.environment);
  readonly events: TerminalEvent[] = [];
  frame: Frame | undefined;

  async open(): Promise<this> {
    await this.controller.boot({ fragment: '', scope: '' }, (update) => {
      this.frame = update.frame;
      this.events.push(...update.terminal);
    });
    await this.controller.setSpeed({ type: 'fixed', rate: 1 });
    expect(await this.tab.passUntil(() => this.leader !== '', 20 * SECOND)).toBe(true);
    return this;
  }

  get leader(): string {
    return this.frame?.headline.type === 'leader' ? this.frame.headline.leader : '';
  }

  /** Runs each command to completion and returns the output. */
  async run(...lines: readonly string[]): Promise<string> {
    const from = this.events.length;
    for (const line of lines) {
      const exits = (): number =>
        this.events.filter((e) => e.type === 'exit' && e.terminal === 'main').length;
      const before = exits();
      await this.controller.execute('main', line);
      expect(await this.tab.passUntil(() => exits() > before, 20 * SECOND)).toBe(true);
    }
    return this.events
      .slice(from)
      .flatMap((e) => (e.type === 'output' ? [e.text] : []))
      .join('');
  }

  async pass(micros: number): Promise<void> {
    await this.tab.passUntil(() => false, micros);
  }

  /**
   * Advances by virtual time. Wall time is unreliable here, because it also passes during
   * background replays.
   */
  async play(micros: number): Promise<void> {
    const now = (): number => this.frame?.now ?? 0;
    const until = now() + micros;
    expect(await this.tab.passUntil(() => now() >= until, 10 * micros)).toBe(true);
  }

  async ask<Q extends DataQuery>(query: Q): Promise<ResponseFor<Q>> {
    const answer = await this.controller.data(query);
    expect(answer.type).toBe(query.type);
    return answer as ResponseFor<Q>; // The type is asserted on the previous line.
  }
}

const texts = (list: readonly { readonly key: Uint8Array }[]): readonly string[] =>
  list.map(({ key }) => fromUtf8(key));

describe('key queries', () => {
  it("read a member's store at a revision and return etcd's error for a compacted one", async () => {
    const tab = await new Tab().open();
    await tab.run(
      'etcdctl put /a/x 1',
      'etcdctl put /a/y 2',
      'etcdctl put /b 3',
      'etcdctl del /a/x',
    );
    const query = { type: 'range', member: tab.leader, ...ALL, revision: 0, limit: 100 } as const;
    const now = await tab.ask(query);
    expect(texts(now.keys)).toEqual(['/a/y', '/b']);
    expect(now.revision).toBe(5);
    const before = await tab.ask({ ...query, revision: 3 });
    expect(texts(before.keys)).toEqual(['/a/x', '/a/y']);
    await tab.run('etcdctl compact 4');
    const compacted = await tab.ask({ ...query, revision: 3 });
    expect(compacted.error).toBe('etcdserver: mvcc: required revision has been compacted');
    expect(compacted.compactRevision).toBe(4);
    expect((await tab.ask({ ...query, member: 'nobody' })).error).toBe('no member "nobody"');
  });

  it('return the history of a key or prefix, including deletions and previous values', async () => {
    const tab = await new Tab().open();
    await tab.run(
      'etcdctl put k 1',
      'etcdctl put k 2',
      'etcdctl del k',
      'etcdctl put k 3',
      'etcdctl put kk 4',
    );
    const query = {
      type: 'changes',
      member: tab.leader,
      key: utf8('k'),
      rangeEnd: new Uint8Array(0),
      before: 0,
      limit: 10,
    } as const;
    const one = await tab.ask(query);
    const row = ({
      modRevision,
      tombstone,
      version,
      value,
      before,
    }: (typeof one.changes)[number]): unknown[] => [
      modRevision,
      tombstone,
      version,
      fromUtf8(value),
      before === undefined ? undefined : fromUtf8(before),
    ];
    expect(one.changes.map(row)).toEqual([
      [5, false, 1, '3', undefined],
      [4, true, 0, '', '2'],
      [3, false, 2, '2', '1'],
      [2, false, 1, '1', undefined],
    ]);
    const wide = await tab.ask({ ...query, rangeEnd: prefixEnd(utf8('k')), limit: 2 });
    expect(texts(wide.changes)).toEqual(['kk', 'k']);
    expect(wide.more).toBe(true);
    expect(
      (await tab.ask({ ...query, before: 4 })).changes.map((change) => change.modRevision),
    ).toEqual([3, 2]);
  });
});

describe('the events of a watcher', () => {
  const SECOND_MEMBER = '--endpoints=127.0.0.1:2479';
  const WATCH = 'etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:2479 watch';

  async function watching(...lines: readonly string[]): Promise<Tab> {
    const tab = await new Tab().open();
    for (const [at, line] of lines.entries())
      await tab.controller.execute(`terminal-${at + 2}`, line);
    await tab.play(SECOND);
    return tab;
  }

  async function received(tab: Tab) {
    const { watchers } = await tab.ask({ type: 'watchers' });
    return watchers.map(({ member, since, received: events }) => ({
      member,
      since,
      events: events?.map(
        ({ revision, value }) => `${revision} ${value ? fromUtf8(value) : 'deleted'}`,
      ),
    }));
  }

  it('include those from before a reconnect, and those that it caught up on', async () => {
    const tab = await watching(`${WATCH} a`);
    await tab.run('etcdctl put a 1', 'sleep 1', 'play freeze etcd-1', 'sleep 4');
    await tab.run(`etcdctl ${SECOND_MEMBER} put a 2`, 'play kill etcd-1', 'sleep 2');
    expect(await received(tab)).toEqual([{ member: 'etcd-2', since: 2, events: ['3 2', '2 1'] }]);
  });

  it('survive a compaction, and return to an earlier state with the run', async () => {
    const tab = await watching(`${WATCH} a`);
    const start = tab.frame?.now ?? 0;
    await tab.run('etcdctl put a 1', 'etcdctl del a', 'etcdctl put b 1');
    await tab.run('etcdctl compact 4 --physical', 'sleep 12');
    const all = [{ member: 'etcd-1', since: 2, events: ['3 deleted', '2 1'] }];
    expect(await received(tab)).toEqual(all);
    await tab.controller.seek((tab.frame?.now ?? 0) - SECOND);
    await tab.pass(SECOND);
    expect(await received(tab)).toEqual(all);
    await tab.controller.seek(start - 1000);
    await tab.pass(SECOND);
    expect(await received(tab)).toMatchObject([{ events: [] }]);
  });

  it('are kept apart from those of another watch on the same key', async () => {
    const tab = await watching(`${WATCH} a`);
    await tab.run('etcdctl put a 1', 'etcdctl put b 1');
    await tab.controller.execute('terminal-3', `${WATCH} a`);
    await tab.run('sleep 1', 'play kill etcd-1', 'sleep 4');
    const events = (await received(tab)).map((watcher) => watcher.events);
    expect(events).toHaveLength(2);
    expect(events).toEqual(expect.arrayContaining([['2 1'], []]));
  });
});

describe('watcher, lease and auth queries', () => {
  it('list watchers with their member, command, process and revision', async () => {
    const tab = await new Tab().open();
    await tab.controller.execute('terminal-2', 'etcdctl watch --prefix /a');
    await tab.pass(SECOND);
    await tab.run('etcdctl put /a/1 x');
    const { watchers } = await tab.ask({ type: 'watchers' });
    expect(watchers).toMatchObject([
      {
        member: 'etcd-1',
        client: 'you',
        process: 'terminal-2/1',
        state: 'synced',
        since: 2,
        nextRevision: 3,
        line: 'etcdctl watch --prefix /a',
      },
    ]);
    await tab.controller.interrupt('terminal-2');
    await tab.pass(SECOND);
    expect((await tab.ask({ type: 'watchers' })).watchers).toEqual([]);
  });

  it('report lease expiry only on the leader', async () => {
    const tab = await new Tab().open();
    await tab.run('etcdctl lease grant 60');
    const rows = await Promise.all(
      ['etcd-1', 'etcd-2', 'etcd-3'].map((member) => tab.ask({ type: 'leases', member })),
    );
    for (const row of rows) {
      expect(row.leases).toHaveLength(1);
      expect(row.leases[0]?.ttl).toBe(60);
      expect(row.isPrimary).toBe(row.member === tab.leader);
      expect(row.leases[0]?.expiresAt === undefined).toBe(row.member !== tab.leader);
    }
    const left =
      (rows.find((row) => row.isPrimary)?.leases[0]?.expiresAt ?? 0) - (rows[0]?.at ?? 0);
    expect(left).toBeGreaterThan(55 * SECOND);
    expect(left).toBeLessThanOrEqual(60 * SECOND);
  });

  it('return users and roles with their permissions', async () => {
    const tab = await new Tab().open();
    await tab.run(
      'etcdctl role add r',
      'etcdctl role grant-permission r --prefix=true readwrite /app/',
      'etcdctl user add u:p',
      'etcdctl user grant-role u r',
    );
    const { enabled, users, roles } = await tab.ask({ type: 'auth', member: tab.leader });
    expect(enabled).toBe(false);
    expect(users).toEqual([{ name: 'u', roles: ['r'] }]);
    expect(roles).toMatchObject([
      {
        name: 'r',
        permissions: [{ kind: 'readwrite', key: utf8('/app/'), rangeEnd: utf8('/app0') }],
      },
    ]);
  });
});

describe('cluster query', () => {
  it('lists the alarm of a removed member', async () => {
    const tab = await new Tab().open();
    await tab.pass(6 * SECOND);
    const query = { type: 'cluster', member: tab.leader } as const;
    const id = (await tab.ask(query)).rows.find(({ name }) => name !== tab.leader)?.id ?? '';
    const alarm = { action: 'ACTIVATE', alarm: 'NOSPACE', memberID: String(BigInt(`0x${id}`)) };
    await tab.run(
      `curl -s http://127.0.0.1:2379/v3/maintenance/alarm -d '${JSON.stringify(alarm)}'`,
    );
    expect((await tab.ask(query)).orphanedAlarms).toEqual([]);
    await tab.run(`etcdctl member remove ${id}`);
    await tab.pass(SECOND);
    expect((await tab.ask(query)).orphanedAlarms).toEqual([{ id, alarm: 'NOSPACE' }]);
  });

  it('shows a learner before and after it starts', async () => {
    const tab = await new Tab().open();
    // Etcd rejects the request until the members have been connected for a few seconds.
    await tab.pass(6 * SECOND);
    expect(
      await tab.run('etcdctl member add etcd-4 --learner --peer-urls=http://127.0.0.1:2680'),
    ).toContain('added to cluster');
    const query = { type: 'cluster', member: tab.leader } as const;
    const before = await tab.ask(query);
    expect(before).toMatchObject({ voters: 3, quorum: 2, leader: tab.leader });
    expect(before.rows).toHaveLength(4);
    expect(before.rows.find(({ isLearner }) => isLearner)).toMatchObject({
      name: '',
      status: undefined,
      isMember: true,
    });
    await tab.run('play start etcd-4');
    await tab.pass(2 * SECOND);
    const after = await tab.ask(query);
    expect(after.rows).toHaveLength(4);
    const learner = after.rows.find(({ isLearner }) => isLearner);
    expect(learner).toMatchObject({ name: 'etcd-4', status: { role: 'follower' } });
    expect(learner?.match).toBe(after.lastIndex);
  });
});

describe('load generator', () => {
  it(
    'sends at the configured rate and keeps its measurements across a checkpoint and a stop',
    FULL_RUN_ONLY,
    async () => {
      const tab = await new Tab().open();
      expect((await tab.ask({ type: 'traffic' })).state).toBe('none');
      await tab.run(
        'play traffic start --clients 2 --rate 100 --mix put:50,get:30,txn:5,del:5,list:5,watch:3,lease:2 --keys 10',
      );
      await tab.play(3 * SECOND);
      const running = await tab.ask({ type: 'traffic' });
      expect(running.state).toBe('running');
      expect(running.line).toBe(
        'play traffic start --clients 2 --rate 100 --mix put:50,get:30,txn:5,del:5,list:5,watch:3,lease:2 --keys 10 --size 64',
      );
      expect(running.total.ok).toBeGreaterThan(200);
      expect(running.total.ok).toBeLessThan(400);
      expect(running.total.failed + running.total.unknown).toBe(0);
      expect(running.total.p50).toBeGreaterThan(0);
      expect(running.total.p50).toBeLessThanOrEqual(running.total.p95);
      expect(running.kinds.map(({ kind }) => kind).sort()).toEqual([
        'del',
        'get',
        'lease',
        'list',
        'put',
        'txn',
        'watch',
      ]);
      const { at } = running;
      await tab.run('play traffic stop');
      await tab.pass(SECOND);
      const stopped = await tab.ask({ type: 'traffic' });
      expect(stopped).toMatchObject({ state: 'stopped', total: { inFlight: 0 } });
      await tab.controller.seek(at);
      expect((await tab.ask({ type: 'traffic' })).total).toEqual(running.total);
    },
  );

  it('reports unknown outcomes when the leader dies', FULL_RUN_ONLY, async () => {
    const tab = await new Tab().open();
    await tab.run('play traffic start --clients 3 --rate 300 --mix put');
    await tab.pass(SECOND);
    await tab.run(`play kill ${tab.leader}`);
    await tab.pass(8 * SECOND);
    const { total } = await tab.ask({ type: 'traffic' });
    expect(total.unknown).toBeGreaterThan(0);
    expect(total.ok).toBeGreaterThan(300);
  });

  it('rejects invalid commands', async () => {
    const tab = await new Tab().open();
    expect(await tab.run('play traffic stop')).toContain('no traffic is running');
    expect(await tab.run('play traffic start --mix fly:1')).toContain('a list such as put:50');
    expect(await tab.run('play traffic start --clients 0')).toContain(
      '--clients: the value must be from 1 to 32, not 0',
    );
    expect(await tab.run('play traffic start --through etcd-9')).toContain('no member "etcd-9"');
    expect(await tab.run('play traffic sideways')).toContain('needs start or stop');
  });
});

describe('key completion', () => {
  it('quotes special characters and omits keys that cannot be arguments', async () => {
    const tab = await new Tab().open();
    await tab.run(
      "etcdctl put 'a b' v",
      String.raw`etcdctl put $'a\xff' v`,
      String.raw`printf '%s\n' '' 'put "a\x00" v' '' '' | etcdctl txn`,
    );
    await tab.pass(SECOND);
    expect((await tab.controller.complete('main', 'etcdctl del a', 13)).words).toEqual([
      String.raw`a$'\xff'`,
      "a' 'b",
    ]);
  });
});
