import { expect, it } from 'vitest';
import { englishRuns } from '#i18n/en/runs.ts';
import { messages as chineseRuns } from '#i18n/zh-CN/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { runFacts, runNotes, runTitle } from '#web/features/runs/run-text.ts';

const RUN: SavedRun = {
  id: 'a',
  name: '',
  origin: { type: 'new' },
  members: 3,
  changedAt: 0,
  bytes: 2048,
  hasRealData: false,
  openIn: undefined,
  isStored: true,
};

it('titles an unnamed run by its origin, in the language of the page', () => {
  const title = { en: 'Leader failure', 'zh-CN': '领导者宕机' };
  const example: SavedRun = { ...RUN, origin: { type: 'example', title } };
  expect(runTitle(example, chineseRuns, 'zh')).toBe('示例：领导者宕机');
  const file: SavedRun = { ...RUN, origin: { type: 'file', title: 'demo.play' } };
  expect(runTitle(file, englishRuns, 'en')).toBe('File: demo.play');
});

it('says that a run could not be read', () => {
  expect(runFacts({ ...RUN, members: undefined }, englishRuns, 'en')[0]).toBe('could not be read');
});

it('tells unnamed runs apart by their details', () => {
  const details = {
    seed: 7,
    preset: 'paper',
    length: 2_500_000,
    branches: 2,
    lastAction: 'x',
  } as const;
  expect(runFacts({ ...RUN, details, isStored: false }, englishRuns, 'en')).toEqual([
    '3 members',
    'Raft paper',
    'seed 7',
    '2.500 s',
    '2 branches',
  ]);
});

it.each<[Partial<SavedRun>, readonly string[]]>([
  [{}, []],
  [{ isStored: false }, [englishRuns.notStored]],
  [
    { isStored: false, name: 'Demo', refusal: 'storage-full' },
    [englishRuns.refused['storage-full']],
  ],
  [{ refusal: 'no-storage' }, [englishRuns.refused['no-storage']]],
  [{ hasRealData: true }, [englishRuns.realData]],
  [{ hasRealData: true, isStored: false }, [englishRuns.realData]],
  [{ hasRealData: true, name: 'Staging' }, []],
])('warns only if the run may not be kept: %o', (changed, notes) => {
  expect(runNotes({ ...RUN, ...changed }, englishRuns)).toEqual(notes);
});
