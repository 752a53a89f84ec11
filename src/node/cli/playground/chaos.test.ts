import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

import { main } from '#node/cli/playground/main.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const ROOT = process.cwd();
const example = (name: string): string[] => [
  process.execPath,
  resolve(ROOT, 'examples/chaos', name),
];
const node = (code: string): string[] => [process.execPath, '-e', code];

let folder = '';
let output = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'chaos-test-'));
  process.chdir(folder);
  output = '';
  vi.spyOn(console, 'error').mockImplementation((text) => (output += `${text}\n`));
});
afterEach(async () => {
  vi.restoreAllMocks();
  process.chdir(ROOT);
  await cleanUp(folder);
});

const chaos = (flags: readonly string[], command: readonly string[]): Promise<number> =>
  main(['--headless', '--chaos', '--client-port', '0', ...flags, '--', ...command]);

describe('the counter example', () => {
  // Nearly every seed loses a reply to one of the ten writes, and any one of the 20 is enough.
  it('fails with the bug, and leaves a run that replays with the listed faults', async () => {
    expect(await chaos(['--save', 'failed.play'], example('counter-buggy.mjs'))).toBe(1);
    expect(output).toMatch(/Seed (\d+) failed with exit code 1\.[^]* --seed \1 -- /);
    const text = readFileSync('failed.play', 'utf8');
    const lines = [...output.matchAll(/^ +\d+\.\d+s .* (play .*)$/gm)].map(([, line]) => line);
    expect(lines).not.toEqual([]);
    for (const line of lines) expect(text).toContain(line);
    const { failure, sim } = playScenarioSync(
      { text, programs: PROGRAMS, print: () => undefined, output: () => undefined },
      createEtcdHost(),
    );
    expect(failure).toBeUndefined();
    expect([...sim.core.clients.values()].map(({ name }) => name)).toContain('node-1');
  });

  it('passes with the fix', async () => {
    expect(await chaos(['--seed', '1'], example('counter-fixed.mjs'))).toBe(0);
    expect(output).toMatch(/1 seed passed with \d+ faults?\.[^]*\d+ {2}lost reply/);
    expect(readdirSync('.')).toEqual([]);
  });
});

describe('--chaos', () => {
  it('finds a missing await, and names the swapped calls', async () => {
    // Both calls leave in one write, so they overlap on a machine of any speed.
    const command = node(`(async () => {
      const session = http2.connect(process.env.ETCDCTL_ENDPOINTS).on('error', () => {});
      const call = (method, body) => new Promise((resolve) => {
        let reply = '';
        session
          .request({ ':method': 'POST', ':path': '/etcdserverpb.KV/' + method,
            'content-type': 'application/grpc' })
          .on('data', (data) => (reply += data)).on('error', () => {})
          .on('close', () => (reply === '' ? process.exit(0) : resolve(reply)))
          .end(Buffer.from([0, 0, 0, 0, body.length, ...body]));
      });
      const key = [10, 3, ...Buffer.from('job')];
      const put = (value) => call('Put', [...key, 18, value.length, ...Buffer.from(value)]);
      for (let i = 0; i < 30; i++) {
        await Promise.all([put('started'), put('done')]);
        if ((await call('Range', key)).includes('started')) process.exit(9);
      }
    })().finally(() => process.exit(0))`);
    expect(await chaos(['--nodes', '1', '--fast', '--seeds', '1..40'], command)).toBe(9);
    expect(output).toMatch(/Swapped calls:\n.*\n +\d+\.\d+s {2}put job started {2}put job done\n/);
  });

  it("stops at the first failing seed with the command's code, and overwrites no file", async () => {
    writeFileSync('chaos-seed-5.play', 'earlier');
    const command = node('process.exit(process.env.ETCD_PLAYGROUND_SEED === "5" ? 7 : 0)');
    expect(await chaos(['--nodes', '1', '--seeds', '4..9'], command)).toBe(7);
    expect(output).toContain('Warning: seed 4 injected no faults');
    expect(output).not.toContain('Seed 6');
    expect(readFileSync('chaos-seed-5.play', 'utf8')).toBe('earlier');
    expect(readFileSync('chaos-seed-5-2.play', 'utf8')).toMatch(/^play new .*--seed 5\b/m);
  });

  it('warns if the saved run contains a password', async () => {
    const command = node(`fetch(process.env.ETCDCTL_ENDPOINTS + '/v3/auth/authenticate',
      { method: 'POST', body: '{"name":"a","password":"b"}' }).finally(() => process.exit(1))`);
    expect(await chaos(['--nodes', '1'], command)).toBe(1);
    expect(output).toContain('Warning: chaos-seed-1.play contains credentials');
  });

  it('fails a command that hangs', async () => {
    const hang = node('setInterval(() => {}, 1000)');
    expect(await chaos(['--nodes', '1', '--timeout', '100ms'], hang)).toBe(124);
    expect(output).toContain('Seed 1 failed: the command timed out');
    expect(readdirSync('.')).toEqual(['chaos-seed-1.play']);
  });

  it('stops on Ctrl-C without blaming or saving the seed', async () => {
    const others = new Set(process.listeners('SIGINT'));
    const hang = node('fs.writeFileSync("started", ""); setInterval(() => {}, 1000)');
    const code = chaos(['--nodes', '1'], hang);
    await vi.waitUntil(() => readdirSync('.').length > 0, { timeout: 300_000 });
    // A real signal would also stop the test runner.
    for (const listener of process.listeners('SIGINT'))
      if (!others.has(listener)) listener('SIGINT');
    expect(await code).toBe(130);
    expect(output).toBe('Interrupted at seed 1.\n');
    expect(readdirSync('.')).toEqual(['started']);
  });

  it('blames no seed for a command that cannot start', async () => {
    expect(await chaos(['--nodes', '1'], [join(folder, 'missing')])).toBe(127);
    expect(output).toMatch(/^cannot run .*\n$/);
    expect(readdirSync('.')).toEqual([]);
  });

  it.each([
    ['--chaos', '--chaos needs a command'],
    ['--seeds 1..2 -- a', '--seeds needs --chaos'],
    ['--timeout 1s -- a', '--timeout needs --chaos'],
    ['--chaos --seeds 2..1 -- a', '--seeds must be a range'],
    ['--chaos --seed 1 --seeds 2 -- a', '--seed cannot be combined'],
    ['--chaos --timeout 5 -- a', '--timeout must be a duration'],
    ['--chaos --trace t -- a', '--trace cannot be combined'],
  ])('rejects %s', async (args, message) => {
    expect(await main(['--headless', ...args.split(' ')])).toBe(2);
    expect(output).toContain(message);
  });
});
