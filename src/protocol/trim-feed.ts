/** Bounds a feed so that important events outlive routine ones. */

import { LOAD_CLIENT } from '#base/load-client.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';

/** Number of items that the page keeps. */
export const FEED_MAX = 600;

/** The share of a full feed that goes to the newest items, whatever their importance. */
const NEWEST_SHARE = 1 / 2;

const [ROUTINE, MINOR, ENDING, MAJOR] = [0, 1, 2, 3];

function importanceOf(fact: FeedEvent): number {
  switch (fact.type) {
    case 'appended':
    case 'replicated':
    case 'acknowledged':
    case 'append-refused':
    case 'committed':
    case 'applied':
    case 'saved':
    case 'forwarded':
    case 'message-lost':
    case 'ticks-lost':
    case 'watch-fired':
      return ROUTINE;
    case 'request':
    case 'answered':
    case 'retried':
    case 'watch-created':
    case 'watch-cancelled':
      // Generated requests would push everything else out of view.
      return fact.client === LOAD_CLIENT ? ROUTINE : MINOR;
    // These can repeat without end, and must not displace the fault that caused them.
    case 'election-timeout':
    case 'became-follower':
    case 'became-pre-candidate':
    case 'became-candidate':
    case 'vote-granted':
    case 'vote-refused':
    case 'leader-refused':
    case 'snapshot-sent':
    case 'log-compacted':
    case 'lease-expired':
    case 'command':
      return MINOR;
    // These outlive futile elections, but a shell loop must not displace the faults with them.
    case 'request-waiting':
    case 'request-resumed':
    case 'read-stale':
    case 'request-failed':
    case 'write-settled':
      return ENDING;
    default:
      return MAJOR;
  }
}

/**
 * Returns at most `max` items in their original order, dropping the least important of the older
 * ones first. The result does not depend on how often the feed was trimmed while it grew.
 */
export function trimFeed(items: readonly FeedItem[], max: number): FeedItem[] {
  let kept = [...items];
  for (let importance = ROUTINE; kept.length > max; importance++) {
    const older = kept.length - max * NEWEST_SHARE;
    let excess = kept.length - max;
    kept = kept.filter(
      ({ fact }, i) => i >= older || importanceOf(fact) > importance || excess-- <= 0,
    );
  }
  return kept;
}
