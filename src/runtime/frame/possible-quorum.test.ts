/**
 * The suggested restarts must be the minimum needed for quorum and include only members that can
 * help.
 */
import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { isQuorumPossible, membersToRestart } from '#runtime/frame/possible-quorum.ts';
import { headlineIn } from '#runtime/explain/testing/page-claims.ts';
import type { Headline } from '#protocol/frame.ts';

it('suggests restarting the fewest reachable members that still have their data', async () => {
  const lab = new LiveRunFixture(7, { nodes: 5 });
  await lab.untilLeader();
  await lab.pass(500_000);
  const after = async (line: string): Promise<readonly string[]> => {
    await lab.type(line);
    await lab.pass(1000);
    expect(isQuorumPossible(lab.run.sim)).toBe(false);
    return membersToRestart(lab.run.sim);
  };
  expect(await after('play kill etcd-1 etcd-2 etcd-3 etcd-4')).toEqual(['etcd-1', 'etcd-2']);
  expect(await after('play wipe etcd-1')).toEqual(['etcd-2', 'etcd-3']);
  expect(await after('play partition etcd-5,etcd-2 / etcd-1,etcd-3,etcd-4')).toEqual([]);
});

/** Runs these commands on a three-member cluster and returns the headline a few seconds later. */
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

it('excludes members behind a cut link, even a one-way cut', async () => {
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

it('suggests thawing only reachable members, and healing only when a cut blocks quorum', async () => {
  const thaw = { remedy: { type: 'thaw', member: 'etcd-2' } };
  expect(await headlineAfter('play freeze etcd-1 etcd-2', 'play isolate etcd-1')).toEqual(
    noQuorum(thaw),
  );
  expect(
    await headlineAfter('play freeze etcd-1 etcd-2', 'play partition etcd-1 / etcd-2 / etcd-3'),
  ).toEqual(noQuorum(HEAL));
});

it('suggests nothing when too many disks are wiped', async () => {
  const lost = ['play kill etcd-1 etcd-2', 'play wipe etcd-1 etcd-2'];
  expect(await headlineAfter(...lost, 'play isolate etcd-3')).toEqual(noQuorum({}));
  expect(await headlineAfter(...lost, 'play freeze etcd-3')).toEqual(noQuorum({}));
});

it('stops reporting booting when a partition prevents the first election', async () => {
  const lab = new LiveRunFixture(7);
  await lab.pass(1000);
  expect(headlineIn(lab.run)).toEqual({ type: 'booting' });
  await lab.type('play partition etcd-1 / etcd-2 / etcd-3');
  await lab.pass(1000);
  expect(headlineIn(lab.run)).toEqual(noQuorum(HEAL));
});
