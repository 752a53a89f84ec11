import { expect, it } from 'vitest';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { trimFeed } from '#protocol/trim-feed.ts';

const KILLED: FeedEvent = { type: 'killed', powerLoss: false };
const ELECTED: FeedEvent = { type: 'became-leader', votes: 2, voters: 3 };
const OWN: FeedEvent = { type: 'request', client: 'you', label: 'put a 1' };
const TRAFFIC: FeedEvent = { ...OWN, client: 'load' };

const itemOf = (fact: FeedEvent, seq: number): FeedItem => ({
  seq,
  id: seq,
  cause: 0,
  at: seq,
  member: 'etcd-1',
  term: 2,
  fact,
});

it.each<[string, FeedEvent, number[]]>([
  ['traffic', TRAFFIC, [1, 2, 3, 21, 22, 23]],
  ['endless pre-votes', { type: 'became-pre-candidate' }, [1, 2, 20, 21, 22, 23]],
  [
    'failing requests',
    { type: 'request-failed', label: 'get a', kind: 'rejected', reason: undefined },
    [1, 2, 20, 21, 22, 23],
  ],
  ['more faults', KILLED, [18, 19, 20, 21, 22, 23]],
])('keeps the newest and the most important events under %s', (_, flood, kept) => {
  const feed = [TRAFFIC, KILLED, ELECTED, OWN, ...Array.from({ length: 20 }, () => flood)].map(
    itemOf,
  );
  expect(trimFeed(feed, 6).map(({ seq }) => seq)).toEqual(kept);
  let growing: readonly FeedItem[] = [];
  for (const item of feed) growing = trimFeed([...growing, item], 6);
  expect(growing).toEqual(trimFeed(feed, 6));
});
