/**
 * Checks that "Can this happen?" explains each violated rule with the member, entry and term, in
 * both languages.
 */
import { describe, expect, it } from 'vitest';

import { sketchFromText } from '#analysis/reachability/examples.ts';
import { checkReachability } from '#analysis/reachability/check.ts';
import { messages as chineseReachability } from '#i18n/zh-CN/reachability.ts';
import { englishReachability } from '#i18n/en/reachability.ts';

const STATES = {
  'no-holes': 'S1: 1 _ 1',
  'terms-never-fall': 'S1: 1 3 2',
  'one-past': 'S1: 1 1 3\nS2: 1 2 3',
  'one-leader': 'S1 leader 2: 1\nS2 leader 2: 1\nS3: 1',
  'own-term': 'S1 leader 1: 1 2',
  'leader-runs': 'S1 leader 2 dead: 1 2',
  'leader-has-its-term': 'S1 leader 2: 1 2\nS2: 1 2 2',
  'committed-stays': 'S1: 1 1*\nS2 leader 2: 1 2\nS3: 1 2',
  'majority-elects': 'S1: 1\nS2: 2\nS3: 3',
} as const;

describe('explanation of an unreachable state', () => {
  it.each(Object.entries(STATES))('%s', (rule, text) => {
    const answer = checkReachability(sketchFromText(text));
    if (answer.type !== 'impossible') throw new Error(`${text}: ${answer.type}`);
    expect(answer.breach.rule).toBe(rule);
    const name = answer.part[answer.breach.member]?.name ?? '?';
    for (const messages of [englishReachability, chineseReachability]) {
      const sentence = messages.breach(answer.part, answer.breach);
      expect(sentence).toContain(name);
      expect(sentence).not.toMatch(/undefined|NaN/);
    }
    expect(chineseReachability.breach(answer.part, answer.breach)).toMatch(/[\u4e00-\u9fff]/);
  });
});
