/** Benchmarks a handler call in the Build Raft sandbox against the same call in Node's engine. */

import { readFileSync } from 'node:fs';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { testsFor } from '#analysis/build-raft/suite/tests.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { ratioRow, rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';

const SOLUTIONS = new URL('../../../testdata/build-raft/correct/', import.meta.url);
const REPETITIONS = 3;

/** Runs every test once, and returns the processor time per event in microseconds. */
function microsPerEvent(program: Parameters<typeof runTest>[0], seed: number): number {
  const began = process.cpuUsage();
  let events = 0;
  for (const test of testsFor({ step: 5 }))
    events += runTest(program, test, seed).cluster.events.length;
  const { user, system } = process.cpuUsage(began);
  return (user + system) / events;
}

async function solutionRows(file: string): Promise<Row[]> {
  const source = readFileSync(new URL(file, SOLUTIONS), 'utf8');
  const loaded = await loadProgram(source);
  if (loaded.type === 'error') throw new Error(`${file}: ${loaded.error.detail}`);
  const measure = (engine: string, program: typeof loaded.program): Row => {
    microsPerEvent(program, 0); // Warm up the JIT.
    const samples = Array.from({ length: REPETITIONS }, (_, i) => microsPerEvent(program, i + 1));
    return rowOf(`build-raft: ${file}, ${engine}`, 'µs/event', samples, 'with simulator and rules');
  };
  const sandbox = measure('sandbox', loaded.program);
  const native = measure('no sandbox', nativeProgram(source));
  return [sandbox, native, ratioRow(`build-raft: ${file}, cost of the sandbox`, sandbox, native)];
}

export async function rows(): Promise<readonly Row[]> {
  return [...(await solutionRows('example.ts')), ...(await solutionRows('ticking-classes.ts'))];
}
