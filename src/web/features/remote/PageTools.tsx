/** Language and theme toggles for the remote cluster pages. */

import type { JSX } from 'react';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function PageTools(): JSX.Element {
  const { header, name } = useMessages();
  const language = useAppState((state) => state.language);
  const other = useAppState((state) => state.theme) === 'light' ? 'dark' : 'light';
  const { setLanguage, setTheme } = useActions();
  return (
    <nav className="page-tools" aria-label={name}>
      <button
        type="button"
        className="text-button"
        lang={language === 'en' ? 'zh-CN' : 'en'}
        aria-label={header.languageLabel}
        onClick={() => setLanguage(language === 'en' ? 'zh' : 'en')}
      >
        {header.language}
      </button>
      <button
        type="button"
        className="text-button"
        aria-label={header.themeLabel(header.theme[other])}
        onClick={() => setTheme(other)}
      >
        {header.theme[other]}
      </button>
    </nav>
  );
}
