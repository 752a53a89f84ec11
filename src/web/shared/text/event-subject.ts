import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';

/** Returns the subject of an event's "Why?" link, if it has one. */
export function eventSubject({ id, at, fact }: FeedItem): Selection | undefined {
  if (fact.type === 'write-settled' && fact.result.entry !== undefined)
    return { type: 'entry', ...fact.result.entry };
  return id === 0 ? undefined : { type: 'event', id, at };
}
