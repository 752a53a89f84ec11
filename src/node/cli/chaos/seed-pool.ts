/** Distributes seeds over one process per core and reports the results in seed order. */

import { fork, type ChildProcess } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { ChaosArguments } from '#node/cli/chaos/arguments.ts';
import { runSeed, type SeedReport } from '#node/cli/chaos/seed-run.ts';

/**
 * Runs all seeds.
 * @param report called for each seed in order; return false to stop early
 * @throws Error if a worker process dies
 */
export async function runSeeds(
  args: ChaosArguments,
  report: (seed: SeedReport) => boolean,
): Promise<void> {
  const jobs = Math.min(args.jobs ?? availableParallelism(), args.last - args.first + 1);
  if (jobs === 1) {
    for (let seed = args.first; seed <= args.last; seed++) if (!report(runSeed(args, seed))) return;
    return;
  }
  // Use this file's extension, so that it works both from source and as a bundle.
  const entry = fileURLToPath(new URL(`./seed-worker${extname(import.meta.url)}`, import.meta.url));
  const children = Array.from({ length: jobs }, () => fork(entry, { serialization: 'advanced' }));
  try {
    await distributeSeeds(children, args, report);
  } finally {
    for (const child of children) child.kill();
  }
}

/** Sends each process a seed, and another whenever it reports a result. */
function distributeSeeds(
  children: readonly ChildProcess[],
  args: ChaosArguments,
  report: (seed: SeedReport) => boolean,
): Promise<void> {
  const waiting = new Map<number, SeedReport>();
  let nextSeed = args.first;
  let nextReport = args.first;
  const give = (child: ChildProcess): void => {
    if (nextSeed <= args.last) child.send(nextSeed++);
  };
  return new Promise((resolve, reject) => {
    for (const child of children) {
      child.on('error', reject);
      child.on('exit', (code, signal) =>
        reject(new Error(`a chaos worker process exited unexpectedly: ${signal ?? code ?? ''}`)),
      );
      child.on('message', (message) => {
        const done = message as SeedReport; // seed-worker.ts only sends reports.
        waiting.set(done.seed, done);
        for (
          let one = waiting.get(nextReport);
          one !== undefined;
          one = waiting.get(++nextReport)
        ) {
          waiting.delete(nextReport);
          if (!report(one)) {
            resolve();
            return;
          }
        }
        if (nextReport > args.last) resolve();
        else give(child);
      });
      child.send(args);
      give(child);
    }
  });
}
