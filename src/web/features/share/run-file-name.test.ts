import { expect, it } from 'vitest';
import { runFileName } from '#web/features/share/run-file-name.ts';

it.each([
  ['Split vote', 'Split vote.json'],
  ['第 3 讲：脑裂', '第 3 讲：脑裂.json'],
  ['Week 3: who wins?', 'Week 3 who wins.json'],
  ['../a\\b', 'a b.json'],
  ['NUL', 'NUL_.json'],
  ['con.1', 'con_.1.json'],
  ['Consensus', 'Consensus.json'],
  ['脑'.repeat(100), `${'脑'.repeat(80)}.json`],
  ['???', 'run-42.json'],
  ['', 'run-42.json'],
])('saves the run %j as %j', (name, file) => {
  expect(runFileName(name, 42)).toBe(file);
});
