import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { wasRemoved } from '#runtime/explain/testing/failure-claims.ts';
import { snapshotOf } from '#runtime/explain/testing/witness.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;

/** Applies a fault to a follower, and collects the members that are called removed at any step. */
async function withFaultyFollower(fault: string) {
  const lab = new LiveRunFixture(7);
  const leader = await lab.untilLeader();
  await lab.pass(SECOND);
  const follower = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  const removed = new Set<string>();
  lab.onStep = (run) => {
    const still = snapshotOf(run.played, run.sim.core);
    for (const slot of still.slots) if (wasRemoved(slot, still)) removed.add(slot.name);
  };
  const type = async (line: string): Promise<void> => {
    await lab.type(line);
    await lab.pass(2 * SECOND);
  };
  await lab.pass(6 * SECOND);
  await type(`play ${fault} ${follower}`);
  const etcdctl = `etcdctl --endpoints=${lab.slot(leader).config.clientUrls[0]}`;
  return { lab, follower, removed, type, etcdctl };
}

it('does not call a new learner removed because a frozen follower has not heard of it', async () => {
  const { lab, removed, type, etcdctl } = await withFaultyFollower('freeze');
  await type(`${etcdctl} member add etcd-4 --learner --peer-urls=http://127.0.0.1:2680`);
  await type('play start etcd-4');
  expect(lab.slot('etcd-4').status?.learner).toBe(true);
  expect([...removed]).toEqual([]);
});

it('calls a member removed once the others apply its removal, although it is down', async () => {
  const { lab, follower, removed, type, etcdctl } = await withFaultyFollower('kill');
  expect([...removed]).toEqual([]);
  const { id } = assertDefined(lab.slot(follower).status, 'the status of the follower');
  await type(`${etcdctl} member remove ${id.toString(16)}`);
  expect([...removed]).toEqual([follower]);
});
