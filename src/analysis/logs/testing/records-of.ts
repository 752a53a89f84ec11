import type { LogRecord } from '#analysis/logs/log-record.ts';
import { RecordReader } from '#analysis/logs/reader/read-records.ts';

/** Returns the records of a file that consists of the given chunks, in the order of its lines. */
export function recordsOf(...chunks: readonly string[]): LogRecord[] {
  const records: LogRecord[] = [];
  const reader = new RecordReader(0, 2024, (record) => records.push(record));
  for (const chunk of chunks) reader.add(chunk);
  reader.end();
  return records.toSorted((a, b) => a.line - b.line);
}
