/** Things that the user has done at least once. Playback slows down for a newcomer's first put. */

import type { FeedItem } from '#protocol/feed.ts';

/** Waits for the response, because the point of a put is to watch it complete. */
const completesPut = ({ fact }: FeedItem): boolean =>
  fact.type === 'answered' && fact.ok && /^put\b/.test(fact.label);

/** Adds the milestones reached by `items`. Returns the same array if there are no new ones. */
export const withFacts = (seen: readonly string[], items: readonly FeedItem[]): readonly string[] =>
  seen.includes('put') || !items.some(completesPut) ? seen : [...seen, 'put'];
