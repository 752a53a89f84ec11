import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { runCheckRaft } from '#node/cli/check-raft/run-check-raft.ts';
import type { Failed } from '#node/cli/check-raft/verdict.ts';

// The real handlers would end the test runner on Ctrl-C.
vi.mock('#node/cli/exit-on-signals.ts');

const folder = mkdtempSync(join(tmpdir(), 'check-raft-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

async function run(...args: string[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue().mockClear();
  const error = vi.spyOn(console, 'error').mockReturnValue().mockClear();
  const status = await runCheckRaft(args);
  return { status, stdout: log.mock.calls.join('\n'), stderr: error.mock.calls.join('\n') };
}

async function runJson(...args: string[]) {
  const { status, stdout } = await run('--json', ...args);
  return { status, json: JSON.parse(stdout) as unknown };
}

const CORRECT = readFileSync('testdata/build-raft/correct/example.ts', 'utf8');
const USURPER = `export function onStart(state, ctx) { ctx.setTimer('go', 100); }
export function onTimer(state, ctx) {
  ctx.debug('taking over\\u001b[2J');
  state.persistent.currentTerm = 1;
  state.volatile.role = 'leader';
}
export function onMessage() {}
`;

it.each([
  ['spins', ''],
  ['allocates', 'all.push(new Array(50).fill(0))'],
])('shrinks the run before an endless loop that %s', FULL_RUN_ONLY, async (_, body) => {
  const loop = `if (raft.persistent.currentTerm > 2) for (const all = []; ; ) ${body};`;
  const source = CORRECT.replace(/function becomeLeader.*/, `$& ${loop}`);
  const { json } = await runJson('--test', 'random-elections', file('loop.ts', source));
  expect(json).toMatchObject({ rule: 'resource-limit', repeatable: true });
  // The shape was checked just above.
  expect((json as Failed).events.length).toBeLessThan(16);
});

it(
  'prints the shrunk run with debug output, the explanation and a command to repeat it',
  FULL_RUN_ONLY,
  async () => {
    const { status, stdout } = await run(file('usurper.js', USURPER));
    expect(status).toBe(1);
    expect(stdout).toMatch(
      /s\d's timer "go" expires\n +role follower → leader, currentTerm 0 → 1\n/,
    );
    expect(stdout.match(/\(set to .*/g)).toEqual([
      expect.stringMatching(/100 ms, expired after 150 ms: the test ran s\d's clock slow/),
    ]);
    expect(stdout).toContain('debug: taking over\\u001b[2J');
    expect(stdout).toMatch(/^Failed step 1: .*\[election-safety\]\n {2}Election Safety \(§/m);
    expect(stdout).toMatch(/check-raft.* --step 1 --test [\w-]+ --seed 1 .*usurper\.js/);
    expect((await run(join(folder, 'usurper.js'), '--lang', 'zh')).stdout).toContain(
      '第 1 步未通过',
    );
  },
);

it('repeats a failure with the flags that it suggests', FULL_RUN_ONLY, async () => {
  const path = file('random.js', USURPER.replace('100', '100 + 100 * ctx.random()'));
  const { status, json } = await runJson(path, '--seed', '12');
  expect(status).toBe(1);
  expect(json).toMatchObject({
    status: 'failed',
    step: 1,
    rule: 'election-safety',
    stepsPassed: 0,
  });
  const { rerun, seed, explanation, events } = json as Failed;
  const flags = /--step .* --seed \d+/.exec(rerun)?.[0].split(' ') ?? [];
  expect((await runJson(path, ...flags)).json).toMatchObject({ seed, explanation, events });
});

it('shows the cited events of a long run', FULL_RUN_ONLY, async () => {
  const fixed = CORRECT.replace('ELECTION_MS + ELECTION_MS * ctx.random()', '1500');
  const { stdout } = await run(file('fixed.ts', fixed), '--step', '1');
  expect(stdout).toMatch(/^\d+ events are not shown\./m);
  // The gap is where the time jumps.
  expect(stdout).toMatch(/ \d\.\d{3} s .*\n(?: {10}.*\n)* {2}…\n *\d+ +\d{2,3}\.\d{3} s /);
  const cited = [...stdout.matchAll(/\[event (\d+)/g)].map(([, id]) => id);
  expect(cited).not.toEqual([]);
  for (const id of cited) expect(stdout).toMatch(new RegExp(`^ *${id} +[\\d.]+ s `, 'm'));
});

it('grades a folder into one object, whatever its files contain', FULL_RUN_ONLY, async () => {
  const results = [
    [file('class/a/raft.ts', Buffer.from(`\ufeff${CORRECT.replaceAll('\n', '\r\n')}`, 'utf16le'))],
    [file('class/b.js', USURPER), { status: 'failed', rule: 'election-safety' }],
    [
      file('class/c.ts', '\nlet = ;'),
      { status: 'error', error: expect.stringMatching(/^line 2/) as unknown },
    ],
    [file('class/d.ts', ''), { status: 'error' }],
  ] as const;
  for (const name of ['api.d.ts', 'notes.txt', 'node_modules/x.js']) file(`class/${name}`, 'x');
  expect(await runJson(join(folder, 'class'), '--step', '1', '--seeds', '1')).toMatchObject({
    status: 2,
    json: {
      status: 'error',
      results: results.map(([path, fields = { status: 'passed', stepsPassed: 1 }]) => {
        return { file: path, ...fields };
      }),
    },
  });
});

it(
  'stops a file that hangs in a built-in function, and grades the others',
  FULL_RUN_ONLY,
  async () => {
    const search = 'const seen = []; seen[4e9] = 1; for (;;) seen.lastIndexOf(7);';
    file('slow/a.js', USURPER);
    file('slow/b.js', USURPER.replace("ctx.setTimer('go', 100);", search));
    file('slow/c.ts', CORRECT);
    expect(await runJson(join(folder, 'slow'), '--step', '1', '--seeds', '1')).toMatchObject({
      status: 1,
      json: {
        results: [
          { rule: 'election-safety' },
          { rule: 'resource-limit', events: [{ text: 's1 starts' }] },
          { status: 'passed' },
        ],
      },
    });
  },
);

it('fails a command whose answers depend on anything but the call', FULL_RUN_ONLY, async () => {
  const script = `console.log('{"protocol":1}');
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { state } = JSON.parse(line);
      state.volatile.extra = { pid: process.pid };
      console.log(JSON.stringify({ state, effects: [] }));
    });`;
  const explanation: unknown = expect.stringMatching(/extra\.pid ended up as \d+\. .* was \d+/);
  expect(await runJson('--', process.execPath, '-e', script)).toMatchObject({
    status: 1,
    json: { rule: 'pure-handlers', stepsPassed: 0, repeatable: false, explanation },
  });
});

it(
  "checks a command, and includes its standard error in a failure's verdict",
  FULL_RUN_ONLY,
  async () => {
    const script = `console.log('{"protocol":1}'); console.error('gave up')`;
    expect(await runJson('--', process.execPath, '-e', script)).toMatchObject({
      status: 1,
      json: { step: 1, rule: 'invalid-behavior', seed: 1, stderr: ['gave up'], repeatable: true },
    });
  },
);

it.each([
  [[], 'name a file'],
  [['a.ts', '--step', '6'], '--step must be'],
  [['a.ts', '--seeds', '0'], '--seeds must be'],
  [['a.ts', '--seed', '1.5'], '--seed must be'],
  [['a.ts', '--test', 'nope'], 'no test "nope"'],
  [['a.ts', '--fast'], '--fast'],
  [['a.ts', '--', 'python3'], 'not both'],
  [['missing.ts'], 'no such file'],
])('exits with 2 for %j, and still prints one object with --json', async (args, message) => {
  const error: unknown = expect.stringContaining(message);
  expect(await run(...args)).toEqual({ status: 2, stdout: '', stderr: error });
  expect(await runJson(...args)).toMatchObject({ status: 2, json: { status: 'error', error } });
});
