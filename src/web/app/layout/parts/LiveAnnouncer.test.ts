/** Screen reader users hear each event once, regardless of the run or time shown. */
import { describe, expect, it } from 'vitest';
import type { FeedItem } from '#protocol/feed.ts';
import { english } from '#i18n/en/page.ts';
import { narration, showsEvents, unannouncedEvents } from '#web/app/layout/parts/LiveAnnouncer.tsx';
import { NO_PROGRESS } from '#web/store/saved/course-progress.ts';
import { DEFAULT_PREFERENCES } from '#web/store/saved/preferences.ts';
import { initialPlaygroundState } from '#web/store/state.ts';

const item = (seq: number, fact: FeedItem['fact']): FeedItem => ({
  seq,
  id: seq,
  cause: 0,
  at: seq,
  member: 'etcd-1',
  term: 2,
  fact,
});
const seqs = (items: readonly FeedItem[]): readonly number[] => items.map(({ seq }) => seq);
const feed = [1, 2, 3].map((seq) => item(seq, { type: 'healed' }));

describe('LiveAnnouncer', () => {
  it('is silent about a run that is not on the screen', () => {
    const state = initialPlaygroundState(DEFAULT_PREFERENCES, NO_PROGRESS, 'en', 'light');
    expect(showsEvents(state)).toBe(true);
    expect(showsEvents({ ...state, route: { page: 'course' } })).toBe(false);
    expect(showsEvents({ ...state, lessonOpening: 'partitions' })).toBe(false);
  });

  it('announces each event once', () => {
    expect(
      seqs(unannouncedEvents(feed, { generation: 1, seq: 3 }, { generation: 1, seq: 1 })),
    ).toEqual([2, 3]);
    expect(unannouncedEvents(feed, { generation: 1, seq: 3 }, { generation: 1, seq: 3 })).toEqual(
      [],
    );
  });

  it('announces a new run from the start, although its sequence numbers reset', () => {
    expect(
      seqs(unannouncedEvents(feed, { generation: 2, seq: 3 }, { generation: 1, seq: 120 })),
    ).toEqual([1, 2, 3]);
    expect(
      seqs(unannouncedEvents(feed, { generation: 2, seq: 3 }, { generation: 1, seq: 2 })),
    ).toEqual([1, 2, 3]);
  });

  it('announces a longer branch from the start', () => {
    const heard = { generation: 1, branch: 0, seq: 2 };
    expect(seqs(unannouncedEvents(feed, { ...heard, branch: 1, seq: 3 }, heard))).toEqual([
      1, 2, 3,
    ]);
  });

  it('announces earlier events again after a rewind', () => {
    expect(
      seqs(unannouncedEvents(feed, { generation: 1, seq: 3 }, { generation: 1, seq: 50 })),
    ).toEqual([1, 2, 3]);
  });

  it('limits an announcement to four sentences', () => {
    const busy = [4, 5, 6, 7, 8].map((seq) => item(seq, { type: 'healed' }));
    expect(narration([...feed, ...busy], english).split('. ')).toHaveLength(4);
  });
});
