import { expect, it } from 'vitest';

import { meetsTextGoal, readCommandTest, readTextTest } from '#runtime/lessons/guided/text-goal.ts';

it.each([
  ['not found', 'key not found', true],
  ['a and b', 'b and a', false],
  ['"a" and "b"', 'b a', true],
  ['"a" and not "b" or "c"', 'a b', false],
  ['"a" and not "b" or "c"', 'b c', true],
])('tests the output %s against %s', (test, output, isMet) => {
  const goal = { commands: [], output: readTextTest(test) };
  expect(meetsTextGoal(goal, [{ text: 'cat', output }])).toBe(isMet);
});

it.each([
  [['get a', 'watch a --rev 9'], true],
  [['get a; watch a --rev="9";'], true],
  [['watch a --rev 9; get a'], false],
  [['get a', 'watch a --rev 90'], false],
])('tests the order and the flags of %j', (lines, isMet) => {
  const goal = { commands: ['get', '"--rev=9 "'].map(readCommandTest), output: undefined };
  const ran = lines.map((text) => ({ text, output: '' }));
  expect(meetsTextGoal(goal, ran)).toBe(isMet);
});

it.each([
  [['watch a', 'get a'], true],
  [['watch a & get a'], true],
  [['get a', 'watch a'], false],
  [['watch a', 'get b'], false],
])('accepts an earlier command in place of the later one in %j: %s', (lines, isMet) => {
  const goal = {
    commands: ['get', '--rev'].map(readCommandTest),
    output: readTextTest('a'),
    earlier: readCommandTest('watch'),
  };
  const ran = lines.map((text) => ({ text, output: text.slice(-1) }));
  expect(meetsTextGoal(goal, ran)).toBe(isMet);
});
