/** Stores the feed in a checkpoint so that earlier releases see only the events that they know. */

import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type { FeedItem } from '#protocol/feed.ts';

type StoredFeed = Readonly<Record<'feed' | 'requestFeed', Serializable>>;

const isOfRequest = ({ fact }: FeedItem): boolean =>
  fact.type === 'request-failed' || fact.type === 'write-settled';

export const storedFeed = (items: readonly FeedItem[]): StoredFeed => ({
  feed: asSerializable(items.filter((item) => !isOfRequest(item))),
  requestFeed: asSerializable(items.filter(isOfRequest)),
});

export const restoredFeed = ({ feed, requestFeed }: Partial<StoredFeed>): readonly FeedItem[] =>
  [feed, requestFeed]
    .flatMap((part) => (Array.isArray(part) ? fromSerializable<readonly FeedItem[]>(part) : []))
    .toSorted((a, b) => a.seq - b.seq);
