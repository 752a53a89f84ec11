import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, expect, it, vi } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { runDiagnose } from '#node/cli/diagnose/run-diagnose.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const folder = mkdtempSync(join(tmpdir(), 'diagnose-'));
afterAll(() => cleanUp(folder));
afterEach(() => vi.restoreAllMocks());

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function run(...args: string[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const error = vi.spyOn(console, 'error').mockReturnValue();
  const status = await runDiagnose(args);
  return { status, stdout: log.mock.calls.join('\n'), stderr: error.mock.calls.join('\n') };
}

const findingLines = (text: string) => text.split('\n').filter((line) => /^\s*finding/.test(line));

const member = (name: string) =>
  `ff00ff00, started, ${name}, http://10.2.0.1:2380, http://10.2.0.1:2379\n`;
const ALARM = 'memberID:4278255360 alarm:NOSPACE\n';
const FULL = file('full.txt', member('my node') + ALARM);
const HEALTHY = file('healthy.txt', member('a'));

it('prints one line per finding, with indented evidence and a summary of the files', async () => {
  const { status, stdout } = await run(FULL, FULL);
  expect(status).toBe(0);
  expect(findingLines(stdout)).toEqual([
    'finding quota-full my_node The database of my node reached its quota, so the cluster rejects writes.',
  ]);
  expect(stdout).toContain(`\n    > ${FULL}:2 ${ALARM}`);
  expect(stdout).toContain('etcdctl --endpoints=http://10.2.0.1:2379 alarm disarm');
  expect(stdout.match(/2 lines, 0 not understood/g)).toHaveLength(1);
});

it('says that finding nothing proves nothing', async () => {
  const { status, stdout } = await run(HEALTHY);
  expect([status, findingLines(stdout)]).toEqual([0, []]);
  expect(stdout.replaceAll('\n', ' ')).toContain('does not prove that the cluster is healthy');
});

it.each([[], ['--json'], ['--report']])(
  'prints no control characters with %j',
  async (...flags) => {
    const name = 'a\u009B2J\u202E\u001B]0;b';
    const { stdout } = await run(file('control.txt', member(name) + ALARM), ...flags);
    expect(stdout).toContain('quota-full');
    expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202E]/u);
  },
);

it('prints the documented JSON', async () => {
  const output = JSON.parse((await run(FULL, '--json')).stdout) as { findings: object[] };
  expect(Object.keys(output.findings[0] ?? {}).join()).toBe(
    'cause,member,role,certain,title,explanation,doubt,evidence,check,fix,platform,procedures',
  );
  expect(output).toMatchObject({
    findings: [
      {
        cause: 'quota-full',
        member: 'my node',
        doubt: null,
        evidence: [{ file: FULL, line: 2, time: null, text: ALARM.trim(), count: 1 }],
      },
    ],
    members: [{ name: 'my node', id: 'ff00ff00', version: null }],
    files: [{ name: FULL, kinds: ['status'], lines: 2, notUnderstood: 0 }],
  });
});

it('keeps the cause and member in Chinese output', async () => {
  expect((await run(FULL, '--lang', 'zh')).stdout).toMatch(/^finding quota-full my_node .*配额/);
});

it('masks a report', async () => {
  const { stdout } = await run(FULL, '--report', '--mask');
  expect(stdout).toContain('--endpoints=http://ip-1:2379');
  expect(stdout).not.toMatch(/10\.2|my node|full\.txt/);
});

it('prints a scenario, or exits with 1 if there is none', async () => {
  expect((await run(FULL, '--scenario')).stdout).toContain('play new');
  expect((await run(HEALTHY, '--scenario')).status).toBe(1);
});

it('simulates the finding that follows an alarm of unknown type', async () => {
  const lines = [
    '"msg":"alarm raised","alarm":"NOSPACE","from":"ff00ff00"}',
    '"msg":"alarm disarmed","alarm":"NOSPACE","from":"ff00ff00"}',
    '"msg":"serving /health false due to an alarm","alarm":"memberID:12',
  ].map((rest, minute) => `{"level":"warn","ts":"2026-09-14T07:0${minute}:00.000Z",${rest}\n`);
  const log = file('unknown.log', lines.join(''));
  expect(findingLines((await run(log)).stdout)[0]).toContain('unknown-alarm');
  const { status, stdout } = await run(log, '--scenario');
  expect(status).toBe(0);
  expect(stdout).toContain('quota');
});

it('reads a folder, and skips the files in it that are unusable', async () => {
  mkdirSync(join(folder, 'logs'));
  file('logs/alarms.gz', gzipSync(ALARM));
  file('logs/broken.gz', gzipSync(ALARM).subarray(0, 12));
  const { status, stdout, stderr } = await run(join(folder, 'logs'));
  expect([status, findingLines(stdout).length]).toEqual([0, 1]);
  expect(stderr).toMatch(/broken\.gz: .*, skipped/);
});

it('reads a folder that has one subfolder for each member', async () => {
  mkdirSync(join(folder, 'members', 'a'), { recursive: true });
  file('members/a/alarms.txt', ALARM);
  file('members/.DS_Store', '\0');
  const { status, stdout } = await run(join(folder, 'members'));
  expect([status, findingLines(stdout).length]).toEqual([0, 1]);
});

it.each([
  [[], 'name a file'],
  [[join(folder, 'missing')], 'missing: no such file'],
  [[file('empty.log', '')], 'the file is empty'],
  [[mkdtempSync(join(folder, 'empty-'))], 'no readable files'],
  [[FULL, '--mask'], '--mask requires --report'],
  [[FULL, '--json', '--report'], 'cannot be combined'],
  [[FULL, '--lang', 'qaa'], '"qaa"'],
  [[FULL, '--procedure', 'nope'], 'unknown procedure "nope"; use one of replace-member'],
  [[FULL, '--procedure', 'reclaim-space', '--json'], 'cannot be combined'],
  [[FULL, '--nope'], '--nope'],
])('case %#: exits with 2 and says $1', async (args, message) => {
  const { status, stdout, stderr } = await run(...args);
  expect([status, stdout]).toEqual([2, '']);
  expect(stderr).toContain(message);
});

it('reads standard input, and paths relative to where npm was run', FULL_RUN_ONLY, () => {
  const { status, stdout } = spawnSync(
    process.execPath,
    [resolve('src/node/cli/npm-script.ts'), 'diagnose', 'healthy.txt', '-'],
    {
      input: ALARM,
      encoding: 'utf8',
      env: { ...process.env, npm_lifecycle_event: 'diagnose', INIT_CWD: folder },
    },
  );
  expect(status).toBe(0);
  expect(stdout).toMatch(/^finding quota-full a [^]*> stdin:1 [^]*- healthy\.txt: /);
});
