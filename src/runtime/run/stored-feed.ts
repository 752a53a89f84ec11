/** Reads the feed of a checkpoint, and migrates the events that earlier releases stored. */

import { fromSerializable, type Serializable } from '#base/serializable.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { migrateFeedItem, type FeedItem1 } from '#runtime/client-panel/saved-requests-1.ts';

/** Storage formats 2 and 3 kept some types of event outside `feed`. */
type FeedField = 'feed' | 'recordFeed' | 'leaseFeed' | 'requestFeed';

const itemsIn = <Item>(part: Serializable): readonly Item[] =>
  Array.isArray(part) ? fromSerializable<readonly Item[]>(part) : [];

/** Older checkpoints have only the label in place of `mayStillFail`. */
function migrateResponse(item: FeedItem): FeedItem {
  const { fact } = item;
  return fact.type === 'answered' &&
    /^(?:lock|elect|lease keep-alive|make-mirror|check|(?:endpoint|defrag).* --cluster)(?: |$)/.test(
      fact.label,
    )
    ? { ...item, fact: { ...fact, mayStillFail: true } }
    : item;
}

/** Older checkpoints lack `isRejected`, but name the leader only if the request was ignored. */
function migrateVote(item: FeedItem): FeedItem {
  const { fact } = item;
  return fact.type === 'vote-refused' && fact.reason === 'lease' && fact.leader === undefined
    ? { ...item, fact: { ...fact, isRejected: true } }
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
  leaseFeed,
  requestFeed,
}: Partial<Readonly<Record<FeedField, Serializable>>>): readonly FeedItem[] =>
  [
    ...itemsIn<FeedItem>(feed).map(migrateResponse).map(migrateVote),
    ...itemsIn<FeedItem>(leaseFeed),
    ...itemsIn<FeedItem>(recordFeed),
    ...itemsIn<FeedItem1>(requestFeed).map(migrateFeedItem),
  ]
    .map(migrateWrite)
    .toSorted((a, b) => a.seq - b.seq);
