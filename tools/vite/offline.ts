import { createHash } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { listTree } from '../../src/node/files/list-folder.ts';
import { START_MODE } from '../start/reload.ts';
import type { Site } from './service-worker.ts';

const WORKER = 'sw.js';

/**
 * Hosts may not serve hidden files or their own settings, such as `CNAME`, and one missing
 * file would block every update. Only other sites use the link preview image.
 */
const isCached = (name: string): boolean =>
  /\.\w+$/.test(name) && !/(?:^|\/)\.|\.map$/.test(name) && ![WORKER, 'social.png'].includes(name);

const hashOf = (content: string | Uint8Array): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 16);

function describeSite(dir: string, pages: readonly string[]): Site {
  const names = listTree(dir)
    .filter((name) => isCached(name) && statSync(join(dir, name)).isFile())
    .sort();
  const hashes = Object.fromEntries(
    names.map((name) => [name, hashOf(readFileSync(join(dir, name)))]),
  );
  return { version: hashOf(JSON.stringify(hashes)), hashes, pages };
}

/** The stamp comes last, so that a half-uploaded page lacks it. */
function stampPage(path: string, version: string): void {
  const html = readFileSync(path, 'utf8');
  if (!html.includes('</body>')) throw new Error(`${path} has no </body>`);
  const stamp = `<meta itemprop="version" content="${version}" />`;
  writeFileSync(path, html.replace('</body>', `${stamp}</body>`));
}

/** Builds the service worker last, because it lists the hashes of the written files. */
export function offline(): Plugin {
  return {
    name: 'playground:offline',
    // The offline copy would hide the next build of `npm start`.
    apply: (_config, { command, mode }) => command === 'build' && mode !== START_MODE,
    async writeBundle({ dir }, bundle) {
      if (dir === undefined) throw new Error('the build has no output folder');
      const pages = Object.keys(bundle).filter((name) => name.endsWith('.html'));
      const site = describeSite(dir, pages.sort());
      for (const page of pages) stampPage(join(dir, page), site.version);
      await build({
        configFile: false,
        publicDir: false,
        logLevel: 'warn',
        define: { SITE: JSON.stringify(site) },
        build: {
          outDir: dir,
          emptyOutDir: false,
          rolldownOptions: {
            input: fileURLToPath(new URL('service-worker.ts', import.meta.url)),
            output: { format: 'iife', entryFileNames: WORKER },
          },
        },
      });
    },
  };
}
