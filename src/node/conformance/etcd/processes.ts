/** Runs the real programs of a recorded session in a temporary folder. */

import { spawn, type ChildProcess, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';

import { inSingleQuotes } from '#base/text/shell-quote.ts';
import { decodeOutput, type ProcessOutput } from '#node/conformance/etcd/replay-cluster.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

/** Guards against hung commands. */
const COMMAND_MILLIS_MAX = 180_000;
/** A short-lived Go program starts faster with one thread and no garbage collector. */
const ENVIRONMENT = { PATH: process.env['PATH'], GOMAXPROCS: '1', GOGC: 'off' };
/** Marker that the shell prints to both streams after a command, followed by the exit code. */
const END = randomUUID();
const CODE_DIGITS = 3;
const INPUT = '.input';

export interface ProcessInvocation {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: string;
}

export interface RunningProcess {
  readonly child: ChildProcess;
  readonly printed: () => Omit<ProcessOutput, 'code'>;
  readonly outcome: Promise<ProcessOutput>;
}

function readCommand(stream: Readable): Promise<{ readonly text: string; readonly code: string }> {
  return new Promise((resolve, reject) => {
    let all = Buffer.alloc(0);
    const closed = (): void =>
      reject(new Error(`the process did not exit. Output: ${decodeOutput([all])}`));
    const read = (data: Buffer): void => {
      all = Buffer.concat([all, data]);
      const at = all.length - END.length - CODE_DIGITS;
      if (at < 0 || !all.includes(END, at)) return;
      stream.off('data', read).off('close', closed);
      resolve({
        text: decodeOutput([all.subarray(0, at)]),
        code: String(Number(all.toString('latin1', at + END.length))),
      });
    };
    stream.on('data', read).on('close', closed);
  });
}

/**
 * Returns whether any thread of the process is running or waiting for CPU or disk. Only works on
 * Linux.
 */
export function isBusy({ pid }: ChildProcess): boolean {
  try {
    return readdirSync(`/proc/${pid}/task`).some((task) =>
      /\) [RD] /.test(readFileSync(`/proc/${pid}/task/${task}/stat`, 'latin1')),
    );
  } catch {
    return false;
  }
}

/** Child processes of one session. Mutable; call {@link Processes.end} to clean up. */
export class Processes {
  readonly #folder = mkdtempSync(join(tmpdir(), 'recorded-'));
  readonly #started: ChildProcess[] = [];
  #shell: ChildProcessWithoutNullStreams | undefined;

  /**
   * Runs a program to completion, one at a time. A persistent shell starts it, because forking Node
   * costs as much as running the program.
   */
  async run({ program, args, env, stdin }: ProcessInvocation): Promise<ProcessOutput> {
    if (process.platform === 'win32') {
      // Windows has neither sh nor process groups.
      const { child, outcome } = this.start({ program, args, env, stdin });
      child.stdin?.end();
      return outcome;
    }
    const shell = (this.#shell ??= spawn('sh', {
      cwd: this.#folder,
      env: ENVIRONMENT,
      detached: true,
    }));
    if (stdin !== '') writeFileSync(join(this.#folder, INPUT), stdin);
    const words = [
      ...Object.entries(env).map(([name, value]) => `${name}=${inSingleQuotes(value)}`),
      ...[program, ...args].map(inSingleQuotes),
    ];
    const end = `printf ${END}%0${CODE_DIGITS}d $?`;
    shell.stdin.write(
      `${words.join(' ')} <${stdin === '' ? '/dev/null' : INPUT}; ${end}; ${end} >&2\n`,
    );
    const timer = setTimeout(() => {
      this.#shell = undefined;
      // Kill the whole process group, including the program.
      if (shell.pid !== undefined) process.kill(-shell.pid, 'SIGKILL');
    }, COMMAND_MILLIS_MAX);
    const [stdout, stderr] = await Promise.all([
      readCommand(shell.stdout),
      readCommand(shell.stderr),
    ]).finally(() => clearTimeout(timer));
    return { stdout: stdout.text, stderr: stderr.text, code: stdout.code };
  }

  /** Starts a program in the background and leaves its stdin open. */
  start({ program, args, env, stdin }: ProcessInvocation): RunningProcess {
    const child = spawn(program, args, {
      cwd: this.#folder,
      env: { ...ENVIRONMENT, ...env },
      timeout: COMMAND_MILLIS_MAX,
      killSignal: 'SIGKILL',
    });
    this.#started.push(child);
    const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []];
    child.stdout.on('data', (data: Buffer) => stdout.push(data));
    child.stderr.on('data', (data: Buffer) => stderr.push(data));
    child.stdin.on('error', () => undefined); // The process exited without reading its input.
    child.stdin.write(stdin);
    const printed = () => ({ stdout: decodeOutput(stdout), stderr: decodeOutput(stderr) });
    const outcome = new Promise<ProcessOutput>((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (code, signal) =>
        resolve({
          ...printed(),
          code: signal === null ? `${code ?? 0}` : `signal ${signal.slice(3)}`,
        }),
      );
    });
    return { child, printed, outcome };
  }

  async end(): Promise<void> {
    this.#shell?.stdin.end();
    for (const child of this.#started) child.kill('SIGKILL');
    // Windows locks a working directory until its process has exited.
    await cleanUp(this.#folder);
  }
}
