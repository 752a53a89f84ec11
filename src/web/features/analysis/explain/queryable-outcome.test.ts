import { describe, expect, it } from 'vitest';

import { queryableOutcome, outcomeAt } from '#web/features/analysis/explain/queryable-outcome.ts';
import type { TimelineItem } from '#protocol/feed.ts';

const TERM: TimelineItem = {
  type: 'term',
  term: 3,
  from: 10,
  leader: 'etcd-2',
  leaderFrom: 12,
  leaderTo: undefined,
};

describe('outcomes for decision point queries', () => {
  it("derives a term's leader from leader, member and term questions", () => {
    const led = { type: 'leader', member: 'etcd-2', term: 3 };
    const member = {
      type: 'member',
      member: 'etcd-2',
      state: 'leader',
      term: 3,
      lead: undefined,
    } as const;
    expect(
      queryableOutcome({ question: { type: 'leads', leader: 'etcd-2', term: 3 } }, undefined, []),
    ).toEqual(led);
    expect(queryableOutcome({ question: member }, undefined, [])).toEqual(led);
    expect(queryableOutcome({ question: { type: 'term', term: 3 } }, undefined, [TERM])).toEqual(
      led,
    );
    expect(
      queryableOutcome({ question: { type: 'term', term: 4 } }, undefined, [TERM]),
    ).toBeUndefined();
    expect(
      queryableOutcome({ question: { ...member, state: 'follower' } }, undefined, []),
    ).toBeUndefined();
  });

  it('accepts an entry only if it was committed or lost', () => {
    const selected = { type: 'entry', member: 'etcd-1', index: 9, term: 2 } as const;
    const ofState = (state: 'committed' | 'uncommitted' | 'gone') =>
      queryableOutcome(
        { question: { type: 'entry', member: 'etcd-1', index: 9, term: 2, state } },
        selected,
        [],
      );
    expect(ofState('committed')).toEqual({ type: 'entry', index: 9, term: 2, fate: 'kept' });
    expect(ofState('gone')).toEqual({ type: 'entry', index: 9, term: 2, fate: 'lost' });
    expect(ofState('uncommitted')).toBeUndefined();
  });

  it('accepts a request only if it failed or was abandoned', () => {
    const ofState = (state: 'failed' | 'given-up' | 'done') =>
      queryableOutcome(
        { question: { type: 'request', label: 'put a', member: undefined, state } },
        { type: 'request', id: 7 },
        [],
      );
    expect(ofState('failed')).toEqual({ type: 'request', id: 7, label: 'put a' });
    expect(ofState('given-up')).toBeDefined();
    expect(ofState('done')).toBeUndefined();
  });

  it('dates the outcome by the latest event in the explanation', () => {
    const reason = (at: number | undefined) =>
      ({ fact: { type: 'streams' }, event: 0, at, of: undefined }) as const;
    const question = { type: 'booting' } as const;
    expect(outcomeAt({ question, reasons: [reason(5)], chain: [reason(2)] }, 9)).toBe(5);
    expect(outcomeAt({ question, reasons: [reason(undefined)], chain: [] }, 9)).toBe(9);
  });
});
