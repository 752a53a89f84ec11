/** Keeps the address of the tab's run in its history entry, so that a reload returns to it. */

import type { BootOptions } from '#protocol/controller.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import { runFragment } from '#web/store/navigation/route.ts';
import { viewOf } from '#web/store/navigation/shared-view.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import {
  currentAddress,
  currentEntry,
  flushHistory,
  replaceEntry,
  updateEntry,
} from '#web/shared/history-entry.ts';

/** A write copies the run's whole source, which is too slow for every frame. */
const REST_MILLIS = 400;

/** A linked position takes several steps to open. Until the last, a reload must repeat them all. */
const isPreparing = ({ lessonOpening, address }: PlaygroundState): boolean =>
  lessonOpening === '' && address?.source !== undefined;

/** Returns the run that the current history entry selects. */
export function addressedRun(): Pick<BootOptions, 'fragment' | 'address'> {
  const { address, run } = currentEntry();
  // Earlier releases kept a shared run in the entry, as a file.
  if (typeof run === 'string') return { fragment: run };
  const fragment = runFragment(currentAddress().hash).slice(1);
  // Written by `keepRunAddress`.
  return { fragment, address: address as RunAddress | undefined };
}

/**
 * Updates the entry whenever the run changes, and as the user moves through a run that is not
 * stored.
 * @param isOwnEntry whether the current entry belongs to this playground, and not to a new link
 * @returns a function that updates the entry at once
 */
export function keepRunAddress(
  { store }: Playground,
  ended: AbortSignal,
  isOwnEntry: () => boolean,
): () => void {
  let view = addressedRun().address?.view;
  let timer: number | undefined;
  const write = (): void => {
    clearTimeout(timer);
    timer = undefined;
    const state = store.getState();
    const { address } = state;
    if (ended.aborted || address === undefined || isPreparing(state) || !isOwnEntry()) return;
    const { id, source, hasWork, isChanged } = address;
    const { run: _released, ...entry } = currentEntry();
    const kept: RunAddress = source ? { id, source, view, isChanged } : { id, hasWork };
    replaceEntry({ ...entry, address: kept });
  };
  store.subscribe((state, before) => {
    const { address, frame, preferences, isOpeningMoment, senderNote } = state;
    if (address?.id !== before.address?.id && before.address !== undefined) view = undefined;
    const isViewed = address?.source !== undefined && !hasLesson(state) && !isOpeningMoment;
    const isReady = isPreparing(before) && !isPreparing(state);
    const isUrgent = isReady || before.isOpeningMoment || senderNote !== before.senderNote;
    const hasMoved = frame !== before.frame || preferences !== before.preferences || isUrgent;
    if (isViewed && hasMoved) view = viewOf(state, frame?.playing ?? false, senderNote);
    if (address !== before.address || isReady) write();
    else if (!isViewed || !hasMoved) return;
    else if (frame?.playing !== before.frame?.playing || isUrgent) write();
    else timer ??= window.setTimeout(write, REST_MILLIS);
  });
  const onUnload = (): void => {
    if (timer !== undefined) write();
    flushHistory();
  };
  addEventListener('beforeunload', onUnload, { signal: ended });
  return write;
}

/** A reload restarts a lesson, so its entry remembers the run that has the user's changes. */
export function keepExperiment({ store }: Playground, ended: AbortSignal): void {
  const { experiment: left, ...entry } = currentEntry();
  if (typeof left === 'string' && hasLesson(store.getState())) {
    replaceEntry(entry);
    // A lesson that is still opening would replace the run again.
    const unsubscribe = store.subscribe(({ lesson, notices }) => {
      if (lesson === undefined) return;
      unsubscribe();
      const id = (notices.at(-1)?.id ?? 0) + 1;
      store.setState({ notices: [...notices, { id, notice: { type: 'experiment-kept', left } }] });
    });
  }
  store.subscribe(({ experiment, detour }, before) => {
    if (ended.aborted) return;
    if (experiment !== before.experiment) updateEntry({ experiment });
    // The user has left a what-if on purpose, so a reload takes nothing from them.
    else if (detour === undefined && before.detour !== undefined)
      updateEntry({ experiment: undefined });
  });
}
