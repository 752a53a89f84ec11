/** The results of etcd's corruption checks, in etcdserver/corrupt.go. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { groupBy } from '#base/group-by.ts';
import { asFreeForm, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  asFallback,
  failure,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import { alarmOf, ALARMS, isAlarmFragment } from '#analysis/logs/messages/server.ts';

const AT_START = failure({
  id: 'inconsistent-at-start',
  cause: 'data-inconsistent',
  messages: [
    { pattern: /found data inconsistency with peers/, speakers },
    { pattern: /^found different hash values from remote peer|^\w+'s hash \d+ != \w+'s hash/ },
  ],
});

const FOLLOWER = { suspect: ['follower-peer-id', 'peer-ids'] };

/** The leader's periodic checks, and the effects of the alarm that they raise. */
const MISMATCHES: readonly LogMessage[] = [
  { pattern: /^(?:compact )?revision from follower must be less than/, fields: FOLLOWER },
  { pattern: /^(?:same compact revision then hashes|failed compaction hash)/, fields: FOLLOWER },
  { pattern: /^Detected compaction hash mismatch/, fields: FOLLOWER },
  { pattern: /^(?:hash \d+ at |compact )?revision \d+ from member (?<suspect>\w+), expected/ },
  { pattern: /^found hash mismatch|^mismatched hashes \d+ and/ },
  { pattern: /^\/health error(?! due to ).*CORRUPT/ },
  { pattern: /etcdserver: corrupt cluster/, speakers },
];

/** Returns the ID of the one member that a line blames. etcd uses 0 for the whole cluster. */
const suspectOf = ({ values: { from = '', suspect = from } }: Occurrence): string | undefined =>
  /^[0-9a-f]{2,}$/.test(suspect) ? suspect : undefined;

/**
 * The leader reports each follower that differs from itself, and the alarm may name the first of
 * them. So a damaged leader blames healthy members.
 */
function detectMismatches(facts: Facts): Detection[] {
  const lines = facts
    .occurrences(MISMATCHES, ALARMS)
    .filter(
      (one) => alarmOf(one) === 'CORRUPT' || !ALARMS.some(({ pattern }) => pattern.test(one.text)),
    );
  if (lines.length === 0) return [];
  const bySuspect = groupBy(lines, suspectOf);
  if (bySuspect.size > 1) bySuspect.delete(undefined);
  const [first, second] = bySuspect.keys();
  const comparisons = lines.filter((one) => suspectOf(one) && !one.text.startsWith('alarm'));
  const [leader] = [...groupBy(comparisons, ({ member }) => member)].flatMap(([writer, own]) => {
    const differing = new Set(own.map(suspectOf)).size;
    return differing > 1 && 2 * differing > facts.members.length ? [writer] : [];
  });
  const follower =
    first !== undefined && second === undefined ? nameOfMember(facts.members, first) : undefined;
  const member = leader ?? follower;
  return [
    {
      member,
      values: { leader },
      isMemberUncertain: member !== undefined,
      isFragmentary: lines.every(isAlarmFragment),
      evidence: [...bySuspect.values()].slice(0, 4).flatMap((similar) => quote(similar)),
      signs: lines,
    },
  ];
}

/** etcdserver/util.go. zap has the request in a field, and capnslog in the message. */
const FUTURE_COMPACTION: LogMessage = {
  pattern: /^failed to apply request.{0,400}required revision is a future revision/,
  when: ({ message, fields }) => message.includes('compaction:') || fields.includes('compaction:'),
  fields: { request: 'request' },
};

/** A mistyped revision fails only once or twice, and on every member. */
function detectFutureCompactions(facts: Facts): Detection[] {
  const byWriter = [...groupBy(facts.occurrences(FUTURE_COMPACTION), ({ member }) => member)];
  if (byWriter.length > 1 && byWriter.length >= facts.members.length) return [];
  return byWriter.flatMap(([member, lines]) => {
    const revisions = new Set(lines.map(({ text }) => /revision:(\d+)/.exec(text)?.[1]));
    return revisions.size < 3
      ? []
      : { member, isCertain: false, evidence: asFreeForm(quote(lines)), signs: lines };
  });
}

export const INCONSISTENCY_RULES: readonly Rule[] = [
  {
    ...AT_START,
    detect: (facts) =>
      AT_START.detect(facts).map((found) => ({ ...found, isMemberUncertain: true })),
  },
  asFallback(
    {
      id: 'hash-mismatch',
      cause: 'data-inconsistent',
      messages: [MISMATCHES, ALARMS],
      detect: detectMismatches,
    },
    [AT_START],
  ),
  {
    id: 'compaction-ahead',
    cause: 'data-inconsistent',
    messages: [FUTURE_COMPACTION],
    detect: detectFutureCompactions,
  },
];
