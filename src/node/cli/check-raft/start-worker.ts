import { Worker, type WorkerOptions } from 'node:worker_threads';

/** Starts one of this folder's worker scripts, from source or from the package's bundle. */
export function startWorker(name: 'pipe-worker' | 'sandbox-worker', setup?: WorkerOptions): Worker {
  const file = `./${name}.${import.meta.url.endsWith('.ts') ? 'ts' : 'mjs'}`;
  return new Worker(new URL(file, import.meta.url), { ...setup, execArgv: [] });
}
