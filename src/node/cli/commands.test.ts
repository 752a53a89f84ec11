import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';

import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { runChaosSearch } from '#node/cli/chaos/run-chaos.ts';
import { SUBCOMMANDS } from '#node/cli/subcommand-table.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

/** Timeout in ms. Each test spawns processes, which is slow on a busy machine. */
const TIMEOUT_MILLIS = 300_000;
vi.setConfig({ testTimeout: TIMEOUT_MILLIS });

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'commands-'));
beforeAll(() => {
  const commands = ['etcd-playground', 'conformance', 'chaos/seed-worker'];
  execFileSync(process.execPath, ['tools/package/bundle-commands.mjs', folder, ...commands], {
    cwd: ROOT,
  });
});
afterAll(() => cleanUp(folder));

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function runScript(script: string, args: readonly string[], cwd = ROOT) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(folder, `${script}.mjs`), ...args],
    { cwd, encoding: 'utf8', timeout: TIMEOUT_MILLIS },
  );
  return { status, stdout, stderr, last: stdout.trimEnd().split('\n').at(-1) ?? '' };
}

const run = (...args: string[]) => runScript('etcd-playground', args);

/** Saves the start of a process, for arguments that are rejected before anything runs. */
async function runInProcess(name: string, args: string[]) {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  const subcommand = await SUBCOMMANDS.find((each) => each.name === name)?.load();
  return { status: await subcommand?.(args), stderr: error.mock.calls.join('\n') };
}

function file(text: string): string {
  const path = join(folder, 'scenario.play');
  writeFileSync(path, text);
  return path;
}

describe('npm run conformance', () => {
  it('fails on a folder without cases', FULL_RUN_ONLY, () => {
    expect(runScript('conformance', ['raft', mkdtempSync(join(folder, 'empty-'))])).toMatchObject({
      status: 1,
      last: '0 passed, 0 failed',
    });
  });
});

describe('subcommands', () => {
  it('are all listed by --help, and each has an npm script', () => {
    const { stdout } = run('--help');
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
      readonly scripts: Readonly<Record<string, string>>;
    };
    for (const { name } of SUBCOMMANDS) {
      expect(stdout).toContain(`\n  ${name}  `);
      expect(scripts[name]).toBe(`node src/node/cli/npm-script.ts ${name}`);
    }
  });

  it.each(sampleEvery(4, SUBCOMMANDS))(
    '$name has its own help, and rejects unknown flags',
    async ({ name, load }) => {
      const log = vi.spyOn(console, 'log').mockReturnValue();
      const error = vi.spyOn(console, 'error').mockReturnValue();
      const subcommand = await load();
      expect([await subcommand(['--help']), await subcommand(['--nope'])]).toEqual([0, 2]);
      expect(log.mock.calls).toEqual([
        [expect.stringContaining(`Usage: etcd-playground ${name} `)],
      ]);
      expect(error.mock.calls.flat()).toEqual([
        "etcd-playground: Unknown option '--nope'",
        `Try: etcd-playground ${name} --help`,
      ]);
    },
  );

  it('do not hide a scenario file with the same name from --headless', FULL_RUN_ONLY, () => {
    writeFileSync(join(folder, 'chaos'), 'echo from the file\nplay ready\n');
    const args = ['chaos', '--headless', '--client-port', '0', '--', process.execPath, '-e', '0'];
    const { status, stderr } = runScript('etcd-playground', args, folder);
    expect([status, stderr]).toEqual([0, expect.stringContaining('from the file')]);
  });
});

describe('etcd-playground scenario', () => {
  it(
    'starts the cluster that a configuration describes, and rejects one without members',
    FULL_RUN_ONLY,
    () => {
      const { status, stdout } = run('scenario', 'testdata/diagnose/configs/compose-quay.yml');
      expect(status).toBe(0);
      expect(stdout.match(/\| started \| meta-[abc] /g)).toHaveLength(3);
      const empty = run('scenario', file('kind: Service\nmetadata: {name: etcd}\n'));
      expect(empty.status).toBe(1);
      expect(empty.stderr).toContain('it describes no member');
    },
  );

  it('runs a script that sets the variables of a member as a scenario', FULL_RUN_ONLY, () => {
    const { status, last } = run('scenario', file('export ETCD_NAME=a\necho "is $ETCD_NAME"\n'));
    expect([status, last]).toEqual([0, 'is a']);
  });

  it('prints the terminal output followed by the hash of the written trace', () => {
    const trace = join(folder, 'trace');
    const { status, stdout, last } = run(
      'scenario',
      file('play until "leader"\netcdctl put a b\nexpect OK\n'),
      '--hash',
      '--trace',
      trace,
    );
    expect(status).toBe(0);
    expect(stdout).toContain('$ etcdctl put a b\nOK\n');
    expect(last).toBe(
      `trace sha256 ${createHash('sha256').update(readFileSync(trace)).digest('hex')}`,
    );
  });

  it('fails if the file has no commands', FULL_RUN_ONLY, () => {
    const { status, stderr } = run('scenario', file('# only a comment\n'));
    expect([status, stderr]).toEqual([1, expect.stringContaining('the scenario has no commands')]);
  });

  it(
    'stops at the first failed expectation, reports its line and exits with 1',
    FULL_RUN_ONLY,
    () => {
      const { status, stdout, stderr } = run(
        'scenario',
        file('play until "leader"\netcdctl get a\nexpect nonsense\nplay status\n'),
      );
      expect(status).toBe(1);
      expect(stderr).toMatch(
        /scenario\.play:3: expect nonsense\n {2}expected "nonsense" in the output/,
      );
      expect(stdout).not.toContain('play status');
    },
  );

  it.each([
    [[], 'missing FILE argument'],
    [['a', 'b'], 'pass only one file'],
    [['--fast'], "Unknown option '--fast'"],
    [['/nowhere/x.play'], 'cannot read /nowhere/x.play'],
  ])('rejects %j', async (args, message) => {
    const { status, stderr } = await runInProcess('scenario', args);
    expect(status).toBeGreaterThan(0);
    expect(stderr).toContain(message);
  });
});

