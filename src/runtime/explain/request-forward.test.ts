/** Compares the lifecycle of forwarded puts with the entries that the members applied. */

import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { isTrace } from '#runtime/explain/event-index.ts';
import { requestLifecycleOf, requestsOf } from '#runtime/explain/request-lifecycle.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { RunOptions } from '#sim/run/options.ts';

const SECOND = 1_000_000;
const PUTS = 8;
const SLOW_DISK = 'play disk etcd-1 --latency 200ms';

/** Returns each put's lifecycle, and the index at which it was really applied. */
function entriesOf({ inquiry: context }: LiveRunFixture) {
  const applied = context.index
    .between(0, context.end)
    .flatMap((known) => (isTrace(known, ['applied']) ? known.trace : []));
  return requestsOf(context)
    .filter(({ label }) => label.startsWith('put k'))
    .map(({ id, label }) => {
      const truth = applied.find(({ key }) => label === `put ${fromUtf8(key)} v`);
      const lifecycle = assertDefined(requestLifecycleOf(context, id), label);
      return { ...lifecycle, applied: assertDefined(truth, label).index };
    });
}

it.each<[name: string, before: string, after: string, options: Partial<RunOptions>]>([
  ['has a slow disk', SLOW_DISK, 'true', {}],
  ['has a slow disk and async storage', SLOW_DISK, 'true', { storage: 'async' }],
  ['does not wait for its disk', SLOW_DISK, 'true', { broken: ['ack-before-flush'] }],
  ['has no leader yet', 'play kill etcd-3 etcd-2', 'play restart etcd-2; play timeout etcd-2', {}],
  ['is frozen', 'play freeze etcd-1', 'play thaw etcd-1', {}],
])('follows puts through a follower that %s', async (_, before, after, options) => {
  for (const seed of [1, 2, 3]) {
    const lab = new LiveRunFixture(7, options);
    expect(await lab.untilLeader()).toBe('etcd-3');
    await lab.type(`sleep 1; ${before}`);
    await lab.pass(3.5 * SECOND);
    const random = createPrng(seed, 'puts');
    for (let at = 0; at < PUTS; at++) {
      await lab.type(`at etcd-1: etcdctl put k${at} v &`);
      await lab.pass(random.nextBelow(3) * random.nextBelow(100_000));
    }
    await lab.type(after);
    await lab.pass(4 * SECOND);

    const puts = entriesOf(lab);
    expect(puts).toHaveLength(PUTS);
    for (const { label, entry, applied, stages } of puts) {
      expect(entry, `${label} with seed ${seed}`).toBe(applied);
      expect(stages.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['forward', 'commit']));
    }
  }
});

it('finds the entries of puts that thawed members handle at the same instant', async () => {
  const lab = new LiveRunFixture(7);
  await lab.untilLeader();
  await lab.type(`sleep 1; ${SLOW_DISK}; at etcd-3: etcdctl put busy v; play freeze etcd-1 etcd-3`);
  await lab.pass(1.05 * SECOND);
  for (const [at, member] of ['etcd-1', 'etcd-3', 'etcd-1', 'etcd-3'].entries()) {
    await lab.type(`at ${member}: etcdctl put k${at} v &`);
    await lab.pass(10_000);
  }
  await lab.type('play thaw etcd-3 etcd-1');
  await lab.pass(2 * SECOND);
  const puts = entriesOf(lab);
  expect(puts.map(({ entry }) => entry)).toEqual(puts.map(({ applied }) => applied));
  expect(puts).toHaveLength(4);
});
