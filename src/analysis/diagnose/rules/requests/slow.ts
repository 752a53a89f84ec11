import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { soleWriter } from '#analysis/diagnose/rules/performance/attribution.ts';
import { findDelays, DELAY_MESSAGES } from '#analysis/diagnose/rules/performance/delays.ts';
import {
  longestMillis,
  overlapsAny,
  quoteLongest,
  roundedDuration,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import {
  findSlowRequests,
  READ_INDEX,
  SLOW_REQUEST_MESSAGES,
  standsOut,
} from '#analysis/diagnose/rules/requests/slow-requests.ts';
import { countOf, type Detection, quote, type Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';

// backend/backend.go, and v3rpc/maintenance.go for capnslog, which gives no duration.
const DEFRAGMENTED: LogMessage = {
  pattern: /finished defragmenting|^defragmented$/,
  fields: { took: 'took' },
};
// mvcc/kvstore_compaction.go
const COMPACTED: LogMessage = {
  pattern: /finished scheduled compaction(?: at \d+ \(took (?<took>[\d.hmµns]+)\))?/,
  fields: { took: 'took' },
};
// etcdserver/v3_server.go, when the applied index is 5000 entries behind the commit index.
const TOO_MANY: LogMessage = {
  pattern: /etcdserver: too many requests/,
  speakers: ['etcd', 'other'],
};

const LARGE_KEYS = 1000;
const LARGE_BYTES = 1e6;

/** What the slow requests have in common. */
interface Pattern {
  readonly id: string;
  /** Whether the pattern settles why the requests were slow. */
  readonly isCertain: boolean;
  readonly match: (facts: Facts, requests: readonly Occurrence[]) => Match | undefined;
}

interface Match {
  readonly values?: Values;
  /** Supporting lines, besides the requests themselves. */
  readonly lines?: readonly Occurrence[];
}

/** Matches if at least half of the requests overlap one of the operations. */
function during(operations: readonly Occurrence[], requests: readonly Occurrence[]) {
  const total = countOf(requests);
  const count = countOf(requests.filter(overlapsAny(operations, SECOND)));
  if (count < total / 2) return undefined;
  return { values: count === total ? { allDuring: count } : { someDuring: count } };
}

function duringMaintenance(message: LogMessage): Pattern['match'] {
  return (facts, requests) => {
    const lines = facts.occurrences(message).filter((one) => (tookMillis(one) || Infinity) >= 100);
    const match = during(lines, requests);
    const blockedFor = roundedDuration(longestMillis(lines));
    return match && { values: { ...match.values, blockedFor }, lines };
  };
}

function responseSize({ values, text }: Occurrence): { keys: number; bytes: number } {
  const found = /response_count:(\d+)(?: size:(\d+))?/.exec(values['response'] ?? text);
  return { keys: Number(found?.[1] ?? 0), bytes: Number(found?.[2] ?? 0) };
}

function largeRanges(_: Facts, requests: readonly Occurrence[]): Match | undefined {
  const large = requests
    .map((line) => ({ line, ...responseSize(line) }))
    .filter(({ keys, bytes }) => keys >= LARGE_KEYS || bytes >= LARGE_BYTES)
    .toSorted((a, b) => b.bytes - a.bytes || b.keys - a.keys);
  const [largest] = large;
  // One expensive read also delays the small requests around it.
  if (largest === undefined || large.length < requests.length / 10) return undefined;
  const megabytes = Number((largest.bytes / 1e6).toFixed(1)) || undefined;
  return { values: { keys: largest.keys, megabytes }, lines: [largest.line] };
}

/** The first pattern that matches describes the requests. */
const PATTERNS: readonly Pattern[] = [
  {
    id: 'requests-slow-disk',
    isCertain: true,
    match: (facts, requests) =>
      during(
        findDelays(facts).flatMap(({ syncs, heartbeats }) =>
          syncs.length === 0 ? [] : [...syncs, ...heartbeats],
        ),
        requests,
      ),
  },
  {
    id: 'requests-slow-pause',
    isCertain: true,
    match: (facts, requests) =>
      during(
        findDelays(facts).flatMap(({ pauses, machinePauses, wakeUps, missedElections }) =>
          [pauses, machinePauses, wakeUps, missedElections].flat(),
        ),
        requests,
      ),
  },
  { id: 'requests-slow-defragmentation', isCertain: true, match: duringMaintenance(DEFRAGMENTED) },
  { id: 'requests-slow-compaction', isCertain: false, match: duringMaintenance(COMPACTED) },
  { id: 'requests-slow-large-range', isCertain: false, match: largeRanges },
  {
    id: 'requests-slow-read-index',
    isCertain: false,
    match: (facts, requests) => during(facts.occurrences(READ_INDEX), requests),
  },
  { id: 'requests-slow', isCertain: false, match: () => ({}) },
];

function describeRequests(facts: Facts): { id: string; detection: Detection } | undefined {
  const slow = findSlowRequests(facts);
  const { requests, kinds } = slow;
  if (requests.length === 0) return undefined;
  const isNotable = standsOut(facts, slow);
  const worstMillis = longestMillis(kinds.flat());
  for (const { id, isCertain, match } of PATTERNS) {
    // With a known cause, even one long wait is worth a mention.
    const found =
      isNotable || (isCertain && worstMillis >= SECOND) ? match(facts, requests) : undefined;
    if (found === undefined) continue;
    const quoted = kinds.flatMap(quoteLongest).slice(0, 3);
    const supporting = quoteLongest(found.lines ?? []).filter(
      ({ file, line }) => !quoted.some((one) => one.file === file && one.line === line),
    );
    const values = {
      ...found.values,
      count: countOf(requests),
      timeouts: countOf(slow.timeouts) || undefined,
      worst: roundedDuration(worstMillis),
    };
    const evidence = [...quoted, ...supporting];
    const member = soleWriter(requests);
    return { id, detection: { member, isCertain, values, evidence, signs: kinds.flat() } };
  }
  return undefined;
}

const descriptions = new WeakMap<Facts, ReturnType<typeof describeRequests>>();

const ruleFor = ({ id }: Pattern): Rule => ({
  id,
  cause: 'requests-slow',
  messages: [...SLOW_REQUEST_MESSAGES, ...DELAY_MESSAGES, DEFRAGMENTED, COMPACTED],
  detect: (facts) => {
    if (!descriptions.has(facts)) descriptions.set(facts, describeRequests(facts));
    const description = descriptions.get(facts);
    return description?.id === id ? [description.detection] : [];
  },
});

const BACKLOG: Rule = {
  id: 'requests-backlog',
  cause: 'requests-slow',
  messages: [TOO_MANY],
  detect: (facts) => {
    const all = facts.occurrences(TOO_MANY);
    if (all.length === 0) return [];
    const values = { count: countOf(all) };
    return [
      { member: soleWriter(all), isCertain: false, values, evidence: quote(all), signs: all },
    ];
  },
};

export const SLOW_REQUEST_RULES: readonly Rule[] = [BACKLOG, ...PATTERNS.map(ruleFor)];
