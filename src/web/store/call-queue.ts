/**
 * Holds back calls to the controller while a run is being opened. The page replays a link by
 * seeking to its moment; a command sent before that has finished would cancel the seek and branch
 * the run at an earlier moment.
 */

import type { SimController } from '#protocol/controller.ts';

type Call = (...args: readonly unknown[]) => Promise<unknown>;

/** These replace the run, and its moment is only known from their result. */
const OPENING_CALLS: ReadonlySet<string> = new Set<keyof SimController>(['openRun', 'openFile']);

export interface CallQueue {
  readonly controller: SimController;
  /**
   * Runs `work` with direct access to the controller. Other calls wait until it ends, and then go
   * out in order.
   */
  readonly exclusively: <T>(work: (direct: SimController) => Promise<T>) => Promise<T>;
}

/** @param onError is told of each call that fails, in addition to its caller */
export function queueCalls(direct: SimController, onError: (error: unknown) => void): CallQueue {
  const waiting: (() => void)[] = [];
  let holds = 0;
  const flush = (): void => {
    for (const start of waiting.splice(0)) {
      // One of these calls may open another run.
      if (holds > 0) waiting.push(start);
      else start();
    }
  };
  const exclusively: CallQueue['exclusively'] = async (work) => {
    holds++;
    try {
      return await work(direct);
    } finally {
      holds--;
      flush();
    }
  };
  const queued =
    (name: string): Call =>
    (...args) => {
      // A controller has only calls.
      const call = async (): Promise<unknown> => (Reflect.get(direct, name) as Call)(...args);
      const start = (): Promise<unknown> => (OPENING_CALLS.has(name) ? exclusively(call) : call());
      const answer =
        holds === 0 ? start() : new Promise((resolve) => waiting.push(() => resolve(start())));
      answer.catch(onError);
      return answer;
    };
  // React compares these functions by identity.
  const known = new Map<string, Call>();
  const get = (_: SimController, name: string | symbol): Call | undefined => {
    if (typeof name !== 'string' || name === 'then') return undefined;
    if (!known.has(name)) known.set(name, queued(name));
    return known.get(name);
  };
  return { controller: new Proxy(direct, { get }), exclusively };
}
