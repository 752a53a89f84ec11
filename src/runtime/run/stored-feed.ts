/** Stores the feed in a checkpoint so that earlier releases see only the events that they know. */

import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRequestRecord } from '#protocol/request-record.ts';
import { migrateFeedItem, type FeedItem1 } from '#runtime/client-panel/saved-requests-1.ts';

type StoredFeed = Readonly<Record<'feed' | 'recordFeed', Serializable>>;

export const storedFeed = (items: readonly FeedItem[]): StoredFeed => ({
  feed: asSerializable(items.filter(({ fact }) => !isRequestRecord(fact))),
  recordFeed: asSerializable(items.filter(({ fact }) => isRequestRecord(fact))),
});

const itemsIn = <Item>(part: Serializable): readonly Item[] =>
  Array.isArray(part) ? fromSerializable<readonly Item[]>(part) : [];

/** Older checkpoints have only the label in place of `mayStillFail`. */
function migrateResponse(item: FeedItem): FeedItem {
  const { fact } = item;
  return fact.type === 'answered' &&
    /^(?:lock|elect|lease keep-alive) |^(?:endpoint|defrag).* --cluster(?: |$)/.test(fact.label)
    ? { ...item, fact: { ...fact, mayStillFail: true } }
    : item;
}

const WRITE_LABEL = /^(?:put|del|txn)\b|^\S*\/kv\/(?:put|deleterange|txn)\b/;

/** Older checkpoints have only the label in place of `isWrite` and `isKeyWrite`. */
function migrateWrite(item: FeedItem): FeedItem {
  const { fact } = item;
  if (fact.type === 'request-failed')
    return { ...item, fact: { ...fact, isWrite: fact.isWrite ?? WRITE_LABEL.test(fact.label) } };
  if (fact.type !== 'answered' || fact.isKeyWrite !== undefined) return item;
  return { ...item, fact: { ...fact, isKeyWrite: WRITE_LABEL.test(fact.label) } };
}

/** `requestFeed` goes with format 1 of the saved requests. */
export const restoredFeed = ({
  feed,
  recordFeed,
  requestFeed,
}: Partial<StoredFeed & { readonly requestFeed: Serializable }>): readonly FeedItem[] =>
  [
    ...itemsIn<FeedItem>(feed).map(migrateResponse),
    ...itemsIn<FeedItem>(recordFeed),
    ...itemsIn<FeedItem1>(requestFeed).map(migrateFeedItem),
  ]
    .map(migrateWrite)
    .toSorted((a, b) => a.seq - b.seq);
