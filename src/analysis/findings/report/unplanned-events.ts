/** Decides whether a diagnosis without findings should point to the timeline. */

import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type {
  ElectionCause,
  Incident,
  IncidentEvent,
  LeaderChange,
} from '#analysis/incident/incident.ts';

/** The causes of a leader change that an operator's own action accounts for. */
const PLANNED: ReadonlySet<ElectionCause['type']> = new Set([
  'first',
  'anew',
  'forced',
  'stopped',
  'removed',
  'handed-over',
]);

/** A leader that shuts down closes its connections soon after it has transferred its role. */
const SHUTDOWN_MILLIS = 10_000;

/** Returns whether the logs leave it open that a leader shut down before its successor won. */
function mayHaveStopped(
  { files }: Diagnosis,
  { events, lanes }: Incident,
  leader: string | undefined,
  at: number,
): boolean {
  if (leader === undefined) return true;
  // A leader's log must go on to show that it kept running. Without it, only zap shows a shutdown.
  return lanes.some(({ member, hasLog }) => member === leader && hasLog)
    ? !events.some((one) => one.what === 'leader' && one.at >= at && one.toldBy.includes(leader))
    : files.some(({ formats }) => formats.includes('capnslog'));
}

/** A peer's log can show a leader change before the exit that caused it. */
const isExitAt = ({ cause, at }: LeaderChange, exit: IncidentEvent): boolean =>
  'leader' in cause && exit.member === cause.leader && Math.abs(exit.at - at) < SHUTDOWN_MILLIS;

/** Returns whether the timeline has a kill, or two leader changes that were not planned. */
export function hasUnplannedEvents(diagnosis: Diagnosis): boolean {
  const incident = diagnosis.timeline?.incident;
  if (incident === undefined) return false;
  const { events, lanes, successions } = incident;
  const stops = events.filter(({ what, isCrash }) => what === 'stop' && isCrash !== true);
  const unplanned = successions.filter((change, index) => {
    const { cause, at } = change;
    if (PLANNED.has(cause.type)) return false;
    if (cause.type === 'silent' && mayHaveStopped(diagnosis, incident, cause.leader, at))
      return false;
    // A leader loses its majority when the others shut down.
    const since = successions[index - 1]?.at ?? -Infinity;
    return !stops.some((stop) =>
      cause.type === 'no-majority' ? stop.at > since && stop.at < at : isExitAt(change, stop),
    );
  });
  // A log that starts in the middle of a shutdown looks like a kill that no peer noticed.
  const hasKill = events.some(
    ({ what, member, at, toldBy }) =>
      what === 'kill' &&
      (toldBy.some((one) => one !== member) ||
        lanes.some(({ member: own, spans }) => own === member && (spans[0]?.from ?? at) < at)),
  );
  return hasKill || unplanned.length >= 2;
}
