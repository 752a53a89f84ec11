/** Runs the Python and Go starters, and the solutions that were grown from them. */

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { skipIfMissing } from '#base/testing/skip.ts';
import { runCheckRaft } from '#node/cli/check-raft/run-check-raft.ts';

// The real handlers would end the test runner on Ctrl-C.
vi.mock('#node/cli/exit-on-signals.ts');

const root = mkdtempSync(join(tmpdir(), 'raft-starters-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

/** A check starts the program often, which is slow through a version manager's wrapper. */
const python = spawnSync('python3', ['-c', 'import sys; print(sys.executable)']);

const LANGUAGES = [
  {
    name: 'python',
    file: 'raft.py',
    isMissing: python.status !== 0,
    build: (folder: string) => [python.stdout.toString().trim(), '-S', join(folder, 'raft.py')],
  },
  {
    name: 'go',
    file: 'raft.go',
    isMissing: spawnSync('go', ['version']).status !== 0,
    build: (folder: string) => {
      const env = { GOCACHE: join(root, 'cache'), GOPATH: join(root, 'go'), ...process.env };
      execFileSync('go', ['build', '-buildvcs=false', '-o', 'raft', '.'], { cwd: folder, env });
      return [join(folder, 'raft')];
    },
  },
];

async function check(command: readonly string[], ...options: string[]): Promise<unknown> {
  const log = vi.spyOn(console, 'log').mockReturnValue().mockClear();
  await runCheckRaft(['--json', ...options, '--', ...command]);
  return JSON.parse(log.mock.calls.join('\n'));
}

describe.each(LANGUAGES)('the $name starter', ({ name, file, isMissing, build }) => {
  beforeEach((context) =>
    skipIfMissing(context, { isMissing, skipReason: `${name} is not installed` }),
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

  it('passes with default settings once its TODOs are done', async () => {
    const verdict = await check(commandFor(solution));
    expect(verdict).toMatchObject({ status: 'passed', stepsPassed: 5 });
  });
});
