import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

import { checkSolution } from '#analysis/build-raft/check.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { assertDefined } from '#base/assert.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import type { CheckOptions, CheckResult, Failure } from '#protocol/build-raft/verdict.ts';

const EXAMPLE = readFileSync('testdata/build-raft/correct/example.ts', 'utf8');

function edited(from: string, to: string): Program {
  expect(EXAMPLE).toContain(from);
  return nativeProgram(EXAMPLE.replace(from, to));
}

function check(program: Program, suite: RaftTest[], options?: Partial<CheckOptions>): CheckResult {
  const steps = checkSolution(program, { step: 5, baseSeed: 1, ...options }, suite);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

describe('the order of runs', () => {
  function runsOf(options: Partial<CheckOptions>) {
    const runs: { readonly id: string; readonly draw: number }[] = [];
    const test = (id: string, step: Step, seeds: number): RaftTest => ({
      id,
      step,
      seeds,
      sizes: [3],
      play: (_, random) => void runs.push({ id, draw: random.nextUint32() }),
    });
    const suite = [test('a', 1, 3), test('b', 1, 2), test('c', 2, 1)];
    const { tests } = check(nativeProgram(EXAMPLE), suite, options);
    const order = runs.map(({ id }) => id).join('');
    return { order, draws: runs.map(({ draw }) => draw), passed: tests.map((one) => one.passed) };
  }

  it('goes step by step, and lets the tests of a step take turns', () => {
    expect(runsOf({})).toMatchObject({ order: 'ababac', passed: [3, 2, 1] });
    expect(runsOf({ step: 1, seeds: 1 })).toMatchObject({ order: 'ab', passed: [1, 1] });
  });

  it('tries an extra run first, unless it belongs to a later step', () => {
    const first = { test: 'c', seed: 9 };
    expect(runsOf({ first })).toMatchObject({ order: 'cababac', passed: [3, 2, 1] });
    expect(runsOf({ first, step: 1 }).order).toBe('ababa');
  });

  it('derives different seeds from different base seeds, and the same from the same', () => {
    expect(runsOf({}).draws).toEqual(runsOf({}).draws);
    expect(new Set([...runsOf({}).draws, ...runsOf({ baseSeed: 2 ** 40 }).draws]).size).toBe(12);
  });
});

describe('shrinking', () => {
  /** Random partitions and writes, independent of the real suite. */
  const partitions = (step: Step, sizes = [3]): RaftTest => ({
    id: 'partitions',
    step,
    sizes,
    seeds: 50,
    play(simulation, random) {
      const { ids } = simulation.cluster;
      const clients = new Clients(simulation);
      for (let round = 0; round < 12; round++) {
        const side = ids.filter(() => random.nextFloat() < 0.5);
        for (const from of ids)
          for (const to of ids) {
            const isCut = side.includes(from) !== side.includes(to);
            simulation.network.setLink(from, to, { mode: isCut ? 'cut' : 'open' });
          }
        const put = { type: 'put', key: 'x', value: String(round) } as const;
        if (step > 1) clients.submit(`c${round}`, put, ids[random.nextBelow(ids.length)]);
        clients.run(900);
      }
      return ids;
    },
  });

  const failureOf = (program: Program, test: RaftTest): Failure =>
    assertDefined(check(program, [test]).failure, 'failure');

  const halfIsMajority = (): Program =>
    edited('length > (ctx.peers.length + 1) / 2', 'length >= (ctx.peers.length + 1) / 2');

  it('reduces a split brain to two elections, at distinct times after the starts', () => {
    const { violation, run, isUnrepeatable } = failureOf(halfIsMajority(), partitions(1, [4]));
    expect(violation.rule).toBe('election-safety');
    expect(isUnrepeatable).toBeUndefined();
    const kinds = run.events.map((event) => event.type === 'handler' && event.event.type);
    expect(kinds.slice(0, 4)).toEqual(['start', 'start', 'start', 'start']);
    expect(kinds.slice(4).filter((kind) => kind === 'message')).toHaveLength(4);
    expect(kinds).toHaveLength(10);
    const times = run.events.map(({ at }) => at);
    expect(times.slice(0, 4)).toEqual([0, 0, 0, 0]);
    expect(times.slice(3)).toEqual([...new Set(times)].toSorted((a, b) => a - b));
    const ids = run.events.map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining(violation.facts.flatMap((one) => one.event ?? [])));
  });

  it('gives the same failure when its run is tried first', () => {
    const test = partitions(1, [4]);
    const failure = failureOf(halfIsMajority(), test);
    const options = { baseSeed: 77, first: { test: test.id, seed: failure.seed } };
    expect(check(halfIsMajority(), [test], options).failure).toEqual(failure);
  });

  it('shrinks a replication bug without delivering a request twice', () => {
    const program = edited('log[index].term !== entry.term) log.length = index', 'false) return');
    const { run, eventsBeforeShrinking } = failureOf(program, partitions(2));
    expect(eventsBeforeShrinking).toBeGreaterThan(100);
    expect(run.events.length).toBeLessThan(25);
    const requests = run.events.flatMap((event) =>
      event.type === 'handler' && event.event.type === 'request' ? event.cause : [],
    );
    expect(requests).not.toEqual([]);
    expect(requests).toEqual([...new Set(requests)]);
  });

  it('removes the faults before a liveness failure, and bounds the run', () => {
    const program = edited('ELECTION_MS + ELECTION_MS * ctx.random()', 'ELECTION_MS');
    const { violation, run, omittedEvents, isUnrepeatable } = failureOf(program, partitions(1));
    expect(violation.rule).toBe('election-liveness');
    expect(isUnrepeatable).toBeUndefined();
    expect(run.events.length).toBeLessThan(70);
    expect(omittedEvents).toBeGreaterThan(0);
    expect(run.events.at(-1)?.at).toBeLessThan(36_000);
  });

  it(
    'keeps the election, the request and few heartbeats if nothing is replicated',
    FULL_RUN_ONLY,
    () => {
      const program = edited('persistent.log.slice(prevLogIndex + 1)', '[]');
      const { violation, run } = failureOf(program, partitions(2));
      expect(violation.rule).toBe('request-liveness');
      expect(run.events.length).toBeLessThan(70);
      const ids = run.events.map(({ id }) => id);
      const calls = run.events.filter((event) => event.type === 'handler');
      const causes = calls.flatMap(({ event, cause }) =>
        event.type === 'timer' ? [] : (cause ?? []),
      );
      const cited = violation.facts.flatMap(({ event }) => event ?? []);
      expect(ids).toEqual(expect.arrayContaining([...cited, ...causes]));
      const roles = calls.map(
        ({ before, after }) => `${before.volatile.role} ${after.volatile.role}`,
      );
      expect(roles).toContain('candidate leader');
      expect(run.gapsAfter?.length).toBeGreaterThan(0);
    },
  );

  it('reports the original run if the code keeps state in a top-level variable', () => {
    const counter =
      'let timers = 0;\nexport function onTimer(raft: Raft, ctx: Ctx, name: string) {';
    const program = edited(
      'export function onTimer(raft: Raft, ctx: Ctx, name: string): void {',
      `${counter} if (++timers === 5) throw new Error('fifth');`,
    );
    const failure = failureOf(program, partitions(1));
    expect(failure).toMatchObject({
      isUnrepeatable: true,
      violation: { rule: 'invalid-behavior' },
    });
    expect(failure.run.events).toHaveLength(failure.eventsBeforeShrinking);
  });

  it('repeats a call that hangs only once', () => {
    const example = nativeProgram(EXAMPLE);
    let hangs = 0;
    const program: Program = {
      call(call, isTraced) {
        if (call.state.volatile.commitIndex < 2) return example.call(call, isTraced);
        hangs++;
        return { type: 'error', problem: { kind: 'too-slow', detail: '' } };
      },
    };
    expect(failureOf(program, partitions(2)).violation.rule).toBe('resource-limit');
    expect(hangs).toBe(2);
  });
});
