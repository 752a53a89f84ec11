/** Sends writes amid random faults, and compares their results with the logs and the store. */

import { expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SEEDS = Number(process.env['WRITE_SEEDS'] ?? sampleSize(10));
const WRITES = 12;
const FAULTS = [
  'kill A',
  'kill A --power-loss',
  'kill A --at raftBeforeSave',
  'kill A --at playAfterApply',
  'restart A',
  'restart all',
  'freeze A',
  'freeze leader',
  'freeze leader',
  'thaw all',
  'thaw all',
  'isolate A',
  'heal',
  'timeout A',
  "link A '>' B --cut",
  "link A '>' B --latency 700ms",
  "link you '>' A --latency 400ms",
  "link you '<>' A --cut",
  "link all '<>' all --loss 30%",
  'disk A --latency 300ms',
];

async function playWrites(seed: number) {
  const random = createPrng(seed, 'writes');
  const pick = <T>(items: readonly T[]): T => elementAt(items, random.nextBelow(items.length));
  const lab = new LiveRunFixture(seed, {
    nodes: pick([3, 3, 5]),
    storage: pick(['sync', 'async']),
  });
  const { run } = lab;
  const logged = new Set<string>();
  const ends = new Map<number, string>();
  const pass = async (millis: number) => {
    const end = run.playhead + millis * 1000;
    while ((run.sim.nextStepAt() ?? Infinity) <= end && (await run.runNextStep()))
      for (const actor of run.actors) {
        const { lastIndex = 0, lastTerm } = run.sim.core.slots[actor - 1]?.status ?? {};
        if (ends.get(actor) === `${lastIndex} ${lastTerm}`) continue;
        ends.set(actor, `${lastIndex} ${lastTerm}`);
        const log = await run.ask(actor, { type: 'log', from: 1, to: lastIndex });
        for (const { label } of log?.cells ?? []) logged.add(label.replace('=v', ''));
      }
    run.playhead = end;
    lab.items.push(...run.feed.take());
  };
  await lab.untilLeader();
  await lab.type('etcdctl version');
  await pass(300);
  const names = run.sim.core.slots.map(({ name }) => name);
  const member = () => pick([...names, lab.leader ?? 'etcd-1']);
  for (let at = 0; at < WRITES; at++) {
    await lab.type(`play ${pick(FAULTS).replace('A', member()).replace('B', member())}`);
    await pass(pick([1, 10, 300, 1500]));
    const timeout = pick(['3ms', '200ms', '1s']);
    await lab.type(`at ${member()}: etcdctl --command-timeout=${timeout} put k${at} v &`);
    await pass(pick([1, 3, 50, 600]));
  }
  // A crash point can still be armed after the first repair.
  for (const millis of [4000, 3000, 3000]) {
    await lab.type('play heal --all; play restart all; etcdctl put repaired v &');
    await pass(millis);
  }
  const range = { key: utf8('k'), rangeEnd: utf8('l'), revision: 0, limit: WRITES };
  const stored = await run.ask(lab.slot(lab.leader ?? '').actor, { type: 'keys', ...range });
  return { items: lab.items, logged, stored: stored?.keys.map(({ key }) => fromUtf8(key)) };
}

it.each(Array.from({ length: SEEDS }, (_, at) => at + 1))(
  'gives every failed write its true result, with seed %i',
  async (seed) => {
    const { items, logged, stored } = await playWrites(seed);
    const facts = items.map(({ fact }) => fact);
    const failed = facts.flatMap((fact) =>
      fact.type === 'request-failed' && fact.reason?.type !== 'error' ? fact.label : [],
    );
    for (const label of failed.filter((each) => each.startsWith('put k'))) {
      const key = elementAt(label.split(' '), 1);
      const truth = stored?.includes(key) ? 'committed' : logged.has(key) ? 'lost' : 'unlogged';
      const results = facts.flatMap((fact) =>
        fact.type === 'write-settled' && fact.label === label ? fact.result.type : [],
      );
      expect(results, label).toEqual([truth]);
    }
    expect(stored).toBeDefined();
    expect(failed).not.toEqual([]);
  },
);
