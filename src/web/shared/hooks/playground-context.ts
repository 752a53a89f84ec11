/**
 * Context and hooks that give components access to the store, messages and clock without prop
 * drilling.
 */

import { createContext, use } from 'react';
import { useStore, type StoreApi } from 'zustand';
import { assertDefined } from '#base/assert.ts';
import type { PuzzleRunner } from '#protocol/puzzle.ts';
import type { SolutionRunner } from '#protocol/build-raft/job.ts';
import { english, type LocaleMessages } from '#i18n/en/page.ts';
import { shownTranslation } from '#web/store/shown-language.ts';
import type { Actions } from '#web/store/actions/actions.ts';
import type { PracticeJobs } from '#protocol/practice.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { FrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { layoutOptionsOf, type LayoutOptions } from '#web/store/navigation/layout.ts';

/** State shared by the whole page. */
export interface PageContext {
  readonly playground: Playground;
  readonly ticker: FrameTicker;
  /** Whether this is an exported picture, in which nothing may depend on wall time. */
  readonly isExport?: true;
  /** Absent where there is no Course page. */
  readonly practiceJobs?: PracticeJobs;
  /** Absent where there is no Build Raft page, such as for a real cluster. */
  readonly loadSolutionRunner?: () => Promise<SolutionRunner>;
  readonly loadPuzzleRunner?: () => Promise<PuzzleRunner>;
}

export const PlaygroundContext = createContext<PageContext | undefined>(undefined);

/** Inside `Staggered`, a copy of the store that may be a few frames behind. */
export const ShownStore = createContext<StoreApi<PlaygroundState> | undefined>(undefined);

export function usePage(): PageContext {
  return assertDefined(use(PlaygroundContext), 'the page context above this component');
}

/** Selects part of the state and rerenders when it changes. */
export function useAppState<T>(selector: (state: PlaygroundState) => T): T {
  const { store } = usePage().playground;
  return useStore(use(ShownStore) ?? store, selector);
}

/** Returns the options of the layout that the component is in. */
export function useLayout(): LayoutOptions {
  return useAppState(layoutOptionsOf);
}

export function useActions(): Actions {
  return usePage().playground.actions;
}

/** Returns the simulation worker's read-only queries. Each keeps its identity between renders. */
export function useQueries(): Playground['queries'] {
  return usePage().playground.queries;
}

/**
 * Returns a namespace's messages in the current language, and suspends while they download.
 * @param namespace its English messages, by default those of the page
 */
export function useMessages(): LocaleMessages;
export function useMessages<T extends object>(namespace: T): T;
export function useMessages(namespace: object = english): object {
  const translation = useStore(shownTranslation);
  const download = translation.download(namespace);
  if (download !== undefined) use(download);
  return translation.messages(namespace);
}
