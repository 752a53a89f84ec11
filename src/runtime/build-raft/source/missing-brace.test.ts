import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { prepareSource } from '#runtime/build-raft/source/prepare-source.ts';

const LINES = readFileSync('testdata/build-raft/correct/example.ts', 'utf8').split('\n');

const indexesOf = (pattern: RegExp): readonly number[] =>
  sampleEvery(
    5,
    nonEmpty(
      LINES.flatMap((text, at) => (pattern.test(text) ? [at] : [])),
      'braces',
    ),
  );

function errorIn(lines: readonly string[]) {
  const prepared = prepareSource(lines.join('\n'));
  return prepared.type === 'error' ? prepared.error : undefined;
}

it('reports a missing closing brace on the line before it', () => {
  const indexes = indexesOf(/^ *}$/);
  expect(indexes.map((at) => errorIn(LINES.toSpliced(at, 1))?.line)).toEqual(indexes);
});

it('reports a missing opening brace on its line', () => {
  const indexes = indexesOf(/^ *(?:if|for|while|function) .* {$/);
  const without = (index: number) =>
    LINES.map((text, at) => (at === index ? text.slice(0, -1) : text));
  expect(indexes.map((at) => errorIn(without(at))?.line)).toEqual(indexes.map((at) => at + 1));
});

it('reports a surplus brace on its line', () => {
  expect(errorIn(['function f() {', '  g();', '  }', '  g();', '}'])?.line).toBe(3);
});

it.each([
  [['function f() {', 'if (a) {', 'g();', 'g();', '}']],
  [['function f() {', '  g();', 'g();', '  const = 1;', '}']],
])('does not guess from misleading indentation (%#)', (lines) => {
  expect(errorIn(lines)?.detail).toContain('Unexpected');
});
