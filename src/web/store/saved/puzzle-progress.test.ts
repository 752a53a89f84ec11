import { expect, it } from 'vitest';
import {
  joinProgress,
  mergeProgress,
  NO_PROGRESS,
  readProgress,
  writeProgress,
} from '#web/store/saved/course-progress.ts';
import { progressToFile, readProgressFile } from '#web/store/saved/progress-file.ts';

const solved = { ...NO_PROGRESS, puzzles: { one: { moves: ['crash S1'], best: 4 } } };

it('survives a tab of an older release that saves its lessons, but not a reset', () => {
  const items = new Map<string, string>();
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  };
  writeProgress(storage, solved);
  items.set('etcd-playground.course.2', '{"version":2,"lessons":{}}');
  expect(readProgress(storage)).toEqual(solved);
  writeProgress(storage, NO_PROGRESS);
  expect(items.size).toBe(0);
});

it('is exported, and an import keeps the current moves and the shortest solution', () => {
  expect(readProgressFile(progressToFile(solved))).toEqual({ type: 'ok', progress: solved });
  const own = { ...NO_PROGRESS, puzzles: { one: { moves: ['crash S2'], best: 9 } } };
  expect(joinProgress(own, solved).puzzles).toEqual({ one: { moves: ['crash S2'], best: 4 } });
});

it('names a damaged record in a file', () => {
  const file = progressToFile(solved).replace('"best": 4', '"best": "4"');
  expect(readProgressFile(file)).toMatchObject({ type: 'error', where: 'puzzles.one' });
});

it("keeps another tab's solution and its moves in other puzzles", () => {
  const before = { ...NO_PROGRESS, puzzles: { two: { moves: [] } } };
  const stored = { ...solved, puzzles: { ...solved.puzzles, two: { moves: ['crash S3'] } } };
  const after = { ...before, puzzles: { ...before.puzzles, one: { moves: [] } } };
  expect(mergeProgress(stored, before, after).puzzles).toEqual({
    one: { moves: [], best: 4 },
    two: { moves: ['crash S3'] },
  });
});
