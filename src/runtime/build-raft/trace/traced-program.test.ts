import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LiveRun } from '#analysis/build-raft/live/live-run.ts';
import { callOf, newMember } from '#analysis/build-raft/simulator/member.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import type { HandlerResult, Program } from '#protocol/build-raft/handler.ts';
import { loadTracedProgram } from '#runtime/build-raft/trace/traced-program.ts';

async function load(source: string): Promise<Program> {
  const loaded = await loadTracedProgram(source);
  if (loaded.type === 'error') throw new Error(loaded.error.detail);
  return loaded.program;
}

const SOURCE = `const cases = { writes(state) {
  const { log } = state.persistent, entry = { term: 1, command: null }
  log.push(entry, { ...entry })
  entry.term = 2
  log.splice(2)
  if (log.length > 5)
    log.pop()
  else log.length = one()
}, invalid({ persistent }) {
  persistent.votedFor = undefined;
  persistent.currentTerm++;
}, throws(state) {
  fail(state);
}, long(state) {
  for (let n = 0; n < 3000; n++) state.persistent.currentTerm++;
}, reflects(state) {
  state.persistent.currentTerm = String(one).length;
} };
const one = () => 1;
function fail(state) { return state.no.field; }
export function onTimer(state, ctx, name) { cases[name](state); }
export function onStart() {}
export function onMessage() {}`;
const program = await load(SOURCE);

/** Makes each reading of a clock advance it, so that no test depends on the machine's speed. */
function setClocks(realMillis: number, processorMillis: number): void {
  let [real, processor] = [0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => (real += realMillis));
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({
    user: 1000 * (processor += processorMillis),
    system: 0,
  }));
}

beforeEach(() => setClocks(0, 0));
afterEach(() => void vi.restoreAllMocks());

const run = (name: string, isTraced = true, solution = program): HandlerResult =>
  solution.call(
    callOf(newMember('s1', ['s1', 's2']), 1, { type: 'timer', name }, undefined),
    isTraced,
  );

it('finds writes through aliases, push, splice and length', () => {
  expect(run('writes').trace?.writes?.map(({ line, path }) => `${line} ${path}`)).toEqual([
    '3 persistent.log.1',
    '3 persistent.log.2',
    '4 persistent.log.1',
    '5 persistent.log.2',
    '8 persistent.log.1',
  ]);
});

it('lists only the lines that ran, and only in a traced call', () => {
  expect(run('writes').trace?.lines).toEqual([2, 3, 4, 5, 6, 8, 19, 21]);
  expect(run('writes', false).trace).toBeUndefined();
});

it('finds the statement that made the state invalid', () => {
  expect(run('invalid').trace?.failed?.line).toBe(10);
});

it('gives an exception its call stack', () => {
  const stack = [
    { name: 'fail', line: 20 },
    { name: 'throws', line: 13 },
    { name: 'onTimer', line: 21 },
  ];
  expect(run('throws')).toMatchObject({ problem: { stack } });
});

it.each(['long', 'reflects'])('keeps the answer of a call that it cannot trace: %s', (name) => {
  expect(run(name)).toEqual(run(name, false));
  expect(run('writes').trace).toBeDefined();
});

it.each([
  ['a busy machine', 0, true],
  ['slow code', 10_000, false],
])('counts only its own time toward the budget: %s', async (_case, processorMillis, isTraced) => {
  const solution = await load(SOURCE);
  setClocks(10_000, processorMillis);
  const result = run('writes', true, solution);
  expect([result.type, result.trace !== undefined]).toEqual(['ok', isTraced]);
});

const CORRECT = new URL('../../../../testdata/build-raft/correct/', import.meta.url);

it.for(['lab-async.ts', 'ticking-classes.ts', 'uncommon-types.ts'])(
  'traces every call of %s',
  FULL_RUN_ONLY,
  async (name) => {
    const solution = await load(readFileSync(new URL(name, CORRECT), 'utf8'));
    const live = new LiveRun(solution, { step: 5, size: 3, seed: 1 });
    for (let step = 0; step < 60; step++) live.perform({ type: 'step' });
    const calls = live.takeUpdate().events.filter((event) => event.type === 'handler');
    expect(calls.length).toBeGreaterThan(50);
    expect(calls.filter(({ trace }) => trace === undefined)).toEqual([]);
  },
);
