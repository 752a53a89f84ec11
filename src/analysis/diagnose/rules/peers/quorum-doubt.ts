/** Qualifies a lost quorum after ranking, so that a doubt does not move it down the list. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Candidate } from '#analysis/diagnose/rank-findings.ts';
import { majorityFailsChecks } from '#analysis/diagnose/rules/status/availability.ts';
import type { QuorumDoubt } from '#analysis/findings/diagnosis.ts';

export function quorumDoubtOf(found: Candidate, facts: Facts): QuorumDoubt | undefined {
  if (found.rule.cause !== 'no-quorum' || found.end !== undefined) return undefined;
  // A bare response from `/health` has no endpoint, and may be that of a serializable check.
  const wasHealthy = facts.status.probes.some(
    ({ request, endpoint, error }) =>
      request === 'health' && endpoint !== undefined && error === undefined,
  );
  if (wasHealthy) return 'wasHealthy';
  const isUnconfirmed = found.restsOnWarnings === true && !majorityFailsChecks(facts);
  return isUnconfirmed && found.isCertain !== false ? 'onlyWarnings' : undefined;
}
