import type { FeedEvent } from '#protocol/feed.ts';

/** Returns whether a member sent no response to a vote request, because of its leader's lease. */
export const isIgnoredVote = (fact: FeedEvent): boolean =>
  fact.type === 'vote-refused' && fact.reason === 'lease' && fact.isRejected !== true;
