import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { runCheckRaft } from '#node/cli/check-raft/run-check-raft.ts';
import { SandboxThread } from '#node/cli/check-raft/sandbox-thread.ts';
import type { Failed } from '#node/cli/check-raft/verdict.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { parseFailureFile } from '#protocol/build-raft/failure-file.ts';

// The real handlers would end the test runner on Ctrl-C.
vi.mock('#node/cli/exit-on-signals.ts');

const folder = mkdtempSync(join(tmpdir(), 'check-raft-'));
afterAll(() => cleanUp(folder));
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

it(
  'gives up on a slow command, ends its children, and grades the next folder',
  FULL_RUN_ONLY,
  async () => {
    file(
      'each/a/raft.cjs',
      `const child = require('node:child_process').spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60000)']);
    require('node:fs').writeFileSync('pid', String(child.pid));
    console.log('{"protocol":1}');
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      setTimeout(() => console.log(JSON.stringify({ state: JSON.parse(line).state, effects: [] })), 500);
    });`,
    );
    file('each/b/raft.cjs', `console.error('gave up')`);
    const args = ['--each', join(folder, 'each'), '--timeout', '1', '--keep-going'];
    expect((await runJson(...args, '--', process.execPath, 'raft.cjs')).json).toMatchObject({
      results: [
        { file: join(folder, 'each/a'), status: 'error', stopped: true, score: 0 },
        { submission: 'b', status: 'error', stderr: ['gave up'] },
      ],
    });
    const pid = Number(readFileSync(join(folder, 'each/a/pid'), 'utf8'));
    await vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow('ESRCH'), 10_000);
  },
);

it('prints the line and the call stack of an exception', FULL_RUN_ONLY, async () => {
  const source = `${USURPER.replace("ctx.setTimer('go', 100)", 'go()')}function go() { null.x; }`;
  const { stdout } = await run(file('throws.js', source), '--manual-disk');
  expect(stdout).toContain('Line 8: The handler on s1 failed here. [event 1]');
  expect(stdout).toContain('Call stack:\n    go, line 8\n    onStart, line 1\n');
  expect(stdout).toContain('--manual-disk --step 1');
});

it('stops the sandbox at the time limit', FULL_RUN_ONLY, async () => {
  const args = [file('correct.ts', CORRECT), '--seeds', '1000000', '--timeout', '1'];
  expect(await runJson(...args)).toMatchObject({ status: 2, json: { stopped: true } });
});

it(
  'writes the same partial credit in every format, and saves the failure',
  FULL_RUN_ONLY,
  async () => {
    const source = readFileSync('testdata/build-raft/partial/step1-elections-only.js', 'utf8');
    file('upload/lab/raft.js', source);
    file('upload/old.js', '');
    const [csv, results, saved, output] = [
      file('out.csv', ''),
      file('results.json', ''),
      file('failure.json', ''),
      file('output', 'earlier=1\n'),
    ];
    vi.stubEnv('GITHUB_OUTPUT', output);
    const outputs = ['--csv', csv, '--gradescope', results, '--classroom', '--save-failure', saved];
    const runs = ['--step', '2', '--seeds', '1', '--seed', '739204658'];
    const { stdout } = await run(join(folder, 'upload'), ...runs, ...outputs);
    vi.unstubAllEnvs();
    expect(stdout).toContain('Score: 6 of 15');
    expect(readFileSync(csv, 'utf8')).toContain(',failed,6,15,1,6,0,request-liveness,');
    const tests = (pass: string, fail: string) =>
      Array.from({ length: 15 }, (_, index) =>
        index < 6 ? { score: 1, status: pass } : { score: 0, status: fail },
      );
    const gradescope = readFileSync(results, 'utf8');
    expect(JSON.parse(gradescope)).toMatchObject({ score: 6, tests: tests('passed', 'failed') });
    expect(gradescope).not.toContain('739204658');
    const [, encoded = ''] = /^earlier=1\nresult=(.*)\n$/.exec(readFileSync(output, 'utf8')) ?? [];
    expect(JSON.parse(atob(encoded))).toMatchObject({
      status: 'fail',
      max_score: 15,
      tests: tests('pass', 'fail'),
    });
    expect(parseFailureFile(readFileSync(saved, 'utf8'))).toMatchObject({
      source,
      failure: { test: 'first-writes' },
    });
  },
);

