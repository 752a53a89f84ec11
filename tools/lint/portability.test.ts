/**
 * Catches code and file names that work on Linux but break on Windows, on macOS, or in a path with
 * spaces.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

import { listTree } from '#node/files/list-folder.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const FILES = ['src', 'content', 'e2e', 'tools', 'docs', 'public'].flatMap((top) =>
  listTree(join(ROOT, top)).map((path) => `${top}/${path}`),
);
const SOURCES = FILES.filter((path) => /\.(?:tsx?|mjs)$/.test(path)).map((path) => ({
  path,
  text: readFileSync(join(ROOT, path), 'utf8'),
}));
const matching = (pattern: RegExp): readonly string[] =>
  SOURCES.filter(({ text }) => pattern.test(text)).map(({ path }) => path);

it('converts file URLs with fileURLToPath instead of reading their pathname', () => {
  expect(SOURCES.length).toBeGreaterThan(500);
  expect(matching(/import\.meta\.url\)\s*\.pathname/)).toEqual([]);
});

it('starts npm and npx through cross-spawn, because they are .cmd files on Windows', () => {
  const starters = matching(/\b(?:spawn|execFile)(?:Sync)?\)?\(\s*'np[mx]'/);
  const portable = matching(/from 'cross-spawn'/);
  expect(starters.filter((path) => !portable.includes(path))).toEqual([]);
});

it('has no paths that differ only in case', () => {
  expect(new Set(FILES.map((path) => path.toLowerCase())).size).toBe(FILES.length);
});

it('has no file names that Windows rejects', () => {
  expect(
    FILES.filter((path) =>
      /[<>:"|?*]|[. ]$|\/(?:con|prn|aux|nul|com\d|lpt\d)(?:\.[^/]*)?$/i.test(path),
    ),
  ).toEqual([]);
});
