/** Members that ran, stopped, and are still down when the input ends. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, findMemberAt } from '#analysis/diagnose/facts/find-member.ts';
import { isAfter, latest, loggedBy, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { DIVERGED } from '#analysis/diagnose/repair/prove-targets.ts';
import {
  activityOf,
  elapsed,
  isStart,
  LAST_WORDS,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import {
  isExplained,
  PROBE_AGE,
  symptomOfError,
  type BrokenLink,
} from '#analysis/diagnose/rules/peers/broken-links.ts';
import { PEER_INACTIVE, PEER_MESSAGES, SHUTDOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import {
  hasLoggedSinceExit,
  isRefused,
  lastSignOfLife,
  silentMembers,
} from '#analysis/diagnose/rules/peers/silent-members.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { listOf, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { STREAM_LOST } from '#analysis/logs/messages/links.ts';
import { findNetworkError } from '#analysis/logs/messages/network-error.ts';
import { SELF_REMOVED, SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';
import { groupBy } from '#base/group-by.ts';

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

/** Returns whether a member could have started again without any of the logs showing it. */
export function mayBeBack(facts: Facts, name: string): boolean {
  const activity = activityOf(facts);
  const silent = silentMembers(facts);
  const errors = silent.get(name) ?? [];
  const hasStopped = (reporter = ''): boolean =>
    elapsed(errors.at(-1), silent.get(reporter)?.findLast(isRefused)) > 2 * PROBE_AGE;
  const reporters = [...new Set(errors.map(({ member }) => member))];
  return (
    !activity.hasLog(name) &&
    reporters.every((one) => activity.hasOnlyWarnings(one) || hasStopped(one))
  );
}

/** A timeout may come from an earlier partition, so it does not date an exit. */
const showsExit = (error: Entry): boolean =>
  isRefused(error) || symptomOfError(error.text) === undefined;

/** Returns when the peers lost a member, which is before they report refused connections. */
export function downValues(facts: Facts, name: string): Values {
  const activity = activityOf(facts);
  const all = silentMembers(facts).get(name) ?? [];
  // Warnings do not show a return, but a stream that closes was working until then.
  const closed = all.findLast(
    ({ message, member, text }) =>
      message === STREAM_LOST &&
      findNetworkError(text)?.isClosed === true &&
      activity.hasOnlyWarnings(member),
  );
  const errors = all.filter((one) => elapsed(one, closed) < PROBE_AGE);
  const first = errors.find(showsExit) ?? errors[0];
  // The other errors repeat for as long as the member is down.
  const showsStart = errors.some(
    (one) =>
      (one.message === STREAM_LOST || one.message === PEER_INACTIVE) &&
      elapsed(first, one) < LAST_WORDS,
  );
  return {
    [showsStart ? 'downSince' : 'downSinceAtLeast']: clockTime(first),
    silentMember: name,
    returns: activity.returnsOf(name) || undefined,
  };
}

/** Returns whether status output shows a member running. It may be newer than the logs. */
export function hasResponded({ members, status }: Facts, name: string): boolean {
  const { id } = findMember(members, name) ?? {};
  return (
    status.statusRuns.flat().some((row) => row.id === id) ||
    status.probes.some(
      ({ endpoint, error }) =>
        error === undefined && findMemberAt(members, endpoint)?.name === name,
    )
  );
}

/** Returns whether a healthy endpoint that belongs to no known member could be this one's. */
function mayHaveResponded({ members, status: { probes } }: Facts, name: string): boolean {
  const owners = probes.map(({ endpoint }) => findMemberAt(members, endpoint));
  return (
    owners.every((owner) => owner?.name !== name) &&
    probes.some(({ error }, at) => error === undefined && owners[at]?.id === undefined)
  );
}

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
  const isExitOutdated = hasLoggedSinceExit(activity, member);
  const writers = new Set([member, ...errors.map((one) => one.member)]);
  const wouldShowReturn = [...writers].some((one) => !activity.hasOnlyWarnings(one));
  // Its log may start after the lines of a shutdown.
  const isExitCutOff = shutdown === undefined && exit.what === 'stop' && exit.isSuggested;
  const showsHow =
    !isExitOutdated && (hasFailed || !(isExitCutOff || activity.hasOnlyWarnings(member)));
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
        ...(shutdown && !isExitOutdated && { downSince: clockTime(shutdown) }),
        [isClean ? 'stoppedMember' : hasFailed ? 'failedMember' : 'killedMember']: showsHow
          ? member
          : undefined,
        reporters: listOf(errors.flatMap((one) => one.member ?? [])) || undefined,
      },
      isCertain:
        (isClean || hasFailed || errors.some(isRefused)) &&
        !isExitOutdated &&
        wouldShowReturn &&
        !hasResponded(facts, member) &&
        !mayHaveResponded(facts, member),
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
