/** Tests the caption under the headline, which must stay readable and describe each step. */
import { describe, expect, it } from 'vitest';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import {
  EMPTY_CAPTION,
  updateCaption,
  type CaptionInput,
  type CaptionState,
} from '#web/features/cluster/newest-event.ts';

const APPENDED: FeedEvent = { type: 'appended', index: 9, count: 1, label: 'put a 1' };
const SAVED: FeedEvent = { type: 'saved', bytes: 40, lastIndex: 9 };
const APPLIED: FeedEvent = { type: 'applied', index: 9, label: 'put a 1', revision: 2 };
const COMMITTED: FeedEvent = { type: 'committed', index: 9, holders: ['etcd-1', 'etcd-2'] };

const item = (seq: number, fact: FeedEvent, at = seq): FeedItem => ({
  seq,
  id: seq,
  cause: 0,
  at,
  member: 'etcd-1',
  term: 2,
  fact,
});
const seen = (feed: readonly FeedItem[], rest: Partial<CaptionInput> = {}): CaptionInput => ({
  generation: 1,
  feed,
  now: feed.at(-1)?.at ?? 0,
  playing: true,
  messages: [],
  ...rest,
});
const captionType = ({ event }: CaptionState): string | undefined =>
  event?.type === 'fact' ? event.item.fact.type : event?.type;
const heartbeat: MessageView = {
  id: 5,
  from: 'etcd-1',
  to: 'etcd-2',
  kind: 'heartbeat',
  sentAt: 10,
  arrivesAt: 20,
  lost: undefined,
  term: 2,
  entries: 0,
  fields: [],
};

describe('latest event caption', () => {
  it('stays long enough to be read, then shows the most important new event', () => {
    const first = updateCaption(EMPTY_CAPTION, seen([item(1, APPENDED)]), 0);
    const feed = [item(1, APPENDED), item(2, SAVED), item(3, APPLIED)];
    const soon = updateCaption(first, seen(feed), 100);
    expect(captionType(soon)).toBe('appended');
    expect(captionType(updateCaption(soon, seen(feed), 2_000))).toBe('saved');
  });

  it('does not change when nothing happens', () => {
    const first = updateCaption(EMPTY_CAPTION, seen([item(1, APPENDED)]), 0);
    const later = updateCaption(first, seen([item(1, APPENDED)], { now: 900 }), 60_000);
    expect(later.event).toBe(first.event);
  });

  it('updates immediately after a step with its most important event', () => {
    const before = updateCaption(EMPTY_CAPTION, seen([item(1, SAVED)], { playing: false }), 0);
    const feed = [item(1, SAVED), item(2, APPENDED), item(3, COMMITTED, 7), item(4, APPLIED, 7)];
    expect(captionType(updateCaption(before, seen(feed, { playing: false }), 1))).toBe('committed');
  });

  it('describes a message when the step did nothing else', () => {
    const feed = [item(1, SAVED)];
    const before = updateCaption(EMPTY_CAPTION, seen(feed, { playing: false, now: 9 }), 0);
    const sent = updateCaption(
      before,
      seen(feed, { playing: false, now: 10, messages: [heartbeat] }),
      1,
    );
    expect(captionType(sent)).toBe('sent');
    expect(captionType(updateCaption(sent, seen(feed, { playing: false, now: 20 }), 2))).toBe(
      'arrived',
    );
  });

  it('tells the start of a quick election, and then rests on its result', () => {
    const feed = [
      item(1, { type: 'became-pre-candidate' }),
      item(2, { type: 'became-candidate' }),
      item(3, { type: 'became-leader', votes: 2, voters: 3 }),
      item(4, SAVED),
      item(5, COMMITTED),
    ];
    let state = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    const told = [3, 3, 5].map((count, at) => {
      state = updateCaption(state, seen(feed.slice(0, count)), 100 + at * 2_000);
      return captionType(state);
    });
    expect(told).toEqual(['became-candidate', 'became-leader', 'became-leader']);
  });

  it('keeps the outcome when the run is paused, or opened, after it', () => {
    const feed = [item(1, COMMITTED), item(2, SAVED), item(3, APPLIED)];
    const running = updateCaption(
      EMPTY_CAPTION,
      seen(feed.slice(0, 1), { messages: [heartbeat] }),
      0,
    );
    const paused = seen(feed, { playing: false, now: 20 });
    for (const before of [running, EMPTY_CAPTION])
      expect(captionType(updateCaption(before, paused, 5_000))).toBe('committed');
  });

  it('replaces an older commit without waiting for it to be read', () => {
    const feed = [item(1, COMMITTED), item(2, { ...COMMITTED, index: 10 })];
    const first = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    expect(updateCaption(first, seen(feed), 300).event).toMatchObject({ item: feed[1] });
  });

  it('follows a rewind and resets for a new run', () => {
    const feed = [item(1, APPENDED), item(2, COMMITTED)];
    const end = updateCaption(EMPTY_CAPTION, seen(feed), 0);
    expect(captionType(updateCaption(end, seen(feed.slice(0, 1), { playing: false }), 1))).toBe(
      'appended',
    );
    expect(captionType(updateCaption(end, seen([], { generation: 2 }), 1))).toBeUndefined();
  });
});
