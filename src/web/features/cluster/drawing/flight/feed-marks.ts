/** Finds the failures in the event feed that stay visible in a drawing. */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { EntryView, TallyView } from '#protocol/frame.ts';

export type Loss = Extract<FeedEvent, { readonly type: 'message-lost' }>;

const NETWORK_CHANGES: ReadonlySet<FeedEvent['type']> = new Set([
  'healed',
  'partitioned',
  'link-changed',
]);
/** After these events, an older mark could blame a link that works. */
const CLEARS_MARKS: ReadonlySet<FeedEvent['type']> = new Set([...NETWORK_CHANGES, 'started']);

/**
 * Returns the latest loss on each link since the network last changed. A message that the user
 * dropped is not a fault of its link, so its mark lasts only until the next client request.
 */
export function recentLosses(feed: readonly FeedItem[]): readonly Loss[] {
  const stale = feed.findLastIndex(({ fact }) => CLEARS_MARKS.has(fact.type));
  const request = feed.findLastIndex(({ fact }) => fact.type === 'request');
  const byLink = new Map<string, Loss>();
  for (const [at, { fact }] of feed.entries())
    if (at > stale && fact.type === 'message-lost' && (fact.reason !== 'dropped' || at > request))
      byLink.set(`${fact.from} ${fact.to}`, fact);
  // A message can be on its way to a member's previous process when the member restarts.
  const hasResponded = (member: string): boolean =>
    feed.findLast((each) =>
      each.fact.type === 'acknowledged'
        ? each.fact.from === member
        : each.fact.type === 'message-lost' && each.fact.to === member,
    )?.fact.type === 'acknowledged';
  // A message that was sent just before a heal is reported as lost after it.
  const isHealed =
    feed.findLast(({ fact }) => NETWORK_CHANGES.has(fact.type))?.fact.type === 'healed';
  return [...byLink.values()].filter(({ reason, to }) =>
    reason === 'cut' || reason === 'loss' ? !isHealed : reason !== 'dead' || !hasResponded(to),
  );
}

/** Returns whether applying a committed entry returned an error, such as a full quota. */
export function hasFailed(entry: Omit<EntryView, 'kind'>, feed: readonly FeedItem[]): boolean {
  // The error that follows an alarm belongs to the rejected write that raised it.
  if (entry.label === 'alarm') return false;
  return feed.some(({ fact, at, member, term }, position) => {
    if (fact.type !== 'applied' || fact.index !== entry.index) return false;
    if ((fact.entryTerm ?? term) !== entry.term) return false;
    const next = feed[position + 1];
    return (
      next?.at === at &&
      next.member === member &&
      next.fact.type === 'answered' &&
      next.fact.label === fact.label &&
      !next.fact.ok
    );
  });
}

/** Corrects a tally whose write failed, or whose member leads only because the user chose to. */
export function withFailure(tally: TallyView, feed: readonly FeedItem[]): TallyView {
  if (tally.outcome !== 'reached') return tally;
  if (tally.entry !== undefined)
    return hasFailed(tally.entry, feed) ? { ...tally, outcome: 'failed' } : tally;
  const isUnelected =
    tally.subject === 'vote' &&
    feed.some(
      ({ fact, isChosen, member, term }) =>
        isChosen && fact.type === 'became-leader' && member === tally.member && term === tally.term,
    );
  return isUnelected ? { ...tally, counted: 0, uncounted: 0, outcome: 'unelected' } : tally;
}
