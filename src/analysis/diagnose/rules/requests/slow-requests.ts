/** Collects the slow requests in the logs, and decides whether they are worth reporting. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  fillsExcerpt,
  hasBurst,
  isExcerpt,
  longestMillis,
  MINUTE,
  overlapsAny,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { groupBy } from '#base/group-by.ts';
import { countOf } from '#analysis/diagnose/rules/rule.ts';
import { LEADER_CHANGED, LEADER_ELECTED, LEADER_LOST } from '#analysis/logs/messages/raft.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';

// etcdserver/util.go. capnslog puts the duration last, where a pager may cut it off.
const SLOW_APPLY: LogMessage = {
  pattern:
    /apply request took too long|took too long \((?<took>[\d.hms]+)\) to execute|apply entries took too long|^read-only range request "(?!.*took too long \()/,
  fields: { took: 'took', request: 'request', response: 'response' },
};
// pkg/traceutil/trace.go, since 3.4.
const SLOW_TRACE: LogMessage = {
  pattern: /^trace\[\d+\] (?:range|put|transaction|delete_range)\b/,
  fields: { took: 'duration', response: 'detail' },
};
// v3rpc/interceptor.go, since 3.5. Debug logs have this line for every request.
const SLOW_CALL: LogMessage = {
  pattern: /^request stats/,
  fields: { took: 'time spent', request: 'response type' },
};
// etcdserver/v3_server.go
export const READ_INDEX: LogMessage = {
  pattern: /waiting for ReadIndex response took too long|timed out waiting for read index response/,
};
// etcdserver/errors.go. The excluded variants name a failed leader or connection.
const TIMED_OUT: LogMessage = {
  pattern: /etcdserver: request timed out(?!, (?:possibly|leader))/,
  speakers: ['etcd', 'other'],
};
// raft/node.go
const ELECTION = [LEADER_ELECTED, LEADER_CHANGED, LEADER_LOST];

const KINDS = [SLOW_APPLY, SLOW_TRACE, SLOW_CALL, READ_INDEX, TIMED_OUT];
export const SLOW_REQUEST_MESSAGES = [...KINDS, ELECTION];

/** Password hashing and maintenance are slow by design, and publishing waits for a first leader. */
const EXPECTED_TO_WAIT =
  /auth_user_(?:add|change_password)|authenticate:|etcdserverpb\.(?:Auth|Maintenance)|KV\/Compact|publish (?:error|local member)/;

const isUnexpected = ({ level, values, text }: Occurrence): boolean =>
  level !== 'debug' && !EXPECTED_TO_WAIT.test(values['request'] ?? text);

export interface SlowRequests {
  /** One line for each request. */
  readonly requests: readonly Occurrence[];
  /** All lines about them, by message. */
  readonly kinds: readonly (readonly Occurrence[])[];
  /** The lines about requests that failed. They give no duration. */
  readonly timeouts: readonly Occurrence[];
}

export function findSlowRequests(facts: Facts): SlowRequests {
  const kinds = KINDS.map((message) => facts.occurrences(message).filter(isUnexpected));
  const byMember = kinds.map((lines) => groupBy(lines, ({ member }) => member));
  const members = new Set(kinds.flat().map(({ member }) => member));
  const requests = [...members].flatMap((member) => {
    const [applies = [], traces = [], calls = [], reads = [], timeouts = []] = byMember.map(
      (groups) => groups.get(member) ?? [],
    );
    // A request may be logged in each of these ways, so only the most frequent one is counted.
    const [timed = []] = [applies, traces, calls].toSorted((a, b) => countOf(b) - countOf(a));
    return [timed, timeouts, reads].find((lines) => lines.length > 0) ?? [];
  });
  return { requests, kinds, timeouts: facts.occurrences(TIMED_OUT).filter(isUnexpected) };
}

/** Every cluster has a few slow requests, and all requests wait during an election. */
export function standsOut(facts: Facts, { requests, kinds }: SlowRequests): boolean {
  if (requests.length === 0) return false;
  if (fillsExcerpt(facts, countOf(kinds.flat()))) return true;
  const isDuringElection = overlapsAny(facts.occurrences(ELECTION), 2 * SECOND);
  const others = requests.filter((one) => !isDuringElection(one));
  if (isExcerpt(facts)) {
    const hasTimeout = others.some(({ text }) => text.includes('timed out'));
    const isLong = longestMillis(others) >= (countOf(others) > 1 ? 200 : 500);
    return countOf(others) >= 3 || isLong || hasTimeout;
  }
  // Lines without a duration report timeouts, the shortest of which is 500 ms.
  const long = others.filter((one) => (tookMillis(one) || Infinity) >= SECOND / 2);
  return hasBurst(others, 10, 5 * MINUTE) || hasBurst(long, 3, 5 * MINUTE);
}
