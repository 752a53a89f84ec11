/** The narration of requests that move to another endpoint. */

import { expect, it } from 'vitest';
import { englishFact } from '#i18n/en/cluster/facts.ts';
import { isRequestRecord } from '#protocol/request-record.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;
const BOTH = 'etcdctl --endpoints=:2379,:2479';

async function cluster() {
  const lab = new LiveRunFixture(7, { failover: true });
  expect(await lab.untilLeader()).toBe('etcd-3');
  return {
    lab,
    run: async (line: string, seconds: number, terminal?: string) => {
      await lab.type(line, terminal);
      await lab.pass(seconds * SECOND);
    },
    /** Returns the feed's sentences about a request, except for those about its log entry. */
    story: (label: string) =>
      lab.items
        .filter(({ fact }) => 'label' in fact && fact.label === label)
        .map((item) => `${item.member}: ${englishFact(item).text}`)
        .filter((text) => !text.includes(' entry ')),
  };
}

it('names only the member that answered if the first one is frozen', async () => {
  const { run, story } = await cluster();
  await run(`play freeze etcd-1; ${BOTH} put a 1`, 1);
  expect(story('put a 1')).toEqual([
    'etcd-2: sent put a 1 to etcd-2',
    'etcd-2: is not the leader, so it forwarded put a 1 to etcd-3',
    'etcd-2: responded to you: put a 1 succeeded, revision 2',
  ]);
});

it('follows the attempt on the voter if a write times out after a learner rejected it', async () => {
  const { lab, run } = await cluster();
  await run('sleep 6; etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680 --learner', 7);
  await run('play start etcd-4', 1);
  await run(
    'play disk all --latency 300ms; etcdctl --endpoints=:2679,:2479 --command-timeout=100ms put a 1',
    2,
  );
  expect(lab.items.filter(({ fact }) => isRequestRecord(fact))).toMatchObject([
    { member: 'etcd-2', fact: { type: 'request-failed', kind: 'timed-out' } },
    { member: 'etcd-2', fact: { type: 'write-settled', result: { type: 'committed' } } },
  ]);
});

it('moves a typed watch, also in a replay, but not the watch of the Client panel', async () => {
  const { lab, run } = await cluster();
  await run(`${BOTH} watch a --prefix -w json`, 0.1, 'request-1');
  await run(`${BOTH} watch a`, 1, 'second');
  await run('play freeze etcd-1', 16);
  const { sim } = lab.run;
  const calls = [...sim.core.clients.values()].flatMap((client) => [...client.calls.values()]);
  expect(calls.map(({ process, member }) => [process.split('/')[0], member])).toEqual([
    ['request-1', 1],
    ['second', 2],
  ]);
  expect((await lab.recall(sim.now, 14 * SECOND))?.sim.traceHash()).toEqual(sim.traceHash());
});
