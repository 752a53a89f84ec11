/** Calls to another thread that end when that thread does: comlink leaves what was asked of a dead worker hanging. */

import { proxy, type Remote } from 'comlink';

type Call = (...args: readonly unknown[]) => Promise<unknown>;

/**
 * An object of calls with the face of the one in the other thread.
 * @param remote whose functions take plain data, and functions directly among their arguments: those are called back
 * from there
 * @param death rejects, and all that waits with it, when the other thread ends
 * @param ended from then on nothing is answered, refused or called back
 */
export function rejectOnWorkerExit<T extends object>(
  remote: Remote<T>,
  death: Promise<never>,
  ended: AbortSignal,
): T {
  const calls = remote as unknown as Readonly<Record<string, Call>>; // comlink's proxy takes any name as a call
  // Not Promise.race: `death` would keep every answer for as long as it is pending.
  const waiting = new Set<(error: unknown) => void>();
  let isDead = false;
  death.catch((error: unknown) => {
    isDead = true;
    for (const reject of waiting) reject(error);
  });
  ended.addEventListener('abort', () => waiting.clear());
  /** A function stays here and is called from there. */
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
      // An object with a `then` would be waited for.
      if (typeof name !== 'string' || name === 'then') return undefined;
      const call = known.get(name) ?? raced(name);
      known.set(name, call);
      return call;
    },
  });
  return face as T; // every name of T is a call, as said above
}
