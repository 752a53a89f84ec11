/** Reconstructs an incident from logs. Each analysis pass builds on the earlier ones. */

import { findAlarms, findChanges, firstMembers } from '#analysis/incident/changes.ts';
import { findLeaderChanges } from '#analysis/incident/causes.ts';
import { alignClocks, compareClocks } from '#analysis/incident/log/clocks.ts';
import { findPartitions } from '#analysis/incident/partitions.ts';
import { History } from '#analysis/incident/history.ts';
import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import { findLanes } from '#analysis/incident/lanes.ts';
import { findElections, findLeaderships } from '#analysis/incident/leaders.ts';
import { findLinkFailures } from '#analysis/incident/link-failures.ts';
import { findProcessEvents } from '#analysis/incident/process-events.ts';
import { attributeLogs } from '#analysis/incident/log/observations.ts';
import { readLogs, type ReadLogsResult } from '#analysis/incident/log/read-logs.ts';
import { eventOf, ObservationIndex } from '#analysis/incident/observation-index.ts';
import { findStalls } from '#analysis/incident/stalls.ts';
import { findUnreachable } from '#analysis/incident/unreachable.ts';
import type { LogFile, ReadingProgress } from '#analysis/logs/log-file.ts';
import { attributeLines, type Attribution } from '#analysis/logs/members/attribution.ts';
import { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';

/** etcd's default, in milliseconds. */
const ELECTION_TIMEOUT = 1000;

export type IncidentAnalysis =
  | { readonly type: 'ok'; readonly incident: Incident }
  | Extract<ReadLogsResult, { readonly type: 'error' }>;

/**
 * Reads the logs of one or more members and reconstructs the incident. Yields progress; stop
 * iterating to cancel.
 */
export function* analyzeIncident(
  given: readonly LogFile[],
  year: number,
): Generator<ReadingProgress, IncidentAnalysis> {
  const collector = new OccurrenceCollector();
  const read = yield* readLogs(given, year, collector);
  if (read.type === 'error') return read;
  return { type: 'ok', incident: buildIncident(read, attributeLines(collector, given)) };
}

const byTime = (a: IncidentEvent, b: IncidentEvent): number => a.at - b.at;

/** Reconstructs the incident from the observations in all files. */
export function buildIncident(
  read: Extract<ReadLogsResult, { readonly type: 'ok' }>,
  attribution: Attribution,
): Incident {
  const speakers = attributeLogs(read, attribution);
  const clocks = compareClocks(speakers.observations);
  const lines = alignClocks(speakers.observations, clocks);
  const starts = lines.flatMap(({ logged }) => (logged.type === 'start' ? [logged] : []));
  const electionTimeout =
    starts.find((start) => start.electionTimeout !== undefined)?.electionTimeout ??
    ELECTION_TIMEOUT;
  const record = new ObservationIndex(lines, speakers, electionTimeout);
  const { observations } = record;
  const leaderships = findLeaderships(record);
  const changes = findChanges(record);
  const linkFailures = findLinkFailures(record, new History({ leaderships, events: [] }));
  const running = [
    ...findProcessEvents(record, linkFailures, leaderships),
    ...findStalls(record),
    ...changes,
  ].toSorted(byTime);
  const reached = [
    ...running,
    ...findPartitions(record, { leaderships, events: running }),
  ].toSorted(byTime);
  const leaders = leaderships.map(({ term, leader, at, from, observations: seen }) =>
    eventOf('leader', leader, seen, { at, from, term, isSuggested: false }),
  );
  const found = [
    ...reached,
    ...findUnreachable(record, leaderships, reached),
    ...findAlarms(record),
    ...leaders,
  ].toSorted(byTime);
  // A leader from before the logs is shown at their start. A fault can precede the first line.
  const isLate = found[0]?.at === -Infinity;
  const from = isLate
    ? Math.min(lines[0]?.at ?? 0, (found[1]?.at ?? Infinity) - electionTimeout)
    : (observations[0]?.at ?? 0);
  const events = found.map((one) => (one.at === -Infinity ? { ...one, at: from, to: from } : one));
  const to = observations.at(-1)?.at ?? 0;
  return {
    files: read.files,
    clocks,
    lanes: findLanes(record, events, to),
    events,
    elections: findElections(record),
    successions: findLeaderChanges(record, leaderships, found),
    electionTimeout,
    version: observations.flatMap(({ logged }) =>
      'version' in logged && logged.version !== undefined ? [logged.version] : [],
    )[0],
    initial: firstMembers(record, changes),
    from,
    to,
  };
}
