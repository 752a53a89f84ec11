/** Entry point. Shows the page that the URL selects. */

// First, so that the features' stylesheets can override the base styles.
import { english } from '#i18n/en/page.ts';
import { showLanguage, shownMessages } from '#web/store/shown-language.ts';
import '#web/app/styles.ts';
import { createRoot } from 'react-dom/client';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { FailureMessage } from '#web/shared/components/ErrorBoundary.tsx';
import { engine } from '#web/app/engine.ts';
import { PREFERS_DARK } from '#web/app/sync-document.ts';
import { ignoreInputMethodKeys } from '#web/app/input-method.ts';
import { localPreferences } from '#web/app/local-preferences.ts';
import { keepOfflineCopy } from '#web/app/offline-copy.ts';
import { showPlayground } from '#web/app/show-playground.tsx';
import { languageFor } from '#i18n/registry/language.ts';

/**
 * Stops the engine when the page enters the back/forward cache, where it would hold the files and
 * lock that the next page in this tab needs. Returning to the page reloads it.
 */
function closeWhenCached(end: () => void): void {
  window.addEventListener('pagehide', ({ persisted }) => {
    if (persisted) end();
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) window.location.reload();
  });
}

/** There is no store yet, so the language is read here. */
function showLoadFailure(root: HTMLElement): void {
  const language = readPreferences(localPreferences()).language ?? languageFor(navigator.languages);
  document.documentElement.dataset['theme'] = PREFERS_DARK.matches ? 'dark' : 'light';
  showLanguage(language, () =>
    createRoot(root).render(<FailureMessage messages={shownMessages(english).failedPart} />),
  );
}

function main(): void {
  keepOfflineCopy();
  // public/old-browser.js has already shown the unsupported browser notice.
  if (document.getElementById('old-browser')?.hidden === false) return;
  const root = document.getElementById('root');
  if (root === null) throw new Error('index.html has no #root');
  ignoreInputMethodKeys();
  const parameters = new URLSearchParams(location.search);
  const attached = parameters.get('attached');
  if (attached !== null) {
    engine.close();
    void import('#web/app/remote-page.tsx').then(
      ({ showRemoteCluster }) => showRemoteCluster(root, attached),
      () => showLoadFailure(root),
    );
    return;
  }
  closeWhenCached(engine.close);
  showPlayground(root);
}

/** Shows the drawing gallery, which the published site leaves out. */
async function showGallery(): Promise<void> {
  const { Gallery } = await import('#web/app/gallery/Gallery.tsx');
  const root = document.getElementById('root');
  document.documentElement.dataset['theme'] = PREFERS_DARK.matches ? 'dark' : 'light';
  if (root !== null) createRoot(root).render(<Gallery />);
}

const hasGallery = import.meta.env.DEV || import.meta.env.MODE === 'start';
if (hasGallery && new URLSearchParams(location.search).has('gallery')) void showGallery();
else main();
