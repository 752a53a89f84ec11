/** Comparing branches finds the first differing command and the differences in member state. */
import { describe, expect, it } from 'vitest';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import {
  compareBranches,
  type ComparedBranch,
} from '#runtime/time-travel/replay/compare-branches.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const SECOND = 1_000_000;
const environment = {
  now: () => 0,
  after: (_: number, run: () => void) => {
    queueMicrotask(run);
    return () => undefined;
  },
  programs: PROGRAMS,
  shell: () => SHELL,
  memberKind: ETCD_KIND,
};

const etcdctl = (at: number, process: string, ...words: string[]): TimedCommand => ({
  at,
  command: {
    type: 'start',
    process,
    client: 'you',
    argv: ['etcdctl', ...words],
    env: {},
    stdin: undefined,
    columns: 0,
  },
});
const put = (at: number, process: string, key: string, value: string): TimedCommand =>
  etcdctl(at, process, 'put', key, value);
const branch = (
  id: number,
  commands: readonly TimedCommand[],
  head = 8 * SECOND,
): ComparedBranch => ({
  id,
  commands,
  head,
  past: CheckpointCache.begin(new ChunkPool()),
});
const compare = (a: ComparedBranch, b: ComparedBranch, options = defaultRunOptions()) =>
  compareBranches(environment, newRunSpec(3, options), [a, b], () => false);

