import { useEffect } from 'react';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Sets the document's title, followed by the site's name. */
export function usePageTitle(title: string | undefined): void {
  const { name } = useMessages();
  useEffect(() => {
    document.title = title === undefined ? name : `${title} · ${name}`;
  }, [title, name]);
}
