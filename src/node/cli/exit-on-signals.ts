import { constants } from 'node:os';

/**
 * Makes signals end the process through `process.exit`. By default, they skip the `exit` handlers
 * that clean up.
 */
export function exitOnSignals(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
}
