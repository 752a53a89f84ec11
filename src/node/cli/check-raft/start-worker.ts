import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Worker, type WorkerOptions } from 'node:worker_threads';

/** Starts one of this folder's worker scripts, from source or from the package's bundle. */
export function startWorker(name: 'pipe-worker' | 'sandbox-worker', setup?: WorkerOptions): Worker {
  const options = { ...setup, execArgv: [] };
  const isBundled = !import.meta.url.endsWith('.ts');
  const file = `./${name}.${isBundled ? 'mjs' : 'ts'}`;
  const entry = new URL(file, import.meta.url);
  if (isBundled) return new Worker(entry, options);
  // `execArgv` is empty, so the thread does not inherit the TypeScript loader.
  const loader = JSON.stringify(createRequire(import.meta.url).resolve('tsx/cjs'));
  const script = `require(${loader}); require(${JSON.stringify(fileURLToPath(entry))});`;
  return new Worker(script, { ...options, eval: true });
}
