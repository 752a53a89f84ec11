import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';

import { isClutter } from '../../src/base/files/clutter.ts';
import { cleanUp } from '../../src/node/files/busy-files.mjs';

/** Removes files such as `.DS_Store` from the build. Vite copies everything in `public`. */
export const withoutClutter = (): Plugin => ({
  name: 'playground:without-clutter',
  async generateBundle() {
    const { root, publicDir, build } = this.environment.config;
    const copied = readdirSync(publicDir, { recursive: true, encoding: 'utf8' });
    for (const path of copied.filter(isClutter)) await cleanUp(resolve(root, build.outDir, path));
  },
});
