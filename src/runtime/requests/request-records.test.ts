/** Endings that the cases generated from the fault menus (`tools/claims`) do not reach. */

import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRequestRecord } from '#protocol/request-record.ts';
import type { RunOptions } from '#sim/run/options.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;

function summary({ fact }: FeedItem): string | undefined {
  if (fact.type === 'answered' && fact.ok && fact.client === 'you') return `${fact.label}: ok`;
  if (!isRequestRecord(fact)) return undefined;
  const { label, type, reason } = fact;
  const why = reason?.type === 'error' ? reason.text : reason?.type;
  if (fact.type !== 'write-settled')
    return `${label}: ${'kind' in fact ? fact.kind : type} (${why})`;
  const { problem } = fact.result;
  const detail = problem && (problem.type === 'error' ? problem.text : problem.type);
  return `${label}: ${fact.result.type}${detail === undefined ? '' : ` (${detail})`}`;
}

/** With three members, etcd-3 leads. */
async function cluster(nodes = 3, options: Partial<RunOptions> = {}) {
  const lab = new LiveRunFixture(7, { nodes, ...options });
  const leader = await lab.untilLeader();
  await lab.pass(SECOND);
  const followers = lab.run.sim.core.slots
    .map(({ name }) => name)
    .filter((name) => name !== leader);
  return {
    lab,
    leader,
    followers,
    follower: followers[0] ?? '',
    etcdctl: (...members: string[]) =>
      `etcdctl --endpoints=${members.map((name) => lab.slot(name).config.clientUrls[0]).join()}`,
    run: async (line: string, seconds = 0.1) => {
      await lab.type(line);
      await lab.pass(seconds * SECOND);
    },
    endings: () => lab.items.flatMap((item) => summary(item) ?? []),
  };
}

it('reports no failure for a retried attempt, or for a command that sent nothing', async () => {
  const { leader, follower, etcdctl, run, endings } = await cluster();
  await run(`play kill ${follower}`);
  await run(`${etcdctl(follower, leader)} put a 1; etcdctl put --nonsense`, 3);
  expect(endings()).toEqual(['put a 1: ok']);
});

it('gives the error of a rejected request, and does not call its entry a late commit', async () => {
  const { run, endings } = await cluster();
  await run('etcdctl -w json --keepalive-timeout 6s put a 1 --lease=1 --command-timeout=2s', 1);
  await run('etcdctl put a 1; etcdctl put a 2; etcdctl compaction 3; etcdctl watch a --rev=1', 1);
  expect(endings().filter((each) => !each.endsWith(': ok'))).toEqual([
    'put a 1 --lease=1: rejected (etcdserver: requested lease not found)',
    'watch a --rev=1: canceled (etcdserver: mvcc: required revision has been compacted)',
  ]);
});

it('loses every write of a deposed leader, including one that was forwarded', async () => {
  const { leader, follower, followers, etcdctl, run, endings } = await cluster(5);
  await run(`play partition ${leader},${follower} / ${followers.slice(1).join()}`);
  const put = (member: string, key: string) =>
    `${etcdctl(member)} --command-timeout=100ms put ${key} 1`;
  await run(`${put(leader, 'a')}; ${put(follower, 'b')}`, 5);
  expect(endings()).toEqual(['put a 1: timed-out (cut-off)', 'put b 1: timed-out (cut-off)']);
  await run('play heal', 3);
  expect(endings().slice(2)).toEqual(['put a 1: lost', 'put b 1: lost']);
});

it('does not present a response to a client that has given up as a success', async () => {
  const { leader, etcdctl, run, endings } = await cluster();
  await run(`etcdctl version; play link you '>' ${leader} --latency 500ms`);
  await run(`${etcdctl(leader)} --command-timeout=502ms put a 1`, 2);
  expect(endings()).toEqual(['put a 1: timed-out (slow-link)', 'put a 1: committed']);
});

it('follows up a write that the user interrupted', async () => {
  const { lab, leader, followers, etcdctl, run, endings } = await cluster();
  await run(`play freeze ${followers.join(' ')}`);
  await run(`${etcdctl(leader)} put a 1`);
  lab.run.terminals.interrupt('main');
  await lab.pass(0.1 * SECOND);
  await run(`play thaw ${followers.join(' ')}`, 1);
  expect(endings()).toEqual(['put a 1: stopped (undefined)', 'put a 1: committed']);
});

