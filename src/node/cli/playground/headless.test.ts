import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { runHeadless } from '#node/cli/playground/headless.ts';
import { readArguments } from '#node/cli/playground/arguments.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { whyUnreadable } from '#sim/run/scenario-limits.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'headless test-'));
afterAll(() => cleanUp(folder));

let said = '';
beforeEach(() => {
  said = '';
  const hear = (text: unknown): boolean => {
    said += String(text);
    return true;
  };
  vi.spyOn(process.stdout, 'write').mockImplementation(hear);
  vi.spyOn(process.stderr, 'write').mockImplementation(hear);
  vi.spyOn(console, 'error').mockImplementation(hear);
});
afterEach(() => vi.restoreAllMocks());

/** Runs `etcd-playground --headless` with these arguments on free ports. */
function run(...args: readonly string[]): Promise<number> {
  const read = readArguments(['--headless', '--nodes', '1', '--client-port', '0', ...args]);
  if (read.type !== 'headless') throw new Error(JSON.stringify(read));
  return runHeadless(read);
}

function script(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const PUT = `fetch(process.env.ETCDCTL_ENDPOINTS + '/v3/kv/put', { method: 'POST', body: '{"key":"YQ=="}' }).then(() => process.exit(3))`;
const WAIT = 'setInterval(() => {}, 1000)';

describe.each(['--save', '--trace'])('the file of %s', (flag) => {
  const file = (): string => join(folder, 'exported');

  it('comes with a warning if a client sent a password', async () => {
    await run(
      flag,
      file(),
      '--',
      process.execPath,
      '-e',
      PUT.replace('kv/put', 'auth/authenticate'),
    );
    expect(said).toContain(`Warning: ${file()} contains credentials`);
  });

  it('comes without a warning after an ordinary request', async () => {
    await run(flag, file(), '--', process.execPath, '-e', PUT);
    expect(said).not.toContain('Warning');
  });
});

it.each([
  ['put(); await reset()', true],
  ['reset(); await put()', false],
])('warns only if a reset dropped requests from the saved run: %s', async (calls, isDropped) => {
  const program = `
    const post = (url, body) => fetch(url, { method: 'POST', body });
    const put = () => post(process.env.ETCDCTL_ENDPOINTS + '/v3/kv/put', '{"key":"YQ=="}');
    const reset = () => post(process.env.ETCD_PLAYGROUND_CONTROL + '/reset', '');
    await ${calls};`;
  const command = [process.execPath, script('reset.mjs', program)];
  expect(await run('--fast', '--save', join(folder, 'last.play'), '--', ...command)).toBe(0);
  expect(said.includes('last.play starts at the last reset')).toBe(isDropped);
});

it('ends open calls gracefully when it gets SIGTERM', async () => {
  const others = new Set(process.listeners('SIGTERM'));
  const code = run('--json');
  const findUrl = () => /"endpoints":\["([^"]+)/.exec(said)?.[1];
  const url = await vi.waitUntil(findUrl, { timeout: 120_000 });
  const body = '{"create_request":{"key":"YQ=="}}';
  const watch = await fetch(`${url}/v3/watch`, { method: 'POST', body });
  // A real signal would also stop the test runner.
  for (const listener of process.listeners('SIGTERM'))
    if (!others.has(listener)) listener('SIGTERM');
  expect(await watch.text()).toContain('{"error":{"grpc_code":14,');
  expect(await code).toBe(0);
});

describe('the command after a set-up', () => {
  const COUNT = `fetch(process.env.ETCDCTL_ENDPOINTS + '/v3/kv/range', { method: 'POST', body: '{"key":"AA==","range_end":"AA=="}' }).then((r) => r.json()).then((r) => process.exit(Number(r.count)))`;

  it('finds all fixtures', async () => {
    const puts = Array.from({ length: 20 }, (_, i) => `etcdctl put seed/${i} v\nplay run 1s\n`);
    const file = script('seed.play', `${puts.join('')}play ready\n`);
    expect(await run(file, '--', process.execPath, '-e', COUNT)).toBe(20);
  });

  it('does not start if the set-up never reaches its marker', async () => {
    const file = script('stuck.play', 'play until "term > 9" --within 5s\nplay ready\n');
    expect(await run(file, '--', process.execPath, '-e', COUNT)).toBe(1);
    expect(said).toContain(`${file}:1: play until`);
    expect(said).not.toContain('is serving clients');
  });
});

