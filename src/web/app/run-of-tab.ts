/**
 * A run from a link, a file or a scenario lives in memory: the stored cluster of the visitor is not touched. So its tab
 * keeps it, with its bookmarks and the instant that is shown, in the entry of the tab's history, where a reload finds
 * it.
 */

import type { Playground } from '#web/store/playground.ts';

/**
 * Wall ms between two writings at least; a long run takes its time to be written, and gets this many times as much of
 * rest.
 */
const REST_MILLIS = 400;
const REST_TIMES = 20;

const sleep = (millis: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, millis));

/** What was kept here; undefined if this entry has nothing. */
export function runOfTab(): string | undefined {
  const kept: unknown = history.state;
  return typeof kept === 'object' && kept !== null && 'run' in kept && typeof kept.run === 'string'
    ? kept.run
    : undefined;
}

function write(run: string | undefined): void {
  try {
    history.replaceState(run === undefined ? null : { run }, '');
  } catch {
    // Too large for this browser: a reload opens the link as it was.
  }
}

/** Keeps what changes from now on, until the entry of the history is another one's. */
export function keepRunInTab({ store, actions }: Playground, ended: AbortSignal): void {
  let isStale = false;
  let isWriting = false;
  /** Ends the rest between two writings. */
  let wake = (): void => undefined;
  const keep = async (): Promise<void> => {
    const { given, frame } = store.getState();
    if (!given) return write(undefined);
    // A run that cannot be given away cannot be kept so either.
    await actions.sharedRun(frame?.playing ?? false).then(
      ({ file }) => write(file),
      () => undefined,
    );
  };
  const follow = async (): Promise<void> => {
    isWriting = true;
    while (isStale && !ended.aborted) {
      isStale = false;
      const begun = performance.now();
      await keep();
      const turned = new Promise<void>((resolve) => (wake = resolve));
      await Promise.race([
        sleep(Math.max(REST_MILLIS, REST_TIMES * (performance.now() - begun))),
        turned,
      ]);
    }
    isWriting = false;
  };
  store.subscribe((state, before) => {
    if (!state.given && !before.given) return;
    if (
      state.frame === before.frame &&
      state.bookmarks === before.bookmarks &&
      state.preferences === before.preferences
    )
      return;
    isStale = true;
    // Whoever stops time and reloads finds it stopped.
    if (state.frame?.playing !== before.frame?.playing || state.bookmarks !== before.bookmarks)
      wake();
    if (!isWriting) void follow();
  });
}
