/** Regression tests for English messages that used to be hard to read. */
import { describe, expect, it } from 'vitest';
import { englishInspect } from '#i18n/en/inspect.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { english } from '#i18n/en/page.ts';
import { toPlainText } from '#base/text/text-span.ts';
import type { ClusterSummary } from '#i18n/cluster-summary.ts';

const CALM: ClusterSummary = {
  headline: { type: 'booting' },
  broken: undefined,
  claims: undefined,
  isHalted: false,
  rivals: [],
  removed: [],
  dead: [],
  crashed: [],
  frozen: [],
  cutOff: [],
  unlinked: [],
};

describe('English catalog', () => {
  it('reports when no command matches a search', () => {
    expect(english.controls.palette.none).toBe('No results.');
  });

  it('formats check counts as once, twice or N times', () => {
    expect([1, 2, 3].map(englishInspect.safety.times)).toEqual([
      'checked once',
      'checked twice',
      'checked 3 times',
    ]);
  });

  it("separates the violated guarantee's name from the count of others", () => {
    const headline = (others: number): string =>
      toPlainText(
        english.headline({ ...CALM, broken: { property: 'monotone-vote', at: 330_000, others } }),
      );
    expect(headline(1)).toContain('“One vote per term”, and one more guarantee.');
    expect(headline(2)).toContain('“One vote per term”, and 2 more guarantees.');
  });

  it('explains both ways to choose the sides of a partition', () => {
    expect(english.actions.chosen([])).toBe(
      'Drag a line between members, or click the ones to separate.',
    );
  });

  it('explains the short first election timeout in both the event and the reason', () => {
    const fact = {
      type: 'election-timeout',
      afterMicros: 300_000,
      ticks: 3,
      skipped: true,
    } as const;
    const event = english.fact({ seq: 1, id: 1, cause: 0, at: 0, member: 'etcd-1', term: 1, fact });
    const reason = englishWhy.reason({
      type: 'timed-out',
      member: 'etcd-1',
      ticks: 3,
      micros: 300_000,
      skipped: true,
    });
    for (const { text } of [event, reason])
      expect(text).toContain('; the first timeout after startup is shortened');
  });
});
