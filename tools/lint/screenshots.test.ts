/** Keeps the screenshot baselines few and small, because a clone downloads every version. */
import { readdirSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SCREENSHOTS } from '../../e2e/visual/screenshots.ts';

const FOLDER = new URL('../../e2e/visual/baselines/screenshots/', import.meta.url);
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.png'))
  .map((path) => path.replaceAll('\\', '/'));

it('has exactly the listed screenshots', () => {
  const names = FILES.map((path) => path.slice(path.indexOf('/') + 1, -'.png'.length));
  expect(names.toSorted()).toEqual(SCREENSHOTS.toSorted());
});

it('has at most 32 screenshots, in at most 3 MiB', () => {
  const bytes = FILES.reduce((sum, path) => sum + statSync(new URL(path, FOLDER)).size, 0);
  expect(FILES.length).toBeLessThanOrEqual(32);
  expect(bytes).toBeLessThanOrEqual(3 * 1024 * 1024);
});
