import { expect, it } from 'vitest';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { findRuns } from '#web/features/menus/palette-runs.ts';

const NAMES = [
  '',
  'Week 3: stale read',
  'Stale read (v2)',
  'Stale read',
  '第三周：网络的分区 demo',
];
const RUNS = NAMES.map((name, id): SavedRun => ({
  id: String(id),
  name,
  origin: { type: 'new' },
  members: 3,
  changedAt: 0,
  bytes: 0,
  hasRealData: false,
  openIn: undefined,
  isStored: true,
}));

it.each([
  ['stale READ ', ['Stale read', 'Stale read (v2)', 'Week 3: stale read']],
  ['read week', ['Week 3: stale read']],
  ['（ｖ２', ['Stale read (v2)']],
  ['网络分区', ['第三周：网络的分区 demo']],
  ['分区demo', ['第三周：网络的分区 demo']],
  ['stale write', []],
  [' ', []],
])('finds the runs for %j, closest name first', (query, names) => {
  expect(findRuns(RUNS, query).map(({ text }) => text)).toEqual(names);
});
