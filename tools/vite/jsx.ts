import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const RUNTIME = normalizePath(
  fileURLToPath(new URL('../../src/web/shared/jsx/jsx-runtime.ts', import.meta.url)),
);

/**
 * Compiles JSX to the runtime that makes text safe to translate. `jsxImportSource` cannot name it,
 * because imports here need a file extension.
 */
export const translatableJsx = (): Plugin => ({
  name: 'playground:translatable-jsx',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^react\/jsx-(?:dev-)?runtime$/ },
    handler: (_, importer) => (importer?.endsWith('.tsx') === true ? RUNTIME : undefined),
  },
});
