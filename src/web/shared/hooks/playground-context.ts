/**
 * Context and hooks that give components access to the store, messages and clock without prop
 * drilling.
 */

import { createContext, use } from 'react';
import { useStore } from 'zustand';
import { assertDefined } from '#base/assert.ts';
import { chinese } from '#web/i18n/zh-CN/messages.ts';
import { english, type LocaleMessages } from '#web/i18n/en/messages.ts';
import type { Language } from '#web/store/saved/preferences.ts';
import type { Actions } from '#web/store/actions/actions.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { FrameTicker } from '#web/shared/hooks/frame-ticker.ts';

/** State shared by the whole page. */
export interface PageContext {
  readonly playground: Playground;
  readonly ticker: FrameTicker;
}

export const PlaygroundContext = createContext<PageContext | undefined>(undefined);

export function usePage(): PageContext {
  return assertDefined(use(PlaygroundContext), 'the page context above this component');
}

/** Selects part of the state and rerenders when it changes. */
export function useAppState<T>(selector: (state: PlaygroundState) => T): T {
  return useStore(usePage().playground.store, selector);
}

export function useActions(): Actions {
  return usePage().playground.actions;
}

/** Returns the message catalog for a language. */
export function messagesFor(language: Language): LocaleMessages {
  return language === 'zh' ? chinese : english;
}

export function useMessages(): LocaleMessages {
  return messagesFor(useAppState((state) => state.language));
}
