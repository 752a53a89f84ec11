/** The timeline must stop showing a member as leader once it no longer leads. */
import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

it("ends the leader's band when all members are killed", async () => {
  const lab = new LiveRunFixture(7);
  const leader = await lab.untilLeader();
  const leading = (): unknown =>
    lab.run.timeline.items.find((item) => item.type === 'term' && item.leader !== undefined);
  expect(leading()).toMatchObject({ leader });
  expect(leading()).not.toHaveProperty('leaderTo');
  await lab.pass(1_000_000);
  const at = lab.run.playhead;
  await lab.type('play kill all');
  await lab.pass(1_000_000);
  expect(leading()).toMatchObject({ leader, leaderTo: at });
});
