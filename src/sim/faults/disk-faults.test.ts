import { describe, expect, it } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { LOG_LINES } from '#etcd/server/contract/log-lines.ts';
import { runScenarioLines, type ScenarioLinesResult } from '#sim/testing/play-lines.ts';

const BOOT = [
  'play new --nodes 3 --seed 8',
  'play until "leader and voters = 3 on all"',
  'play run 2s',
];
const ALL = '--endpoints=127.0.0.1:2379,127.0.0.1:2479,127.0.0.1:2579';
/** With this seed, the leader is etcd-1. */
const LEADER = 'play until "leader = etcd-1"';

const logged = (run: ScenarioLinesResult, line: keyof typeof LOG_LINES): number =>
  run.events.filter((e) => e.type === 'log' && e.line === LOG_LINES[line].id).length;
const crashes = (run: ScenarioLinesResult): readonly string[] =>
  run.events.flatMap((e) => (e.type === 'member-crashed' ? [e.reason] : []));

describe('a full disk', () => {
  it("crashes the member with etcd's error, and it recovers once space is freed", () => {
    const run = runScenarioLines(
      ...BOOT,
      'etcdctl put survives yes',
      'play disk 2 --full',
      'play status',
      'expect fault etcd-2 disk full',
      'etcdctl put a 1',
      'play until "dead etcd-2" --within 2s',
      'expect-exit 0',
      'play restart 2',
      'play run 2s',
      'play until "dead etcd-2" --within 1s',
      'expect-exit 0',
      'play disk 2 --full=false',
      'play restart 2',
      'play until "key \\"a\\" = \\"1\\" on all and faults = 0" --within 20s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    expect(crashes(run)[0]).toMatch(/^write wal\/.*: no space left on device$/);
    expect(logged(run, 'save-failed')).toBeGreaterThan(0);
  });

  it('crashes a single-member cluster too', () => {
    const run = runScenarioLines(
      'play new --nodes 1 --seed 1',
      'play until "leader"',
      'play run 1s',
      'play disk 1 --full',
      'play run 20s',
      '&w etcdctl put a 1',
      'play run 1s',
      'play until "dead 1" --within 1s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
  });
});

describe('a failing fsync', () => {
  it('stops the member before it acknowledges anything, as in etcd', () => {
    const run = runScenarioLines(
      ...BOOT,
      'play disk followers --fail-fsync',
      'etcdctl put a 1 --command-timeout=2s',
      'expect-exit 1',
      'play until "dead etcd-2 and dead etcd-3"',
      'play disk all --fail-fsync=false',
      'play restart all',
      `play until "leader" --within 20s`,
      `etcdctl ${ALL} put b 1`,
      'expect OK',
    );
    expect(run.failure).toBeUndefined();
    expect(crashes(run)).toEqual([
      expect.stringMatching(/^sync wal\/.*: input\/output error$/),
      expect.stringMatching(/^sync wal/),
    ]);
  });
});

describe('a torn write', () => {
  it('keeps the chosen number of bytes on power loss, and the WAL is repaired as in etcd', () => {
    const run = runScenarioLines(
      ...BOOT,
      LEADER,
      'play disk 1 --tear 20',
      'play kill 1 --at walBeforeSync --power-loss',
      '&w etcdctl put torn yes',
      'play until "dead etcd-1" --within 2s',
      'expect-exit 0',
      'play restart 1',
      'play until "leader and applied >= 1 on all and alive etcd-1" --within 20s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    const lines = run.events.flatMap((e) =>
      e.type === 'log' && [82, 83, 84].includes(e.line) ? [e.message] : [],
    );
    expect(lines).toEqual(['repairing', 'repaired', 'repaired WAL']);
    expect(run.sim.core.slots[0]?.disk.tear).toBeUndefined();
  });

  it('is recovered from at any offset', FULL_RUN_ONLY, () => {
    for (let bytes = 0; bytes < 140; bytes += 7) {
      const run = runScenarioLines(
        ...BOOT,
        `play disk 1 --tear ${bytes}`,
        'play kill 1 --at walBeforeSync --power-loss',
        '&w etcdctl put torn yes',
        'play until "dead etcd-1" --within 2s',
        'play restart 1',
        'play until "leader" --within 20s',
        `etcdctl ${ALL} put b 1`,
        'expect OK',
        'play run 1s',
        'play until "key \\"b\\" = \\"1\\" on all" --within 9s',
      );
      expect(run.failure).toBeUndefined();
    }
  });
});

describe('a flipped bit', () => {
  it('fails the checksum at the next start, and the member recovers by remove, wipe and add', () => {
    const run = runScenarioLines(
      ...BOOT,
      'etcdctl put survives yes',
      'etcdctl put more yes',
      'play disk 2 --corrupt',
      'play run 1s',
      'etcdctl put still fine',
      'expect OK',
      'play kill 2',
      'play restart 2',
      'play run 500ms',
      'play until "dead etcd-2" --within 1s',
      'expect-exit 0',
      'play status',
      'expect fault etcd-2 disk corrupt',
      'play run 6s',
      'etcdctl member remove 72ab37cc61e2023b',
      'expect removed',
      'play wipe 2',
      'etcdctl member add etcd-2 --peer-urls=http://127.0.0.1:2480',
      'expect added',
      'play start etcd-2',
      'play until "key \\"survives\\" = \\"yes\\" on all and faults = 0 and alive etcd-2" --within 20s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    expect(crashes(run)).toEqual([expect.stringMatching(/^walpb: crc mismatch/)]);
    expect(logged(run, 'start-failed')).toBe(1);
  });

  it('prevents the member from starting at any random offset', () => {
    for (let seed = 1; seed <= 12; seed++) {
      const run = runScenarioLines(
        `play new --nodes 3 --seed ${seed}`,
        'play until "leader and voters = 3 on all"',
        'play run 1s',
        'etcdctl put a 1',
        'play disk 2 --corrupt',
        'play kill 2',
        'play restart 2',
        'play run 1s',
        'play until "dead etcd-2" --within 1s',
        'expect-exit 0',
      );
      expect(run.failure).toBeUndefined();
      expect(crashes(run)[0]).toMatch(/^walpb: crc mismatch/);
    }
  });
});

describe('a flipped bit in a chosen file', () => {
  const FILLED = [
    'play new --nodes 3 --seed 8 --snapshot-count 10 --catch-up-entries 100',
    'play until "leader and voters = 3 on all"',
    'play run 1s',
    ...Array.from({ length: 12 }, (_, i) => `etcdctl put k${i} v`),
  ];
  const BACK = ['play kill 2', 'play restart 2', 'play run 1s'];

  it('in the latest snapshot makes the member fall back to an older snapshot or its WAL', () => {
    const run = runScenarioLines(
      ...FILLED,
      'play disk 2 --corrupt --file snap',
      'play until "faults = 0" --within 1ms',
      'expect-exit 0',
      ...BACK,
      'play until "key \\"k11\\" = \\"v\\" on all and alive etcd-2" --within 20s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    expect(logged(run, 'broken-snapshot')).toBe(1);
    expect(crashes(run)).toEqual([]);
  });

  it('can target a file by name', () => {
    const run = runScenarioLines(
      ...FILLED,
      'play disk 2 --corrupt=30 --file wal/0000000000000000-0000000000000000.wal',
      ...BACK,
      'play until "dead etcd-2" --within 1s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
  });

  it.each([
    ['play disk 2 --full --file snap', '--file requires --corrupt'],
    [
      'play disk 2 --corrupt --file ../etc',
      '--file: the value must be wal, snap or a file such as',
    ],
  ])('rejects %s', (line, why) => {
    expect(
      runScenarioLines(...BOOT, line, `expect ${why}`, 'expect-exit 2').failure,
    ).toBeUndefined();
  });
});

describe('a slow disk', () => {
  it("on the leader delays heartbeats, triggers an election and logs etcd's warning", () => {
    const run = runScenarioLines(
      ...BOOT,
      'play disk leader --latency 4s',
      '&w etcdctl put a 1',
      'play until "lead-changes >= 2 on all" --within 20s',
      'expect-exit 0',
      'play run 3s',
      'play heal --all',
      'play until "faults = 0"',
    );
    expect(run.failure).toBeUndefined();
    expect(logged(run, 'slow-fdatasync')).toBeGreaterThan(0);
  });

  it('delays heartbeats without an election when only moderately slow', () => {
    const run = runScenarioLines(
      ...BOOT,
      'play disk leader --latency 450ms',
      'etcdctl put a 1',
      'play run 2s',
      'play until "lead-changes = 1 on all" --within 1s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    expect(logged(run, 'heartbeat-late')).toBeGreaterThan(0);
    expect(logged(run, 'slow-fdatasync')).toBe(0);
  });

  it('slows down responses without an election when only the backend is slow', () => {
    const run = runScenarioLines(
      ...BOOT,
      'play disk all --backend-latency 1500ms',
      'etcdctl put a 1',
      'play run 1s',
      'etcdctl put b 1',
      'etcdctl get b',
      'play run 4s',
      'play until "lead-changes = 1 on all" --within 1s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
    expect(logged(run, 'slow-apply')).toBeGreaterThan(0);
  });

  it('with spiky latency is deterministic', () => {
    const lines = [
      ...BOOT,
      'play disk all --latency spiky:1ms..2s',
      ...Array.from({ length: 60 }, (_, i) => `etcdctl ${ALL} put k${i} v --command-timeout=20s`),
    ];
    const run = runScenarioLines(...lines);
    expect(run.failure).toBeUndefined();
    const begun = new Map<string, number>();
    const took: number[] = [];
    for (const e of run.events) {
      if (e.type === 'save-submitted' && e.sync)
        begun.set(`${Math.floor(e.id / 2 ** 40)}/${e.op}`, e.at);
      if (e.type === 'disk-completed' && e.at > 2_600_000) took.push(e.at);
    }
    expect(took.length).toBeGreaterThan(100);
    expect(runScenarioLines(...lines).hash).toBe(run.hash);
  });
});