it('reports a success while the feed skips routine events', async () => {
  const { lab, run, endings } = await cluster();
  // Without an update in between, the traffic uses up the feed's budget.
  const take = lab.run.feed.take.bind(lab.run.feed);
  lab.run.feed.take = () => [];
  await run('play traffic start --rate 1000 --clients 16', 1.2);
  expect(lab.slot('etcd-1').status?.commit).toBeGreaterThan(500);
  await run('etcdctl put a 1');
  lab.items.push(...take());
  expect(endings()).toEqual(['put a 1: ok']);
});

type Step = readonly [line: string, seconds: number, ...expected: string[]];

/** Checks the records that each step adds, and returns the cluster. */
async function play(steps: readonly Step[], nodes = 3, options: Partial<RunOptions> = {}) {
  const played = await cluster(nodes, options);
  for (const [at, [line, seconds, ...expected]] of steps.entries()) {
    const seen = played.endings().length;
    await played.lab.type(line, `terminal-${at}`);
    await played.lab.pass(seconds * SECOND);
    expect(played.endings().slice(seen), line).toEqual(expected);
  }
  return played;
}

const PUT = 'etcdctl --command-timeout=300ms put k v';
const CURL = `http://127.0.0.1:2579/v3/kv/put`;
const NO_LEASE = 'etcdserver: requested lease not found';
const KILL_FOLLOWERS: Step = ['play kill etcd-1 etcd-2', 0.1];

