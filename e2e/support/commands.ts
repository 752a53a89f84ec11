/** Runs the project's CLI commands from tests. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';

/** Folder that the commands are bundled into before the tests start. */
export const COMMANDS = 'node_modules/.cache/commands';

const commands: ChildProcess[] = [];

/**
 * Starts `etcd-playground` on a free port.
 * @returns the URL that it prints, including the secret
 */
export function servePage(...args: readonly string[]): Promise<string> {
  const command = spawn(
    process.execPath,
    [`${COMMANDS}/etcd-playground.mjs`, '--no-open', '--port', '0', ...args],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  commands.push(command);
  return new Promise((resolve, reject) => {
    let said = '';
    command.stdout?.on('data', (part: Buffer) => {
      said += part.toString();
      const found = /http:\S+\?\S+(?=\s)/.exec(said)?.[0];
      if (found !== undefined) resolve(found);
    });
    command.once('exit', (code) => reject(new Error(`etcd-playground ended with ${code}`)));
  });
}

export function stopServers(): void {
  for (const command of commands.splice(0)) command.kill('SIGTERM');
}

/**
 * Runs a command to completion.
 * @returns its stdout
 * @throws Error if it fails
 */
export function runCommand(name: 'chaos' | 'scenario', ...args: readonly string[]): string {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [`${COMMANDS}/etcd-playground.mjs`, name, ...args],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`${name} ended with ${status}: ${stdout}${stderr}`);
  return stdout;
}

/** Returns the trace hash of a scenario run single-threaded in Node. */
export function hashInNode(file: string, ...args: readonly string[]): string {
  const printed = runCommand('scenario', file, '--hash', ...args);
  const hash = /^trace sha256 ([0-9a-f]{64})$/.exec(
    printed.trimEnd().split('\n').at(-1) ?? '',
  )?.[1];
  if (hash === undefined) throw new Error(`no hash in the last line of: ${printed}`);
  return hash;
}
