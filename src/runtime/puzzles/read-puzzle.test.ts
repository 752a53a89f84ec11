import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { CONDITION_NAMES } from '#runtime/puzzles/conditions.ts';
import { MISSING_RULES } from '#runtime/puzzles/missing-rules.ts';
import { PUZZLE_KEYWORDS, readPuzzle } from '#runtime/puzzles/read-puzzle.ts';

const REFERENCE = readFileSync(
  new URL('../../../docs/reference/puzzle-format.md', import.meta.url),
  'utf8',
);
const EXAMPLE = assertDefined(/```text\n([^`]*)```/.exec(REFERENCE)?.[1], 'example');

it('reads the documented example, also with a byte order mark and CRLF', () => {
  const read = readPuzzle(EXAMPLE);
  expect(read).toMatchObject({ puzzle: { view: { missingRule: 'one-vote' } } });
  expect(readPuzzle(`\uFEFF${EXAMPLE.replaceAll('\n', '\r\n')}`)).toEqual(read);
});

it('documents every keyword, condition and rule', () => {
  const names = [...PUZZLE_KEYWORDS, ...CONDITION_NAMES, ...MISSING_RULES.map(({ name }) => name)];
  expect(names.filter((name) => !REFERENCE.includes(`| \`${name}\` |`))).toEqual([]);
});

it.each([
  ['puzzle:', '#', 2, 'starts with puzzle:'],
  ['members: 5', 'members: 6', 2, 'from 2 to 5'],
  ['members: 5', 'members 5', 2, 'expected "keyword: value"'],
  ['members:', 'nodes:', 2, 'not a keyword'],
  ['vote-twice', 'lease-clock', 3, 'not one of vote-twice'],
  ['break:', '#', 10, 'needs a break:'],
  ['timeout S1', 'timeout', 4, 'not a move'],
  ['timeout S1', 'timeout S1, write S1', 4, 'move 2 (write S1) is not possible'],
  ['timeout, drop', 'drop', 12, 'not allowed'],
  ['intro:', '#', 1, 'intro: is missing'],
  ['hint:', 'intro:', 9, 'only once'],
  ['when:', '#', 7, 'needs a when:'],
  ['two-leaders-in-term', 'constructor', 8, 'not one of'],
  ['{peer}', '{index}', 10, '"{index}" is not one of {member}'],
  ['hint: Start', 'walkthrough: timeout S2\n#', 9, 'walkthrough: does not meet goal 1'],
  [', deliver-all', '', 12, 'does not meet goal 1'],
  [', deliver-all', ', deliver-all, timeout S3', 12, 'after the win'],
])('reports "%s" changed to "%s" on line %i', (from, to, line, message) => {
  const read = readPuzzle(EXAMPLE.replace(from, to));
  expect(read).toMatchObject({ line });
  expect(read.type === 'error' && read.message).toContain(message);
});

it.each([
  ['deliver-all, isolate S1', 'also wins with the rule restored'],
  ['deliver-all, isolate S1, timeout S3, deliver-all', 'already meets every goal'],
])('rejects a puzzle that the setup "%s" makes pointless', (setup, message) => {
  const read = readPuzzle(`${EXAMPLE.replace('-in-term', '')}setup: ${setup}`);
  expect(read.type === 'error' && read.message).toContain(message);
});