describe('etcd-playground decided', () => {
  const LINES =
    'play new --nodes 1 --seed 1\nplay until "leader"\netcdctl put a 1\nplay kill default\nplay run 10ms\n';

  it('reports when the outcome was decided and by which command', FULL_RUN_ONLY, () => {
    const { status, stdout, last } = run(
      'decided',
      file(LINES),
      'dead',
      'default',
      '--replays',
      '60',
    );
    expect(status).toBe(0);
    expect(last).toMatch(/^decided \d+\.\d{6} s$/);
    expect(stdout).toContain('  play kill default\n');
  });

  it('prints "absent" if the run does not have that outcome', FULL_RUN_ONLY, () => {
    const { status, stdout } = run('decided', file(LINES));
    expect([status, stdout]).toEqual([1, 'absent\n']);
  });

  it.each([
    [[], 'missing FILE argument'],
    [['/nowhere/x.play'], 'cannot read /nowhere/x.play'],
    [['x', '--replays', 'many'], '--replays must be an integer'],
    [['x', '--fast'], "Unknown option '--fast'"],
    [['x', '--break', 'nothing'], '--break must be one of'],
  ])('rejects %j', async (args, message) => {
    const { status, stderr } = await runInProcess('decided', args);
    expect(status).toBe(2);
    expect(stderr).toContain(message);
  });
});

describe('etcd-playground chaos', () => {
  it('counts seeds and violations', FULL_RUN_ONLY, () => {
    const { status, last } = run('chaos', '--seeds', '1..2', '--nodes', '3', '--for', '5s');
    expect([status, last]).toEqual([0, '2 seeds, 0 violations']);
  });

  it('prints a command that reproduces the violation', FULL_RUN_ONLY, () => {
    const first = run(
      'chaos',
      '--seeds',
      '3..3',
      '--nodes',
      '3',
      '--for',
      '30s',
      '--break',
      'forget-vote-on-restart',
      '--shrink',
      'off',
    );
    expect([first.status, first.last]).toEqual([1, '1 seeds, 1 violations']);
    const replay = /replay: etcd-playground (.*)/.exec(first.stdout)?.[1]?.split(' ') ?? [];
    vi.stubEnv('npm_lifecycle_event', 'chaos');
    expect(run(...replay, '--shrink', 'off').stdout).toBe(
      first.stdout.replace('etcd-playground chaos', 'npm run chaos --'),
    );
  });

  it('shrinks a violation to a scenario that reproduces it', FULL_RUN_ONLY, () => {
    const found = run('chaos', '--seeds', '1..3', '--break', 'vote-twice', '--for', '5s');
    const text = /^play new [^]*?play run \w+$/m.exec(found.stdout)?.[0] ?? '';
    const path = file(`${text}\n`);
    // The second vote is the violation, and is reported before any second leader that results from
    // it.
    expect(found.stdout).toMatch(/^seed \d+: monotone-vote at /m);
    expect(run('scenario', path, '--check', '--break', 'vote-twice').stdout).toMatch(
      /^monotone-vote at /m,
    );
    expect(run('scenario', path, '--check').last).toBe('0 violations');
  });

  it.each([
    [['--shrink', 'maybe'], '--shrink must be on or off'],
    [['--seeds', 'x'], '--seeds must be a range'],
    [['1..5'], 'unexpected argument 1..5'],
    [['--nodes', '12'], '--nodes must be between 1 and 9'],
    [['--for', '60'], 'a time needs a unit'],
    [['--mix', 'wild'], '--mix must be one of default'],
    [['--break', 'nothing'], '--break must be one of'],
  ])('rejects %j', async (args, message) => {
    const error = vi.spyOn(console, 'error').mockReturnValue();
    expect(await runChaosSearch(args)).toBe(2);
    expect(error.mock.calls.join('\n')).toContain(message);
  });

  it(
    'prints the error and a pointer to the help, and exits with 2 on invalid arguments',
    FULL_RUN_ONLY,
    () => {
      const { status, stderr } = run('chaos', '--seeds', 'x');
      expect(status).toBe(2);
      expect(stderr).toMatch(/^etcd-playground: --seeds must be a range.*\nTry: /);
    },
  );
});
