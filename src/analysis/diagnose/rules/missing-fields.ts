/** Reports failures that no other rule can interpret, because zap's fields were cut off. */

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
import { quoteKinds, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { BUFFER_FULL, PEER_ACTIVE, PROBE_FAILED } from '#analysis/logs/messages/links.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { ALARMS } from '#analysis/logs/messages/server.ts';
import { groupBy } from '#base/group-by.ts';

/** Failures that recur every few seconds while they last. Their fields name the peer. */
const POLLS = [PROBE_FAILED, ...VERSION_REQUEST_FAILED];

/** The same failures in a line that ends after the peer, but before the error. */
const POLL_WITHOUT_ERROR: LogMessage = {
  pattern:
    /^(?:prober detected unhealthy status|failed to reach the peer URL|failed to get version)$/,
  when: ({ fields }) => /"remote-(?:peer|member)-id"/.test(fields) && !/\}\s*$/.test(fields),
};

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

/**
 * Failures are routine for a while after these, and earlier ones may be over. Without its error, a
 * lost connection looks like a peer's restart.
 */
const CHANGES = [PEER_ADDED, PEER_REMOVED, PEER_INACTIVE, SHUTDOWN].flat();

/** A poll that has not failed for this many milliseconds has succeeded. */
const POLL_GAP = 35_000;

const streamOf = ({ file, source }: Occurrence): string => `${file} ${source}`;

/** Returns whether a line precedes an event or follows it closely. Without times, it may. */
const isCovered = (line: Occurrence, event: Occurrence | undefined, millis: number): boolean =>
  event !== undefined && !((line.time ?? NaN) - (event.time ?? NaN) > millis);

/** Returns the failures of connections that no start, stop or reconnection may account for. */
function linkFailures(facts: Facts): Occurrence[] {
  const nameless = facts
    .occurrences(BUFFER_FULL, POLLS, SENDER_REMOVED)
    .filter(({ values, isFreeForm }) => values['peerId'] === undefined && isFreeForm !== true);
  const lines = [...nameless, ...facts.occurrences(POLL_WITHOUT_ERROR)];
  if (lines.length === 0) return [];
  const change = latest(facts.occurrences(CHANGES));
  const reconnections = groupBy(facts.occurrences(PEER_ACTIVE), streamOf);
  const logEnd = Math.max(...facts.logs.map(({ lastTime }) => lastTime));
  return [...groupBy(lines, streamOf)].flatMap(([stream, own]) => {
    const reconnected = latest(reconnections.get(stream) ?? []);
    const hasCeased = logEnd - (latest(own)?.time ?? NaN) > POLL_GAP;
    return own.filter(
      (line) =>
        !isCovered(line, change, GRACE) &&
        !isCovered(line, reconnected, PROBE_AGE) &&
        (!hasCeased || BUFFER_FULL.pattern.test(line.text)),
    );
  });
}

/** As a symptom, the finding neither replaces another nor changes its certainty. */
const report = (lines: readonly Occurrence[], member?: string): Detection[] =>
  lines.length === 0
    ? []
    : [{ member, evidence: quoteKinds(lines), isCertain: false, isSymptom: true }];

export const MISSING_FIELD_RULES: readonly Rule[] = [
  {
    id: 'peer-fields-missing',
    cause: 'network',
    messages: [BUFFER_FULL, POLLS, POLL_WITHOUT_ERROR, SENDER_REMOVED, CHANGES, PEER_ACTIVE],
    proof: noProof,
    detect: (facts) => report(linkFailures(facts)),
  },
  {
    id: 'alarm-fields-missing',
    cause: 'quota-full',
    messages: ALARMS,
    rivals: { why: 'same-period', causes: ['quota-full', 'data-inconsistent'] },
    // Disarming a CORRUPT alarm repairs nothing.
    proof: noProof,
    detect: (facts) => report(facts.occurrences(ALARMS).filter(({ values }) => !values['alarm'])),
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
