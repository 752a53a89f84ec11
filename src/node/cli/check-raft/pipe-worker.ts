/**
 * The worker thread that owns an external program. The checker's thread blocks during each call, so
 * it cannot serve the program's pipes itself. Each request gets exactly one response.
 *
 * Handlers are called synchronously, and Node has no portable way to read a pipe synchronously with
 * a timeout.
 */

import { spawn, spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';

import { endTree, newTreeMarker } from '#node/cli/playground/process-tree.ts';

export interface PipeSetup {
  readonly command: readonly string[];
  readonly folder: string | undefined;
  readonly timeoutMillis: number;
  readonly port: MessagePort;
  /** Set to 1 once a response is on the port. */
  readonly signal: Int32Array;
}

export type PipeRequest =
  | { readonly type: 'start' | 'stop' }
  | { readonly type: 'call'; readonly line: string };

export type PipeResponse =
  | { readonly type: 'line'; readonly line: string }
  | { readonly type: 'late' }
  | { readonly type: 'exited' | 'invalid'; readonly detail: string }
  | { readonly type: 'stopped'; readonly stderr: string };

const LINE_MEBIBYTES_MAX = 16;
const STDERR_CHARACTERS_MAX = 4000;
/** The wait for the rest of the output after an exit, and for an exit after the input is closed. */
const GRACE_MILLIS = 300;

// `openPipe` is the only caller.
const { command, folder, timeoutMillis, port, signal } = workerData as PipeSetup;

let timer: NodeJS.Timeout | undefined;

function respond(response: PipeResponse): void {
  clearTimeout(timer);
  timer = undefined;
  port.postMessage(response);
  Atomics.store(signal, 0, 1);
  Atomics.notify(signal, 0);
}

class Child {
  readonly #marker = newTreeMarker();
  readonly #process;
  readonly #closed: Promise<void>;
  #partial = '';
  #stderr = '';
  /** Something that happened between two calls, which answers the next one. */
  #unasked: PipeResponse | undefined;
  #isStopping = false;

  constructor([program = '', ...args]: readonly string[]) {
    // Otherwise, each Python process orders a set of strings differently, and would seem impure.
    const env = { PYTHONHASHSEED: '0', ...process.env, [this.#marker]: '1' };
    const child = spawn(program, args, { env, cwd: folder });
    this.#process = child;
    this.#closed = new Promise((resolve) => {
      child.on('close', () => resolve());
      // A process that the program started may keep the pipes open.
      child.on('exit', () => setTimeout(resolve, GRACE_MILLIS));
    });
    child.on('error', (error) => this.#report({ type: 'exited', detail: startProblem(error) }));
    // A write fails only if the program has gone, which is reported as an exit.
    child.stdin.on('error', () => {});
    child.stdout.setEncoding('utf8').on('data', (text: string) => this.#read(text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_CHARACTERS_MAX);
    });
    void this.#closed.then(() => {
      const { exitCode, signalCode } = child;
      const how =
        signalCode === null ? `exited with code ${exitCode}` : `was ended by ${signalCode}`;
      return this.#report({ type: 'exited', detail: `the program ${how}` });
    });
  }

  call(line: string): void {
    if (this.#unasked === undefined) this.#process.stdin.write(`${line}\n`);
    else respond(this.#unasked);
  }

  /** Ends the program and every process that it started, and returns the end of its stderr. */
  async stop(): Promise<string> {
    const child = this.#process;
    this.#isStopping = true;
    child.stdin.end();
    await Promise.race([this.#closed, sleep(GRACE_MILLIS)]);
    const pid = child.exitCode === null && child.signalCode === null ? child.pid : undefined;
    if (process.platform !== 'win32')
      for (const millis of endTree(this.#marker, pid, GRACE_MILLIS)) await sleep(millis);
    else if (pid !== undefined) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    // In case the system could not list its processes.
    if (pid !== undefined) child.kill('SIGKILL');
    child.stdout.destroy();
    child.stderr.destroy();
    return this.#stderr;
  }

  #report(response: PipeResponse): void {
    if (this.#isStopping) return;
    if (timer !== undefined) respond(response);
    else if (response.type !== 'line') this.#unasked ??= response;
    else {
      const line = JSON.stringify(response.line.slice(0, 100));
      this.#unasked ??= { type: 'invalid', detail: `the program wrote an extra line: ${line}` };
    }
  }

  #read(text: string): void {
    const pieces = text.split('\n');
    for (const [index, piece] of pieces.entries()) {
      this.#partial += piece;
      if (this.#partial.length > LINE_MEBIBYTES_MAX * 2 ** 20) {
        const detail = `the program wrote a line of more than ${LINE_MEBIBYTES_MAX} MiB`;
        this.#report({ type: 'invalid', detail });
        this.#process.stdout.pause();
        return;
      }
      if (index === pieces.length - 1) return;
      this.#report({ type: 'line', line: this.#partial });
      this.#partial = '';
    }
  }
}

function startProblem(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  const known =
    code === 'ENOENT' ? 'not found' : code === 'EACCES' ? 'permission denied' : undefined;
  return `cannot start ${command[0]}: ${known ?? String(error)}`;
}

let child: Child | undefined;

async function stop(): Promise<void> {
  const stderr = (await child?.stop()) ?? '';
  child = undefined;
  respond({ type: 'stopped', stderr });
}

port.on('message', (request: PipeRequest) => {
  if (request.type === 'stop') return void stop();
  timer = setTimeout(() => respond({ type: 'late' }), timeoutMillis);
  if (request.type === 'call') return child?.call(request.line);
  try {
    child = new Child(command);
  } catch (error) {
    respond({ type: 'exited', detail: startProblem(error) });
  }
});
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- This is not a window.
parentPort?.postMessage('ready');