describe('headless exit code', () => {
  it("matches the command's exit code, and the saved run includes the command's writes", async () => {
    const saved = join(folder, 'saved.play');
    expect(await run('--save', saved, '--', process.execPath, '-e', PUT)).toBe(3);
    const trace = /trace sha256 (\w+)/.exec(said)?.[1];
    const again = playScenarioSync(
      {
        text: readFileSync(saved, 'utf8'),
        programs: PROGRAMS,
        print: () => undefined,
        output: () => undefined,
      },
      createEtcdHost(),
    );
    expect([
      again.failure,
      again.sim.traceHash().hash,
      again.sim.core.slots[0]?.status?.revision,
    ]).toEqual([undefined, trace, 2]);
  });

  it('matches the exit code of an npm script, which Windows starts through a .cmd shim', async () => {
    script('package.json', JSON.stringify({ scripts: { test: 'node check.mjs' } }));
    script(
      'check.mjs',
      "process.exit(process.argv[2] === 'two words' && process.env.ETCDCTL_ENDPOINTS ? 5 : 6)",
    );
    expect(
      await run(
        '--',
        'npm',
        'test',
        '--silent',
        '--no-update-notifier',
        '--prefix',
        folder,
        '--',
        'two words',
      ),
    ).toBe(5);
  });

  it('is 1 if a scenario line fails, and the command is terminated', async () => {
    const file = script('failing.play', 'play until leader\netcdctl get a\n  expect something\n');
    expect(await run(file, '--', process.execPath, '-e', WAIT)).toBe(1);
    expect(said).toContain('expected "something" in the output');
  });

  it.each([
    [
      1,
      `play until 'key "cue" = "go"' --within 1h\nplay kill leader`,
      'still waiting for its condition',
    ],
    [1, 'until false; do\n  sleep 1\ndone\nplay kill leader', 'still waiting for its condition'],
    [1, '@1ms until false; do sleep 1; done', 'still waiting for its condition'],
    [
      1,
      'while ! etcdctl get cue | grep -q go; do sleep 1; done',
      'still waiting for its condition',
    ],
    [
      1,
      'while true; do\n  etcdctl get cue | grep -q go && break\n  sleep 1\ndone',
      'still waiting for its condition',
    ],
    [1, 'etcdctl watch cue | head -1\nplay kill leader', 'still waiting for its condition'],
    [
      1,
      `&job sh -c 'sleep 3000; until false; do sleep 1; done'`,
      'still waiting for its condition',
    ],
    [
      0,
      `&job sh -c 'sleep 3000; play kill leader'\netcdctl version\nexpect version`,
      'Warning: the run ended at this line',
    ],
    [
      0,
      'while true; do sleep 3000; play kill leader; play until leader; done',
      'Warning: the run ended at this line',
    ],
    [0, '@3000s until false; do sleep 1; done', 'Warning: the run ended at this line'],
    [1, 'sleep 3000\netcdctl get a\nexpect b', 'before the expectation on line 4 was checked'],
    [0, '@3000s play kill leader\nplay until leader', 'Warning: the run ended at this line'],
    [0, 'sleep 3000\nplay kill leader', 'Warning: the run ended at this line'],
  ])('is %d if the command ends during %j', async (code, lines, message) => {
    const file = script('unfinished.play', `play new\n${lines}\n`);
    expect(await run(file, '--', process.execPath, '-e', '')).toBe(code);
    expect(said).toContain(`${file}:2: ${lines.split('\n')[0]}\n`);
    expect(said).toContain(message);
  });

  it.each([
    [1, 'wait job', 'still waiting for its condition'],
    [0, '', 'has finished'],
  ])('is %d if a background watch is followed by %j', async (code, line, message) => {
    const file = script('background.play', `&job etcdctl watch cue\n${line}\n`);
    expect(await run(file, '--', process.execPath, '-e', '')).toBe(code);
    expect(said).toContain(message);
  });

  it('is 1 if a port is in use, and the command is not started', async () => {
    const taken = createServer();
    await new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve));
    const address = taken.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    expect(await run('--client-port', String(port), '--', process.execPath, '-e', WAIT)).toBe(1);
    expect(said).toContain(`cannot listen on 127.0.0.1:${port}`);
    await new Promise((resolve) => taken.close(resolve));
  });

  it.each(['--trace', '--save'])(
    'is 1 immediately if the %s file is not writable',
    async (flag) => {
      for (const file of [join(folder, 'missing', 'file'), folder]) {
        expect(await run(flag, file)).toBe(1);
        expect(said).toContain(`cannot write ${file}:`);
      }
    },
  );

  it('is 1 for an unreadable file and 127 for a missing command', async () => {
    expect(await run(join(folder, 'nothing.play'))).toBe(1);
    expect(await run('--', join(folder, 'nothing'))).toBe(127);
    expect(await run('--', 'no-such-command')).toBe(127);
    // The search reports EACCES if PATH includes a directory that this user cannot read.
    expect(said).toMatch(/cannot run no-such-command: spawn no-such-command (?:ENOENT|EACCES)/);
    // As from an unset variable.
    expect(await run('--', '')).toBe(127);
    expect(said).toMatch(/cannot run : .*cannot be empty/);
  });
});

