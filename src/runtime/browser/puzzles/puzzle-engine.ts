/** The page's connection to the puzzle worker. The first call starts it, also after a failure. */

import { wrap } from 'comlink';
import type { PuzzleEngine } from '#protocol/puzzle.ts';
import { rejectOnWorkerExit } from '#runtime/browser/reject-on-worker-exit.ts';

let running: PuzzleEngine | undefined;

function start(): PuzzleEngine {
  const worker = new Worker(new URL('./puzzle-worker.ts', import.meta.url), { type: 'module' });
  const death = new Promise<never>((_, reject) => {
    worker.onerror = ({ message }) => {
      running = undefined;
      worker.terminate();
      reject(new Error(message || 'the worker could not be loaded'));
    };
  });
  return rejectOnWorkerExit(wrap<PuzzleEngine>(worker), death, new AbortController().signal);
}

export const puzzleEngine: PuzzleEngine = {
  read: (text) => (running ??= start()).read(text),
  attempt: (text, moves) => (running ??= start()).attempt(text, moves),
};
