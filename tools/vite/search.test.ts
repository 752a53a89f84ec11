/** Builds a tiny project whose indexer fails, as the real one does on a half-written lesson. */

import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { openIndex } from '#web/features/search/find-topics.ts';
import type { SearchIndex } from '#web/features/search/search-index.ts';
import { START_MODE } from '../start/reload.ts';
import { searchIndex } from './search.ts';

let root = '';

async function buildIn(mode: string): Promise<SearchIndex> {
  await build({
    root,
    mode,
    configFile: false,
    logLevel: 'silent',
    plugins: [searchIndex()],
    build: { lib: { entry: 'main.js', formats: ['es'], fileName: () => 'main.mjs' } },
  });
  const built = pathToFileURL(join(root, 'dist/main.mjs')).href;
  return ((await import(built)) as { readonly index: SearchIndex }).index;
}

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'search-')));
  mkdirSync(join(root, 'tools/search'), { recursive: true });
  writeFileSync(join(root, 'tools/search/print-index.ts'), `throw new Error('a.play:1');`);
  writeFileSync(join(root, 'main.js'), `export { index } from 'virtual:search';`);
});

afterEach(() => cleanUp(root));

it.each([START_MODE, 'development'])(
  'builds the page without topics in %s mode if a lesson has a mistake',
  async (mode) => {
    const find = await openIndex(await buildIn(mode));
    expect(find('split vote')).toEqual([]);
  },
);

it('fails a production build if a lesson has a mistake', async () => {
  await expect(buildIn('production')).rejects.toThrow('a.play:1');
});
