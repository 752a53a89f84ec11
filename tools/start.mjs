/**
 * `npm start`: installs missing dependencies, then runs `etcd-playground` from source with the same
 * flags. Vite serves the page with hot reload.
 */
import { ensureDependencies, ROOT } from './setup.mjs';

try {
  ensureDependencies();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}

console.error('Compiling etcd playground…');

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

const { register } = await import('tsx/esm/api');
// It stays registered, because the command imports some of its parts on demand.
register();
const { main } = await import('../src/node/cli/playground/main.ts');
process.exitCode = await main(process.argv.slice(2), {
  openFiles: sourceFiles,
  loopback: 'localhost',
  port: 5173,
});
