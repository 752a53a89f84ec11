/** Decides whether a problem is over. That takes a later line, because silence is no proof. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { departureOf, renewalsOf } from '#analysis/diagnose/facts/repairs.ts';
import {
  earliest,
  emptyStartOf,
  isAfter,
  loggedBy,
  SERVING,
  startsOf,
  type Moment,
} from '#analysis/diagnose/facts/starts.ts';
import { LEADER_KNOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import type { Detection, Proof, Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { ALARM_DISARMED, alarmOf } from '#analysis/logs/messages/server.ts';

const signsOf = ({ evidence, errors = [] }: Detection): Moment[] => [
  ...evidence.flatMap((one) => [one, one.last ?? one]),
  ...errors,
];

/** Returns a test of whether a line was logged after every sign of a problem. */
export function follows(found: Detection): (line: Moment) => boolean {
  const { until } = found;
  if (until !== undefined) return ({ time = -Infinity }) => time >= until;
  const signs = signsOf(found);
  const timed = new Set(signs.flatMap(({ file, time }) => (time === undefined ? [] : file)));
  // A panic has no time, but the error that precedes it in the same file does.
  const isCovered = (sign: Moment, line: Moment): boolean =>
    sign.time === undefined && sign.file !== line.file && timed.has(sign.file);
  return (line) =>
    signs.length > 0 && signs.every((sign) => isAfter(line, sign) || isCovered(sign, line));
}

/** For problems that no line can end, such as those in status output, which has no time. */
export const noProof: Proof = () => [];

const renewed = (facts: Facts, member: string | undefined): Occurrence[] =>
  renewalsOf(facts).flatMap((one) => (one.member === member ? one.line : []));

export const anyRenewed = (facts: Facts): Occurrence[] => renewalsOf(facts).map(({ line }) => line);

/** The member has left, and has joined again or been replaced by a new one. */
const replaced: Proof = (facts, found) => {
  const departure = departureOf(facts, findMember(facts.members, found.member)?.id);
  if (departure === undefined) return [];
  // The repair of a second failed member does not replace this one.
  const isOtherOldMember = (member: string | undefined): boolean =>
    member !== found.member && startsOf(facts, member).some(({ line }) => isAfter(departure, line));
  return renewalsOf(facts).flatMap(({ type, member, start, line }) =>
    type === 'joined' && isAfter(start, departure) && !isOtherOldMember(member) ? line : [],
  );
};

/** Returns the lines with which a member served clients without having started over empty. */
function servingWithData(facts: Facts, found: Detection, hadData: boolean): Occurrence[] {
  const { member } = found;
  const isLater = follows(found);
  const serving = loggedBy(facts, member, SERVING);
  // After a failed first start, a start without data is the repair.
  if (!hadData && serving.every(isLater)) return serving;
  const empty = startsOf(facts, member).findLast(
    ({ kind }) => kind === 'bootstrap' || kind === 'empty',
  );
  return empty !== undefined && isLater(empty.line)
    ? renewed(facts, member).filter((one) => isAfter(one, empty.line))
    : serving;
}

const startedAgain =
  (hadData: boolean): Proof =>
  (facts, found) => {
    const [first, isLater] = [earliest(signsOf(found)), follows(found)];
    const serving = servingWithData(facts, found, hadData);
    // A member that served between its failures may well fail again.
    const hasRelapsed = serving.some((one) => first && isAfter(one, first) && !isLater(one));
    return [...(hasRelapsed ? renewed(facts, found.member) : serving), ...replaced(facts, found)];
  };

export const started = startedAgain(false);
const startedWithData = startedAgain(true);

/** Peers have connected to the member or, if the input does not single one out, to any member. */
const connected: Proof = (facts, { member }) =>
  facts
    .occurrences(PEER_ACTIVE)
    .filter(
      ({ member: writer, values: { peerId = '' } }) =>
        member === undefined || [writer, nameOfMember(facts.members, peerId)].includes(member),
    );

/** A member that has started over empty and alone leads, but not the cluster that failed. */
const leaderElected: Proof = (facts) =>
  facts.occurrences(LEADER_KNOWN).filter((one) => {
    const empty = emptyStartOf(facts, one.member);
    const hadRun = empty !== startsOf(facts, one.member)[0];
    return empty?.isAlone !== true || !hadRun || isAfter(empty.line, one);
  });

const disarmed = (facts: Facts, alarm: string): Occurrence[] =>
  facts.occurrences(ALARM_DISARMED).filter((line) => alarmOf(line) === alarm);

/** Disarming the alarm or turning off the check hides the difference without repairing it. */
const dataReplaced: Proof = (facts, found) => {
  const first = earliest(signsOf(found));
  const repairs = anyRenewed(facts).filter((one) => first && isAfter(one, first));
  const isRepaired = (line: Occurrence): boolean => repairs.some((one) => isAfter(line, one));
  return [...repairs, ...disarmed(facts, 'CORRUPT').filter(isRepaired)];
};

const oneCluster: Proof = (facts, { member }) => {
  const known = findMember(facts.members, member);
  // Without its own log, only its removal shows that the peers no longer contact it.
  const departure = known?.hasLog === false ? departureOf(facts, known.id) : undefined;
  if (departure !== undefined) return [departure];
  const ids = new Set(facts.members.flatMap(({ clusterId }) => clusterId ?? []));
  return ids.size > 1 ? [] : anyRenewed(facts);
};

/** A restart does not end a lack of memory or file descriptors, and nothing logs a fast disk. */
const PROOFS: Partial<Record<Cause, Proof>> = {
  'disk-full': started,
  'file-permissions': started,
  'port-in-use': started,
  'version-mismatch': started,
  'disk-failing': started,
  'bad-config': started,
  'peer-url-changed': started,
  'membership-conflict': started,
  'snapshot-failed': started,
  crashed: started,
  'wal-damaged': startedWithData,
  'db-damaged': startedWithData,
  'data-lost': startedWithData,
  'member-removed': (facts, found) => [...renewed(facts, found.member), ...replaced(facts, found)],
  'cluster-id-mismatch': oneCluster,
  'data-inconsistent': dataReplaced,
  tls: (facts, found) => (found.isClientOnly === true ? [] : connected(facts, found)),
  // An operator stops members to rebuild their cluster.
  'stopped-from-outside': (facts, { member }) =>
    renewalsOf(facts).flatMap((one) => (one.member === member && one.isNewCluster ? one.line : [])),
  'quota-full': (facts) => disarmed(facts, 'NOSPACE'),
  'no-quorum': leaderElected,
};

/** Returns the first line that shows that a problem is over. */
export function endOf(
  { cause, proof = PROOFS[cause] ?? noProof }: Pick<Rule, 'cause' | 'proof'>,
  found: Detection,
  facts: Facts,
): Occurrence | undefined {
  return found.end ?? earliest(proof(facts, found).filter(follows(found)));
}
