import { expect, it } from 'vitest';
import { eventId, term } from '#base/brand.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const STALL_MICROS = 500_000;

it('shows a disk stall while the feed skips routine events', FULL_RUN_ONLY, async () => {
  const lab = new LiveRunFixture(7);
  const { run } = lab;
  const slow = (await lab.untilLeader()) === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  const play = async (micros: number): Promise<void> => {
    for (const end = run.played + micros; run.played < end;) await run.runNextStep();
  };
  await lab.pass(200_000);
  run.feed.isHurried = true;
  await lab.type('play traffic start --rate 1000 --mix put');
  await play(400_000);
  await lab.type(`play disk ${slow} --latency ${STALL_MICROS}us`);
  const at = run.played + STALL_MICROS / 2;
  const stalls = (): readonly (number | undefined)[] =>
    run.history
      .history({ from: at, to: at, heartbeats: false })
      .saves.filter(({ lane }) => lane === slow)
      .map(({ from, to }) => to && to - from);
  await play(STALL_MICROS * 0.9);
  expect(stalls()).toEqual([undefined]);
  await play(STALL_MICROS * 0.3);
  expect(stalls()).toEqual([expect.closeTo(STALL_MICROS, -4)]);
});

it('keeps finished and unfinished stalls after thousands of newer writes', () => {
  const { history } = new LiveRunFixture(7).run;
  history.saveStarted(1, 1, 0);
  history.saveStarted(2, 1, 0);
  history.saveEnded(2, 1, STALL_MICROS);
  for (let op = 1; op < 4000; op++) {
    history.saveStarted(3, op, STALL_MICROS + op);
    history.saveEnded(3, op, STALL_MICROS + op + 1);
  }
  expect(history.history({ from: 0, to: STALL_MICROS + 10, heartbeats: false }).saves).toEqual([
    { lane: 'etcd-1', from: 0, to: undefined },
    { lane: 'etcd-2', from: 0, to: STALL_MICROS },
  ]);
});

it("keeps a leader's role after thousands of newer changes in another lane", () => {
  const { history } = new LiveRunFixture(7).run;
  history.addRaft(eventId(1, 1), 1, { type: 'became-leader', term: term(2) });
  for (let at = 2; at < 4000; at++)
    history.addRaft(eventId(2, at), at, { type: 'became-pre-candidate', term: term(2) });
  const { since, roles } = history.history({ from: 0, to: 4000, heartbeats: false });
  expect(since).toBeGreaterThan(1);
  expect(roles).toContainEqual({ lane: 'etcd-1', at: since, role: 'leader', term: 2 });
});
