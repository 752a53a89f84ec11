import { describe, expect, it } from 'vitest';

import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { membersToTrim } from '#sim/hosts/log-limit.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';

const VALUE_BYTES = 4096;
const QUIET = { programs: PROGRAMS, print: () => undefined, output: () => undefined };

describe('a cluster that overwrites one key', () => {
  it('retains a bounded log and no commands, and recovers its data after a power loss', () => {
    const host = createEtcdHost();
    const puts = Array.from(
      { length: 48 },
      (_, i) => `etcdctl put a $v; etcdctl compact ${i + 2} --physical\nexpect compacted`,
    );
    const restart = [
      'play kill all --power-loss',
      'play restart all',
      'play until leader',
      'etcdctl get a --keys-only -w json',
    ];
    const text = [
      'play new --nodes 1 --catch-up-entries 2',
      'play until leader',
      `v=$(head -c ${VALUE_BYTES} /dev/zero | tr '\\0' x)`,
      ...puts,
      ...restart,
    ];
    let diskBytes = 0;
    const { sim, failure } = playScenarioSync(
      {
        ...QUIET,
        text: [...text, 'expect "mod_revision":49'].join('\n'),
        endless: { recordedBytesMax: 0 },
      },
      host,
      {
        over: (_, played) => {
          const disk = host.disk(1);
          diskBytes = Math.max(
            diskBytes,
            disk.list().reduce((sum, name) => sum + (disk.size(name) ?? 0), 0),
          );
          const nodes = membersToTrim(played, host, 16 * VALUE_BYTES);
          if (nodes.length > 0) played.submit({ type: 'trim', nodes });
        },
      },
    );
    expect(failure).toBeUndefined();
    expect(diskBytes).toBeGreaterThan(16 * VALUE_BYTES);
    expect(diskBytes).toBeLessThan(24 * VALUE_BYTES);
    expect(host.machine(1)?.save().length).toBeLessThan(24 * VALUE_BYTES);
    expect([sim.isRecorded, sim.commandCount]).toEqual([false, 0]);
  });
});

describe('play trim', () => {
  const lines = [
    'play new --catch-up-entries 1',
    'play until leader',
    'play kill 3',
    'play until leader',
    ...['1', '2', '3'].flatMap((value) => [
      `etcdctl put a ${value}`,
      'expect OK',
      'play trim all',
      'play trim all',
    ]),
    'play kill 1 2 --power-loss',
    'play restart all',
    'play run 5s',
    'etcdctl --endpoints=127.0.0.1:2579 get a --consistency=s --print-value-only',
    'expect 3',
  ];

  it('lets members restart, and a lagging one catch up from a snapshot', () => {
    const { failure, events } = runScenarioLines(...lines);
    expect(failure).toBeUndefined();
    expect(events.filter(({ type }) => type === 'snapshot-applied')).toHaveLength(1);
  });

  it('is replayed from a saved run', () => {
    const { sim, hash } = runScenarioLines(...lines);
    expect(runScenarioLines(formatRunAsScenario(sim)).hash).toBe(hash);
  });
});

it('produces the same trace whether or not commands are recorded', () => {
  const text = [
    'play until leader',
    ...Array.from({ length: 2 }, () => 'play traffic start\nplay run 200ms'),
  ].join('\n');
  const { sim, failure } = playScenarioSync(
    { ...QUIET, text, endless: { recordedBytesMax: 0 } },
    createEtcdHost(),
  );
  expect([failure, sim.traceHash().hash]).toEqual([undefined, runScenarioLines(text).hash]);
});
