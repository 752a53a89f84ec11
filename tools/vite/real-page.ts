import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const SOURCE = 'src/web/app/real.html';
const inProject = (path: string): string =>
  normalizePath(fileURLToPath(new URL(`../../${path}`, import.meta.url)));

/** Vite writes a page where its input lies, so the input is named as if it lay beside index.html. */
export const REAL_PAGE = inProject('real.html');

/** Serves and builds the page of a real cluster as `real.html`, from its source beside its script. */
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