describe('a failed write', () => {
  it.each<[name: string, versions: number, ...steps: Step[]]>([
    [
      'never enters a log if its member has no leader',
      0,
      ['play kill etcd-2 etcd-3', 3],
      [`at etcd-1: ${PUT}`, 0.4, 'put k v: timed-out (majority-down)', 'put k v: unlogged'],
    ],
    [
      'stays open while a frozen member has it',
      0,
      ['play freeze etcd-1', 0.1],
      [`at etcd-1: ${PUT}`, 1, 'put k v: timed-out (frozen)'],
      ['play thaw etcd-1', 0.1, 'put k v: unlogged'],
    ],
    [
      'stays open while a cut link holds it',
      0,
      [`etcdctl version; play link you '>' etcd-1 --cut`, 0.1],
      [`at etcd-1: ${PUT}`, 1, 'put k v: timed-out (unreachable)'],
      ['play heal', 0.1, 'put k v: unlogged'],
    ],
    [
      'stays open while its member has not received the cancellation',
      1,
      ['play isolate etcd-1', 2.5],
      [`at etcd-1: ${PUT}`, 0.1],
      [`play link you '>' etcd-1 --latency 3s`, 0.5, 'put k v: timed-out (cut-off)'],
      ['play heal', 1, 'put k v: committed'],
    ],
    [
      'is committed after a frozen leader passes it on to its successor',
      1,
      ['play freeze etcd-3', 0.01],
      [`at etcd-1: ${PUT}`, 3, 'put k v: timed-out (frozen)'],
      ['play thaw etcd-3', 1, 'put k v: committed'],
    ],
    [
      'never enters a log if the frozen leader that has it is killed',
      0,
      ['play freeze etcd-3', 0.01],
      [`at etcd-1: ${PUT}`, 1, 'put k v: timed-out (frozen)'],
      ['play kill etcd-3', 0.1, 'put k v: unlogged'],
    ],
    [
      'stays open while a deposed leader holds it for lack of a leader',
      1,
      [`play link etcd-1 '>' etcd-3 --latency 3s; play link etcd-2 '<>' all --cut`, 0.01],
      [`at etcd-1: ${PUT}`, 4, 'put k v: timed-out (forward-lost)'],
      ['play heal', 6, 'put k v: committed'],
    ],
    [
      'is followed if a busy follower forwards it in a later step',
      1,
      ['play disk etcd-1 --latency 400ms; at etcd-3: etcdctl put a 1', 0.02, 'put a 1: ok'],
      [
        `play link etcd-3 '>' etcd-1 --cut; at etcd-1: ${PUT}`,
        0.35,
        'put k v: timed-out (cut-link)',
      ],
      ['true', 0.5, 'put k v: committed'],
    ],
    [
      'is not lost when an entry of its own term is committed first',
      1,
      [`play link all '<>' all --latency 300ms`, 1],
      [
        'for k in a k; do at etcd-3: etcdctl --command-timeout=100ms put $k v; done',
        2,
        'put a v: timed-out (slow-link)',
        'put k v: timed-out (slow-link)',
        'put a v: committed',
        'put k v: committed',
      ],
    ],
    [
      'changes nothing if its lease is missing',
      0,
      KILL_FOLLOWERS,
      [`at etcd-3: ${PUT} --lease=1`, 0.4, 'put k v --lease=1: timed-out (majority-down)'],
      ['play restart etcd-1', 3, `put k v --lease=1: committed (${NO_LEASE})`],
    ],
    [
      'reports a transaction that took its failure branch',
      0,
      KILL_FOLLOWERS,
      [
        `printf 'version("a") > "0"\\n\\nput k v\\n\\nput a 1\\n\\n' | etcdctl --endpoints=:2579 --command-timeout=300ms txn`,
        0.4,
        'txn: timed-out (majority-down)',
      ],
      ['play restart etcd-1', 3, 'txn: committed (compare-failed)'],
    ],
    [
      'is followed if a silent curl sends it',
      1,
      KILL_FOLLOWERS,
      [`curl -s -m 0.3 ${CURL} -d '{"key":"aw=="}'`, 0.4, `${CURL}: timed-out (majority-down)`],
      ['play restart etcd-1', 3, `${CURL}: committed`],
    ],
  ])('%s', async (_, versions, ...steps) => {
    const { lab, run } = await play(steps);
    await run('play heal --all; play restart all', 4);
    const range = { key: utf8('k'), rangeEnd: utf8(''), revision: 0, limit: 1 };
    const stored = await lab.run.ask(1, { type: 'keys', ...range });
    expect(stored?.keys.map(({ version }) => version)).toEqual(versions === 0 ? [] : [versions]);
  });

  it('never enters a log if the database is over its quota', async () => {
    const { lab, run, endings } = await cluster(3, { quotaBackendBytes: 65_536 });
    await run(`for i in 1 2 3 4 5; do printf '%8000s' x | etcdctl put big$i; sleep 0.15; done`, 1);
    await run(`play kill etcd-1 etcd-2; at etcd-3: ${PUT}`, 0.4);
    await run('play restart etcd-1', 3);
    expect(endings().slice(5)).toEqual(['put k v: timed-out (majority-down)', 'put k v: unlogged']);
    expect(lab.fact('write-settled').fact).toMatchObject({ reason: { type: 'over-quota' } });
  });

  it.each<[string, Partial<RunOptions>, string]>([
    ['a Raft rule is disabled', { broken: ['forget-vote-on-restart'] }, 'true'],
    ['a cluster was forced', {}, 'play kill etcd-1; play start etcd-1 --force-new-cluster'],
  ])('is not called lost if %s', async (_, options, line) => {
    const { lab } = await play(
      [
        [`play isolate etcd-3; at etcd-3: ${PUT}`, 0.4, 'put k v: timed-out (cut-off)'],
        [`play kill etcd-3; ${line}`, 5],
      ],
      3,
      options,
    );
    expect(lab.leader).toBeDefined();
  });

  it('is not called lost while a duplicate of its proposal is in flight', async () => {
    const { lab, leader, follower, run, endings } = await cluster(5);
    await run(
      `play partition ${leader},${follower}; play link ${follower} '>' ${leader} --latency 50ms`,
      0.01,
    );
    await run(`at ${follower}: ${PUT} &`, 0.01);
    const { sim } = lab.run;
    const proposals = () =>
      sim.core.agenda
        .entries()
        .flatMap(({ item }) =>
          item.type === 'peer' && item.flight.kind === 'MsgProp' ? item.flight : [],
        );
    const { sent, arrivesAt } = elementAt(proposals(), 0);
    await run(`play message ${sent} --duplicate`, 0);
    await lab.until(() => lab.run.played >= arrivesAt);
    await run(`play message ${sent} --delay 6s`, 4);
    await run('play heal', 1);
    expect([proposals().length, ...endings()]).toEqual([1, 'put k v: timed-out (cut-off)']);
    await run('true', 2);
    expect(endings().at(-1)).toBe('put k v: committed');
  });
});

