/** The installers' only access to the machine, so that tests can substitute a fake one. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { promisify } from 'node:util';
import { ROOT } from '../setup.mjs';

/**
 * @typedef {object} Machine
 * @property {string} platform
 * @property {string | undefined} distribution the `ID` in /etc/os-release, such as `debian`
 * @property {boolean} isRoot
 * @property {Record<string, string | undefined>} env
 * @property {(path: string) => boolean} exists
 * @property {(command: string, args: string[], cwd?: string) => Promise<string>} run resolves to
 *   the standard output
 * @property {(name: 'chromium' | 'firefox' | 'webkit') => Promise<string>} playwrightPath where
 *   Playwright's build goes
 * @property {(question: string) => Promise<boolean>} confirm false if there is no terminal to ask
 *   on
 * @property {(message: string) => void} log
 */

const COMMAND_TIMEOUT_MILLIS = 15 * 60_000;

function readDistribution() {
  return existsSync('/etc/os-release')
    ? /^ID="?([\w-]+)/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1]
    : undefined;
}

async function run(command, args, cwd = ROOT) {
  const { stdout } = await promisify(execFile)(command, args, {
    cwd,
    timeout: COMMAND_TIMEOUT_MILLIS,
    maxBuffer: 64 * 1024 * 1024,
  });
  return stdout;
}

async function confirm(question) {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  terminal.once('SIGINT', () => process.exit(130));
  try {
    return /^y(?:es)?$/i.test((await terminal.question(`${question} [y/N] `)).trim());
  } finally {
    terminal.close();
  }
}

/** @type {Machine} */
export const thisMachine = {
  platform: process.platform,
  distribution: readDistribution(),
  isRoot: process.getuid?.() === 0,
  env: process.env,
  exists: existsSync,
  run,
  playwrightPath: async (name) => (await import('@playwright/test'))[name].executablePath(),
  confirm,
  log: (message) => console.log(message),
};

/** Runs Playwright's command line. @param {Machine} machine @param {string[]} args */
export function runPlaywright(machine, args) {
  return machine.run(process.execPath, [
    join(ROOT, 'node_modules', '@playwright', 'test', 'cli.js'),
    ...args,
  ]);
}

/** Returns the end of a failed command's output, indented, without stack frames. */
export function describeFailure(error) {
  const lines = `${error.stdout ?? ''}\n${error.message}`
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+at /.test(line));
  return lines
    .slice(-4)
    .map((line) => `    ${line}`)
    .join('\n');
}
