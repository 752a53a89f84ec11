import { describe, expect, it } from 'vitest';

import { FeedBuilder } from '#runtime/feed/feed.ts';
import { actorNamesOf } from '#runtime/frame/build.ts';
import { memberFaults } from '#runtime/frame/fault-view.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { englishFact } from '#i18n/en/cluster/facts.ts';

const RUN = runScenarioLines(
  'play new --nodes 3 --seed 8',
  'play until "leader = etcd-1"',
  'play disk 2 --latency spiky:2ms..80ms --full --tear 4 --corrupt',
  'play clock 3 --rate 1.5 --jump 1s',
  'play kill 1 --at defragBeforeCopy --power-loss',
);

describe('fault views', () => {
  it("list each member's active faults and are undefined for healthy members", () => {
    const { slots, options } = RUN.sim.core;
    const views = slots.map((slot) => memberFaults(slot, options));
    expect(views[0]).toMatchObject({
      armed: { point: 'defragBeforeCopy', powerLoss: true },
      full: false,
      clock: undefined,
    });
    expect(views[1]).toMatchObject({
      walLatency: { minMicros: 2000, maxMicros: 80_000, spiky: true },
      full: true,
      failFsync: false,
      tear: 4,
      corrupt: true,
    });
    expect(views[2]).toMatchObject({
      clock: { rate: 1.5, offsetMicros: 1_000_000 },
      walLatency: undefined,
    });
    const sound = runScenarioLines('play new --nodes 1', 'play run 1s').sim.core;
    expect(sound.slots.map((slot) => memberFaults(slot, sound.options))).toEqual([undefined]);
  });

  it('describe faults as sentences in the feed', () => {
    const feed = new FeedBuilder(actorNamesOf(() => RUN.sim));
    for (const block of RUN.blocks) feed.add(block);
    const faultItems = feed
      .take()
      .flatMap((item) =>
        ['disk-changed', 'clock-changed', 'crash-armed'].includes(item.fact.type)
          ? [englishFact(item)]
          : [],
      );
    expect(faultItems.map(({ actor, text }) => `${actor} ${text}`)).toEqual([
      'etcd-2’s disk takes 2 ms–80 ms to fsync the WAL, usually at the low end; is full; will keep 4 bytes of an unsynced write on power loss; has a flipped bit, which goes unnoticed until a restart',
      'etcd-3’s clock runs at 1.5× speed; jumps ahead by 1 s',
      'etcd-1 will be killed at defragBeforeCopy, and lose power',
    ]);
  });
});
