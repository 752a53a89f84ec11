/** A solution in any language, as a process that speaks the JSON lines protocol. */

import { fieldsOf } from '#base/serializable.ts';
import { shorten } from '#base/text/shorten.ts';
import type { PipeResponse, PipeRequest, PipeSetup } from '#node/cli/check-raft/pipe-worker.ts';
import { startWorker } from '#node/cli/check-raft/start-worker.ts';
import { TimeLimitError, type TimeLimit } from '#node/cli/check-raft/time-limit.ts';
import type {
  HandlerCall,
  HandlerProblem,
  HandlerResult,
  LoadError,
  Program,
} from '#protocol/build-raft/handler.ts';
import { CALL_SECONDS } from '#protocol/build-raft/limits.ts';
import { validateAnswer } from '#runtime/build-raft/validate-answer.ts';
import { once } from 'node:events';
import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';

const TIMEOUT_MILLIS = 1000 * CALL_SECONDS;
const HANDSHAKE = '{"protocol":1}';
const STDERR_LINES = 20;
const QUOTED_CHARACTERS = 100;

/** Returns undefined if the line is not JSON. */
function parseLine(line: string): unknown {
  try {
    // Some runtimes on Windows begin their output with a byte order mark.
    return JSON.parse(line.replace(/^\ufeff/, ''));
  } catch {
    return undefined;
  }
}

const quote = (line: string): string => JSON.stringify(shorten(line, QUOTED_CHARACTERS));

/** The worker reports timeouts itself. This margin only guards against its own failure. */
const WORKER_MARGIN_MILLIS = 60_000;

interface Place {
  /** The working directory. */
  readonly folder?: string | undefined;
  /** Once it is exceeded, every call throws a `TimeLimitError`. */
  readonly limit?: TimeLimit;
}

interface Pipe {
  request(request: PipeRequest): PipeResponse;
  close(): void;
}

/** A blocking connection to the worker thread that owns an external program. */
async function openPipe(
  command: readonly string[],
  timeoutMillis: number,
  { folder, limit }: Place,
): Promise<Pipe> {
  const { port1: port, port2: remote } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  const workerData: PipeSetup = { command, folder, timeoutMillis, port: remote, signal };
  const worker = startWorker('pipe-worker', { workerData, transferList: [remote] });
  await once(worker, 'message');
  return {
    request(request) {
      if (request.type === 'call' && limit?.isExceeded === true) throw new TimeLimitError();
      Atomics.store(signal, 0, 0);
      port.postMessage(request);
      // A notification may be left over from the previous response, so check the value again.
      while (Atomics.load(signal, 0) === 0) {
        if (Atomics.wait(signal, 0, 0, timeoutMillis + WORKER_MARGIN_MILLIS) === 'timed-out')
          throw new Error('The thread that runs the program has stopped responding.');
      }
      // The worker posts only responses.
      return receiveMessageOnPort(port)?.message as PipeResponse;
    },
    close() {
      port.close();
      void worker.terminate();
    },
  };
}

/** A program that hangs at random must not be able to prolong a check without end. */
const MOST_REPEATS = 3;

/** Repeats a request that timed out in a new process, because the machine may have been busy. */
export function withSecondChance(pipe: Pipe): Pipe {
  let repeats = 0;
  return {
    ...pipe,
    request(request) {
      const response = pipe.request(request);
      if (response.type !== 'late' || ++repeats > MOST_REPEATS) return response;
      pipe.request({ type: 'stop' });
      if (request.type === 'call' && pipe.request({ type: 'start' }).type !== 'line')
        return response;
      return pipe.request(request);
    },
  };
}

export class ExternalProgram implements Program {
  private readonly pipe: Pipe;
  private readonly timeoutMillis: number;
  /** The last lines that the latest process wrote to standard error. Known once it has stopped. */
  stderr: readonly string[] = [];
  manualDisk = false;
  #isRunning = false;
  /** The last call that timed out. The program is a pure function, so it would time out again. */
  #late: { readonly line: string; readonly result: HandlerResult } | undefined;
  readonly #onExit = (): void => this.#stop();

  private constructor(pipe: Pipe, timeoutMillis: number) {
    this.pipe = pipe;
    this.timeoutMillis = timeoutMillis;
    process.once('exit', this.#onExit);
  }

  /** Starts the command and waits for its handshake. Call `dispose` whether or not that fails. */
  static async load(
    command: readonly string[],
    timeoutMillis = TIMEOUT_MILLIS,
    place: Place = {},
  ): Promise<{ readonly program: ExternalProgram; readonly error: LoadError | undefined }> {
    const program = new ExternalProgram(
      withSecondChance(await openPipe(command, timeoutMillis, place)),
      timeoutMillis,
    );
    const detail = program.#start();
    return { program, error: detail === undefined ? undefined : { kind: 'command', detail } };
  }

  call(call: HandlerCall): HandlerResult {
    const line = JSON.stringify(call);
    if (line === this.#late?.line) return this.#late.result;
    const detail = this.#isRunning ? undefined : this.#start();
    if (detail !== undefined) return { type: 'error', problem: { kind: 'exited', detail } };
    const response = this.pipe.request({ type: 'call', line });
    const answer = response.type === 'line' ? parseLine(response.line) : undefined;
    const result: HandlerResult =
      answer === undefined
        ? { type: 'error', problem: this.#problemOf(response) }
        : validateAnswer(call, answer);
    if (response.type === 'late') this.#late = { line, result };
    if (result.type === 'ok') return result;
    // After these, the next line of output may not be the answer to the next call.
    if (answer === undefined || result.problem.kind === 'invalid-answer') this.#stop();
    return result;
  }

  /** The next call starts a new process. */
  reload(): void {
    this.#stop();
  }

  dispose(): void {
    this.#stop();
    this.pipe.close();
    process.off('exit', this.#onExit);
  }

  /** Returns what went wrong, if anything. */
  #start(): string | undefined {
    this.#isRunning = true;
    const response = this.pipe.request({ type: 'start' });
    const handshake = fieldsOf(response.type === 'line' ? parseLine(response.line) : undefined);
    this.manualDisk ||= handshake['manualDisk'] === true;
    if (handshake['protocol'] === 1) return undefined;
    this.#stop();
    if (response.type === 'line')
      return `the program's first line must be ${HANDSHAKE}, not ${quote(response.line)}`;
    return response.type === 'late'
      ? `the program did not write and flush ${HANDSHAKE} within ${this.timeoutMillis / 1000} s`
      : this.#problemOf(response).detail;
  }

  #stop(): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    const response = this.pipe.request({ type: 'stop' });
    const text = response.type === 'stopped' ? response.stderr.trimEnd() : '';
    this.stderr = text === '' ? [] : text.split(/\r?\n/).slice(-STDERR_LINES);
  }

  #problemOf(response: PipeResponse): HandlerProblem {
    switch (response.type) {
      case 'line': {
        const detail = `the program wrote ${quote(response.line)}, which is not JSON. Use standard error for other output`;
        return { kind: 'invalid-answer', detail };
      }
      case 'late': {
        const detail = `no answer within ${this.timeoutMillis / 1000} s. Check for an endless loop, and flush after every line`;
        return { kind: 'too-slow', detail };
      }
      case 'invalid':
        return { kind: 'invalid-answer', detail: response.detail };
      case 'exited':
        return { kind: 'exited', detail: response.detail };
      case 'stopped':
        throw new Error('The program was stopped during a call.');
    }
  }
}
