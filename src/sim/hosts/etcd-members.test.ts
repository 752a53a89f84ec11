import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { simTime } from '#base/brand.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import {
  decodeCheckpoint,
  encodeCheckpoint,
  restoreCheckpoint,
  takeCheckpoint,
} from '#sim/simulator/checkpoint.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace, type TraceEvent } from '#etcd/trace/event.ts';

const etcdctl = (ms: number, process: string, ...words: string[]): TimedCommand => ({
  at: ms * 1000,
  command: {
    type: 'start',
    process,
    client: process,
    argv: ['etcdctl', ...words],
    env: {},
    stdin: undefined,
    columns: 0,
  },
});
const at = (ms: number, command: TimedCommand['command']): TimedCommand => ({
  at: ms * 1000,
  command,
});

/**
 * Continuous client activity and faults, so that a checkpoint at any time has interesting state.
 */
const COMMANDS: readonly TimedCommand[] = [
  etcdctl(900, 'watch', 'watch', '--prefix', 'k', '--endpoints', '127.0.0.1:2579'),
  ...Array.from({ length: 30 }, (_, i) =>
    etcdctl(
      950 + 120 * i,
      `put${i}`,
      'put',
      `k${i % 7}`,
      `value ${i}`,
      '--endpoints',
      `127.0.0.1:2${3 + (i % 3)}79`,
    ),
  ),
  at(1700, { type: 'kill', nodes: ['etcd-1'], powerLoss: true }),
  at(2300, { type: 'restart', nodes: ['etcd-1'] }),
  at(2400, { type: 'freeze', nodes: ['etcd-2'] }),
  at(3500, { type: 'thaw', nodes: ['etcd-2'] }),
  at(3600, { type: 'isolate', nodes: ['etcd-3'] }),
  at(4400, { type: 'heal' }),
].sort((a, b) => a.at - b.at);
const END = simTime(6_000_000);

function begin(seed: number, storage: 'sync' | 'async') {
  const spec: RunSpec = {
    ...newRunSpec(seed, {
      ...defaultRunOptions(),
      storage,
      snapshotCount: 20,
      snapshotCatchUpEntries: 5,
    }),
    commands: COMMANDS,
  };
  const setup = { spec, programs: PROGRAMS };
  return { setup, sim: Simulator.begin(setup), host: createEtcdHost() };
}

describe('a run of etcd members', () => {
  it('produces the same trace when resumed from a checkpoint at any time', async () => {
    const expected = new Map<string, string>();
    const wholeHash = (seed: number, storage: 'sync' | 'async'): string => {
      const key = `${seed} ${storage}`;
      const known = expected.get(key);
      if (known !== undefined) return known;
      const { sim, host } = begin(seed, storage);
      advanceTo(sim, host, END);
      expected.set(key, sim.traceHash().hash);
      return sim.traceHash().hash;
    };
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 5_900_000 }),
        fc.constantFrom(1, 2),
        fc.constantFrom('sync' as const, 'async' as const),
        (when, seed, storage) => {
          const { setup, sim, host } = begin(seed, storage);
          advanceTo(sim, host, simTime(when));
          const bytes = encodeCheckpoint(takeCheckpoint(sim, host));
          const fresh = createEtcdHost();
          const again = restoreCheckpoint(setup, decodeCheckpoint(bytes), fresh);
          advanceTo(again, fresh, END);
          expect(again.traceHash().hash).toBe(wholeHash(seed, storage));
        },
      ),
      { numRuns: sampleSize(30) },
    );
  });

  it('has the same member digests after seeking through a checkpoint', () => {
    const { setup, sim, host } = begin(3, 'sync');
    advanceTo(sim, host, simTime(2_000_000));
    const fresh = createEtcdHost();
    const again = restoreCheckpoint(setup, takeCheckpoint(sim, host), fresh);
    for (const [w, h] of [
      [sim, host],
      [again, fresh],
    ] as const)
      advanceTo(w, h, simTime(5_000_000));
    for (const actor of [1, 2, 3]) {
      expect(fresh.inspect(actor, { type: 'digest' })).toEqual(
        host.inspect(actor, { type: 'digest' }),
      );
      expect(fresh.disk(actor).digest()).toEqual(host.disk(actor).digest());
    }
  });

  it('marks a member with a corrupt WAL as crashed, with the reason, while the others continue', () => {
    const sim = Simulator.begin({ spec: newRunSpec(5, defaultRunOptions()), programs: PROGRAMS });
    const host = createEtcdHost();
    advanceTo(sim, host, simTime(2_000_000));
    sim.submit({ type: 'kill', nodes: ['etcd-2'], powerLoss: false });
    advanceTo(sim, host, simTime(2_100_000));
    const disk = host.disk(2);
    const [wal = ''] = disk.list().filter((name) => name.endsWith('.wal'));
    disk.corrupt(wal, 60);
    sim.submit({ type: 'restart', nodes: ['etcd-2'] });
    advanceTo(sim, host, simTime(4_000_000));
    const slot = sim.core.slots[1];
    expect(slot?.life).toBe('crashed');
    expect(slot?.crash).toMatch(/crc mismatch/);
    expect(host.inspect(2, { type: 'raft' })).toBeUndefined();
    disk.corrupt(wal, 60);
    expect(sim.submit({ type: 'restart', nodes: ['etcd-2'] }).type).toBe('ok');
    advanceTo(sim, host, simTime(6_000_000));
    expect(sim.core.slots.map((s) => s.life)).toEqual(['up', 'up', 'up']);
    expect(new Set(sim.core.slots.map((s) => s.status?.applied)).size).toBe(1);
  });
});

describe('the trace', () => {
  it.each(['sync', 'async'] as const)(
    'links every completed disk operation to its cause, with %s storage',
    (storage) => {
      const { setup } = begin(5, storage);
      const events = new Map<number, TraceEvent>();
      const sink = {
        block: (bytes: Uint8Array): void =>
          decodeTrace(bytes).forEach((event) => events.set(event.id, event)),
      };
      advanceTo(Simulator.begin({ ...setup, sink }), createEtcdHost(), END);
      const completed = [...events.values()].filter(({ type }) => type === 'disk-completed');
      expect(completed.length).toBeGreaterThan(20);
      expect(completed.filter(({ cause }) => !events.has(cause))).toEqual([]);
      const begun = completed.map(({ cause }) => events.get(cause)?.type);
      expect(begun.filter((type) => type === 'save-submitted').length).toBeGreaterThan(20);
    },
  );
});
