import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const ENGINE = normalizePath(
  fileURLToPath(new URL('../../src/web/app/engine.ts', import.meta.url)),
);

/**
 * Loads the engine's small entry chunk from its own script tag, so the cluster starts while the
 * page's code is still loading. The page imports the same chunk. Also preloads the fonts.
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
        // Without preloading, fonts are discovered during the first layout and force a second one.
        const fonts = Object.keys(bundle).filter((name) => name.endsWith('.woff2'));
        return [
          { tag: 'script', attrs, injectTo: 'head-prepend' },
          ...fonts.map((name) => ({
            tag: 'link',
            attrs: { rel: 'preload', as: 'font', crossorigin: true, href: `./${name}` },
            injectTo: 'head' as const,
          })),
        ];
      },
    },
  };
}
