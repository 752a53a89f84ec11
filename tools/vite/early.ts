import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const ENGINE = normalizePath(
  fileURLToPath(new URL('../../src/web/app/engine.ts', import.meta.url)),
);

/**
 * Loads the engine's small entry by a tag of its own, before the page's code: the cluster starts while the page is
 * still read. The page imports the same file. The fonts are asked for as early.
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
        // Found only by the first layout, they would have it done twice.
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
