import { describe, expect, it } from 'vitest';
import { sketchFromText } from '#analysis/reachability/examples.ts';
import type { ReplayedMember } from '#analysis/reachability/steps.ts';
import { englishReachability } from '#i18n/en/reachability.ts';
import {
  positionDifferences,
  positionScenario,
} from '#web/features/analysis/reachability/position.ts';

const after: readonly ReplayedMember[] = [
  { role: 'leader', term: 2, log: [1, 2], committed: 1 },
  { role: 'leader', term: 1, log: [1], committed: 1 },
  { role: 'follower', term: 2, log: [1], committed: 0 },
];
const ANSWER = {
  type: 'possible',
  drawing: sketchFromText('S1 leader 2: 1* 2\nS2: 1\nS3: 1*'),
  run: [],
  emptyEntry: true,
  lines: ['play heal'],
  steps: [],
  bootstrap: { entries: 8, terms: 2 },
  replay: {
    type: 'ok',
    steps: [{ step: { type: 'stop', members: [] }, at: 0, before: [], after }],
  },
} as const;

describe('a position', () => {
  it('makes unmarked leaders step down before the network heals', () => {
    expect(positionScenario(ANSWER)).toBe('play timeout etcd-2 --step-down\nplay heal');
  });

  it('reports shifted numbers and a lagging commit index', () => {
    expect(positionDifferences(ANSWER, englishReachability)).toEqual([
      'Indexes are 8 higher than you typed, and terms are 2 higher.',
      'The commit index that you marked has not reached etcd-3 yet.',
    ]);
  });
});
