import { expect, it } from 'vitest';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { restoredFeed, storedFeed } from '#runtime/run/stored-feed.ts';

const failed = (label: string): FeedEvent => ({
  type: 'request-failed',
  label,
  kind: 'timed-out',
  reason: undefined,
  isWrite: label.startsWith('put'),
});

it('restores failed requests in their place among the other events', () => {
  const facts: readonly FeedEvent[] = [
    failed('put a 1'),
    { type: 'healed' },
    failed('get a'),
    { type: 'became-candidate' },
  ];
  // Events of one step share their time, so only `seq` can order them.
  const feed = facts.map((fact, at): FeedItem => ({
    seq: at + 1,
    id: 9 - at,
    cause: 0,
    at: 5,
    member: 'etcd-1',
    term: 2,
    fact,
  }));
  expect(restoredFeed(storedFeed(feed))).toEqual(feed);
});
