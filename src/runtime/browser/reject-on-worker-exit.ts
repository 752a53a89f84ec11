/**
 * Wraps a Comlink remote so that calls reject when its worker exits. Comlink would leave them
 * pending forever.
 */

import { proxy, type Remote } from 'comlink';

type Call = (...args: readonly unknown[]) => Promise<unknown>;

/**
 * Returns a proxy with the same interface as the remote object.
 * @param remote object whose methods take plain data and top-level callback arguments
 * @param death rejects when the worker exits, which rejects all pending calls
 * @param ended once aborted, calls never settle and callbacks are not invoked
 */
export function rejectOnWorkerExit<T extends object>(
  remote: Remote<T>,
  death: Promise<never>,
  ended: AbortSignal,
): T {
  // Comlink's proxy treats every property as a method.
  const calls = remote as Readonly<Record<string, Call>>;
  // Avoid Promise.race, because `death` would retain every result for as long as it is pending.
  const waiting = new Set<(error: unknown) => void>();
  let isDead = false;
  death.catch((error: unknown) => {
    isDead = true;
    for (const reject of waiting) reject(error);
  });
  ended.addEventListener('abort', () => waiting.clear());
  /** Callbacks stay in this thread and are invoked through a proxy. */
  const callable = (argument: unknown): unknown =>
    typeof argument === 'function'
      ? proxy((...args: readonly unknown[]): unknown =>
          ended.aborted ? undefined : Reflect.apply(argument, undefined, args),
        )
      : argument;
  const raced =
    (name: string): Call =>
    (...args) =>
      new Promise((resolve, reject) => {
        if (ended.aborted) return;
        waiting.add(reject);
        const answer = isDead ? death : calls[name]?.(...args.map(callable));
        const settle = (): void => {
          if (waiting.delete(reject)) resolve(answer);
        };
        answer?.then(settle, settle);
      });
  const known = new Map<string, Call>();
  const target: object = {};
  const face = new Proxy(target, {
    get: (_, name) => {
      // Hide `then`, or the proxy would be awaited as a promise.
      if (typeof name !== 'string' || name === 'then') return undefined;
      const call = known.get(name) ?? raced(name);
      known.set(name, call);
      return call;
    },
  });
  return face as T; // The proxy provides a method for every property of T.
}
