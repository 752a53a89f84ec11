import { describe, expect, it } from 'vitest';

import type { ReplayedMember } from '#analysis/reachability/steps.ts';
import { englishReachability } from '#i18n/en/reachability.ts';
import { describeStep } from '#web/features/analysis/reachability/describe-step.ts';

const member = (log: readonly number[], committed = 0): ReplayedMember => ({
  role: 'follower',
  term: 3,
  log,
  committed,
});

function describeReplication(before: ReplayedMember[], after: ReplayedMember[]): string {
  const step = { type: 'replicate', member: 0, followers: [1], to: 3 } as const;
  return describeStep({ step, at: 0, before, after }, ['a', 'b'], englishReachability).join(' ');
}

describe('the description of a replication step', () => {
  it('names only the entries that the follower lacked', () => {
    const log = [1, 1, 3];
    expect(describeReplication([member(log), member([1, 1])], [member(log), member(log)])).toBe(
      'a replicates entry 3 (term 3) to b.',
    );
  });

  it('explains why an entry from an older term stays uncommitted on a quorum', () => {
    const log = [1, 1, 2];
    expect(
      describeReplication([member(log), member([1, 1])], [member(log), member(log)]),
    ).toContain('Entry 3 is on 2 of 2 members but is not committed');
  });

  it('reports overwritten entries and a new commit', () => {
    const log = [1, 1, 3];
    expect(describeReplication([member(log), member([1, 2])], [member(log, 3), member(log)])).toBe(
      'a replicates entries 2–3 (terms 1 and 3) to b. This overwrites conflicting entries on b. Entry 3 is now committed.',
    );
  });
});
