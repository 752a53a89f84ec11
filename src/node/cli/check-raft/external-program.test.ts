import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { newMember } from '#analysis/build-raft/simulator/member.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { ExternalProgram, withSecondChance } from '#node/cli/check-raft/external-program.ts';
import type { PipeResponse } from '#node/cli/check-raft/pipe-worker.ts';
import type { HandlerCall } from '#protocol/build-raft/handler.ts';

/** Behaves as the name of each timer says. */
const SCRIPT = `
const { spawn } = require('node:child_process');
process.stdout.write('{"protocol":1,"language":"js"}\\r\\n');
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { state, event: { name } } = JSON.parse(line);
  const answer = (text) => JSON.stringify({ state, effects: [{ type: 'debug', text }] }) + '\\n';
  if (name === 'exit') {
    for (let n = 1; n <= 50; n++) console.error('line ' + n);
    process.exit(3);
  }
  if (name === 'hang') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  if (name === 'print') console.log('hello');
  if (name === 'no-effects') return console.log(JSON.stringify({ state }));
  if (name === 'long') return process.stdout.write('x'.repeat(17 * 2 ** 20));
  if (name === 'twice') return process.stdout.write(answer('1') + answer('2'));
  if (name !== 'fork') return process.stdout.write(answer(name));
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
  process.stdout.write(answer(process.pid + ' ' + child.pid));
});
`;

const { id, peers, state, store } = newMember('s1', ['s1', 's2', 's3']);
const timer = (name: string): HandlerCall => {
  return { id, peers, state, store, seed: 1, event: { type: 'timer', name } };
};
const node = (script: string): string[] => [process.execPath, '-e', script];

/** Only catches hangs, even on a heavily loaded machine. */
const PATIENCE_MILLIS = 120_000;

function isAlive(pid: string): boolean {
  try {
    // In a container without an init process, a killed orphan remains as a zombie.
    return existsSync('/proc/self/stat')
      ? !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')
      : process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

it(
  'reports each way of breaking the protocol, and restarts the program afterward',
  FULL_RUN_ONLY,
  async () => {
    const { program, error } = await ExternalProgram.load(node(SCRIPT), PATIENCE_MILLIS);
    const problemOf = (name: string) => {
      const result = program.call(timer(name));
      return result.type === 'error' ? `${result.problem.kind}: ${result.problem.detail}` : 'ok';
    };
    try {
      expect(error).toBeUndefined();
      expect(problemOf('exit')).toBe('exited: the program exited with code 3');
      expect(program.stderr).toEqual(Array.from({ length: 20 }, (_, n) => `line ${n + 31}`));
      expect(problemOf('print')).toMatch(/^invalid-answer: .*"hello", which is not JSON/);
      expect(problemOf('no-effects')).toMatch(/^invalid-answer: .*effects/);
      expect(problemOf('long')).toMatch(/^invalid-answer: .*16 MiB/);
      expect(problemOf('twice')).toBe('ok');
      expect(problemOf('next')).toMatch(/^invalid-answer: .*extra line/);
      // Long enough to arrive in several chunks, which split characters.
      const name = '选'.repeat(100_000);
      const call = {
        ...timer('ok'),
        state: { ...state, volatile: { ...state.volatile, extra: { name } } },
      };
      expect(program.call(call)).toMatchObject({ type: 'ok', state: call.state });
    } finally {
      program.dispose();
    }
  },
);

it('stops a program that hangs, with the processes that it started', FULL_RUN_ONLY, async () => {
  const { program } = await ExternalProgram.load(node(SCRIPT), 5000);
  try {
    const forked = program.call(timer('fork'));
    const [effect] = forked.type === 'ok' ? forked.effects : [];
    const pids = effect?.type === 'debug' ? effect.text.split(' ') : [];
    expect(pids.map(isAlive)).toEqual([true, true]);
    const hung = program.call(timer('hang'));
    expect(hung).toMatchObject({ problem: { kind: 'too-slow' } });
    expect(program.call(timer('hang'))).toBe(hung);
    await expect
      .poll(() => pids.map(isAlive), { timeout: PATIENCE_MILLIS })
      .toEqual([false, false]);
  } finally {
    program.dispose();
  }
});

it.each([
  [1, 'line'],
  [2, 'late'],
])('answers a call that times out %i times with "%s"', (timeouts, expected) => {
  const requests: string[] = [];
  let left = timeouts;
  const pipe = withSecondChance({
    close: () => undefined,
    request({ type }): PipeResponse {
      requests.push(type);
      return type === 'call' && left-- > 0 ? { type: 'late' } : { type: 'line', line: '' };
    },
  });
  expect(pipe.request({ type: 'call', line: '' }).type).toBe(expected);
  expect(requests).toEqual(['call', 'stop', 'start', 'call']);
});

it.each([
  ['does not exist', ['no-such-raft-program'], 'cannot start no-such-raft-program: not found'],
  ['exits first', node('process.exit(4)'), 'exited with code 4'],
  ['has another version', node('console.log(`{"protocol":2}`)'), 'first line must be'],
  ['stays silent', node('setInterval(() => {}, 1000)'), 'did not write and flush', 200],
] as const)('cannot load a program that %s', async (...[, command, detail, timeout]) => {
  const { program, error } = await ExternalProgram.load(command, timeout ?? PATIENCE_MILLIS);
  program.dispose();
  expect(error?.detail).toContain(detail);
});
