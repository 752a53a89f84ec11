/**
 * A run opened from a link, file or scenario stays in memory, so the user's stored cluster is
 * untouched. To survive a reload, it is saved in the tab's history entry along with its bookmarks
 * and the time shown.
 */

import type { Playground } from '#web/store/playground.ts';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import { fieldsOf } from '#base/serializable.ts';

/**
 * Minimum wall-clock delay between saves. Long runs are slow to save, so the delay is also at least
 * `REST_TIMES` times the last save's duration.
 */
const REST_MILLIS = 400;
const REST_TIMES = 20;

const sleep = (millis: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, millis));

/** Returns the run saved in this history entry, if any. */
export function loadTabRun(): string | undefined {
  const kept: unknown = history.state;
  return typeof kept === 'object' && kept !== null && 'run' in kept && typeof kept.run === 'string'
    ? kept.run
    : undefined;
}

function write(run: string | undefined): void {
  try {
    history.replaceState({ ...fieldsOf(history.state), run }, '');
  } catch {
    // Too large for this browser. A reload opens the original link.
  }
}

/** Saves the run on every change until the history entry belongs to another run. */
export function persistRunInTab({ store, actions }: Playground, ended: AbortSignal): void {
  let isStale = false;
  let isWriting = false;
  /** Ends the delay between saves early. */
  let wake = (): void => undefined;
  /** A lesson's run must not overwrite the saved one, which the user returns to afterward. */
  const isInLesson = (): boolean => hasLesson(store.getState());
  const save = (run: string | undefined): void => {
    // Exporting takes time. If a link was followed meanwhile, its entry has no owner yet.
    if (!ended.aborted && !isInLesson() && fieldsOf(history.state)['owner'] !== undefined)
      write(run);
  };
  const keep = async (): Promise<void> => {
    const { given, frame } = store.getState();
    if (!given) return save(undefined);
    if (isInLesson()) return;
    // A run that cannot be exported cannot be saved here either.
    await actions.sharedRun(frame?.playing ?? false).then(
      ({ file }) => save(file),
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
      state.route === before.route &&
      state.bookmarks === before.bookmarks &&
      state.preferences === before.preferences
    )
      return;
    isStale = true;
    // Save immediately, so that a paused run is still paused after a reload, and so that the entry
    // of another page has the latest run.
    if (
      state.frame?.playing !== before.frame?.playing ||
      state.bookmarks !== before.bookmarks ||
      state.route !== before.route
    )
      wake();
    if (!isWriting) void follow();
  });
}
