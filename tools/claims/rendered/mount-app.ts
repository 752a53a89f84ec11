/** The entry of the bundle that runs in a simulated window. */

import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from '#web/app/layout/App.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import type { Playground } from '#web/store/playground.ts';
import { showLanguage } from '#web/store/shown-language.ts';

/** Renders the whole page in the store's language. Returns a function that removes it. */
export function mountApp(playground: Playground, onError: (error: unknown) => void): () => void {
  const shown = new AbortController();
  const value = { playground, ticker: createFrameTicker(playground.clock, shown.signal) };
  const place = document.createElement('div');
  document.body.replaceChildren(place);
  const root = createRoot(place, { onCaughtError: onError, onUncaughtError: onError });
  showLanguage(playground.store.getState().language, () =>
    root.render(createElement(PlaygroundContext, { value }, createElement(App))),
  );
  return () => {
    shown.abort();
    root.unmount();
  };
}
