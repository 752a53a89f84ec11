/** Adds the record of one of the user's requests to an explanation. */

import type { WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRequestRecord, type RequestRecord } from '#protocol/request-record.ts';
import type { ExplainContext } from '#runtime/explain/context.ts';

export type RecordItem = FeedItem & { readonly fact: RequestRecord };

/** Returns the latest matching state of any record. */
export const findRecord = (
  { run, now }: ExplainContext,
  matches: (item: RecordItem) => boolean,
): RecordItem | undefined =>
  run.recentFacts
    .filter((item): item is RecordItem => isRequestRecord(item.fact) && item.at <= now)
    .findLast(matches);

export const recordReason = (item: RecordItem): WhyReason => ({
  fact: { type: 'happened', item },
  event: item.id,
  at: item.at,
  of: undefined,
});
