import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { renderDocs, type RenderedDocument, type RenderedGroup } from './docs-render.ts';

const CONTENTS = 'virtual:docs';

const inProject = (file: string): string =>
  normalizePath(fileURLToPath(new URL(`../../${file}`, import.meta.url)));

/** The last part of the ID becomes the chunk's name, such as `guide-terminal`. */
const moduleOf = ({ path }: RenderedDocument): string => `${CONTENTS}/${path.replace('/', '-')}`;

/** Returns the source of the module that `virtual-docs.d.ts` declares. */
function contentsModule(groups: readonly RenderedGroup[]): string {
  const entry = (document: RenderedDocument): string => {
    const { path, title, description } = document;
    const fields = JSON.stringify({ path, title, description });
    return `{ ...${fields}, load: () => import(${JSON.stringify(moduleOf(document))}) }`;
  };
  const group = ({ title, documents }: RenderedGroup): string =>
    `{ title: ${JSON.stringify(title)}, documents: [${documents.map(entry).join()}] }`;
  return `export const groups = [${groups.map(group).join()}];`;
}

/**
 * Provides the table of contents as `virtual:docs`, and each document as its own chunk. A dead
 * link fails the build.
 */
export function docsPages(): Plugin {
  const files = new Set<string>();
  let groups: readonly RenderedGroup[] | undefined;
  const read = (file: string): string => {
    files.add(inProject(file));
    return readFileSync(inProject(file), 'utf8');
  };
  return {
    name: 'playground:docs',
    resolveId: { filter: { id: /^virtual:docs/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:docs/ },
      handler(id) {
        groups ??= renderDocs({ read, exists: (file) => existsSync(inProject(file)) });
        for (const file of files) this.addWatchFile(file);
        if (id === `\0${CONTENTS}`) return contentsModule(groups);
        const document = groups
          .flatMap(({ documents }) => documents)
          .find((each) => id === `\0${moduleOf(each)}`);
        return document && `export const content = ${JSON.stringify(document.content)};`;
      },
    },
    watchChange(file) {
      if (files.has(normalizePath(file))) groups = undefined;
    },
  };
}
