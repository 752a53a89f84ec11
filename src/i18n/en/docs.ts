/** English messages for the Docs page. The documents themselves are in `docs`. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishDocs = defineNamespace('docs', {
  summary: 'Guides to common tasks, and a reference for commands and file formats.',
  englishOnly: 'The documentation is available only in English.',
  contents: 'Contents',
  overview: 'Overview',
  notFound: 'Document not found',
  notFoundHint: (path: string): string =>
    `There is no document named “${path}”. Choose one from the list below.`,
});

export type DocsMessages = typeof englishDocs;
