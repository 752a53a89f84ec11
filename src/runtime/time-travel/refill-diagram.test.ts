import { beforeAll, describe, expect, it } from 'vitest';
import { refilledDiagram } from '#runtime/time-travel/refill-diagram.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

/** Plays traffic and a disk fault. A hurried feed gets no update in that time. */
async function play(isHurried: boolean): Promise<LiveRunFixture> {
  const lab = new LiveRunFixture(7);
  await lab.untilLeader();
  await lab.pass(200_000);
  lab.run.feed.isHurried = isHurried;
  for (const line of [
    'play traffic start --rate 1000 --mix put',
    'play disk etcd-1 --latency 3ms',
  ]) {
    await lab.type(line);
    const end = lab.run.played + 230_000;
    while (lab.run.played < end) {
      await lab.run.runNextStep();
      if (!isHurried) lab.run.feed.take();
    }
  }
  return lab;
}

describe('a hurried feed', () => {
  let full: LiveRunFixture;
  let hurried: LiveRunFixture;
  beforeAll(async () => {
    [full, hurried] = [await play(false), await play(true)];
  });

  it('skips routine events, but reports faults', () => {
    expect(hurried.run.feed.seq).toBeLessThan(full.run.feed.seq / 2);
    expect(hurried.run.recentFacts.slice(-2).map(({ fact }) => fact.type)).toEqual([
      'command',
      'disk-changed',
    ]);
  });

  it('records every fsync', () => {
    const query = { from: 0, to: hurried.run.played, heartbeats: false };
    expect(hurried.run.history.history(query).saves).toEqual(full.run.history.history(query).saves);
  });

  it('leaves no message in flight forever, and the trace fills the gaps in the diagram', () => {
    const { history, window, actorNames, played } = hurried.run;
    const query = { from: played - 50_000, to: played, heartbeats: true };
    expect(history.history(query).flights).toEqual([]);
    const expected = full.run.history.history(query);
    expect(expected.flights.length).toBeGreaterThan(100);
    expect(refilledDiagram(history, window, actorNames, query)).toEqual(expected);
  });
});
