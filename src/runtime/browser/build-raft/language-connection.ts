/** The page's connection to the worker that runs the editor's language service. */

import { wrap } from 'comlink';
import type { LanguageConnection } from '#protocol/build-raft/language.ts';
import type { StartLanguageService } from '#runtime/browser/build-raft/typescript-worker.ts';

/** Some code takes TypeScript practically forever. Ordinary requests take milliseconds. */
const REQUEST_MILLIS_MAX = 30_000;

function startWorker(locale: string) {
  const worker = new Worker(new URL('./typescript-worker.ts', import.meta.url), { type: 'module' });
  const failed = new Promise<undefined>((resolve) =>
    worker.addEventListener('error', () => resolve(undefined)),
  );
  const started = wrap<StartLanguageService>(worker)(locale).catch(() => undefined);
  return { worker, service: Promise.race([started, failed]) };
}

export function connectLanguageService(locale: string): LanguageConnection {
  let current = startWorker(locale);
  let isClosed = false;
  return {
    ready: current.service.then((service) => service !== undefined),
    request: async (call) => {
      const used = current;
      const service = await used.service;
      if (service === undefined || isClosed) return undefined;
      return new Promise((resolve) => {
        const timer = setTimeout(() => {
          used.worker.terminate();
          if (current === used && !isClosed) current = startWorker(locale);
          resolve(undefined);
        }, REQUEST_MILLIS_MAX);
        void call(service)
          .then(resolve, () => resolve(undefined))
          .finally(() => clearTimeout(timer));
      });
    },
    close: () => {
      isClosed = true;
      current.worker.terminate();
    },
  };
}
