/** The page's end of the worker that paints its canvases. */

import type { PainterRequest } from '#web/shared/canvas/picture.ts';

export interface Painter {
  /** Requests are sent together, at the end of the current task. */
  readonly send: (request: PainterRequest) => void;
  /** Reports the ID of each answer to `confirm`. */
  readonly onConfirm: (listener: (id: number) => void, signal: AbortSignal) => void;
  readonly onFailure: (listener: () => void, signal: AbortSignal) => void;
}

function connect(worker: Worker): Painter {
  const queue: PainterRequest[] = [];
  const flush = (): void => {
    const requests = queue.splice(0);
    worker.postMessage(
      requests,
      requests.flatMap((each) => (each.type === 'open' ? each.canvas : [])),
    );
  };
  return {
    send: (request) => {
      if (queue.push(request) === 1) queueMicrotask(flush);
    },
    onConfirm: (listener, signal) =>
      worker.addEventListener('message', ({ data }: MessageEvent<number>) => listener(data), {
        signal,
      }),
    onFailure: (listener, signal) => worker.addEventListener('error', listener, { signal }),
  };
}

/** Rejects if the worker fails to start. */
export const painter = new Promise<Painter>((resolve, reject) => {
  const worker = new Worker(new URL('./painter-worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', () => resolve(connect(worker)), { once: true });
  worker.addEventListener('error', () => {
    // It must not confirm another picture, so that the drawings go on moving by themselves.
    worker.terminate();
    reject(new Error('the painter failed'));
  });
});
