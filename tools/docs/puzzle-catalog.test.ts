import { readFileSync } from 'node:fs';

import { expect, it } from 'vitest';

import { listFolder } from '#node/files/list-folder.ts';

import { OUTLINE } from './course-catalog.ts';
import { PUZZLE_CATALOG, puzzleCatalog } from './puzzle-catalog.ts';

const ROOT = new URL('../../', import.meta.url);
const catalog = puzzleCatalog();
const linked = catalog.flatMap(({ lessons }) => lessons);

it('is up to date (npm run docs)', () => {
  expect(JSON.parse(readFileSync(new URL(PUZZLE_CATALOG, ROOT), 'utf8'))).toEqual(catalog);
});

it('lists every puzzle file once', () => {
  expect([...catalog.map(({ id }) => `${id}.puzzle`), 'order.json'].toSorted()).toEqual(
    listFolder(new URL('content/puzzles', ROOT)).toSorted(),
  );
});

it('has a puzzle for every lesson about Raft', () => {
  const raftLessons = OUTLINE.chapters.slice(1, 4).flatMap(({ lessons }) => lessons);
  expect(raftLessons.filter((id) => !linked.includes(id))).toEqual([]);
});

it('names only lessons that exist', () => {
  const known = new Set<string>(OUTLINE.chapters.flatMap(({ lessons }) => lessons));
  expect(linked.filter((id) => !known.has(id))).toEqual([]);
});
