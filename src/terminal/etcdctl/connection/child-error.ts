/** Formats child process errors like Go's os/exec. */

import type { ChildEvent } from '#terminal/program.ts';
import { goQuote } from '#base/text/go-quote.ts';

const SIGNALS: ReadonlyMap<number, string> = new Map([
  [130, 'interrupt'],
  [137, 'killed'],
  [143, 'terminated'],
]);

/** Returns the name of the signal that ended a child, if its exit code is attributed to one. */
export const fatalSignal = (code: number, signalled: boolean): string | undefined =>
  signalled || code === 137 ? SIGNALS.get(code) : undefined;

/**
 * Returns the error for a finished child, or undefined on success.
 * @param program The program's name.
 * @param signalled Whether a signal was sent, in which case exit code 130 is attributed to it.
 */
export function childError(
  program: string,
  event: ChildEvent,
  signalled = false,
): string | undefined {
  if (event.type === 'failed') return `exec: ${goQuote(program)}: ${event.message}`;
  if (event.type !== 'exit' || event.code === 0) return undefined;
  const signal = fatalSignal(event.code, signalled);
  return signal === undefined ? `exit status ${event.code}` : `signal: ${signal}`;
}
