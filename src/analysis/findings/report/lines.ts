/** Lines of text that the command's output and the Markdown report have in common. */

import type { Diagnosis, Evidence, FileSummary, Finding } from '#analysis/findings/diagnosis.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import { hasUnplannedEvents } from '#analysis/findings/report/unplanned-events.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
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
  formatLogTime(time).slice(11, 19) + (isZoneUnknown ? '' : ' UTC');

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
    labels.lineCounts(file),
    ...(file.finalStop === undefined
      ? []
      : [labels.finalStop(file.finalStop.line, file.finalStop.seconds)]),
  ].join(' · ');

export function noFindingsText(diagnosis: Diagnosis, labels: ReportLabels): string {
  const { files } = diagnosis;
  if (files.every(({ kinds }) => kinds.length === 0)) return labels.nothingRecognized;
  const isStopped = files.some(({ finalStop }) => finalStop !== undefined);
  return [
    labels.nothingFound,
    ...(isStopped ? [labels.stopped] : []),
    ...(hasUnplannedEvents(diagnosis) ? [labels.seeIncident] : []),
  ].join(labels.space);
}
