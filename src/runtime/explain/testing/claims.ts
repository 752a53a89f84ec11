/** A check for each kind of reason. A missing kind is a compile error. */

import { CATCH_UP_CLAIMS } from '#runtime/explain/testing/catch-up-claims.ts';
import type { Claims, FactKind } from '#runtime/explain/testing/claim.ts';
import { ELECTION_CLAIMS } from '#runtime/explain/testing/election-claims.ts';
import { isFeedItemTrue } from '#runtime/explain/testing/feed-claims.ts';
import { LOG_CLAIMS } from '#runtime/explain/testing/log-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import { NETWORK_CLAIMS, REQUEST_CLAIMS } from '#runtime/explain/testing/request-claims.ts';
import { WIN_CLAIMS } from '#runtime/explain/testing/win-claims.ts';
import type { WhyFact } from '#protocol/explain/why.ts';

const CLAIMS: Claims<FactKind> = {
  happened: ({ item }, moment) => isFeedItemTrue(item, moment),
  ...ELECTION_CLAIMS,
  ...WIN_CLAIMS,
  ...LOG_CLAIMS,
  ...CATCH_UP_CLAIMS,
  ...NETWORK_CLAIMS,
  ...REQUEST_CLAIMS,
};

export const REASON_KINDS: readonly string[] = Object.keys(CLAIMS);

/** Returns whether a fact is true. */
export function isFactTrue(fact: WhyFact, moment: Moment): boolean | Promise<boolean> {
  // The check matches the fact's type.
  const check = CLAIMS[fact.type] as (fact: WhyFact, moment: Moment) => boolean | Promise<boolean>;
  return check(fact, moment);
}
