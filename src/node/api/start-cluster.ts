/**
 * The package's API. The cluster runs in a worker thread, and this side uses no timers or sockets,
 * so a test's fake timers, HTTP mocks and blocking calls do not affect it.
 */

import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { Worker } from 'node:worker_threads';

import { wrap } from 'comlink';

import type { ClusterWorker } from '#node/api/cluster-worker.ts';
import { endpointOf } from '#node/api/endpoint.ts';
import { checkOptions } from '#node/api/options.ts';
import type { StartCluster } from '#node/api/public-types.ts';

function text(method: string, value: unknown): string {
  if (typeof value === 'string') return value;
  throw new TypeError(`${method} needs a string, got ${inspect(value)}`);
}

function formatNames(given: unknown): string {
  const names: readonly unknown[] = [given].flat(2);
  if (names.length > 0 && names.every((name) => typeof name === 'string' && name !== ''))
    return names.join(',');
  throw new TypeError(`expected a name or a list of names, got ${inspect(given)}`);
}

function formatDuration(duration: unknown): string {
  if (typeof duration === 'string') return duration;
  if (typeof duration === 'number' && Number.isFinite(duration) && duration >= 0)
    return `${duration.toFixed(3)}ms`;
  throw new TypeError(
    `advance needs a duration such as '60s' or a number of milliseconds, got ${inspect(duration)}`,
  );
}

export const startCluster: StartCluster = async (options = {}) => {
  checkOptions(options);
  const entry = join(dirname(fileURLToPath(import.meta.url)), 'cluster-worker.cjs');
  // The test runner's loaders and preloaded mocks must not apply to the worker.
  const worker = new Worker(entry, { execArgv: [], env: { ...process.env, NODE_OPTIONS: '' } });
  const remote = wrap<ClusterWorker>(endpointOf(worker));
  const exited = new Promise<never>((_resolve, reject) => {
    worker.on('error', reject);
    worker.on('exit', () => reject(new Error('the cluster has stopped')));
  });
  const answer = async <T>(call: Promise<T>): Promise<T> => {
    try {
      return await Promise.race([call, exited]);
    } catch (error) {
      // A new error has the test's line in its stack, instead of the worker's internals.
      if (!(error instanceof Error) || error.name !== 'ControlError') throw error;
      throw new Error(error.message);
    }
  };

  const given = options.scenario;
  const scenario = typeof given === 'object' ? fileURLToPath(given.href) : given;
  const { members, control } = await answer(remote.start({ ...options, scenario })).catch(
    async (error: unknown) => {
      await worker.terminate();
      throw error;
    },
  );
  const shutDown = async (): Promise<void> => {
    try {
      await answer(remote.stop());
    } finally {
      await worker.terminate();
    }
  };
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopping ??= shutDown());
  const { actions } = remote;
  return {
    endpoints: members.map(({ endpoint }) => endpoint),
    members: members.map(({ name }) => name),
    control,
    leader: async () => (await answer(actions.leader())).leader,
    status: async () => await answer(actions.status()),
    kill: async (...names) => await answer(actions.kill(formatNames(names))),
    restart: async (...names) => await answer(actions.restart(formatNames(names))),
    partition: async (...sides) =>
      await answer(actions.partition(sides.map(formatNames).join(' / '))),
    heal: async () => await answer(actions.heal()),
    play: async (line) => await answer(actions.play(text('play', line))),
    advance: async (duration) => {
      await answer(actions.advance(formatDuration(duration)));
    },
    reset: async () => {
      await answer(actions.reset());
    },
    save: async (path) => {
      const { warning } = await answer(actions.save(text('save', path)));
      if (warning !== undefined) process.stderr.write(`${warning}\n`);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
};
