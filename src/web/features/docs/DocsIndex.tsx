import type { JSX } from 'react';
import { groups } from 'virtual:docs';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { DocumentNodes } from '#web/features/docs/DocumentNodes.tsx';
import { useReadingPosition } from '#web/features/docs/use-reading-position.ts';

/** Lists all documents with their descriptions. */
export function DocsIndex(): JSX.Element {
  return (
    <Stack gap={32} className="docs-index" lang="en" ref={useReadingPosition<HTMLDivElement>()}>
      {groups.map((group) => (
        <section key={group.title}>
          <h2>{group.title}</h2>
          <ul>
            {group.documents.map(({ path, title, description }) => (
              <li key={path}>
                <PageLink to={{ page: 'docs', path }}>{title}</PageLink>
                <p>
                  <DocumentNodes nodes={description} />
                </p>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </Stack>
  );
}
