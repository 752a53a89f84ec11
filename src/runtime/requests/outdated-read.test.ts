import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

/** Changes the keys behind etcd-1's back, and returns what the feed says of a read from it. */
async function verdict(changes: string, flags: string): Promise<string> {
  const lab = new LiveRunFixture(7, { nodes: 3, profile: '3.6' });
  const leader = await lab.untilLeader();
  for (const line of [
    'etcdctl put k1 a; etcdctl put k2 a',
    'play isolate etcd-1',
    ...changes.split('; ').map((change) => `at ${leader}: etcdctl ${change}`),
    `etcdctl get k --prefix --consistency=s ${flags}`,
  ]) {
    await lab.type(line);
    await lab.pass(200_000);
  }
  expect(lab.fact('answered')).toMatchObject({
    member: 'etcd-1',
    fact: { ok: true, revision: 3, label: expect.stringMatching(/^get/) },
  });
  const stale = lab.items.map(({ fact }) => fact).find((fact) => fact.type === 'read-stale');
  return stale === undefined ? 'current' : stale.isCertain ? 'stale' : 'uncertain';
}

it.each([
  ['put k2 b', '--limit=1', 'current'],
  ['put k2 b', '--limit=2', 'stale'],
  ['put k3 a', '--limit=2', 'current'],
  ['put k3 a', '--limit=3', 'stale'],
  ['put k0 a', '--limit=1', 'stale'],
  ['put k1 b', '--order=DESCEND', 'stale'],
  ['put k1 b', '--limit=1 --order=DESCEND', 'uncertain'],
  ['put k0 b', '--limit=1 --sort-by=VALUE', 'uncertain'],
  ['put k2 b', '--max-create-rev=2', 'uncertain'],
  ['put other b', '--max-create-rev=2', 'current'],
  ['del k2; put k3 a', '--count-only -w fields', 'current'],
  ['del k2', '--count-only -w fields', 'stale'],
  ['del k2; put k3 a', '--print-value-only', 'current'],
  ['put k2 b', '--print-value-only', 'stale'],
  ['put other b; compaction 4', '', 'uncertain'],
])('after a missed "%s", a read with "%s" is %s', async (changes, flags, expected) => {
  expect(await verdict(changes, flags)).toBe(expected);
});
