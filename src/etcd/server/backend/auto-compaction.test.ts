import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { utf8 } from '#base/bytes.ts';
import { decodePlain } from '#base/serializable.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { ServerSettings } from '#etcd/server/contract/settings.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const SECOND = 1000 * MS;
const MINUTE = 60 * SECOND;

const boot = (nodes: number, autoCompaction: ServerSettings['autoCompaction']): TestCluster =>
  new TestCluster({ nodes, config: { settings: { autoCompaction } } }).boot();
const put = (c: TestCluster, times: number, i = c.leader): void => {
  for (let n = 0; n < times; n++) c.call(i, KVService.Put, { key: utf8('k') });
};
const compacted = (c: TestCluster): readonly number[] =>
  c.slots.map((_, i) => c.status(i).compactRevision);
const lines = (c: TestCluster, message: string) =>
  c.trace
    .flatMap((block) => decodeTrace(block))
    .flatMap((event) =>
      event.type === 'log' && event.message === message ? [decodePlain(event.fields)] : [],
    );

describe('auto-compaction by revision', () => {
  it(
    'runs on the leader every five minutes and retains the configured revisions on all members',
    FULL_RUN_ONLY,
    () => {
      const c = boot(3, { mode: 'revision', retentionRevisions: 10 });
      put(c, 30);
      c.run(4 * MINUTE);
      expect(compacted(c)).toEqual([-1, -1, -1]);
      c.run(70 * SECOND);
      expect(compacted(c)).toEqual([21, 21, 21]);
      expect(lines(c, 'starting auto revision compaction')).toEqual([
        { revision: 21, 'revision-compaction-retention': 10 },
      ]);
      expect(lines(c, 'completed auto revision compaction')).toHaveLength(1);
      c.run(10 * MINUTE);
      expect(lines(c, 'starting auto revision compaction')).toHaveLength(1);
    },
  );

  it('does nothing while there are fewer revisions than the retention', () => {
    const c = boot(1, { mode: 'revision', retentionRevisions: 1000 });
    put(c, 5);
    c.run(11 * MINUTE);
    expect(compacted(c)).toEqual([-1]);
  });
});

describe('auto-compaction by period', () => {
  it('first compacts after one full period, then once per period', () => {
    const c = boot(1, { mode: 'periodic', retentionMicros: 10 * MINUTE });
    put(c, 20);
    c.run(9 * MINUTE);
    expect(compacted(c)).toEqual([-1]);
    put(c, 20);
    c.run(2 * MINUTE);
    // The revision when the member started, ten minutes ago.
    expect(compacted(c)).toEqual([1]);
    c.swap(0);
    c.run(10 * MINUTE);
    const [kept = 0] = compacted(c);
    expect([kept >= 21, kept <= 41]).toEqual([true, true]);
    expect(lines(c, 'starting auto periodic compaction')[0]).toEqual({
      revision: 1,
      'compact-period': '10m0s',
    });
  });

  it('continues on a new leader, which has also been sampling revisions', () => {
    const c = boot(3, { mode: 'periodic', retentionMicros: 5 * MINUTE });
    put(c, 10);
    c.run(4 * MINUTE);
    const old = c.leader;
    c.kill(old);
    c.until(() => c.leader >= 0 && c.leader !== old);
    put(c, 10);
    c.run(8 * MINUTE);
    expect(c.status(c.leader).compactRevision).toBeGreaterThanOrEqual(11);
  });
});

it('auto-compaction is off by default', () => {
  const c = new TestCluster({ nodes: 1 }).boot();
  put(c, 10);
  c.run(11 * MINUTE);
  expect(compacted(c)).toEqual([-1]);
});
