/** Decides whether a diagnosis without findings should point to the timeline. */

import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { ElectionCause } from '#analysis/incident/incident.ts';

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

/** Returns whether the timeline has a kill, or two leader changes that were not planned. */
export function hasUnplannedEvents({ files, timeline }: Diagnosis): boolean {
  const { events = [], successions = [], lanes = [] } = timeline?.incident ?? {};
  const stops = events.filter(({ what, isCrash }) => what === 'stop' && isCrash !== true);
  const isCapnslog = files.some(({ formats }) => formats.includes('capnslog'));
  // A leader's log must go on to show that it kept running. Without it, only zap shows a shutdown.
  const mayHaveStopped = (leader: string, at: number): boolean =>
    lanes.some(({ member, hasLog }) => member === leader && hasLog)
      ? !events.some((one) => one.what === 'leader' && one.at >= at && one.toldBy.includes(leader))
      : isCapnslog;
  const unplanned = successions.filter(({ cause, at }, index) => {
    if (cause.type === 'silent' && mayHaveStopped(cause.leader, at)) return false;
    const since = successions[index - 1]?.at ?? -Infinity;
    // A peer's log shows a transfer before the shutdown that caused it. A leader also loses its
    // majority when the others shut down.
    const isShutdown = stops.some((stop) =>
      cause.type === 'no-majority'
        ? stop.at > since && stop.at < at
        : 'leader' in cause &&
          stop.member === cause.leader &&
          Math.abs(stop.at - at) < SHUTDOWN_MILLIS,
    );
    return !PLANNED.has(cause.type) && !isShutdown;
  });
  return unplanned.length >= 2 || events.some(({ what }) => what === 'kill');
}
