/**
 * Worker that parses an incident's logs. A day of logs takes seconds, and the cluster keeps running
 * meanwhile.
 */

import { isGzip } from '#base/files/is-gzip.ts';
import {
  analyzeImportedLogs,
  type IncidentReportResult,
} from '#analysis/incident/imported-logs.ts';
import type { LogFile } from '#analysis/incident/log/read-logs.ts';

export type IncidentWorkerMessage =
  /** Fraction of the files read, from 0 to 1. */
  | { readonly type: 'progress'; readonly part: number }
  | { readonly type: 'answer'; readonly answer: IncidentReportResult };

/** Minimum interval between progress messages, in milliseconds. */
const PROGRESS_INTERVAL_MILLIS = 80;
/** Approximate compression ratio of an etcd log. */
const COMPRESSION_RATIO = 12;

const post = (news: IncidentWorkerMessage): void => postMessage(news);

async function read(files: readonly File[]): Promise<IncidentReportResult> {
  const logs: LogFile[] = [];
  for (const file of files) {
    const bytes = await file.arrayBuffer().then(
      (buffer) => new Uint8Array(buffer),
      () => undefined,
    );
    if (bytes === undefined) throw new Error(`${file.name}: the browser cannot read it`);
    logs.push({ name: file.name, bytes });
  }
  const sizes = logs.map(({ bytes }) => bytes.length * (isGzip(bytes) ? COMPRESSION_RATIO : 1));
  const all = sizes.reduce((sum, size) => sum + size, 0);
  const year = new Date(
    Math.max(...files.map(({ lastModified }) => lastModified)),
  ).getUTCFullYear();
  const steps = analyzeImportedLogs(logs, year);
  let [told, most] = [0, 0];
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const { file, characters } = step.value;
    const before = sizes.slice(0, file).reduce((sum, size) => sum + size, 0);
    most = Math.max(most, (before + Math.min(characters, sizes[file] ?? 0)) / all);
    if (performance.now() - told < PROGRESS_INTERVAL_MILLIS) continue;
    told = performance.now();
    post({ type: 'progress', part: most });
  }
}

onmessage = ({ data }: MessageEvent<readonly File[]>) => {
  void read(data).then(
    (answer) => post({ type: 'answer', answer }),
    // Rethrow in a new task, so that the page receives it as an ordinary worker error.
    (error: unknown) =>
      setTimeout(() => {
        throw error;
      }),
  );
};
