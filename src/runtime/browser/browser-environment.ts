/** The conductor's {@link Environment} in a worker of a browser. */

import { assertDefined } from '#base/assert.ts';
import type { Environment, Storage } from '#runtime/workers/environment.ts';
import type { Shell } from '#runtime/terminal/terminals.ts';
import type { WorkerPort } from '#runtime/workers/node-client.ts';
import type { Program } from '#terminal/program.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { openRecords, removeRecords } from '#runtime/browser/stored-records.ts';
import { workerPool } from '#runtime/browser/worker-pool.ts';
import { workerPort } from '#runtime/browser/worker-port.ts';

const ROOT = 'etcd-playground';
/**
 * A tab that is just being reloaded holds its lock until its worker has ended, which may take 2 s if that is busy; a
 * little more is waited.
 */
const LOCK_WAIT_MILLIS = 2500;
/** What the page takes to draw its first frame, on two slow processors. */
const FIRST_PICTURE_MILLIS = 80;
/** What tabs ask each other, so that a second one need not wait for a lock that it will not get. */
const WHOSE = 'whose?';
const MINE = 'mine';

/** Where a scope's cluster is kept. */
const folderOf = (scope: string): readonly string[] => [
  ROOT,
  scope === '' ? 'main' : `scope-${scope.replaceAll(/[^A-Za-z0-9_-]/g, '_')}`,
];

const owned = new Set<string>();

/** Takes the lock of a name for as long as the worker lives; false if another tab has it. */
function takeLock(name: string): Promise<boolean> {
  if (owned.has(name)) return Promise.resolve(true);
  const others = new BroadcastChannel(name);
  return new Promise((resolve, reject) => {
    const giveUp = new AbortController();
    const timer = setTimeout(() => giveUp.abort(), LOCK_WAIT_MILLIS);
    // A worker that is ending answers nothing more.
    others.onmessage = ({ data }) => {
      if (data === MINE) giveUp.abort();
    };
    const hold = (): Promise<never> => {
      clearTimeout(timer);
      owned.add(name);
      others.onmessage = ({ data }) => {
        if (data === WHOSE) others.postMessage(MINE);
      };
      others.postMessage(MINE);
      resolve(true);
      return new Promise(() => undefined); // held until the worker ends
    };
    navigator.locks.request(name, { signal: giveUp.signal }, hold).catch((error: unknown) => {
      clearTimeout(timer);
      others.close();
      // Only who gave up waiting met another tab; a browser may refuse the lock itself.
      if (giveUp.signal.aborted) resolve(false);
      else reject(error);
    });
    others.postMessage(WHOSE);
  });
}

async function openStorage(scope: string, ended: AbortSignal): Promise<Storage> {
  const folder = folderOf(scope);
  try {
    if (!(await takeLock(folder.join('/')))) return { type: 'second-tab' };
    return { type: 'owned', records: await openRecords(folder, ended) };
  } catch (error) {
    return {
      type: 'refused',
      detail: error instanceof Error ? `${error.name}: ${error.message}` : String(error),
    };
  }
}

const newWorker = (): WorkerPort =>
  workerPort(new Worker(new URL('./node-worker.ts', import.meta.url), { type: 'module' }));

/** What runs as soon as everybody else had a turn. A timer would take 4 ms for that. */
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

/** Filled when they have been loaded. */
const programs: Record<string, Program> = {};
let shell: Shell | undefined;

/** A third of the engine's code: the page shows a cluster before the browser has read it. */
async function loadCommands(): Promise<void> {
  const [loaded, { SHELL }] = await Promise.all([
    import('#sim/traffic/programs.ts'),
    import('#runtime/terminal/shell.ts'),
  ]);
  Object.assign(programs, loaded.PROGRAMS);
  shell = SHELL;
}

/** @param ended from then on no timer fires, no worker answers and nothing is stored: that ends a conductor */
export const browserEnvironment = (ended: AbortSignal): Environment => ({
  now: () => performance.now() * 1000,
  after: (millis, run) =>
    after(millis, () => {
      if (!ended.aborted) run();
    }),
  yieldToPage: () => new Promise((resolve) => setTimeout(resolve, FIRST_PICTURE_MILLIS)),
  // Some browsers let only pages have workers.
  spawn: 'Worker' in globalThis ? () => takeWorker(ended) : undefined,
  programs,
  shell: () => assertDefined(shell, () => 'the shell has not been loaded'),
  loadCommands,
  memberKind: ETCD_KIND,
  openStorage: (scope) => openStorage(scope, ended),
  deleteStored: (scope) => removeRecords(folderOf(scope)),
  newSeed: () => {
    const [word = 1] = crypto.getRandomValues(new Uint32Array(1));
    return word % 1_000_000;
  },
});
