/** Finds a member that keeps starting elections while another member has a leader. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { loggedBy } from '#analysis/diagnose/facts/starts.ts';
import { DELAYS, MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { LEADER_KNOWN, PEER_ADDED, PEER_REMOVED } from '#analysis/diagnose/rules/peers/messages.ts';
import { quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { VOTE_REFUSED } from '#analysis/logs/messages/raft.ts';
import { groupBy } from '#base/group-by.ts';

/** A member may campaign for this many milliseconds after it starts, reconnects or is removed. */
const SETTLING = 30_000;
/** Requests that are closer than this many milliseconds are one election, or were queued. */
const SAME_ELECTION = 400;
/** Requests that are further apart than this many milliseconds are unrelated. */
const GAP_MAX = 15_000;
/** A lease outlasts a failed leader by one election timeout, which allows at most two elections. */
const ELECTIONS_MIN = 3;
/** In milliseconds. Three elections take at least this long with the default timeout. */
const DURATION_MIN = 2000;

const CHANGES = [MEMBER_START, PEER_ADDED, PEER_REMOVED, PEER_ACTIVE].flat();

/** Returns whether one candidate's requests show several elections in a row. */
function isPersistent(requests: readonly Occurrence[]): boolean {
  let [first, previous, elections] = [0, -Infinity, 0];
  for (const time of requests.flatMap((one) => one.time ?? []).toSorted((a, b) => a - b)) {
    if (time - previous < SAME_ELECTION) continue;
    if (time - previous > GAP_MAX) [first, elections] = [time, 0];
    previous = time;
    if (++elections >= ELECTIONS_MIN && time - first >= DURATION_MIN) return true;
  }
  return false;
}

/** Raft ignores a vote request only within an election timeout of a message from the leader. */
function detect(facts: Facts): Detection[] {
  const ignored = facts
    .occurrences(VOTE_REFUSED)
    .filter(({ values }) => values.action === 'ignored');
  if (ignored.length === 0) return [];
  const changes = facts.occurrences(CHANGES);
  return [...groupBy(ignored, ({ values }) => values.peerId ?? '')].flatMap(([id, all]) => {
    const own = changes.filter(({ values }) => (values.peerId ?? id) === id);
    // The peers may log a new connection only after the first requests.
    const settled = all.filter(
      ({ time = NaN }) =>
        !own.some(({ time: at = NaN }) => time > at - DURATION_MIN && time < at + SETTLING),
    );
    const series = groupBy(settled, ({ values }) => `${values.selfId} ${values.term}`);
    const evidence = [...series.values()].filter(isPersistent).flatMap((one) => quote(one));
    if (evidence.length === 0) return [];
    const member = nameOfMember(facts.members, id);
    return { member, evidence: evidence.slice(0, 4), isCertain: false, isSymptom: true };
  });
}

export const CAMPAIGNING: Rule = {
  id: 'member-campaigning',
  cause: 'network',
  messages: [VOTE_REFUSED, CHANGES, LEADER_KNOWN],
  rivals: { why: 'same-member', causes: [...MEMBER_FAILURES, ...DELAYS, 'network'] },
  proof: (facts, { member }) => loggedBy(facts, member, LEADER_KNOWN),
  detect,
};
