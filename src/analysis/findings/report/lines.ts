/** Lines of text that the command's output and the Markdown report have in common. */

import type { Diagnosis, Evidence, FileSummary, Finding } from '#analysis/findings/diagnosis.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import { hasUnplannedEvents } from '#analysis/findings/report/unplanned-events.ts';
import { findFullOutages } from '#analysis/incident/outages.ts';
import { formatLogClock } from '#analysis/logs/time.ts';
import { elementAt } from '#base/assert.ts';

/** Characters that move the cursor, start a line or reorder the text around them. */
const CONTROL = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Makes text safe to print as one line. JSON reads its escapes back as the same characters. */
export const printable = (text: string): string =>
  text
    .replaceAll('\t', ' ')
    .replaceAll(CONTROL, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Returns the key of the label in a finding's heading. */
export const standingOf = ({ role, isOver }: Finding): Finding['role'] | 'resolved' =>
  isOver === true ? 'resolved' : role;

export const evidenceClock = (time: number, isZoneUnknown = false): string =>
  formatLogClock(time) + (isZoneUnknown ? '' : ' UTC');

export function evidenceLine(
  evidence: Evidence,
  files: readonly FileSummary[],
  labels: ReportLabels,
): string {
  const { file, line, time, isZoneUnknown, text, count, isPast } = evidence;
  const clock = time === undefined ? '' : ` ${evidenceClock(time, isZoneUnknown)}`;
  const repeats = count > 1 ? ` (× ${count})` : '';
  const note = isPast === true ? ` ${labels.past}` : '';
  return `${elementAt(files, file).name}:${line}${clock} ${text}${repeats}${note}`;
}

export const fileDetails = (file: FileSummary, labels: ReportLabels): string =>
  [
    ...file.formats,
    ...(file.version === undefined ? [] : [`etcd ${file.version}`]),
    file.isEmpty === true ? labels.noEntries : labels.lineCounts(file),
    ...(file.finalStop === undefined
      ? []
      : [labels.finalStop(file.finalStop.line, file.finalStop.seconds)]),
  ].join(' · ');

/** Findings that say nothing about why requests fail. */
const SYMPTOMS: readonly Finding['cause'][] = ['requests-slow', 'client-timeout'];

/** States the timeline's full outages and silent members, if no finding names a cause. */
export function timelineFailures(
  { findings, timeline }: Diagnosis,
  labels: ReportLabels,
): string[] {
  if (timeline === undefined || findings.some(({ cause }) => !SYMPTOMS.includes(cause))) return [];
  const { incident } = timeline;
  const silent = incident.lanes.flatMap(({ member, spans }) => {
    const last = spans.at(-1);
    if (last?.role !== 'silent' && last?.role !== 'frozen') return [];
    // It may have been elected or removed since.
    if (incident.events.some((one) => one.member === member && one.at > last.from)) return [];
    const leader = incident.events.findLast(({ what, at }) => what === 'leader' && at <= last.from);
    return labels.wentSilent(member, last.from, leader?.member === member);
  });
  return [...findFullOutages(incident).map(labels.outage), ...silent];
}

/** Returns the text for a diagnosis without findings. It follows `timelineFailures`. */
export function noFindingsText(diagnosis: Diagnosis, labels: ReportLabels): string {
  const { files } = diagnosis;
  if (files.every(({ kinds }) => kinds.length === 0)) return labels.nothingRecognized;
  const hasFailures = timelineFailures(diagnosis, labels).length > 0;
  const isStopped = files.some(({ finalStop }) => finalStop !== undefined);
  return [
    ...(hasFailures ? [] : [labels.nothingFound]),
    ...(isStopped ? [labels.stopped] : []),
    ...(hasFailures ? [labels.seeDetails] : []),
    ...(!hasFailures && hasUnplannedEvents(diagnosis) ? [labels.seeIncident] : []),
  ].join(labels.space);
}
