/** Members that ran, stopped, and are still down when the input ends. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { departureOf } from '#analysis/diagnose/facts/repairs.ts';
import { isAfter, latest, loggedBy, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { lastMembership } from '#analysis/diagnose/repair/detect-setup.ts';
import { DIVERGED } from '#analysis/diagnose/repair/prove-targets.ts';
import {
  activityOf,
  elapsed,
  isStart,
  LAST_WORDS,
  type Activity,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import {
  GRACE,
  isExplained,
  outagesIn,
  PROBE_AGE,
  symptomOfError,
  type BrokenLink,
} from '#analysis/diagnose/rules/peers/broken-links.ts';
import { PEER_MESSAGES, SHUTDOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { listOf, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import { SELF_REMOVED, SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';
import { groupBy } from '#base/group-by.ts';
import { majorityOf } from '#base/majority.ts';

/** Returns the time of a member's last line, or of a peer's last new connection to it. */
const lastSignOfLife = ({ entries }: Activity, name: string): number =>
  [...entries.values()]
    .flat()
    .filter(
      ({ member, peer, message }) => member === name || (peer === name && message === PEER_ACTIVE),
    )
    .reduce((last, { at = last }) => Math.max(last, at), -Infinity);

/** The peers' errors about each member since its last sign of life, in time order. */
const silentMembers = perFacts((facts): ReadonlyMap<string, readonly Entry[]> => {
  const activity = activityOf(facts);
  const open = [...activity.entries.values()]
    .flatMap(outagesIn)
    // The members of a cluster that is shut down stop one after another.
    .filter(
      ({ lines, end }) => !end || (end.message === SHUTDOWN && elapsed(lines[0], end) > GRACE),
    );
  return new Map(
    [...groupBy(open, ({ peer }) => peer)].flatMap(([name, outages]) => {
      const since = lastSignOfLife(activity, name) - LAST_WORDS;
      const errors = outages
        .flatMap(({ lines }) => lines.filter(({ at = NaN }) => at >= since))
        .toSorted((a, b) => elapsed(b, a));
      const isGone = errors.length === 0 || departureOf(facts, errors.at(-1)?.values.peerId);
      return isGone ? [] : [[name, errors] as const];
    }),
  );
});

const isRefused = ({ text }: Entry): boolean => symptomOfError(text) === 'refused';

/** Returns the links to members that ran, and now refuse connections without a known exit. */
export function linksToSilentMembers(facts: Facts): BrokenLink[] {
  const activity = activityOf(facts);
  return [...silentMembers(facts)].flatMap(([peer, errors]) => {
    const seen = lastSignOfLife(activity, peer);
    if (activity.finalExit(peer) ? activity.hasLog(peer) : seen === -Infinity) return [];
    const refusals = errors.filter(
      (one) => isRefused(one) && (one.at ?? NaN) > seen && !isExplained(activity, peer, one),
    );
    return [...groupBy(refusals, ({ member }) => member)].map(
      ([reporter, failures]): BrokenLink => ({
        reporter,
        peer,
        symptom: 'refused',
        failures,
        isPeerRunning: false,
      }),
    );
  });
}

/** A timeout may come from an earlier partition, so it does not date an exit. */
const showsExit = (error: Entry): boolean =>
  isRefused(error) || symptomOfError(error.text) === undefined;

/** Returns the values that say how many more members the cluster can lose. */
function faultTolerance(facts: Facts): Values {
  const activity = activityOf(facts);
  const listed = lastMembership(facts)?.voters;
  const voters =
    listed ?? facts.members.flatMap(({ id }) => (id && !departureOf(facts, id) ? id : []));
  const size = voters.length;
  // Clusters of two are rare, so the input probably leaves out a member.
  if (listed === undefined && size < 3) return {};
  const left = voters
    .map((id) => nameOfMember(facts.members, id))
    .filter((name) => {
      const lastError = silentMembers(facts).get(name)?.at(-1);
      if (lastError === undefined) return true;
      return (
        !activity.finalExit(name) &&
        (lastError.at ?? 0) < lastSignOfLife(activity, name) + PROBE_AGE
      );
    }).length;
  const quorum = majorityOf(size);
  return {
    size,
    left,
    spare: left > quorum ? left - quorum : undefined,
    bareQuorum: left === quorum ? quorum : undefined,
    lostQuorum: left < quorum ? quorum : undefined,
    assumedSize: listed === undefined ? size : undefined,
  };
}

/** Returns when the peers lost a member, which is before they report refused connections. */
export const downValues = (facts: Facts, name: string): Values => ({
  downSince: clockTime(
    silentMembers(facts).get(name)?.find(showsExit) ?? silentMembers(facts).get(name)?.[0],
  ),
  silentMember: name,
  ...faultTolerance(facts),
});

/** Returns whether a member exited because it was removed, so that starting it would not help. */
function wasRemoved(facts: Facts, member: string): boolean {
  const served = latest(loggedBy(facts, member, SERVING));
  return loggedBy(facts, member, SELF_REMOVED).some((one) => !served || isAfter(one, served));
}

function describe(facts: Facts, member: string, errors: readonly Entry[]): Detection[] {
  const activity = activityOf(facts);
  const exit = activity.finalExit(member);
  if (exit === undefined || !activity.hasLog(member) || wasRemoved(facts, member)) return [];
  const own = activity.entries.get(member) ?? [];
  const shutdown = own
    .slice(own.findLastIndex(isStart) + 1)
    .find(({ message }) => message === SHUTDOWN);
  const signal = latest(loggedBy(facts, member, SIGNAL_RECEIVED));
  const isClean = shutdown !== undefined && signal?.origin === shutdown.origin;
  const hasFailed =
    !isClean &&
    (shutdown !== undefined || (exit.what === 'stop' && exit.toldBy.includes(exit.member)));
  const { id } = findMember(facts.members, member) ?? {};
  const byReporter = [...groupBy(errors, (one) => one.member).values()].slice(0, 4);
  return [
    {
      member,
      evidence: [
        ...quote(shutdown ? [shutdown] : []),
        ...byReporter.flatMap((all) => quote(all.some(isRefused) ? all.filter(isRefused) : all)),
      ],
      values: {
        ...downValues(facts, member),
        ...(shutdown && { downSince: clockTime(shutdown) }),
        [isClean ? 'stoppedMember' : hasFailed ? 'failedMember' : 'killedMember']: member,
        reporters: listOf(errors.flatMap((one) => one.member ?? [])) || undefined,
      },
      // Status output has no time, so it may be newer than the logs.
      isCertain:
        (isClean || hasFailed || errors.some(isRefused)) &&
        facts.status.statusRuns.flat().every((row) => row.id !== id),
      until: Infinity,
      // With these problems, starting the member is not enough.
      rivals: {
        why: 'same-period',
        causes: [
          ...MEMBER_FAILURES.filter((cause) => !['out-of-memory', 'file-limit'].includes(cause)),
          ...DIVERGED,
        ],
        except: (other) =>
          hasFailed
            ? (other.member ?? member) !== member || other.isClientOnly === true
            : other.member !== member || other.errors === undefined,
      },
    },
  ];
}

/** `peer-down` reports a member whose own log is missing, or ends too early. */
export const MEMBER_DOWN: Rule = {
  id: 'member-down',
  cause: 'member-down',
  messages: [...PEER_MESSAGES, SELF_REMOVED, SERVING],
  detect: (facts) =>
    [...silentMembers(facts)].flatMap(([name, errors]) => describe(facts, name, errors)),
};
