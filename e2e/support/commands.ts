/** The command `etcd-playground`, started for a test. */
import { spawn, type ChildProcess } from 'node:child_process';

/** Where it is bundled before the tests begin. */
export const COMMANDS = 'node_modules/.cache/commands';

const commands: ChildProcess[] = [];

/** Starts the command on a free port. @returns the address that it prints, with its secret */
export function servePage(...args: readonly string[]): Promise<string> {
  const command = spawn(process.execPath, [`${COMMANDS}/etcd-playground.mjs`, '--no-open', '--port', '0', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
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

export function endServing(): void {
  for (const command of commands.splice(0)) command.kill('SIGTERM');
}
