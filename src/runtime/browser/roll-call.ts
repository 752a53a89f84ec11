/**
 * Finds the runs that other tabs have by asking them, because a page that is served over plain HTTP
 * has no Web Locks. The worker may be busy for seconds, so its page replies too. A tab that is
 * frozen loses its run to the tab that asks, and continues with a copy (ownership.ts).
 */

import { QUERY, type HeldRuns, type Reply } from '#runtime/browser/roll-call-page.ts';

/** Tells a tab which runs to leave alone. */
export interface RunLocks {
  /** Resolves to the lock's release, or to undefined if a tab has the run. */
  take(id: string): Promise<(() => void) | undefined>;
  /** Returns the IDs of the runs that a tab has. */
  taken(): Promise<ReadonlySet<string>>;
  /** Runs a task once no tab is running another. */
  readonly exclusively: <T>(task: () => Promise<T>) => Promise<T>;
}

/** Stands for the lock of {@link RunLocks.exclusively} among the IDs of runs. */
const EXCLUSIVE = 'exclusive';
/** Each reload waits this long. */
const REPLY_WAIT_MILLIS = 150;
/** Identifies the replies of this worker's own page, which may be out of date. */
const TAB = crypto.getRandomValues(new BigUint64Array(1)).toString();

/** @param name the channel that the tabs share */
export function rollCall(name: string, ended: AbortSignal): RunLocks {
  const channel = new BroadcastChannel(name);
  const ours = new Set<string>();
  /** The runs that other tabs have announced. A tab that closes does not say so. */
  const theirs = new Set<string>();
  let calling: Promise<void> | undefined;
  const post = (message: typeof QUERY | readonly string[]): void => {
    if (!ended.aborted) channel.postMessage(message);
  };
  const reportToPage = (): void =>
    postMessage({ channel: name, tab: TAB, ids: [...ours] } satisfies HeldRuns);
  const call = (): Promise<void> =>
    (calling ??= new Promise<void>((resolve) => {
      theirs.clear();
      post(QUERY);
      setTimeout(resolve, REPLY_WAIT_MILLIS);
    }).then(() => (calling = undefined)));
  channel.onmessage = ({ data }: MessageEvent<typeof QUERY | Reply>) => {
    if (data === QUERY) post([...ours]);
    else if (data.tab !== TAB) for (const id of data) theirs.add(id);
  };
  ended.addEventListener('abort', () => {
    channel.close();
    ours.clear();
    reportToPage();
  });
  void call();
  const locks: RunLocks = {
    take: async (id) => {
      await calling;
      if (theirs.has(id)) await call();
      if (theirs.has(id) || ours.has(id)) return undefined;
      ours.add(id);
      post([id]);
      if (!ended.aborted) reportToPage();
      return () => {
        if (ours.delete(id) && !ended.aborted) reportToPage();
      };
    },
    taken: async () => {
      await (theirs.size > 0 ? call() : calling);
      return new Set([...ours, ...theirs]);
    },
    exclusively: async (task) => {
      for (;;) {
        const release = await locks.take(EXCLUSIVE);
        try {
          // Tabs that took it at the same moment all step back.
          if (release !== undefined && !(await call().then(() => theirs.has(EXCLUSIVE))))
            return await task();
        } finally {
          release?.();
        }
        await new Promise((resolve) => setTimeout(resolve, Math.random() * 2 * REPLY_WAIT_MILLIS));
      }
    },
  };
  return locks;
}
