/** The tape says who leads only as long as that is so. */
import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

it('says of a leader that was killed, with all others, that it led', async () => {
  const lab = new LiveRunFixture(7);
  const leader = await lab.untilLeader();
  const leading = (): unknown =>
    lab.run.tape.items.find((item) => item.type === 'term' && item.leader !== undefined);
  expect(leading()).toMatchObject({ leader });
  expect(leading()).not.toHaveProperty('leaderTo');
  await lab.pass(1_000_000);
  const at = lab.run.playhead;
  await lab.type('play kill all');
  await lab.pass(1_000_000);
  expect(leading()).toMatchObject({ leader, leaderTo: at });
});
