/**
 * `npm start`: installs what is missing, then runs `etcd-playground` from the sources, with the same flags. Vite serves
 * the page, with hot reload.
 */
import { ensureDependencies, ROOT } from './setup.mjs';

try {
  ensureDependencies();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}

/** `PageFiles` of `src/node/server/page/site.ts`. */
async function sourceFiles(server) {
  const { createServer } = await import('vite');
  const vite = await createServer({
    root: ROOT,
    // Vite does not look into workers by itself, and reloads the page when one imports a package later.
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
const unregister = register();
const { main } = await import('../src/node/cli/playground/main.ts');
await unregister();
process.exitCode = await main(process.argv.slice(2), {
  openFiles: sourceFiles,
  loopback: 'localhost',
  port: 5173,
});
