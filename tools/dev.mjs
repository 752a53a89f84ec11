/** `npm run dev`: like `npm start`, but Vite serves the unbundled sources with hot reload. */
import { ROOT } from './setup.mjs';
import { runFromSource } from './start/run-from-source.mjs';

/**
 * Fills the page while Vite compiles its modules, until React replaces the text.
 * @type {import('vite').Plugin}
 */
const compilingNotice = {
  name: 'playground:compiling-notice',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) =>
      html.replace(
        '<div id="root">',
        '$&<p style="margin: 2rem; font: 1rem system-ui">Compiling the page…{{compiling}}</p>',
      ),
  },
};

/** Implements `PageFiles` from `src/node/server/page/site.ts`. */
async function sourceFiles(server) {
  const { createServer } = await import('vite');
  const vite = await createServer({
    root: ROOT,
    plugins: [compilingNotice],
    // Vite does not scan workers by default, and would reload the page when one later imports a
    // package.
    optimizeDeps: { entries: ['index.html', 'src/runtime/browser/**/*-{worker,thread}.ts'] },
    server: { middlewareMode: true, ws: { server } },
    logLevel: 'warn',
    clearScreen: false,
  });
  return {
    serve: (request, response) => vite.middlewares(request, response),
    ownsUpgrade: ({ headers }) => headers['sec-websocket-protocol']?.startsWith('vite-') === true,
    close: () => vite.close(),
  };
}

await runFromSource(sourceFiles);
