/** Endings that the cases generated from the fault menus (`tools/claims`) do not reach. */

import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;

async function cluster(nodes = 3) {
  const lab = new LiveRunFixture(7, { nodes });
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
    endings: () =>
      lab.items.flatMap(({ fact }) => {
        if (fact.type === 'write-settled') return `${fact.label}: ${fact.fate}`;
        if (fact.type === 'answered' && fact.ok && fact.client === 'you')
          return `${fact.label}: ok`;
        if (fact.type !== 'request-failed') return [];
        const { label, kind, reason } = fact;
        return `${label}: ${kind} (${reason?.type === 'error' ? reason.text : reason?.type})`;
      }),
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
  expect(endings()).toEqual(['put a 1: timed-out (no-quorum)', 'put b 1: timed-out (no-quorum)']);
  await run('play heal', 3);
  expect(endings().slice(2)).toEqual(['put a 1: lost', 'put b 1: lost']);
});

it('does not present a response to a client that has given up as a success', async () => {
  const { leader, etcdctl, run, endings } = await cluster();
  await run(`etcdctl version; play link you '>' ${leader} --latency 500ms`);
  await run(`${etcdctl(leader)} --command-timeout=502ms put a 1`, 2);
  expect(endings()).toEqual(['put a 1: timed-out (undefined)', 'put a 1: committed']);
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