describe('--client-port with a scenario file', () => {
  /**
   * The last expectation fails, which ends the run at a fixed virtual time, so that its hash is
   * reproducible.
   */
  async function hashOf(lines: string, port: number): Promise<string | undefined> {
    said = '';
    expect(
      await run(
        '--client-port',
        String(port),
        script('ports.play', `${lines}\necho\nexpect the end\n`),
      ),
    ).toBe(1);
    expect(said).toContain('expected "the end"');
    return /trace sha256 (\w+)/.exec(said)?.[1];
  }
  const listing = (port: number, flags = ''): string =>
    `play new --seed 7 ${flags}\nplay until leader\netcdctl --endpoints=localhost:${port} member list\nexpect localhost:${port}`;

  it('does not change a run that uses the default addresses', async () => {
    expect(await hashOf(listing(2379), await freeClientPort(1))).toBe(
      await hashOf(listing(2379), 0),
    );
  });

  it('gives the members the ports of the host if the file names them', async () => {
    const port = await freeClientPort(1);
    expect(await hashOf(listing(port), port)).toBe(
      await hashOf(listing(port, `--client-port ${port}`), 0),
    );
  });

  it('keeps the ports of a file that was saved with overlapping ones', async () => {
    const port = await freeClientPort(1);
    const saved = listing(port + 100, `--client-port ${port + 100}`);
    expect(await hashOf(saved, port)).toBe(await hashOf(saved, 0));
  });
});

it('rejects a scenario that is too large to be read back', () => {
  expect(whyUnreadable('é'.repeat(32 * 1024 * 1024))).toBeUndefined();
  expect(whyUnreadable('a'.repeat(32 * 1024 * 1024 + 1))).toBe(
    'a line can have at most 33554432 characters',
  );
  expect(whyUnreadable('é'.repeat(32 * 1024 * 1024 + 1))).toBe(
    'a scenario file can have at most 64 MiB',
  );
  expect(whyUnreadable('\n'.repeat(99_999))).toBeUndefined();
  expect(whyUnreadable('\n'.repeat(100_000))).toBe('a scenario file can have at most 100000 lines');
});

describe('the control port', () => {
  it('is in the JSON line and the environment, and a command outlives its own /stop', async () => {
    const seen = join(folder, 'control');
    const command = `
      const control = process.env.ETCD_PLAYGROUND_CONTROL;
      require('fs').writeFileSync(process.argv[1], control);
      fetch(control + '/stop', { method: 'POST' }).then((r) => process.exit(r.ok ? 5 : 6))`;
    expect(await run('--json', '--', process.execPath, '-e', command, seen)).toBe(5);
    const lines = vi.mocked(process.stdout).write.mock.calls.map(([line]) => String(line));
    expect(lines.map((line): unknown => JSON.parse(line))).toEqual([
      {
        endpoints: [expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/)],
        control: readFileSync(seen, 'utf8'),
      },
    ]);
  });
});

describe('a violation', () => {
  const WATCHED = `play until leader
&watcher etcdctl watch k --prefix
play run 1s
for i in $(seq 1 30); do etcdctl put k$i v; etcdctl get k$i; done
play ready
`;
  const post = (action: string): string =>
    `await fetch(process.env.ETCD_PLAYGROUND_CONTROL + '/${action}', { method: 'POST' })`;

  /** Checks the saved run, and returns the violations as `scenario --check` prints them. */
  function replayed(): readonly string[] {
    const files = new Set([...said.matchAll(/saved as (.*\.play)/g)].map(([, file]) => file));
    expect(files.size).toBe(1);
    const [file = ''] = files;
    const text = readFileSync(file, 'utf8');
    onTestFinished(() => cleanUp(dirname(file)));
    const quiet = { print: () => undefined, output: () => undefined };
    return runCheckedScenario(
      { text, ...quiet, broken: [], disruption: false, atEnd: 'if-level' },
      createEtcdHost(),
    ).violations.map(formatViolation);
  }

  it.each(['watch-repeat', 'read-other-value'])(
    'of %s is explained, and its saved run replays it',
    async (rule) => {
      const file = script('broken.play', `play new --break ${rule}\n${WATCHED}`);
      expect(await run(file, '--', process.execPath, '-e', '')).toBe(1);
      expect(said).toContain('not a fault of your application');
      const [, sentence] = /violated: [\w-]+\n +(.*)/.exec(said) ?? [];
      expect(replayed().map((text) => text.split('\n')[0])).toContain(sentence);
    },
  );

  it('is saved once, even if a reset and a new cluster follow it', async () => {
    const text = `play new --break watch-repeat\n${WATCHED.replace('play ready', 'play new\nplay ready')}`;
    const answer = join(folder, 'answer');
    const command = `${post('reset')};
      (await import('node:fs')).writeFileSync(process.argv[1], await (${post('stop')}).text())`;
    const node = [process.execPath, '--input-type=module', '-e', command, answer];
    expect(await run(script('replaced.play', text), '--', ...node)).toBe(1);
    expect(readFileSync(answer, 'utf8')).toMatch(/the run failed: violated: watch-.*saved as/s);
    expect(replayed()).not.toEqual([]);
  });
});

it('explains how to keep -- in PowerShell when a command arrives as the file', async () => {
  expect(await run('pytest')).toBe(1);
  expect(said).toMatch(/cannot read pytest.*PowerShell, write '--'/s);
});
