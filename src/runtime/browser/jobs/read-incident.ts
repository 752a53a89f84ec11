/** Reads the log files of an incident and analyzes them. */

import { isGzip } from '#base/files/is-gzip.ts';
import {
  analyzeImportedLogs,
  type IncidentReportResult,
} from '#analysis/incident/imported-logs.ts';
import type { LogFile } from '#analysis/incident/log/read-logs.ts';

/** Minimum interval between progress messages, in milliseconds. */
const PROGRESS_INTERVAL_MILLIS = 80;
/** Approximate compression ratio of an etcd log. */
const COMPRESSION_RATIO = 12;

export async function readIncident(
  files: readonly File[],
  onProgress: (part: number) => void,
): Promise<IncidentReportResult> {
  const logs: LogFile[] = [];
  for (const file of files) {
    const bytes = await file.arrayBuffer().then(
      (buffer) => new Uint8Array(buffer),
      () => undefined,
    );
    if (bytes === undefined) throw new Error(`${file.name}: the browser cannot read this file`);
    logs.push({ name: file.name, bytes });
  }
  const sizes = logs.map(({ bytes }) => bytes.length * (isGzip(bytes) ? COMPRESSION_RATIO : 1));
  const all = sizes.reduce((sum, size) => sum + size, 0);
  const year = new Date(
    Math.max(...files.map(({ lastModified }) => lastModified)),
  ).getUTCFullYear();
  const steps = analyzeImportedLogs(logs, year);
  let [reportedAt, most] = [0, 0];
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const { file, characters } = step.value;
    const before = sizes.slice(0, file).reduce((sum, size) => sum + size, 0);
    most = Math.max(most, (before + Math.min(characters, sizes[file] ?? 0)) / all);
    if (performance.now() - reportedAt < PROGRESS_INTERVAL_MILLIS) continue;
    reportedAt = performance.now();
    onProgress(most);
  }
}
