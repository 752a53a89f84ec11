/** Runs npm scripts so that they can be stopped together with all of their child processes. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { spawn } from 'cross-spawn';
import { ROOT } from '../setup.mjs';

const IS_WINDOWS = process.platform === 'win32';
/**
 * A script that is silent for this long has hung: every test has a shorter limit and prints a line
 * when it ends.
 */
const SILENT_MINUTES = 16;
const GRACE_SECONDS = 10;

const running = new Set();
let isStopping = false;

function signalGroup(child, signal) {
  try {
    process.kill(-child.pid, signal);
  } catch {
    // It has just exited.
  }
}

/**
 * Interrupts a script before killing it, because only Playwright itself can stop the servers that
 * it started.
 */
async function stop(child) {
  const closed = once(child, 'close');
  if (IS_WINDOWS) spawn('taskkill', ['/pid', String(child.pid), '/t', '/f']);
  else signalGroup(child, 'SIGINT');
  const force = setTimeout(() => IS_WINDOWS || signalGroup(child, 'SIGKILL'), GRACE_SECONDS * 1000);
  await closed;
  clearTimeout(force);
  // Background jobs of a shell ignore SIGINT.
  if (!IS_WINDOWS) signalGroup(child, 'SIGKILL');
}

/**
 * Stops all scripts and starts no more. They have their own process groups, so Ctrl-C does not
 * reach them.
 */
export async function stopAllScripts() {
  isStopping = true;
  await Promise.all([...running].map(stop));
}

function lowerPriority(pid, priority) {
  try {
    setPriority(pid, Math.max(getPriority(), priority));
    // Linux may divide CPU time between sessions first, and each script is a session.
    if (process.platform === 'linux') writeFileSync(`/proc/${pid}/autogroup`, String(priority));
  } catch {
    // Priorities are only an optimization.
  }
}

/**
 * @param {string[]} step an npm script and its arguments
 * @param {{ env: object, priority: number | undefined, onOutput: (text: string) => void }} options
 * @returns {Promise<string | undefined>} an error message if it failed; never settles after {@link
 * stopAllScripts}
 */
export function runScript([script, ...args], { env, priority, onOutput }) {
  return new Promise((resolve) => {
    if (isStopping) return;
    const child = spawn('npm', ['run', '--silent', script, '--', ...args], {
      cwd: ROOT,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: !IS_WINDOWS,
    });
    running.add(child);
    if (priority !== undefined && child.pid !== undefined) lowerPriority(child.pid, priority);
    let hasHung = false;
    const watchdog = setTimeout(() => {
      hasHung = true;
      void stop(child);
    }, SILENT_MINUTES * 60_000);
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text) => {
        watchdog.refresh();
        onOutput(text);
      });
    }
    const finish = (problem) => {
      clearTimeout(watchdog);
      running.delete(child);
      if (!isStopping) resolve(problem);
    };
    child.on('error', (error) => finish(error.message));
    child.on('close', (code, signal) => {
      if (hasHung)
        finish(`npm run ${script} printed nothing for ${SILENT_MINUTES} minutes and was stopped.`);
      else finish(code === 0 ? undefined : `npm run ${script} exited with ${code ?? signal}.`);
    });
  });
}
