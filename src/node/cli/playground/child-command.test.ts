import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';

import { runCommand } from '#node/cli/playground/child-command.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const folder = mkdtempSync(join(tmpdir(), 'child-command-'));
afterAll(() => cleanUp(folder));
beforeEach((context) =>
  skipIfMissing(context, {
    isMissing: process.platform === 'win32',
    skipReason: 'Windows has no sh or signals',
  }),
);

/** Returns a shell command that stays connected for as long as it runs. */
async function grandchild(
  setup = '',
): Promise<{ line: string; started: Promise<Socket>; ended: Promise<unknown> }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const started = once(server, 'connection').then(([socket]) => (socket as Socket).resume());
  onTestFinished(() => {
    server.close();
    void started.then((socket) => socket.destroy());
  });
  const line = `'${process.execPath}' -e '${setup}; net.connect(${port}, "127.0.0.1").resume()'`;
  return { line, started, ended: started.then((socket) => once(socket, 'close')) };
}

describe('the processes of a command', () => {
  it.each([
    ['runs in the background', '', 'LINE & wait'],
    ['ignores SIGTERM', 'process.on("SIGTERM", () => {})', 'LINE & wait'],
    ['has an empty environment', '', 'env -i LINE & wait'],
    ['has lost its parent', '', '(LINE &); sleep 3000'],
  ])('include one that %s', async (_, setup, script) => {
    const { line, started, ended } = await grandchild(setup);
    const command = runCommand(['sh', '-c', script.replace('LINE', line)], [], 200);
    await started;
    await command.end();
    expect(await command.done).toBeGreaterThan(128);
    await ended;
  });

  it('are ended after the command has exited, unlike those of another command', async () => {
    const [own, other] = [await grandchild(), await grandchild()];
    const command = runCommand(['sh', '-c', `${own.line} & exit 3`], []);
    const neighbor = runCommand(['sh', '-c', `trap 'exit 4' TERM; ${other.line} & wait`], []);
    const [code, socket] = await Promise.all([command.done, other.started, own.started]);
    await command.end();
    await own.ended;
    expect([code, socket.closed]).toEqual([3, false]);
    await neighbor.end();
    expect(await neighbor.done).toBe(4);
  });
});

describe('etcd-playground --headless', () => {
  const crash = join(folder, 'crash.cjs');
  beforeAll(() => {
    execFileSync(process.execPath, [
      'tools/package/bundle-commands.mjs',
      folder,
      'etcd-playground',
    ]);
    writeFileSync(crash, "process.on('SIGUSR2', () => { throw new Error('crash'); });");
  });

  function start(...args: readonly string[]) {
    const program = [
      '-r',
      crash,
      join(folder, 'etcd-playground.mjs'),
      '--headless',
      '--nodes',
      '1',
      '--client-port',
      '0',
    ];
    const child = spawn(process.execPath, [...program, ...args]);
    onTestFinished(() => void child.kill());
    return { child, code: once(child, 'exit').then(([code]) => code as number) };
  }

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGUSR2', 1],
  ] as const)(
    'ends the process tree on %s and exits with %d, although the command exits with 0',
    async (signal, expected) => {
      const { line, started, ended } = await grandchild();
      const { child, code } = start('--', 'sh', '-c', `trap 'exit 0' TERM; ${line} & wait`);
      await started;
      child.kill(signal);
      expect(await code).toBe(expected);
      await ended;
    },
  );

  it('saves the run and exits with 141 when its output is closed', async () => {
    const saved = join(folder, 'saved.play');
    const { child, code } = start('--save', saved);
    child.stdout.destroy();
    expect(await code).toBe(141);
    expect(readFileSync(saved, 'utf8')).toContain('play new');
  });

  it('exits with 1 when the trace cannot be written', async (context) => {
    skipIfMissing(context, {
      isMissing: !existsSync('/dev/full'),
      skipReason: 'there is no /dev/full',
    });
    expect(await start('--trace', '/dev/full', '--', 'sleep', '3000').code).toBe(1);
  });
});