describe('the reason for a failure', () => {
  const GET = 'etcdctl --command-timeout=300ms get k';
  it.each<readonly [fault: string, seconds: number, request: string, reason: object]>([
    ['play freeze etcd-1', 0, GET, { type: 'frozen', member: 'etcd-1' }],
    ['play kill etcd-3', 0, GET, { type: 'down', member: 'etcd-3', isLeader: true }],
    ['play disk etcd-3 --full', 0, PUT, { type: 'down', member: 'etcd-3', cause: 'full' }],
    [
      `play link etcd-3 '>' etcd-1 --cut`,
      3,
      PUT,
      { type: 'cut-link', from: 'etcd-3', to: 'etcd-1' },
    ],
    [`play link all '<>' all --loss 90%`, 3, PUT, { type: 'lossy-link' }],
    ['play disk etcd-1 etcd-2 --latency 1s', 0, PUT, { type: 'slow-disk', member: 'etcd-1' }],
    [
      `play link all '<>' all --loss 90%; play disk all --latency 1s`,
      4,
      GET,
      { type: 'no-leader' },
    ],
    ['play kill etcd-2; play freeze etcd-3', 0, GET, { type: 'no-quorum', member: 'etcd-1' }],
    [
      `etcdctl version; play isolate etcd-1; play link you '>' etcd-1 --latency 1s`,
      3,
      `${GET} --consistency=s`,
      { type: 'slow-link', from: 'you', to: 'etcd-1' },
    ],
  ])('after %s is that fault', async (fault, seconds, request, reason) => {
    const { lab, run } = await cluster();
    await run(fault, seconds + 0.01);
    await run(`at etcd-1: ${request}`, 0.4);
    expect(lab.fact('request-failed').fact).toMatchObject({ reason });
  });

  it.each([
    ...[
      'member list',
      'endpoint health --cluster',
      'endpoint status --cluster',
      'endpoint hashkv --cluster',
      'defrag --cluster',
    ].map((command) => `etcdctl --command-timeout=300ms ${command}`),
    `curl -m 0.3 127.0.0.1:2379/v3/cluster/member/list -d '{"linearizable":true}'`,
    'curl -m 0.3 127.0.0.1:2379/readyz',
  ])('of %s is the missing quorum', async (line) => {
    const { lab, run } = await cluster();
    await run(`play kill etcd-2 etcd-3; ${line}`, 0.4);
    expect(lab.fact('request-failed').fact).toMatchObject({ reason: { type: 'majority-down' } });
  });

  it('is a fault that was repaired too late', () =>
    play([
      ['play kill etcd-2 etcd-3', 3],
      [`at etcd-1: ${GET}`, 0.25],
      ['play restart all', 0.1, 'get k: timed-out (majority-down)'],
    ]));
});

describe('a request without a timeout', () => {
  it('says once what it waits for, and when it is connected', () =>
    play([
      ['play kill etcd-1', 0.1],
      ['at etcd-1: etcdctl watch k', 5, 'watch k: request-waiting (down)'],
      ['play restart etcd-1', 3, 'watch k: request-resumed (down)'],
    ]));

  it('ends its wait when the command gives up with exit code 0', () =>
    play([
      ['play kill etcd-1', 0.1],
      [
        'etcdctl lease keep-alive 1',
        8,
        'lease keep-alive 1: request-waiting (down)',
        'lease keep-alive 1: timed-out (down)',
      ],
    ]));

  it.each(['lock m', 'elect m a'])('includes %s', async (command) => {
    await play([
      ['play kill etcd-1', 0.1],
      [`etcdctl ${command}`, 1, `${command}: request-waiting (down)`],
    ]);
  });

  it.each([
    ['holds its lock when its member is killed', 'true', 'play kill etcd-1'],
    ['is only slow', `play link all '<>' all --latency 100ms`, 'true'],
  ])('is not said to wait if it %s', async (_, before, after) => {
    const { lab, run, endings } = await cluster();
    await run(`${before}; etcdctl lock m`, 2);
    await lab.type(after, 'other');
    await lab.pass(2 * SECOND);
    expect(endings().filter((each) => !each.endsWith(': ok'))).toEqual([]);
  });

  it('adds no event if it moves on to another member, or if its open stream breaks', () =>
    play([
      ['play kill etcd-1', 0.1],
      ['etcdctl --endpoints=:2379,:2479 watch k', 1],
      ['play kill etcd-2', 1],
      ['play restart all', 3],
    ]));
});

