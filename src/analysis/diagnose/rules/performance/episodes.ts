/** Groups the signs of a delay into episodes. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { latest } from '#analysis/diagnose/facts/starts.ts';
import { burstsOf, joinEpisodes } from '#analysis/diagnose/recurrence.ts';
import { distinctHeartbeats, type Delays } from '#analysis/diagnose/rules/performance/delays.ts';
import { SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { countOf, type Episode } from '#analysis/diagnose/rules/rule.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';

/** Moves a line that reports a duration back to the start of that duration. */
const atStart = (one: Occurrence, extraMillis = 0): Occurrence =>
  one.time === undefined ? one : { ...one, time: one.time - tookMillis(one) - extraMillis };

/** Returns a member's pauses. Each may have left different signs. */
export function pausesOf(facts: Facts, delays: Delays): Episode[] {
  const { pauses, missedElections, wakeUps, machinePauses } = delays;
  // The others wait for at least an election timeout before they give up on a leader.
  const timeout = facts.incident?.electionTimeout ?? SECOND;
  const own = [
    ...pauses.map((to) => ({ from: atStart(to), to })),
    ...missedElections.map((to) => ({ from: atStart(to, timeout), to })),
    ...wakeUps.map((to) => ({ to })),
  ];
  // The kernel's lines may use a different time zone, so they could count a pause twice.
  const signs = own.length > 0 ? own : machinePauses.map((to) => ({ from: atStart(to), to }));
  const timed = joinEpisodes(signs, SECOND);
  // Lines without a time, and those dropped from a very long log, only add to the count.
  const distinct = distinctHeartbeats(pauses);
  const unplaced = countOf(distinct) - distinct.filter(({ time }) => time !== undefined).length;
  const all = [...Array.from({ length: unplaced }, () => ({})), ...timed];
  // A dropped line may have been the last pause.
  return pauses.some(({ bursts }) => bursts !== undefined) ? all.map(() => ({})) : all;
}

/** Returns whether the log of a line's writer continues for more than `millis` after it. */
function logContinues(facts: Facts, line: Occurrence | undefined, millis: number): boolean {
  const { member, time = NaN } = line ?? {};
  const isOwn = (writer: string) => (findMember(facts.members, writer)?.name ?? writer) === member;
  return facts.logs.some(
    ({ writers, lastTime }) =>
      (facts.logs.length === 1 || writers.some(isOwn)) && lastTime > time + millis,
  );
}

/** Splits warnings at gaps. The last episode has ended only if its log continues for that long. */
export function periodsOf(
  facts: Facts,
  lines: readonly Occurrence[],
  gapMillis: number,
  leadOf?: (line: Occurrence) => number,
): Episode[] {
  const periods = burstsOf(lines, gapMillis, leadOf);
  const hasEnded = logContinues(facts, latest(lines), gapMillis);
  return hasEnded ? periods : [...periods.slice(0, -1), { from: periods.at(-1)?.from }];
}

/** A member that resumes catches up and reconnects within this many milliseconds. */
const RECOVERY = 5 * SECOND;

/** Returns the line with which a member resumed for good. One that paused repeatedly may go on. */
export function endOfPause(facts: Facts, delays: Delays): Occurrence | undefined {
  const { pauses, missedElections, wakeUps } = delays;
  const last = latest([...pauses, ...missedElections, ...wakeUps]);
  const isOnly = pausesOf(facts, delays).length === 1;
  return isOnly && logContinues(facts, last, RECOVERY) ? last : undefined;
}
