/** Runs the Python and Go starters, and the solutions that were grown from them. */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import {
  cpSync,
  closeSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { runCheckRaft } from '#node/cli/check-raft/run-check-raft.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import { validateAnswer } from '#runtime/build-raft/validate-answer.ts';

// The real handlers would end the test runner on Ctrl-C.
vi.mock('#node/cli/exit-on-signals.ts');

const root = mkdtempSync(join(tmpdir(), 'raft-starters-'));
afterAll(() => cleanUp(root));
afterEach(() => vi.restoreAllMocks());

/** A check starts the program often, which is slow through a version manager's wrapper. */
const python = spawnSync('python3', ['-c', 'import sys; print(sys.executable)']);

const LANGUAGES = [
  {
    name: 'python',
    file: 'raft.py',
    startWrite: 'ctx.persistLater(7)',
    reportWrite: 'ctx.debug(f"finished write {tag}")',
    isMissing: python.status !== 0,
    build: (folder: string) => [python.stdout.toString().trim(), '-S', join(folder, 'raft.py')],
  },
  {
    name: 'go',
    file: 'raft.go',
    startWrite: 'ctx.PersistLater(7)',
    reportWrite: 'ctx.Debug("finished write %d", tag)',
    isMissing: spawnSync('go', ['version']).status !== 0,
    build: (folder: string) => {
      const env = { GOCACHE: join(root, 'cache'), GOPATH: join(root, 'go'), ...process.env };
      execFileSync('go', ['build', '-buildvcs=false', '-o', 'raft', '.'], { cwd: folder, env });
      return [join(folder, 'raft')];
    },
  },
];

async function check(command: readonly string[]): Promise<unknown> {
  const log = vi.spyOn(console, 'log').mockReturnValue().mockClear();
  await runCheckRaft(['--json', '--', ...command]);
  return JSON.parse(log.mock.calls.join('\n'));
}

/**
 * Talks to a trusted command through blocking pipes. check-raft relays each call through a thread
 * that enforces time limits, which is slow on a busy machine: a check makes over 100,000 calls.
 */
function connect(command: readonly string[]): Program {
  const buffer = Buffer.alloc(2 ** 22);
  let [input, output] = [0, 0];
  function readLine(): string {
    for (let length = 0; ;) {
      const count = readSync(output, buffer, length, buffer.length - length, null);
      if (count === 0) throw new Error('The program has exited.');
      length += count;
      if (buffer[length - 1] === 0x0a) return buffer.toString('utf8', 0, length);
    }
  }
  function start(): void {
    const cwd = mkdtempSync(join(root, 'pipes'));
    execFileSync('mkfifo', ['in', 'out'], { cwd });
    spawn('sh', ['-c', 'exec "$@" <in >out', 'sh', ...command], { cwd, stdio: 'inherit' });
    [input, output] = [openSync(join(cwd, 'in'), 'w'), openSync(join(cwd, 'out'), 'r')];
    readLine();
  }
  function stop(): void {
    closeSync(input);
    closeSync(output);
  }
  start();
  onTestFinished(stop);
  return {
    call(call) {
      writeFileSync(input, `${JSON.stringify(call)}\n`);
      return validateAnswer(call, JSON.parse(readLine()));
    },
    reload() {
      stop();
      start();
    },
  };
}

function violationOf(...args: Parameters<typeof checkSolution>): Violation | undefined {
  const steps = checkSolution(...args);
  for (let next = steps.next(); ; next = steps.next())
    if (next.done === true) return next.value.failure?.violation;
}

describe.each(LANGUAGES)(
  'the $name starter',
  ({ name, file, isMissing, build, startWrite, reportWrite }) => {
    beforeEach((context) =>
      skipIfMissing(
        context,
        { isMissing, skipReason: `${name} is not installed` },
        { isMissing: process.platform === 'win32', skipReason: 'Windows has no mkfifo' },
      ),
    );

    const solution = readFileSync(`testdata/build-raft/languages/${file}`, 'utf8');

    /** Builds a copy of the starter, with other code if given, and returns its command. */
    function commandFor(source?: string): string[] {
      const folder = mkdtempSync(join(root, name));
      cpSync(`examples/build-raft/${name}`, folder, { recursive: true });
      if (source !== undefined) writeFileSync(join(folder, file), source);
      return build(folder);
    }

    it('runs as it is, and elects no leader', async () => {
      expect(await check(commandFor())).toMatchObject({ step: 1, rule: 'election-liveness' });
    });

    it('passes one seed of each test once its TODOs are done', FULL_RUN_ONLY, async () => {
      const options = { step: 5, seeds: 1, baseSeed: 1 } as const;
      expect(violationOf(connect(commandFor(solution)), options)).toBeUndefined();
    });

    it('supports snapshots on the manual disk', async () => {
      const options = { step: 6, seeds: 1, baseSeed: 1, manualDisk: true } as const;
      const suite = TESTS.filter(({ step }) => step === 6);
      expect(violationOf(connect(commandFor(solution)), options, suite)).toBeUndefined();
    });

    it('opts in to the manual disk, and reports a background write with its tag', async () => {
      const source = readFileSync(`examples/build-raft/${name}/${file}`, 'utf8')
        .replace('MANUAL_DISK = False', 'MANUAL_DISK = True')
        .replace('manualDisk = false', 'manualDisk = true')
        .replace(/(def|func) onStart.*/, `$&\n    ${startWrite}`)
        .replace(/(def|func) onPersisted.*/, `$&\n    ${reportWrite}`);
      expect(JSON.stringify(await check(commandFor(source)))).toContain('finished write 7');
    });
  },
);
