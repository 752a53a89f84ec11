/** The timeline must stop showing a member as leader once it no longer leads. */
import { expect, it } from 'vitest';
import { TimelineBuilder } from '#runtime/feed/timeline.ts';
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

it("keeps a leader's band, however many terms a lone candidate starts", () => {
  const builder = new TimelineBuilder();
  const base = { seq: 0, id: 0, cause: 0, at: 0, member: 'etcd-1', term: 1 };
  builder.add({ ...base, fact: { type: 'became-leader', votes: 2, voters: 3 } });
  for (let term = 2; term < 300; term++)
    builder.add({ ...base, at: term, member: 'etcd-3', term, fact: { type: 'became-candidate' } });
  expect([...builder.leaders]).toEqual([['etcd-1', 1]]);
  expect(builder.save().bands).toHaveLength(200);
});
