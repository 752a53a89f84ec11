/** The default event filter, which hides routine events. */

import type { FeedItem } from '#protocol/feed.ts';

/** Matches the cluster's internal housekeeping entries. */
const OWN_ENTRY = /^(empty|publish|cluster-version|conf-change\b)/;

function isQuiet(item: FeedItem): boolean {
  const { fact } = item;
  switch (fact.type) {
    case 'acknowledged':
    case 'saved':
    case 'ticks-lost':
      return true;
    case 'applied':
      return OWN_ENTRY.test(fact.label);
    case 'message-lost':
      // Losses from a cut link or dead receiver are visible in the cluster view. Random and manual
      // drops are worth listing.
      return fact.reason === 'dead' || fact.reason === 'cut' || /heartbeat/i.test(fact.kind);
    default:
      return false;
  }
}

/** A member that cannot win a pre-vote retries repeatedly, so only the first attempt is listed. */
function isRepeated(item: FeedItem, before: FeedItem | undefined): boolean {
  return (
    before?.fact.type === 'became-pre-candidate' &&
    (item.fact.type === 'election-timeout' || item.fact.type === 'became-pre-candidate')
  );
}

/** Returns the notable events in their original order. */
export function notableEvents(feed: readonly FeedItem[]): readonly FeedItem[] {
  const lastOf = new Map<string, FeedItem>();
  return feed.filter((item) => {
    if (isQuiet(item)) return false;
    if (item.member === undefined) return true;
    if (isRepeated(item, lastOf.get(item.member))) return false;
    lastOf.set(item.member, item);
    return true;
  });
}
