import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const ENGINE = normalizePath(
  fileURLToPath(new URL('../../src/web/app/engine.ts', import.meta.url)),
);

/**
 * Loads the engine's small entry chunk from its own script tag, so the cluster starts while the
 * page's code is still loading. The page imports the same chunk.
 *
 * The simulation worker's tiny entry script is preloaded ahead of the page's code. Otherwise it
 * would queue behind that code, and the worker could not request the simulator until then. So is
 * the check for old browsers, which blocks the page and would otherwise queue behind the simulator.
 */
export function earlyEngine(): Plugin {
  return {
    name: 'playground:early-engine',
    apply: 'build',
    buildStart() {
      this.emitFile({
        type: 'chunk',
        id: ENGINE,
        name: 'engine',
        preserveSignature: 'allow-extension',
      });
    },
    transformIndexHtml: {
      order: 'post',
      handler(_html, { path, bundle = {} }) {
        if (path !== '/index.html') return [];
        const chunk = Object.values(bundle).find(
          (output) =>
            output.type === 'chunk' && output.moduleIds.map(normalizePath).includes(ENGINE),
        );
        if (chunk === undefined) throw new Error('the build has no chunk for the engine');
        const attrs = {
          type: 'module',
          async: true,
          crossorigin: true,
          src: `./${chunk.fileName}`,
        };
        const worker = Object.keys(bundle).find((name) => name.includes('/simulation-worker-'));
        if (worker === undefined) throw new Error('the build has no simulation worker');
        return [
          { tag: 'script', attrs, injectTo: 'head-prepend' },
          {
            tag: 'link',
            attrs: { rel: 'modulepreload', href: `./${worker}` },
            injectTo: 'head-prepend',
          },
          {
            tag: 'link',
            attrs: { rel: 'preload', as: 'script', href: './old-browser.js' },
            injectTo: 'head-prepend',
          },
        ];
      },
    },
  };
}
