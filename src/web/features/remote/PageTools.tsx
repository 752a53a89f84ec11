/** Language and theme toggles for the remote cluster pages. */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLanguageButton } from '#web/shared/text/use-language-button.ts';

export function PageTools(): JSX.Element {
  const { header, name } = useMessages();
  const language = useLanguageButton();
  const other = useAppState((state) => state.theme) === 'light' ? 'dark' : 'light';
  const { setLanguage, setTheme } = useActions();
  return (
    <nav className="page-tools" aria-label={name}>
      <Button
        variant="text"
        lang={language.next.tag}
        aria-label={language.label}
        onClick={() => setLanguage(language.next.id)}
      >
        {language.next.name}
      </Button>
      <Button
        variant="text"
        aria-label={header.themeLabel(header.theme[other])}
        onClick={() => setTheme(other)}
      >
        {header.theme[other]}
      </Button>
    </nav>
  );
}
