/** Page-side code that starts the simulation worker. */

import { answerRollCalls } from '#runtime/browser/roll-call-page.ts';

/** Wall ms to wait before starting a second worker if the first has neither started nor failed. */
export const SECOND_TRY_MILLIS = 4000;

export interface StartedEngine {
  /**
   * Shuts down the previous controller and returns the port of a new one. Messages are queued until
   * a worker has started.
   */
  readonly connect: () => MessagePort;
  /** Resolves with the reason when the worker dies. Never rejects. */
  readonly lost: Promise<string>;
  /** Terminates the worker. Pending calls never settle. */
  readonly close: () => void;
}

/**
 * Starts the simulation worker. In Chromium, a worker created right after a navigation sometimes
 * silently never starts or fails to download, so a second one is tried. The network may simply be
 * slow, so the first is kept until one of them starts.
 */
export function startEngine(): StartedEngine {
  const workers: Worker[] = [];
  let hasSpare = true;
  let begin = (_worker: Worker): void => undefined;
  const begun = new Promise<Worker>((resolve) => (begin = resolve));
  let lose = (_reason: string): void => undefined;
  const lost = new Promise<string>((resolve) => (lose = resolve));
  const secondTry = setTimeout(start, SECOND_TRY_MILLIS);

  function endAllBut(kept: Worker | undefined): void {
    clearTimeout(secondTry);
    for (const worker of workers) {
      if (worker === kept) continue;
      worker.onmessage = worker.onerror = null;
      worker.terminate();
    }
  }

  function start(): void {
    const worker = new Worker(new URL('./simulation-worker.ts', import.meta.url), {
      type: 'module',
    });
    workers.push(worker);
    worker.onmessage = () => {
      hasSpare = false;
      endAllBut(worker);
      worker.onmessage = answerRollCalls();
      begin(worker);
    };
    worker.onerror = ({ message }) => {
      // Only a failed download of the worker's own script has no message.
      if (!message && hasSpare) {
        hasSpare = false;
        clearTimeout(secondTry);
        if (workers.length === 1) start();
        return;
      }
      endAllBut(worker);
      lose(message || 'the engine could not be loaded');
    };
  }

  function connect(): MessagePort {
    const { port1, port2 } = new MessageChannel();
    port1.onmessageerror = () => lose('a message from the engine could not be read');
    void begun.then((worker) => worker.postMessage(port2, [port2]));
    return port1;
  }

  start();
  return { connect, lost, close: () => endAllBut(undefined) };
}
