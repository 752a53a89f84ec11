/** Each kind of reason with what checks it against the run. A kind that has none does not compile. */

import type { Claims, Kind } from '#runtime/explain/testing/claim.ts';
import { ELECTION_CLAIMS } from '#runtime/explain/testing/election-claims.ts';
import { holdsOfFeed } from '#runtime/explain/testing/feed-claims.ts';
import { LOG_CLAIMS } from '#runtime/explain/testing/log-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import { NETWORK_CLAIMS, REQUEST_CLAIMS } from '#runtime/explain/testing/request-claims.ts';
import type { WhyFact } from '#protocol/explain/why.ts';

const CLAIMS: Claims<Kind> = {
  happened: ({ item }, moment) => holdsOfFeed(item, moment),
  ...ELECTION_CLAIMS,
  ...LOG_CLAIMS,
  ...NETWORK_CLAIMS,
  ...REQUEST_CLAIMS,
};

export const REASON_KINDS: readonly string[] = Object.keys(CLAIMS);

/** Whether what a reason says is so. */
export function holds(fact: WhyFact, moment: Moment): boolean | Promise<boolean> {
  const check = CLAIMS[fact.type] as (fact: WhyFact, moment: Moment) => boolean | Promise<boolean>; // the one of its type
  return check(fact, moment);
}
