import { expect, it } from 'vitest';
import { asSerializable } from '#base/serializable.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { restoredFeed } from '#runtime/run/stored-feed.ts';

const failed = (label: string): FeedEvent => ({
  type: 'request-failed',
  label,
  kind: 'timed-out',
  reason: undefined,
  isWrite: label.startsWith('put'),
});

it('restores the events that formats 2 and 3 kept apart to their places', () => {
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
  const [first, second, third, fourth] = feed;
  expect(
    restoredFeed({
      feed: asSerializable([second]),
      recordFeed: asSerializable([first, third]),
      leaseFeed: asSerializable([fourth]),
    }),
  ).toEqual(feed);
});
