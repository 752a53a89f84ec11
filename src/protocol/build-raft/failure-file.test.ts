import { readFileSync } from 'node:fs';
import { assert, expect, it } from 'vitest';

import { formatFailureFile, parseFailureFile } from '#protocol/build-raft/failure-file.ts';
import { fromValueTable, toValueTable } from '#protocol/build-raft/value-table.ts';

const FORMAT_1 = readFileSync('testdata/build-raft/saved/failure-1.json', 'utf8');

it('opens format 1, and saves it again without loss', () => {
  const parsed = parseFailureFile(`\ufeff${FORMAT_1}`);
  assert(parsed.type === 'ok');
  expect(parsed.failure.violation.rule).toBe('election-safety');
  expect(parseFailureFile(formatFailureFile(parsed))).toEqual(parsed);
});

it.each([
  ['code', 'export {}', 'not-a-failure'],
  ['other JSON', '{"status":"failed"}', 'not-a-failure'],
  ['a later format', FORMAT_1.replace('"version":1', '"version":2'), 'newer-version'],
  ['a truncated file', FORMAT_1.slice(0, -20), 'damaged'],
  ['an unknown role', FORMAT_1.replace('"role":"leader"', '"role":"king"'), 'damaged'],
  ['an unknown member', FORMAT_1.replaceAll('"member":"s', '"member":"x'), 'damaged'],
])('rejects %s', (_, text, problem) => {
  expect(parseFailureFile(text)).toEqual({ type: 'error', problem });
});

it('stores equal parts once, and keeps arrays that look like references', () => {
  const value = { a: [[0], { b: null }], c: { b: null } };
  expect(toValueTable(value)).toHaveLength(4);
  expect(fromValueTable(toValueTable(value))).toEqual(value);
});

it('rejects a table that refers to itself or doubles in every row', () => {
  expect(fromValueTable([{ self: [0] }])).toBeUndefined();
  const doubling = Array.from({ length: 40 }, (_, row) => [[row], [row]]);
  expect(fromValueTable([[], ...doubling])).toBeUndefined();
});