it('calls a health check of a stopped member a timeout, as etcdctl does', async () => {
  const { run, endings } = await cluster();
  await run(
    'play kill etcd-1; at etcd-2: etcdctl endpoint health --cluster --command-timeout=300ms',
    1,
  );
  expect(endings().at(-1)).toBe('endpoint health --cluster: timed-out (down)');
});

it('does not follow a read-only transaction from curl as a write', () => {
  const url = 'http://127.0.0.1:2579/v3/kv/txn';
  const body = '{"success":[{"requestRange":{"key":"YQ=="}}]}';
  return play([
    KILL_FOLLOWERS,
    [`curl -m 0.3 ${url} -d '${body}'`, 1, `${url}: timed-out (majority-down)`],
  ]);
});

it('calls a read stale only if its output would differ', () =>
  play([
    ['etcdctl put a 1', 0.1, 'put a 1: ok'],
    ['play isolate etcd-1; at etcd-3: etcdctl put a 2', 0.1, 'put a 2: ok'],
    ['etcdctl get a --consistency=s --keys-only', 0.1, 'get a --consistency=s --keys-only: ok'],
    [
      'etcdctl get a --consistency=s',
      0.1,
      'get a --consistency=s: ok',
      'get a --consistency=s: read-stale (undefined)',
    ],
  ]));

it('reads the body of a curl request as the member does', () => {
  const [range, txn] = ['range', 'txn'].map((name) => `http://127.0.0.1:2379/v3/kv/${name}`);
  const curl = (url = '', body: string) => `curl -m 0.3 ${url} -d '${body}'`;
  return play([
    ['etcdctl put a 1', 0.1, 'put a 1: ok'],
    ['play isolate etcd-1; at etcd-3: etcdctl put a 2', 0.1, 'put a 2: ok'],
    [
      curl(range, '{"key":"YQ==","serializable":true}'),
      0.1,
      `${range}: ok`,
      `${range}: read-stale (undefined)`,
    ],
    [curl(range, '{"key":"Yg==","serializable":true}'), 0.1, `${range}: ok`],
    // One linearizable read makes the whole transaction need a quorum.
    [
      curl(
        txn,
        '{"success":[{"requestRange":{"key":"YQ==","serializable":true}},{"requestRange":{"key":"YQ=="}}]}',
      ),
      1,
      `${txn}: timed-out (cut-off)`,
    ],
  ]);
});

it.each([
  ['3.6', 'range', '{"key":"YQ","serializable":true,"limit":1e2}'],
  ['3.6', 'txn', '{"success":[{"requestRange":{"key":"YQ","serializable":true}}]}'],
  ['3.5', 'txn', '{'],
  ['3.5', 'range', '{"key":"YQ==","sortOrder":"constructor"}'],
  ['3.5', 'txn', `${'{"success":[{"requestTxn":'.repeat(60)}{}${'}]}'.repeat(60)}`],
] as const)(
  'on %s, blames no quorum for a %s that its member answers alone (%#)',
  async (profile, path, body) => {
    const url = `http://127.0.0.1:2379/v3/kv/${path}`;
    await play(
      [
        [`etcdctl version; play kill etcd-2 etcd-3; play link you '>' etcd-1 --latency 1s`, 0.1],
        [`curl -m 0.3 ${url} -d '${body}'`, 0.5, `${url}: timed-out (slow-link)`],
      ],
      3,
      { profile },
    );
  },
);

it('reports a keep-alive as rejected once its lease is gone, whatever its exit code', async () => {
  const { run, endings } = await cluster();
  const failures = () => endings().filter((each) => !each.endsWith(': ok'));
  await run('etcdctl lease keep-alive 1; etcdctl lease keep-alive --once 2');
  expect(failures()).toEqual([
    `lease keep-alive 1: rejected (${NO_LEASE})`,
    `lease keep-alive --once 2: rejected (${NO_LEASE})`,
  ]);
  await run('L=$(etcdctl lease grant 6 | cut -d" " -f2); etcdctl lease keep-alive --once $L');
  await run('etcdctl lease keep-alive $L &', 3);
  expect(failures()).toHaveLength(2);
  await run('etcdctl lease revoke $L', 3);
  expect(failures().slice(2)).toEqual([expect.stringContaining(`: rejected (${NO_LEASE})`)]);
});
