import { expect, it } from 'vitest';
import { KVService } from '#etcd/api/rpc.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';
import { utf8 } from '#base/bytes.ts';
import { decodeTrace } from '#etcd/trace/event.ts';

it.each([
  ['3.5', false],
  ['3.6', true],
] as const)(
  'whether a lagging %s member needs a snapshot before any snapshot file exists: %s',
  (profile, needsOne) => {
    const c = new TestCluster({ nodes: 3, config: { profile, snapshotCatchUpEntries: 10 } }).boot();
    const { leader } = c;
    const follower = (leader + 1) % 3;
    c.kill(follower);
    for (let n = 0; n < 120; n++) c.call(leader, KVService.Put, { key: utf8('k') });
    c.swap(leader);
    c.start(follower);
    c.run(2000 * MS);
    const kinds = new Set(c.trace.flatMap((block) => decodeTrace(block)).map(({ type }) => type));
    expect([kinds.has('snapshot-taken'), kinds.has('snapshot-applied')]).toEqual([false, needsOne]);
    expect(c.call(follower, KVService.Range, { key: utf8('k') }).response?.kvs[0]?.version).toBe(
      120n,
    );
  },
);