it.each([
  [[], 'name a file'],
  [['a.ts', '--step', '8'], '--step must be'],
  [['a.ts', '--seeds', '0'], '--seeds must be'],
  [['a.ts', '--seed', '1.5'], '--seed must be'],
  [['a.ts', '--test', 'nope'], 'no test "nope"'],
  [['a.ts', '--fast'], '--fast'],
  [['a.ts', '--', 'python3'], 'not both'],
  [['--each', 'class'], '--each needs a command'],
  [['a.ts', '--csv', 'b.ts'], 'a .csv file'],
  [['a.ts', '--csv', 'missing/b.csv'], 'cannot write'],
  [['a.ts', '--save-failure', 'b.ts'], 'a .json file'],
  [['a.ts', 'b.ts', '--save-failure', 'c.json'], 'needs a folder'],
  [['a.ts', 'b.ts', '--classroom'], 'only one submission'],
  [['examples/build-raft/python/raft.py'], '-- python3 examples/build-raft/python/raft.py'],
  [['missing.ts'], 'no such file'],
])('exits with 2 for %j, and still prints one object with --json', async (args, message) => {
  const error: unknown = expect.stringContaining(message);
  expect(await run(...args)).toEqual({ status: 2, stdout: '', stderr: error });
  expect(await runJson(...args)).toMatchObject({ status: 2, json: { status: 'error', error } });
});

it('explains how to keep -- in PowerShell when a command arrives as files', async () => {
  const { status, stderr } = await run('python3', 'examples/build-raft/python/raft.py');
  expect([status, stderr]).toEqual([2, expect.stringContaining("PowerShell, write '--'")]);
});

it('warns of a report beside a solution, and lists it when grading', FULL_RUN_ONLY, async () => {
  file('reported/report.pdf', 'x');
  const args = [dirname(file('reported/raft.ts', CORRECT)), '--step', '1', '--seeds', '1'];
  expect(await run(...args)).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('report.pdf: skipped'),
  });
  expect(await runJson(...args, '--keep-going')).toMatchObject({
    status: 2,
    json: { results: [{ status: 'passed' }, { submission: 'report.pdf', status: 'error' }] },
  });
});

it('gives a misnamed solution in a section a row, and names the skipped files', async () => {
  file('course/monday/ann.ts', new Uint8Array([0, 1, 2]));
  file('course/monday/bob.txt', USURPER);
  file('course/monday/cy', Buffer.from(`\ufeff${CORRECT}`, 'utf16le'));
  file('course/monday/dee.docx', 'x');
  file('course/monday/report.md', USURPER);
  const { stdout, stderr } = await run(join(folder, 'course'), '--keep-going', '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    results: [
      { file: join(folder, 'course/monday/ann.ts') },
      { status: 'error', error: 'rename bob.txt to end in .ts or .js' },
      { status: 'error', error: 'rename cy to end in .ts or .js' },
    ],
  });
  expect(stderr).toMatch(/dee\.docx: skipped.*\n.*report\.md: skipped/);
  expect((await runJson(join(folder, 'course'))).json).toHaveProperty('results.length', 1);
});

it('saves a failure that was found before the time limit', FULL_RUN_ONLY, async () => {
  // The time runs out right after the first failed test, however fast the machine is.
  vi.spyOn(SandboxThread.prototype, 'check').mockImplementationOnce(
    (code, options, limit, onProgress) =>
      new SandboxThread().check(code, options, limit, (progress) => {
        onProgress(progress);
        if (progress.tests.some(({ status }) => status === 'failed'))
          vi.spyOn(limit, 'isExceeded', 'get').mockReturnValue(true);
      }),
  );
  const source = CORRECT.replace(
    /function becomeLeader.*/,
    '$& if (raft.persistent.currentTerm > 2) throw new Error();',
  );
  const failureFile = join(folder, 'slow.json');
  const args = ['--keep-going', '--seed', '1', '--seeds', '1000000', '--save-failure', failureFile];
  const { json } = await runJson(file('slow.ts', source), ...args);
  expect(json).toMatchObject({ status: 'error', stopped: true, failureFile });
  expect(parseFailureFile(readFileSync(failureFile, 'utf8'))).toMatchObject({
    source,
    failure: { step: 1 },
  });
});

it(
  'grades a student named erin.d.ts, and says why it skips each other file',
  FULL_RUN_ONLY,
  async () => {
    file('initials/.hidden.ts', CORRECT);
    file('initials/api.d.ts', readFileSync('content/build-raft/api.d.ts'));
    const graded = dirname(file('initials/erin.d.ts', CORRECT));
    const { status, stdout, stderr } = await run(graded, '--step', '1', '--seeds', '1', '--json');
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ results: [{ submission: 'erin.d.ts' }] });
    expect(stderr).toMatch(
      /\.hidden\.ts: skipped, .*hidden.*\n.*api\.d\.ts: skipped, .*declaration/,
    );
  },
);
