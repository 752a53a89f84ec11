import { describe, expect, it } from 'vitest';

import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import type {
  DiskInspection,
  LeasesInspection,
  MembersInspection,
  RaftInspection,
  WatchersInspection,
} from '#etcd/server/contract/inspection.ts';
import { simTime } from '#base/brand.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { Condition } from '#sim/conditions/condition.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** Result type of each query, as defined in src/etcd/server/contract/inspection.ts. */
interface AnswerOf {
  readonly raft: RaftInspection;
  readonly members: MembersInspection;
  readonly leases: LeasesInspection;
  readonly watchers: WatchersInspection;
  readonly disk: DiskInspection;
}

function look(
  condition: Condition,
  sim: Simulator,
  host: ReturnType<typeof createEtcdHost>,
): boolean {
  condition.played(undefined);
  for (;;) {
    const found = condition.look(sim);
    if (found.type === 'value') return found.holds;
    for (const q of found.questions) condition.answer(q, host.inspect(q.actor, q.inspection));
  }
}

/** Creates a three-member cluster with a leader, and helpers for querying it. */
function cluster(more: Partial<RunOptions> = {}) {
  let printed = '';
  const listener = {
    output: (_process: string, _stderr: boolean, data: Uint8Array) => (printed += fromUtf8(data)),
  };
  const sim = Simulator.begin({
    spec: newRunSpec(4, { ...defaultRunOptions(), ...more }),
    programs: PROGRAMS,
    listener,
  });
  const host = createEtcdHost();
  const run = (ms: number): void => advanceTo(sim, host, simTime(sim.now + 1000 * ms));
  run(3000);
  let processes = 0;
  return {
    sim,
    run,
    /** Runs etcdctl against the first member and returns its output after `ms`. */
    etcdctl: (ms: number, ...words: string[]): string => {
      const process = `p${++processes}`;
      const before = printed.length;
      sim.submit({
        type: 'start',
        process,
        client: 'c',
        argv: ['etcdctl', ...words],
        env: {},
        stdin: undefined,
        columns: 0,
      });
      run(ms);
      return printed.slice(before);
    },
    answer: <K extends keyof AnswerOf>(actor: number, type: K): AnswerOf[K] =>
      host.inspect(actor, { type }) as unknown as AnswerOf[K], // The contract of inspect.ts.
    /** Evaluates a condition like a driver, querying members until it has a value. */
    holds: (text: string): boolean => {
      const parsed = parsePredicate(text);
      if (parsed.type === 'error') throw new Error(parsed.message);
      return look(new Condition({ predicate: parsed.predicate, since: 'first-look' }), sim, host);
    },
  };
}

describe('conditions evaluated against real members', () => {
  it('lead-changes counts the leaders seen since the start', () => {
    const { sim, run, answer, holds } = cluster();
    expect([1, 2, 3].map((actor) => answer(actor, 'raft').leaderChanges)).toEqual([1, 1, 1]);
    expect(holds('lead-changes = 1 on all')).toBe(true);
    sim.submit({ type: 'kill', nodes: ['leader'], powerLoss: false });
    run(5000);
    expect(holds('lead-changes >= 2 on all')).toBe(true);
    expect(holds('lead-changes = 0 on any')).toBe(false);
  });

  it('alarm matches an active alarm on the members that have it', () => {
    const { etcdctl, answer, holds } = cluster({ quotaBackendBytes: 200_000 });
    expect(holds('alarm NOSPACE')).toBe(false);
    for (let i = 0; i < 3; i++) etcdctl(200, 'put', `k${i}`, 'x'.repeat(90_000));
    expect(answer(2, 'members').alarms).toEqual(['NOSPACE']);
    expect(holds('alarm NOSPACE on all')).toBe(true);
    expect(holds('alarm CORRUPT')).toBe(false);
    etcdctl(200, 'alarm', 'disarm');
    expect(holds('alarm NOSPACE')).toBe(false);
  });

  it('lease and leases use IDs as etcdctl prints them', () => {
    const { etcdctl, answer, holds } = cluster();
    expect(holds('leases = 0 on all')).toBe(true);
    const id = /lease ([0-9a-f]+) granted/.exec(etcdctl(200, 'lease', 'grant', '60'))?.[1] ?? '';
    expect(answer(3, 'leases').ids.map((text) => text.padStart(16, '0'))).toEqual([id]);
    expect(holds(`lease ${id} on all`)).toBe(true);
    expect(holds('leases = 1 on all')).toBe(true);
    etcdctl(200, 'lease', 'revoke', id);
    expect(holds(`lease ${id}`)).toBe(false);
  });

  it('watchers counts the watchers on the serving member', () => {
    const { etcdctl, answer, holds } = cluster();
    expect(holds('watchers = 0 on all')).toBe(true);
    etcdctl(200, 'watch', 'a', '--endpoints', '127.0.0.1:2479');
    expect([1, 2, 3].map((actor) => answer(actor, 'watchers').count)).toEqual([0, 1, 0]);
    expect(holds('watchers = 1 on etcd-2')).toBe(true);
    expect(holds('watchers >= 1 on etcd-1')).toBe(false);
  });

  it('dbsize is the backend file size in bytes', () => {
    const { etcdctl, answer, holds } = cluster();
    const before = answer(1, 'disk').dbSize;
    expect(before).toBeGreaterThan(0);
    expect(holds(`dbsize = ${before} on etcd-1`)).toBe(true);
    for (let i = 0; i < 5; i++) etcdctl(200, 'put', `k${i}`, 'x'.repeat(50_000));
    const after = answer(1, 'disk').dbSize;
    expect(after).toBeGreaterThan(before);
    expect(holds(`dbsize > ${before} on all and dbsize = ${after} on etcd-1`)).toBe(true);
  });
});
