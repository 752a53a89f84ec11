import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const SOURCE = 'src/web/app/real.html';
const inProject = (path: string): string =>
  normalizePath(fileURLToPath(new URL(`../../${path}`, import.meta.url)));

/** Vite emits a page at its input's path, so pretend that the input is next to index.html. */
export const REAL_PAGE = inProject('real.html');

/**
 * Serves and builds the remote cluster page as `real.html`, from the source file next to its
 * script.
 */
export function realPage(): Plugin {
  return {
    name: 'playground:real-page',
    enforce: 'pre',
    config: () => ({ optimizeDeps: { entries: ['index.html', SOURCE] } }),
    resolveId: {
      filter: { id: /real\.html$/ },
      handler: (id) => (normalizePath(id) === REAL_PAGE ? REAL_PAGE : undefined),
    },
    load: {
      filter: { id: /real\.html$/ },
      handler: (id) => (id === REAL_PAGE ? readFileSync(inProject(SOURCE), 'utf8') : undefined),
    },
    configureServer(server) {
      server.middlewares.use((request, _response, next) => {
        request.url = request.url?.replace(/^\/real\.html(?=\?|$)/, `/${SOURCE}`);
        next();
      });
    },
  };
}
