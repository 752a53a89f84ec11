/** Finds the periods in which every member was down. No log line can record them. */

import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import { findFrom } from '#analysis/incident/observation-index.ts';
import { LIFE } from '#analysis/incident/process-events.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';

export interface FullOutage {
  /** The last time at which a member is known to have run. */
  readonly from: number;
  /** The first start after it. */
  readonly restartedAt: number;
  /** The next election, if the logs show one. */
  readonly leaderAt: number | undefined;
  readonly lines: readonly LineRef[];
}

/** Leaves out planned shutdowns, in which no member was killed. */
export function findFullOutages({ events, lanes }: Incident): readonly FullOutage[] {
  // A peer that outlived a member would have noticed its exit, so a guessed time is too late.
  const timeOf = ({ what, from, at }: IncidentEvent): number => (what === 'kill' ? from : at);
  const lives = events
    .filter(({ what }) => LIFE.has(what))
    .toSorted((a, b) => timeOf(a) - timeOf(b) || a.at - b.at);
  const exits = new Map<string, IncidentEvent>();
  const outages: FullOutage[] = [];
  for (const event of lives) {
    if (event.what !== 'start') {
      exits.set(event.member, event);
      continue;
    }
    const all = [...exits.values()];
    if (lanes.length > 1 && all.length === lanes.length && all.some(({ what }) => what === 'kill'))
      outages.push({
        from: Math.max(...all.map(timeOf)),
        restartedAt: event.at,
        leaderAt: findFrom(events, event.at, ({ what }) => what === 'leader')?.at,
        lines: [...all, event].flatMap(({ lines }) => lines.slice(0, 1)),
      });
    exits.delete(event.member);
  }
  return outages;
}
