/** Who has to be started again for a majority to meet: as many as that takes, and only who can help. */
import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { isQuorumPossible, rescueOf } from '#runtime/frame/possible-quorum.ts';
import { headlineIn } from '#runtime/explain/testing/page-claims.ts';
import type { Headline } from '#protocol/frame.ts';

it('names as many members as it takes, on one side of the network, with disks of their own', async () => {
  const lab = new LiveRunFixture(7, { nodes: 5 });
  await lab.untilLeader();
  await lab.pass(500_000);
  const after = async (line: string): Promise<readonly string[]> => {
    await lab.type(line);
    await lab.pass(1000);
    expect(isQuorumPossible(lab.run.sim)).toBe(false);
    return rescueOf(lab.run.sim);
  };
  expect(await after('play kill etcd-1 etcd-2 etcd-3 etcd-4')).toEqual(['etcd-1', 'etcd-2']);
  expect(await after('play wipe etcd-1')).toEqual(['etcd-2', 'etcd-3']);
  expect(await after('play partition etcd-5,etcd-2 / etcd-1,etcd-3,etcd-4')).toEqual([]);
});

/** The headline of a cluster of three, some seconds after these lines. */
async function headlineAfter(...lines: readonly string[]): Promise<Headline> {
  const lab = new LiveRunFixture(7);
  await lab.untilLeader();
  await lab.pass(500_000);
  for (const line of lines) {
    await lab.type(line);
    await lab.pass(1000);
  }
  await lab.pass(3_000_000);
  return headlineIn(lab.run);
}

const noQuorum = (more: object): unknown => ({
  type: 'no-leader',
  electing: expect.any(Array) as unknown,
  quorumPossible: false,
  rescue: [],
  ...more,
});
const HEAL = { remedy: { type: 'heal' } };

it('counts nobody behind a link that is cut, be it one way', async () => {
  expect(
    await headlineAfter('play kill etcd-1 etcd-2', 'play link etcd-1 \\> etcd-3 --cut'),
  ).toEqual(noQuorum({ rescue: ['etcd-2'] }));
  expect(
    await headlineAfter(
      'play kill etcd-1',
      'play wipe etcd-1',
      'play link etcd-2 \\> etcd-3 --cut',
    ),
  ).toEqual(noQuorum(HEAL));
});

it('advises to thaw only who would be heard, and to heal only where a cut is in the way', async () => {
  const thaw = { remedy: { type: 'thaw', member: 'etcd-2' } };
  expect(await headlineAfter('play freeze etcd-1 etcd-2', 'play isolate etcd-1')).toEqual(
    noQuorum(thaw),
  );
  expect(
    await headlineAfter('play freeze etcd-1 etcd-2', 'play partition etcd-1 / etcd-2 / etcd-3'),
  ).toEqual(noQuorum(HEAL));
});

it('advises nothing where too many disks are gone', async () => {
  const lost = ['play kill etcd-1 etcd-2', 'play wipe etcd-1 etcd-2'];
  expect(await headlineAfter(...lost, 'play isolate etcd-3')).toEqual(noQuorum({}));
  expect(await headlineAfter(...lost, 'play freeze etcd-3')).toEqual(noQuorum({}));
});

it('does not wait for a first election that a cut rules out', async () => {
  const lab = new LiveRunFixture(7);
  await lab.pass(1000);
  expect(headlineIn(lab.run)).toEqual({ type: 'booting' });
  await lab.type('play partition etcd-1 / etcd-2 / etcd-3');
  await lab.pass(1000);
  expect(headlineIn(lab.run)).toEqual(noQuorum(HEAL));
});
