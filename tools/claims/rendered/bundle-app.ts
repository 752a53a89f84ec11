/** Bundles the page's components, which use features of Vite that Node lacks. */

import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { assert } from '#base/assert.ts';
import { translatableJsx } from '../../vite/jsx.ts';

/** Returns a script that defines `app`, with the exports of `mount-app.ts`. */
export async function bundleApp(): Promise<string> {
  const entry = fileURLToPath(new URL('mount-app.ts', import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    css: { postcss: {} },
    define: { 'process.env.NODE_ENV': '"production"' },
    oxc: { jsx: { runtime: 'automatic', development: false } },
    plugins: [
      translatableJsx(),
      {
        name: 'only-cluster-pages',
        enforce: 'pre',
        load: { filter: { id: /\.css$/ }, handler: () => '' },
        // The other pages and the dialogs never open, and have most of the code.
        resolveId: (_, importer, { kind }) =>
          kind === 'dynamic-import' &&
          /\/(?:ContentLayout|Overlays|Palette)\.tsx$/.test(importer ?? '')
            ? false
            : null,
      },
    ],
    build: {
      write: false,
      minify: false,
      rolldownOptions: { treeshake: false },
      target: 'esnext',
      lib: { entry, name: 'app', formats: ['iife'] },
    },
  });
  const [result] = [built].flat();
  assert(result !== undefined && 'output' in result, 'the build has an output');
  return result.output[0].code;
}
