/** Checks that the page has one way to its history entry, because a write may have to wait. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listTree } from '#node/files/list-folder.ts';

const WEB = new URL('../../src/web/', import.meta.url);

it('uses the history entry only through history-entry.ts', () => {
  const users = listTree(WEB)
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
    .filter((path) =>
      /\b(pushState|replaceState|history\.state)\b/.test(readFileSync(new URL(path, WEB), 'utf8')),
    );
  expect(users).toEqual(['shared/history-entry.ts']);
});
