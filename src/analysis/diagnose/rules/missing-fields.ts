/** Reports failures that no other rule can interpret, because their fields cannot be read. */

import { noProof, started } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { latest, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { GRACE, PROBE_AGE } from '#analysis/diagnose/rules/peers/broken-links.ts';
import {
  PEER_ADDED,
  PEER_INACTIVE,
  PEER_REMOVED,
  SHUTDOWN,
  VERSION_REQUEST_FAILED,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { QUOTA_EXCEEDED } from '#analysis/diagnose/rules/requests/quota.ts';
import { oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import { quoteKinds, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { field } from '#analysis/logs/fields.ts';
import { BUFFER_FULL, PEER_ACTIVE, PROBE_FAILED } from '#analysis/logs/messages/links.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { findNetworkError } from '#analysis/logs/messages/network-error.ts';
import { ALARM_DISARMED, ALARM_RAISED, alarmOf, ALARMS } from '#analysis/logs/messages/server.ts';
import { groupBy } from '#base/group-by.ts';

/** Failures that recur every few seconds while they last. Their fields name the peer. */
const POLLS = [PROBE_FAILED, ...VERSION_REQUEST_FAILED];

/** The same failures in a line that ends after the peer, but before the end of the error. */
const CUT_POLLS: readonly LogMessage[] = [
  {
    pattern:
      /^(?:prober detected unhealthy status|failed to reach the peer URL|failed to get version)(?:$|: )/,
    when: ({ fields }) =>
      /"remote-(?:peer|member)-id"/.test(fields) &&
      !/\}\s*$/.test(fields) &&
      field(fields, 'error') === undefined,
  },
  // capnslog does not mark the end of a line, so look for a stub or the start of a common error.
  { pattern: /^health check for peer [0-9a-f]+ could not connect(?:.{0,7}|: dial.{0,7})$/ },
  {
    pattern:
      /^health check for peer [0-9a-f]+ could not connect: dial tcp(?::| [\d.:a-f[\]]+)(?: connect:| getsockopt:)?(?:.{0,12}| (?:connection|no route|network is) [^()]*| lookup \S*(?: on \S+)?(?: (?:.{0,8}|no such.*|server m.*))?)$/,
  },
];

/** etcdserver/server.go and rafthttp/http.go */
const SENDER_REMOVED: LogMessage = {
  pattern:
    /^rejected (?:Raft message from removed member|stream from remote peer because it was removed)$/,
  when: ({ fields }) => !fields.includes('-id"'),
};

/**
 * Failures that only their `error` field explains. Messages that a healthy member also logs, such
 * as "rejected connection" and "failed to apply request", must not be listed.
 */
const FAILURE_WITHOUT_ERROR: LogMessage = {
  pattern:
    /^(?:discovery failed|bootstrap failed|checkInitialHashKV failed|creating peer listener failed|failed to (?:start etcd|open WAL|copy|preallocate space when creating a new WAL|save Raft hard state and entries))$/,
  isGeneric: true,
};

/** Failures are routine for a while after these, and earlier ones may be over. */
const CHANGES = [PEER_ADDED, PEER_REMOVED].flat();

/**
 * Failures are routine shortly before and after these, but earlier ones have a different cause.
 * Without its error, a lost connection looks like a peer's restart.
 */
const DISCONNECTIONS = [PEER_INACTIVE, SHUTDOWN].flat();

/** A poll that has not failed for this many milliseconds has succeeded. */
const POLL_GAP = 35_000;

const streamOf = ({ file, source }: Occurrence): string => `${file} ${source}`;

/** Returns whether a line precedes an event or follows it closely. Without times, it may. */
const isCovered = (line: Occurrence, event: Occurrence | undefined, millis: number): boolean =>
  event !== undefined && !((line.time ?? NaN) - (event.time ?? NaN) > millis);

/** Returns whether a stream's polls stopped failing between a time and the end of the input. */
function hasCeased(own: readonly Occurrence[], since: number, logEnd: number): boolean {
  const times = own.map(({ time = NaN }) => time).filter((time) => time >= since);
  return times
    .toSorted((a, b) => a - b)
    .some((time, at, sorted) => (sorted[at + 1] ?? logEnd) - time > POLL_GAP);
}

/** Returns the failures of connections that no start, stop or reconnection may account for. */
function linkFailures(facts: Facts): Occurrence[] {
  const nameless = facts
    .occurrences(BUFFER_FULL, POLLS, SENDER_REMOVED)
    .filter(({ values, isFreeForm }) => values['peerId'] === undefined && isFreeForm !== true);
  const unreadable = facts
    .occurrences(CUT_POLLS)
    .filter(({ text }) => findNetworkError(text) === undefined && !/x509: |tls: |<nil/.test(text));
  const lines = [...nameless, ...unreadable];
  if (lines.length === 0) return [];
  const change = latest(facts.occurrences(CHANGES));
  const disconnections = facts.occurrences(DISCONNECTIONS);
  const reconnections = groupBy(facts.occurrences(PEER_ACTIVE), streamOf);
  const logEnd = Math.max(...facts.logs.map(({ lastTime }) => lastTime));
  return [...groupBy(lines, streamOf)].flatMap(([stream, own]) => {
    const reconnected = latest(reconnections.get(stream) ?? []);
    const unexplained = own.filter(
      (line) =>
        !isCovered(line, change, GRACE) &&
        !isCovered(line, reconnected, PROBE_AGE) &&
        !disconnections.some((one) => isCovered(line, one, GRACE) && isCovered(one, line, GRACE)),
    );
    return hasCeased(own, latest(unexplained)?.time ?? NaN, logEnd)
      ? unexplained.filter(({ text }) => BUFFER_FULL.pattern.test(text))
      : unexplained;
  });
}

/** Returns whether each line is between a NOSPACE alarm and its disarming, with no other alarm. */
function isEnclosed(lines: readonly Occurrence[], changes: readonly Occurrence[]): boolean {
  const isChange = new Set(changes);
  let [isActive, isPending] = [false, false];
  for (const one of oldestFirst([...changes, ...lines])) {
    if (!isChange.has(one)) {
      if (!isActive) return false;
      isPending = true;
    } else if (alarmOf(one) !== 'NOSPACE') return false;
    else if (ALARM_RAISED.pattern.test(one.text)) isActive = true;
    else [isActive, isPending] = [false, false];
  }
  return !isPending;
}

/** Returns whether the lines only repeat NOSPACE alarms that have been disarmed. */
function isDisarmedQuota(facts: Facts, lines: readonly Occurrence[]): boolean {
  if (lines.some(({ text }) => ALARM_RAISED.pattern.test(text))) return false;
  const all = facts.occurrences(ALARMS, ALARM_DISARMED);
  if (all.some((one) => alarmOf(one) === 'CORRUPT')) return false;
  const changes = facts.occurrences(ALARM_RAISED, ALARM_DISARMED);
  const byMember = groupBy(changes, ({ member }) => member);
  // Each member applies a change at its own time. Only times can order the lines of two members.
  return [...groupBy(lines, ({ member }) => member)].every(([member, own]) => {
    const isTimed = [...own, ...changes].every(({ time }) => time !== undefined);
    return isEnclosed(own, byMember.get(member) ?? (isTimed ? changes : []));
  });
}

/** Returns the alarms of unknown type, except those that a full quota accounts for. */
function unknownAlarms(facts: Facts): Occurrence[] {
  const requests = facts.occurrences(QUOTA_EXCEEDED);
  const isRequested = ({ text, time = NaN }: Occurrence): boolean =>
    ALARM_RAISED.pattern.test(text) &&
    requests.some((request) => Math.abs(time - (request.time ?? NaN)) < SECOND);
  const lines = facts
    .occurrences(ALARMS)
    .filter(({ text, values }) => /alarm|memberID/.test(text) && values['alarm'] === undefined)
    .filter((one) => alarmOf(one) === undefined && !isRequested(one));
  return isDisarmedQuota(facts, lines) ? [] : lines;
}

/** As a symptom, the finding neither replaces another nor changes its certainty. */
const report = (lines: readonly Occurrence[], member?: string): Detection[] =>
  lines.length === 0
    ? []
    : [{ member, evidence: quoteKinds(lines), signs: lines, isCertain: false, isSymptom: true }];

export const MISSING_FIELD_RULES: readonly Rule[] = [
  {
    id: 'peer-fields-missing',
    cause: 'network',
    messages: [BUFFER_FULL, POLLS, CUT_POLLS, SENDER_REMOVED, CHANGES, DISCONNECTIONS, PEER_ACTIVE],
    proof: noProof,
    detect: (facts) => report(linkFailures(facts)),
  },
  {
    id: 'alarm-fields-missing',
    cause: 'unknown-alarm',
    messages: [ALARMS, ALARM_DISARMED, QUOTA_EXCEEDED],
    // A full quota must not replace it, because that could hide corruption.
    rivals: { why: 'same-period', causes: ['data-inconsistent'] },
    // Disarming a CORRUPT alarm repairs nothing.
    proof: noProof,
    detect: (facts) => report(unknownAlarms(facts)),
  },
  {
    id: 'error-fields-missing',
    cause: 'member-not-serving',
    isLastResort: true,
    messages: [FAILURE_WITHOUT_ERROR, SERVING],
    proof: started,
    detect: (facts) => {
      const lines = facts
        .occurrences(FAILURE_WITHOUT_ERROR)
        .filter((one) => facts.isInEtcdLog(one));
      return [...groupBy(lines, ({ member }) => member)].flatMap(([member, own]) =>
        report(own, member),
      );
    },
  },
];
