/** Finds the members that a running peer still cannot reach when the input ends. */

import { perFacts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { departureOf } from '#analysis/diagnose/facts/repairs.ts';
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
  outagesIn,
  PROBE_AGE,
  symptomOfError,
} from '#analysis/diagnose/rules/peers/broken-links.ts';
import { LINK_FAILURES, PEER_REMOVED, SHUTDOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import { PEER_ACTIVE, STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';
import { groupBy } from '#base/group-by.ts';

export const isRefused = ({ text }: Entry): boolean => symptomOfError(text) === 'refused';

/** Returns the time of a member's last line, or of a peer's last new connection to it. */
export const lastSignOfLife = (activity: Activity, name: string): number =>
  [...activity.entries.values()]
    .flat()
    .filter(
      ({ member, peer, message }) => member === name || (peer === name && message === PEER_ACTIVE),
    )
    .reduce((last, { at = last }) => Math.max(last, at), activity.endOfLog(name));

/** Returns whether a member's log goes on after its last known exit. */
export function hasLoggedSinceExit(activity: Activity, name: string): boolean {
  const exit = activity.finalExit(name);
  if (exit === undefined) return false;
  const [from, to] = [exit.at, activity.endOfLog(name) - LAST_WORDS];
  if (!exit.toldBy.includes(exit.member)) return from < to;
  // A shutdown that the member announced can take a while, and ends when its peer port closes.
  return [...activity.entries.values()]
    .flat()
    .some(
      (one) =>
        one.peer === name &&
        one.at !== undefined &&
        one.at >= from &&
        one.at < to &&
        isRefused(one),
    );
}

/** Returns whether the writer closed a connection itself, or learned of its own removal. */
const isFarewell = ({ message, member, peer, text, values, origin }: Entry): boolean =>
  message === PEER_REMOVED
    ? peer === member && values.peerId === (origin.writerId ?? values.peerId)
    : /context canceled|permanently removed/.test(text);

/** Leaves out the errors that a departing member logs about its healthy peers. */
function whileRunning(own: readonly Entry[]): Entry[] {
  const farewells = own.filter(isFarewell);
  let isStopping = false;
  return own.filter((entry) => {
    isStopping = entry.message === SHUTDOWN || (isStopping && !isStart(entry));
    if (!LINK_FAILURES.includes(entry.message)) return true;
    if (isStopping) return false;
    return (
      symptomOfError(entry.text) !== undefined ||
      farewells.every((one) => Math.abs(elapsed(one, entry)) > LAST_WORDS)
    );
  });
}

/** Returns the errors about a member since its last sign of life, in time order. */
function currentErrors(activity: Activity, name: string, all: readonly Entry[]): Entry[] {
  const seen = lastSignOfLife(activity, name);
  const isQuiet = activity.hasOnlyWarnings(name);
  const hasRestarted =
    hasLoggedSinceExit(activity, name) ||
    (isQuiet &&
      all.some(
        (one) =>
          isRefused(one) && one.at !== undefined && one.at < seen && one.at > seen - PROBE_AGE,
      ));
  // Peers still report errors for a while after a start, which may be the member's last line.
  const since = (error: Entry): number =>
    hasRestarted || (isQuiet && isRefused(error)) ? seen + PROBE_AGE : seen - LAST_WORDS;
  return all.filter((one) => (one.at ?? NaN) >= since(one)).toSorted((a, b) => elapsed(b, a));
}

/** The peers' errors about each member since its last sign of life, in time order. */
export const silentMembers = perFacts((facts): ReadonlyMap<string, readonly Entry[]> => {
  const activity = activityOf(facts);
  const open = [...activity.entries.values()]
    .map(whileRunning)
    .flatMap(outagesIn)
    // The members of a cluster that is shut down stop one after another.
    .filter(
      ({ lines, end }) => !end || (end.message === SHUTDOWN && elapsed(lines[0], end) > GRACE),
    );
  return new Map(
    [...groupBy(open, ({ peer }) => peer)].flatMap(([name, outages]) => {
      const errors = currentErrors(
        activity,
        name,
        outages.flatMap(({ lines }) => lines),
      );
      const isGone = errors.length === 0 || departureOf(facts, errors.at(-1)?.values.peerId);
      return isGone ? [] : [[name, errors] as const];
    }),
  );
});

/**
 * Returns whether every other member had stopped by a time. If no log shows a leader's exit, the
 * timeline lets it lead until the end, and the survivor looks partitioned.
 */
export function isLastSurvivor(
  activity: Activity,
  member: string | undefined,
  time: number,
): boolean {
  const { facts } = activity;
  const others = facts.members.flatMap(({ name }) => (name === member ? [] : name));
  const isSilent = (name: string): boolean => {
    const seen = lastSignOfLife(activity, name);
    const refusal = silentMembers(facts).get(name)?.findLast(isRefused);
    return seen < time && (refusal?.at ?? NaN) > seen + 3 * PROBE_AGE;
  };
  // A firewall also refuses connections, so the survivor's word is not enough.
  const witnesses = others.flatMap((name) => activity.finalExit(name)?.toldBy ?? []);
  return (
    witnesses.some((one) => nameOfMember(facts.members, one) !== member) && others.every(isSilent)
  );
}

/**
 * Returns whether the other members' logs all miss a period in which one had no leader. The
 * timeline then lets the last known leader lead on, although it may have failed too.
 */
export function isUnwitnessed(
  activity: Activity,
  member: string | undefined,
  from: number,
  to: number,
): boolean {
  const others = activity.facts.members.filter(({ name, hasLog }) => hasLog && name !== member);
  // A quiet log also begins late, but it would have errors about a peer that is gone this long.
  const beginsAfter = (name: string): boolean =>
    to - from > 2 * STREAM_TIMEOUT && activity.lateStartOf(name) > to - LAST_WORDS;
  const endsBefore = (name: string): boolean =>
    activity.endOfLog(name) < Math.min(from, activity.lateStartOf(member));
  return others.length > 0 && others.every(({ name }) => beginsAfter(name) || endsBefore(name));
}
