import { useState, type JSX } from 'react';
import { groups } from 'virtual:docs';
import { englishDocs } from '#i18n/en/docs.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** The table of contents. On a phone, it is collapsed behind a button. */
export function DocsSidebar({ current }: { readonly current: string }): JSX.Element {
  const messages = useMessages(englishDocs);
  const [isOpen, setOpen] = useState(false);
  return (
    <nav className="docs-sidebar" aria-label={messages.contents}>
      <Button hasArrow aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {messages.contents}
      </Button>
      <div>
        <PageLink to={{ page: 'docs' }}>{messages.overview}</PageLink>
        {groups.map((group) => (
          <div key={group.title} lang="en">
            <p>{group.title}</p>
            <ul aria-label={group.title}>
              {group.documents.map(({ path, title }) => (
                <li key={path}>
                  <PageLink
                    to={{ page: 'docs', path }}
                    aria-current={path === current ? 'page' : undefined}
                    onNavigate={() => setOpen(false)}
                  >
                    {title}
                  </PageLink>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </nav>
  );
}
