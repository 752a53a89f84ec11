/** The page's side: starts a worker with the whole engine. */

/** Wall ms after which a second worker is started beside one that has neither begun nor failed. */
const SECOND_TRY_MILLIS = 4000;

export interface StartedEngine {
  /** Gives the port of a new conductor, and ends the one before. What is posted waits until a worker has begun. */
  readonly connect: () => MessagePort;
  /** Resolves, never rejects, when the worker dies; with the reason. */
  readonly lost: Promise<string>;
  /** Ends the worker: what was asked of it is neither answered nor refused. */
  readonly close: () => void;
}

/**
 * In Chromium a worker that is made just after a navigation sometimes never begins, without an error. The network may
 * also just be slow, so the first worker stays until one of the two has begun.
 */
export function startEngine(): StartedEngine {
  const workers: Worker[] = [];
  let begin = (_worker: Worker): void => undefined;
  const begun = new Promise<Worker>((resolve) => (begin = resolve));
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
    const worker = new Worker(new URL('./simulation-worker.ts', import.meta.url), {
      type: 'module',
    });
    workers.push(worker);
    worker.onmessage = () => {
      endAllBut(worker);
      begin(worker);
    };
    worker.onerror = ({ message }) => {
      endAllBut(worker);
      lose(message || 'the engine could not be loaded');
    };
  }

  function connect(): MessagePort {
    const { port1, port2 } = new MessageChannel();
    port1.onmessageerror = () => lose('a message of the engine could not be read');
    void begun.then((worker) => worker.postMessage(port2, [port2]));
    return port1;
  }

  start();
  return { connect, lost, close: () => endAllBut(undefined) };
}
