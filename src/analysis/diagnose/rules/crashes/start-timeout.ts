/** Matches systemd's start timeouts to the signals that etcd logged. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { mayShareWriter } from '#analysis/diagnose/facts/find-member.ts';
import { ANY_SPEAKER as speakers } from '#analysis/diagnose/rules/crashes/fatal-lines.ts';
import { aboutJob, aboutUnit, either } from '#analysis/diagnose/rules/crashes/supervisors.ts';
import { MINUTE, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { spanOf } from '#analysis/diagnose/rules/recurring.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { ZONE_STEP } from '#analysis/logs/reader/record-clock.ts';
import { inYear, yearOf } from '#analysis/logs/time.ts';
import { elementAt } from '#base/assert.ts';

export const UNIT_TIMED_OUT: LogMessage = {
  pattern: either([
    aboutUnit(/[Ss]tart operation timed out|Active: activating.{0,30}timeout/),
    aboutJob(/a timeout was exceeded/),
  ]),
  speakers,
};

/** Excerpts of two logs may show different rounds of one restart loop. */
const SAME_LOOP = 15 * MINUTE;
const SAME_MOMENT = 3 * SECOND;
const ZONE_OFFSET_MAX = 14 * 60 * MINUTE;

function coincide(timeout: Occurrence, stop: Occurrence): boolean {
  if (timeout.time === undefined || stop.time === undefined) return true;
  const apart = Math.abs(timeout.time - stop.time);
  if (apart <= SAME_LOOP) return true;
  if (timeout.isZoneUnknown !== true && stop.isZoneUnknown !== true) return false;
  // The journal omits the year and the zone, but the signal follows its timeout at once.
  const rest = apart % ZONE_STEP;
  if (Math.min(rest, ZONE_STEP - rest) > SAME_MOMENT) return false;
  return Math.abs(inYear(timeout.time, yearOf(stop.time)) - stop.time) <= ZONE_OFFSET_MAX;
}

/** systemd waits equally long in every round, whereas the kubelet backs off. */
function isRegular(stops: readonly Occurrence[]): boolean {
  const gaps = stops.slice(1).map((one, at) => spanOf([elementAt(stops, at), one]));
  return Math.max(...gaps) - Math.min(...gaps) <= SAME_MOMENT;
}

/** Returns whether a start timeout may account for one member's stops, which are oldest first. */
export function mayBeStartTimeout(facts: Facts, stops: readonly Occurrence[]): boolean {
  const all = facts.occurrences(UNIT_TIMED_OUT);
  // The error of `systemctl start` has no time or host, so the journal lines beside it say more.
  const timedFiles = new Set(all.flatMap(({ file, time }) => (time === undefined ? [] : file)));
  return all
    .filter((timeout) => mayShareWriter(facts.members, timeout, elementAt(stops, 0)))
    .some((timeout) =>
      timeout.time === undefined
        ? !timedFiles.has(timeout.file) && isRegular(stops)
        : stops.some((stop) => coincide(timeout, stop)),
    );
}