describe('compareBranches', () => {
  it('finds the first command that differs', async () => {
    const first = put(4 * SECOND, 'p/1', 'a', '1');
    const found = await compare(
      branch(1, [first, put(5 * SECOND, 'p/2', 'b', 'left')]),
      branch(2, [first, put(5 * SECOND, 'p/2', 'b', 'right'), put(6 * SECOND, 'p/3', 'c', 'only')]),
    );
    expect(found?.divergence).toEqual({
      a: { at: 5 * SECOND, line: 'etcdctl put b left' },
      b: { at: 5 * SECOND, line: 'etcdctl put b right' },
    });
    expect(found?.at).toBe(8 * SECOND);
    for (const { a, b, keys, entries } of found?.members ?? []) {
      expect(b?.revision).toBe((a?.revision ?? 0) + 1);
      expect(keys.map(({ name }) => name)).toEqual(['b', 'c']);
      expect(keys[0]).toMatchObject({
        a: { value: 'left', modRevision: 3, version: 1 },
        b: { value: 'right', modRevision: 3, version: 1 },
      });
      expect(keys[1]).toMatchObject({
        a: undefined,
        b: { value: expect.stringContaining('only') as string },
      });
      expect(entries).toHaveLength(2);
    }
    expect(found?.members).toHaveLength(3);
  });

  it('reports differences in member state', async () => {
    const kill: TimedCommand = {
      at: 5 * SECOND,
      command: { type: 'kill', nodes: ['leader'], powerLoss: false },
    };
    const found = await compare(branch(1, []), branch(2, [kill]));
    expect(found?.divergence).toEqual({
      a: undefined,
      b: { at: 5 * SECOND, line: 'play kill leader' },
    });
    expect(found?.members.filter(({ b }) => b?.alive === false)).toMatchObject([
      { a: { role: 'leader' }, b: { role: undefined } },
    ]);
    expect(found?.members.some(({ a, b }) => (b?.term ?? 0) > (a?.term ?? 0))).toBe(true);
  });

  it.each([false, true])('reads stopped members from disk (power loss: %s)', async (powerLoss) => {
    const shared = put(4 * SECOND, 'p/1', 'a', '1');
    const kill: TimedCommand = {
      at: 5 * SECOND,
      command: { type: 'kill', nodes: ['etcd-1', 'etcd-2', 'etcd-3'], powerLoss },
    };
    const found = await compare(
      branch(1, [shared, put(6 * SECOND, 'p/2', 'b', '2')]),
      branch(2, [shared, kill]),
    );
    const onlyLaterPut = { entriesCount: 1, keys: [{ name: 'b', b: undefined }] };
    expect(found?.members).toMatchObject([onlyLaterPut, onlyLaterPut, onlyLaterPut]);
  });

  it('does not report the keys and entries on a corrupt disk as missing', async () => {
    const shared = put(4 * SECOND, 'p/1', 'a', '1');
    const nodes = ['etcd-1'];
    const faults: readonly TimedCommand[] = [
      { at: 5 * SECOND, command: { type: 'kill', nodes, powerLoss: false } },
      { at: 6 * SECOND, command: { type: 'disk', nodes, settings: { corrupt: 100 } } },
    ];
    const found = await compare(branch(1, [shared]), branch(2, [shared, ...faults]));
    expect(found?.members[0]).toMatchObject({
      entriesCount: 0,
      keysCount: 0,
      a: { data: 'readable' },
      b: { data: 'unreadable' },
    });
  });

  it('reports that a wiped member has nothing', async () => {
    const shared = put(4 * SECOND, 'p/1', 'a', '1');
    const wipe: TimedCommand = { at: 5 * SECOND, command: { type: 'wipe', nodes: ['etcd-1'] } };
    const found = await compare(branch(1, [shared]), branch(2, [shared, wipe]));
    expect(found?.members[0]).toMatchObject({
      b: { term: 0, commit: 0, applied: 0, lastIndex: 0, revision: 0 },
      keys: [{ name: 'a', b: undefined }],
    });
    expect(found?.members[0]?.entriesCount).toBe(found?.members[0]?.a?.lastIndex);
  });

  it('does not report compacted entries as missing', async () => {
    const puts = Array.from({ length: 12 }, (_, i) => put(4 * SECOND + i, `p/${i}`, `k${i}`, '1'));
    const options = { ...defaultRunOptions(), snapshotCount: 10, snapshotCatchUpEntries: 2 };
    const found = await compare(branch(1, []), branch(2, puts), options);
    expect(found?.members).toHaveLength(3);
    for (const { entries } of found?.members ?? []) {
      // Fewer entries than puts show that the log was compacted.
      expect(entries.length).toBeLessThan(puts.length);
      expect(entries.filter(({ b }) => b === undefined)).toEqual([]);
    }
  });

  it('compares the content of entries, and not their labels or request IDs', async () => {
    const long = 'v'.repeat(200);
    const found = await compare(
      branch(1, [
        put(4 * SECOND, 'p/1', 'a', '1'),
        put(5 * SECOND, 'p/2', 'b', `${long}1`),
        etcdctl(7 * SECOND, 'p/3', 'member', 'remove', '72ab37cc61e2023b'),
      ]),
      branch(2, [
        etcdctl(4 * SECOND, 'p/1', '--endpoints=127.0.0.1:2579', 'put', 'a', '1'),
        put(5 * SECOND, 'p/2', 'b', `${long}2`),
      ]),
    );
    expect(found?.members[0]?.entries.slice(0, 2).map(({ a }) => a?.label)).toEqual([
      expect.stringContaining('b=vvv'),
      expect.stringContaining('-72ab37cc61e2023b'),
    ]);
  });

  it('notices a frozen member', async () => {
    const freeze: TimedCommand = { at: 5 * SECOND, command: { type: 'freeze', nodes: ['etcd-1'] } };
    const found = await compare(branch(1, []), branch(2, [freeze]));
    expect(found?.members[0]).toMatchObject({ a: { alive: true }, b: { alive: 'frozen' } });
  });

  it('does not count an entry that a crashed member failed to save', async () => {
    const full: TimedCommand = {
      at: 4 * SECOND,
      command: { type: 'disk', nodes: ['etcd-2'], settings: { full: true } },
    };
    const found = await compare(branch(1, []), branch(2, [full, put(5 * SECOND, 'p/1', 'a', '1')]));
    expect(found?.members[1]).toMatchObject({
      a: { lastIndex: 8 },
      b: { alive: false, lastIndex: 8 },
      entriesCount: 0,
    });
  });

  it('finds no divergence if the commands are the same', async () => {
    const commands = [put(SECOND, 'p/1', 'a', '1')];
    const found = await compare(branch(1, commands), branch(2, commands, SECOND));
    expect(found).toMatchObject({ at: SECOND, divergence: undefined });
  });

  it('finds equal members if the commands match up to the earlier head', async () => {
    const found = await compare(
      branch(1, [put(7 * SECOND, 'p/1', 'a', '1')]),
      branch(2, [], 6 * SECOND),
    );
    expect(found?.divergence).toEqual({ a: { at: 7 * SECOND, line: 'etcdctl put a 1' } });
    expect(found?.at).toBe(6 * SECOND);
    expect(
      found?.members.every(({ entriesCount, keysCount }) => entriesCount === 0 && keysCount === 0),
    ).toBe(true);
  });
});
