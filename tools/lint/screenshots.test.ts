/** Keeps the screenshot baselines few and small, because a clone downloads every version. */
import { statSync } from 'node:fs';
import { expect, it } from 'vitest';

import { listTree } from '#node/files/list-folder.ts';
import { SCREENSHOTS } from '../../e2e/visual/screenshots.ts';

const FOLDER = new URL('../../e2e/visual/baselines/screenshots/', import.meta.url);
const FILES = listTree(FOLDER).filter((path) => path.endsWith('.png'));

it('has exactly the listed screenshots', () => {
  const names = FILES.map((path) => path.slice(path.indexOf('/') + 1, -'.png'.length));
  expect(names.toSorted()).toEqual(SCREENSHOTS.toSorted());
});

it('has at most 32 screenshots, in at most 3 MiB', () => {
  const bytes = FILES.reduce((sum, path) => sum + statSync(new URL(path, FOLDER)).size, 0);
  expect(FILES.length).toBeLessThanOrEqual(32);
  expect(bytes).toBeLessThanOrEqual(3 * 1024 * 1024);
});
