/** The controller's {@link Environment} in a browser worker. */

import { assertDefined } from '#base/assert.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { Shell } from '#runtime/terminal/terminal.ts';
import type { WorkerPort } from '#runtime/workers/node-client.ts';
import type { Program } from '#terminal/program.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { runStorage } from '#runtime/browser/run-storage.ts';
import { workerPool } from '#runtime/browser/worker-pool.ts';

/** Time for the page to render its first frame on two slow cores. */
const FIRST_FRAME_MILLIS = 80;

/**
 * Wraps a worker. Buffers are transferred, and our workers never send anything else. A failure that
 * occurs before a listener is registered is reported upon registration.
 */
function workerPort(worker: Worker): WorkerPort {
  let failure: string | undefined;
  let tell = (message: string): void => {
    failure ??= message;
  };
  worker.onerror = (event) => {
    // Otherwise the error would propagate to the simulation worker.
    event.preventDefault();
    tell(
      event.message === '' || event.message === undefined
        ? 'the worker could not be loaded'
        : event.message,
    );
  };
  worker.onmessageerror = () => tell('a message could not be read');
  return {
    post: (bytes) => worker.postMessage(bytes.buffer, [bytes.buffer]),
    onMessage: (listener) => {
      worker.onmessage = (event: MessageEvent<ArrayBuffer>) => listener(new Uint8Array(event.data));
    },
    onError: (listener) => {
      tell = listener;
      if (failure !== undefined) queueMicrotask(() => listener(failure ?? ''));
    },
    terminate: () => worker.terminate(),
  };
}

const newWorker = (): WorkerPort =>
  workerPort(new Worker(new URL('./node-worker.ts', import.meta.url), { type: 'module' }));

/** Runs callbacks right after other pending tasks. A timer would add a 4 ms delay. */
const soon = new MessageChannel();
const dueSoon: (() => void)[] = [];
soon.port1.onmessage = () => dueSoon.shift()?.();

function afterAll(run: () => void): () => void {
  let isWanted = true;
  dueSoon.push(() => {
    if (isWanted) run();
  });
  soon.port2.postMessage(0);
  return () => {
    isWanted = false;
  };
}

function after(millis: number, run: () => void): () => void {
  if (millis === 0) return afterAll(run);
  const timer = setTimeout(run, millis);
  return () => clearTimeout(timer);
}

const takeWorker = workerPool(newWorker, after);

/** Populated by `loadCommands`. */
const programs: Record<string, Program> = {};
let shell: Shell | undefined;

/**
 * Lazily loads the shell and programs. They are a third of the engine's code, so the page shows a
 * cluster first.
 */
async function loadCommands(): Promise<void> {
  const [loaded, { SHELL }] = await Promise.all([
    import('#sim/traffic/programs.ts'),
    import('#runtime/terminal/shell.ts'),
  ]);
  Object.assign(programs, loaded.PROGRAMS);
  shell = SHELL;
}

/**
 * Creates the environment for one controller.
 * @param ended shuts the controller down by stopping its timers, worker replies and storage writes
 */
export const browserEnvironment = (ended: AbortSignal): WorkerEnvironment => ({
  now: () => performance.now() * 1000,
  after: (millis, run) =>
    after(millis, () => {
      if (!ended.aborted) run();
    }),
  yieldToPage: () => new Promise((resolve) => setTimeout(resolve, FIRST_FRAME_MILLIS)),
  // Some browsers do not support nested workers. The members' code must not compete for the network
  // with the commands, which the page's controls wait for.
  spawn: () => ('Worker' in globalThis && shell !== undefined ? takeWorker(ended) : undefined),
  programs,
  shell: () => assertDefined(shell, () => 'the shell has not been loaded'),
  loadCommands,
  memberKind: ETCD_KIND,
  date: () => Date.now(),
  storageOf: (scope) => runStorage(scope, ended),
  // `crypto.randomUUID` is missing on a page that is served over HTTP to a local network.
  newRunId: () => crypto.getRandomValues(new BigUint64Array(1)).toString(),
  newSeed: () => {
    const [word = 1] = crypto.getRandomValues(new Uint32Array(1));
    return word % 1_000_000;
  },
});
