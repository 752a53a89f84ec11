import { expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { RAFT_RULES } from '#protocol/raft-rules.ts';
import {
  learnedRules,
  rulesBefore,
  stepsTeaching,
} from '#web/features/course/rules/taught-rules.ts';

it('has a lesson step for every rule', () => {
  expect(RAFT_RULES.filter((rule) => stepsTeaching(rule).length === 0)).toEqual([]);
});

it('adds a rule to the card only once its step is over', () => {
  const { name, stepIndex } = elementAt(stepsTeaching('win'), 0);
  expect(learnedRules({})).toEqual([]);
  expect(learnedRules({ [name]: { stepIndex, done: false } })).not.toContain('win');
  expect(learnedRules({ [name]: { stepIndex: stepIndex + 1, done: false } })).toContain('win');
  expect(learnedRules({ [name]: { stepIndex: 0, done: true } })).toContain('win');
});

it('assumes only the earlier lessons of the chosen path', () => {
  expect(rulesBefore('election-restriction', 'full')).toContain('send-snapshot');
  expect(rulesBefore('election-restriction', 'short')).not.toContain('send-snapshot');
  expect(rulesBefore('election-restriction', 'full')).not.toContain('up-to-date');
  expect(rulesBefore('', 'full')).toEqual([]);
});
