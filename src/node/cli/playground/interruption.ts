/**
 * The events that stop a headless cluster from outside: a signal, or an output stream that was
 * closed.
 */

import { setImmediate } from 'node:timers/promises';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export interface Interruption {
  /** The first signal that arrived. Closed output counts as SIGPIPE. */
  readonly signal: () => NodeJS.Signals | undefined;
  /** Resolves at the first signal. */
  readonly happened: Promise<void>;
  /** Stops listening. */
  dispose(): Promise<void>;
}

export function onInterruption(stop: () => void): Interruption {
  let first: NodeJS.Signals | undefined;
  const { promise: happened, resolve: resolveHappened } = Promise.withResolvers<void>();
  const onSignal = (signal: NodeJS.Signals): void => {
    first ??= signal;
    stop();
    resolveHappened();
  };
  const onClosed = (): void => onSignal('SIGPIPE');
  const streams = [process.stdout, process.stderr];
  for (const signal of SIGNALS) process.on(signal, onSignal);
  for (const stream of streams) stream.on('error', onClosed);
  return {
    signal: () => first,
    happened,
    dispose: async () => {
      // A failed write reports its error asynchronously.
      await setImmediate();
      for (const signal of SIGNALS) process.off(signal, onSignal);
      for (const stream of streams) stream.off('error', onClosed);
    },
  };
}
