/** The page's side: starts a worker with the whole engine. */

/** Wall ms after which a second worker is started beside one that has neither begun nor failed. */
const SECOND_TRY_MILLIS = 4000;

export interface StartedEngine {
  /** What is posted before a worker has begun waits here. */
  readonly port: MessagePort;
  /** Resolves, never rejects, when the worker dies; with the reason. */
  readonly lost: Promise<string>;
  /** Ends the worker: what was asked of it is neither answered nor refused. */
  readonly close: () => void;
}

/**
 * In Chromium a worker that is made just after a navigation sometimes never begins, without an error. The network may
 * also just be slow, so the first worker stays until one of the two has begun. That one gets the port.
 */
export function startEngine(): StartedEngine {
  const { port1, port2 } = new MessageChannel();
  const workers: Worker[] = [];
  let lose = (_reason: string): void => undefined;
  const lost = new Promise<string>((resolve) => (lose = resolve));
  const secondTry = setTimeout(start, SECOND_TRY_MILLIS);

  function endAllBut(kept: Worker | undefined): void {
    clearTimeout(secondTry);
    for (const worker of workers) {
      worker.onmessage = null;
      if (worker !== kept) worker.terminate();
    }
  }

  function start(): void {
    const worker = new Worker(new URL('./conductor-worker.ts', import.meta.url), { type: 'module' });
    workers.push(worker);
    worker.onmessage = () => {
      endAllBut(worker);
      worker.postMessage(port2, [port2]);
    };
    worker.onerror = ({ message }) => {
      endAllBut(worker);
      lose(message || 'the engine could not be loaded');
    };
  }

  port1.onmessageerror = () => lose('a message of the engine could not be read');
  start();
  return { port: port1, lost, close: () => endAllBut(undefined) };
}
