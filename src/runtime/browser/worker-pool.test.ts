import { describe, expect, it, vi } from 'vitest';
import type { WorkerPort } from '#runtime/workers/node-client.ts';
import { workerPool } from '#runtime/browser/worker-pool.ts';

const ASKED = Uint8Array.of(1);

function fakeWorker() {
  const worker = {
    answer: (_bytes: Uint8Array): void => undefined,
    fail: (_message: string): void => undefined,
    post: vi.fn<WorkerPort['post']>(),
    terminate: vi.fn<() => void>(),
    onMessage: (listener: (bytes: Uint8Array) => void) => void (worker.answer = listener),
    onError: (listener: (message: string) => void) => void (worker.fail = listener),
  };
  return worker;
}

/** Creates a pool whose first worker has a pending request. */
function asked() {
  const worker = fakeWorker();
  const spawn = vi.fn<() => WorkerPort>(fakeWorker).mockReturnValueOnce(worker);
  const timers = new Set<() => void>();
  const pool = workerPool(spawn, (_millis, run) => {
    timers.add(run);
    return () => void timers.delete(run);
  });
  const controller = new AbortController();
  const port = pool(controller.signal);
  port.onMessage(() => undefined);
  port.onError(() => undefined);
  port.post(ASKED);
  const wait = () => {
    for (const run of timers) run();
  };
  return {
    worker,
    spawn,
    pool,
    controller,
    port,
    wait,
    next: () => pool(new AbortController().signal),
  };
}

describe('released worker', () => {
  it('is reset and reused once, and its previous owner loses access', () => {
    const { worker, spawn, controller, port, wait, next } = asked();
    worker.answer(ASKED);
    controller.abort();
    next().post(Uint8Array.of(2));
    port.post(Uint8Array.of(3));
    port.terminate();
    wait();
    expect(worker.post.mock.calls.map(([bytes]) => [...bytes])).toEqual([[1], [], [2]]);
    expect(worker.terminate).not.toHaveBeenCalled();
    next();
    expect(spawn).toHaveBeenCalledTimes(2);
  });

  it.each(['owes an answer', 'has failed', 'fails while it waits', 'is not wanted'])(
    'is terminated if it %s',
    (what) => {
      const { worker, spawn, port, wait, next } = asked();
      if (what !== 'owes an answer') worker.answer(ASKED);
      if (what === 'has failed') worker.fail('out of memory');
      port.terminate();
      if (what === 'fails while it waits') worker.fail('out of memory');
      if (what === 'is not wanted') wait();
      expect(worker.terminate).toHaveBeenCalledOnce();
      next();
      expect(spawn).toHaveBeenCalledTimes(2);
    },
  );
});

it('does not give a worker to a controller that has shut down', () => {
  const { spawn, pool } = asked();
  pool(AbortSignal.abort());
  expect(spawn).toHaveBeenCalledOnce();
});
