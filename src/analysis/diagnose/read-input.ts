/** Sorts the input into log records, configuration and status output, in one pass. */

import { CONFIG_LENGTH_MAX, isOversizedConfig } from '#analysis/diagnose/config/read-config.ts';
import { LogTally } from '#analysis/diagnose/input/log-tally.ts';
import { findPlatformSigns, type PlatformSigns } from '#analysis/diagnose/input/platform-signs.ts';
import { splitSections, type KnownSection } from '#analysis/diagnose/input/split-sections.ts';
import type { Section } from '#analysis/diagnose/section.ts';
import { statusLines } from '#analysis/diagnose/status/read-status.ts';
import type { DiagnosisResult, FileSummary } from '#analysis/findings/diagnosis.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { emptyFile, FileObserver, type ObservedFile } from '#analysis/incident/log/read-logs.ts';
import {
  readChunks,
  type LogFile,
  type LogReadError,
  type ReadingProgress,
} from '#analysis/logs/log-file.ts';
import type { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';
import { RecordReader } from '#analysis/logs/reader/read-records.ts';
import { withoutUserInfo } from '#analysis/logs/user-info.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { detectFileType, type UnsupportedFileType } from '#base/files/file-type.ts';
import { isGzip } from '#base/files/is-gzip.ts';

export interface Input {
  readonly type: 'ok';
  readonly files: readonly FileSummary[];
  /** One per file, whether or not it is a log. */
  readonly observed: readonly ObservedFile[];
  readonly logEntries: number;
  readonly configs: readonly Section[];
  readonly statuses: readonly Section[];
  readonly platformSigns: PlatformSigns;
}

/** Longer files are read as logs only. In characters. */
const MIXED_FILE_MAX = 2 * 1024 * 1024;
const HEAD = 16 * 1024;

const BINARY_TYPES: ReadonlySet<UnsupportedFileType | undefined> = new Set([
  'snapshot',
  'simulated-snapshot',
  'image',
  'archive',
  'document',
] as const);

function typeOf(head: Bytes): UnsupportedFileType | undefined {
  const detected = detectFileType(head);
  if (detected.type !== 'other') return undefined;
  // These would contradict the message that the file is neither.
  return ['member-log', 'configuration'].includes(detected.kind) ? undefined : detected.kind;
}

function linesOfEntries(records: readonly LogRecord[]): Set<number> {
  const entries = records.filter(({ isGuess, format }) => !isGuess || format !== 'plain text');
  return new Set(
    entries.flatMap(({ line, lines }) => Array.from({ length: lines }, (_, at) => line + at)),
  );
}

interface OneFile {
  readonly summary: FileSummary;
  readonly observed: ObservedFile;
  readonly logEntries: number;
  readonly sections: readonly KnownSection[];
  /** Its beginning, which is all of a short file. */
  readonly text: string;
  /** Why the file is of no use, in case that is true of all files. */
  readonly problem: LogReadError;
}

function* readFile(
  given: LogFile,
  file: number,
  year: number,
  collector: OccurrenceCollector,
): Generator<ReadingProgress, OneFile | LogReadError> {
  const [tally, observer] = [new LogTally(), new FileObserver(given, file, year)];
  const take = (record: LogRecord): void => {
    const matched = collector.add(record);
    tally.add(matched);
    observer.add(matched);
  };
  // A short file's records wait until it is known which of its lines are configuration.
  const waiting: LogRecord[] = [];
  let [text, isShort] = ['', true];
  const reader = new RecordReader(file, year, (one) => (isShort ? waiting.push(one) : take(one)));
  const error = yield* readChunks(given, file, (chunk) => {
    if (isShort) text += chunk;
    isShort &&= text.length <= MIXED_FILE_MAX;
    if (!isShort) for (const record of waiting.splice(0)) take(record);
    reader.add(chunk);
  });
  if (error !== undefined && error.type !== 'empty') return error;
  reader.end();
  const isEmpty = error !== undefined;
  if (isEmpty) waiting.length = 0;
  const kind = typeOf(isGzip(given.bytes) ? utf8(text.slice(0, HEAD)) : given.bytes.slice(0, HEAD));
  const whole = {
    file,
    fileName: given.name,
    firstLine: 1,
    text: withoutUserInfo(text).replace(/\n$/, ''),
  };
  const hasZeros = text.slice(0, HEAD).includes('\0');
  const isText = isShort && !isEmpty && !hasZeros && !BINARY_TYPES.has(kind);
  const sections = isText ? splitSections(whole, linesOfEntries(waiting)) : [];
  const ofStatus = new Set(
    sections.flatMap(({ kind: one, section }) => (one === 'status' ? statusLines(section) : [])),
  );
  for (const record of waiting) {
    const { line, isGuess, format } = record;
    if (ofStatus.has(line)) continue;
    const around = sections.filter((one) => one.section.firstLine <= line && line <= one.lastLine);
    if (!isGuess || format !== 'plain text' || around.length === 0) take(record);
    else if (around.some(({ hasOutput }) => hasOutput)) {
      const matched = collector.add(record);
      if (matched.matches.length > 0) tally.add(matched);
    }
  }
  const isLog = tally.isLog || observer.isLog;
  if (BINARY_TYPES.has(kind)) return { type: 'no-log', kind };
  // A log may contain a run of zeros where its machine lost power.
  if (hasZeros && !isLog) return { type: 'not-text' };
  const summary: FileSummary = {
    name: given.name,
    kinds: [...new Set([...(isLog ? ['log' as const] : []), ...sections.map((one) => one.kind)])],
    formats: [...new Set([...tally.formats, ...sections.flatMap(({ formats }) => formats)])],
    version: tally.version,
    lines: reader.lines,
    notUnderstood: tally.notUnderstood,
    otherPrograms: tally.otherPrograms,
    ...(isEmpty && { isEmpty }),
  };
  const observed = isEmpty
    ? emptyFile(given.name, reader.lines)
    : yield* observer.end(reader.lines);
  const logEntries = isLog ? tally.entries : 0;
  return {
    summary,
    observed,
    logEntries,
    sections,
    text,
    problem:
      error ??
      (!isLog && isOversizedConfig(whole)
        ? { type: 'configuration-too-large', max: CONFIG_LENGTH_MAX }
        : { type: 'no-log', kind }),
  };
}

/**
 * Fails if a file is unreadable, or if no file is recognized.
 * @param year the year to assume for timestamps without one
 */
export function* readInput(
  given: readonly LogFile[],
  year: number,
  collector: OccurrenceCollector,
): Generator<ReadingProgress, Input | Extract<DiagnosisResult, { readonly type: 'error' }>> {
  const all: OneFile[] = [];
  for (const [file, one] of given.entries()) {
    const read = yield* readFile(one, file, year, collector);
    if ('type' in read) return { type: 'error', file: one.name, problem: read };
    all.push(read);
  }
  const files = all.map(({ summary }) => summary);
  if (files.every(({ kinds }) => kinds.length === 0)) {
    const first = all.find(({ problem }) => problem.type !== 'empty') ?? all[0];
    const problem = first?.problem ?? { type: 'empty' };
    return { type: 'error', file: first?.summary.name ?? '', problem };
  }
  const sectionsOf = (kind: KnownSection['kind']): Section[] =>
    all.flatMap(({ sections }) =>
      sections.flatMap((one) => (one.kind === kind ? one.section : [])),
    );
  return {
    type: 'ok',
    files,
    observed: all.map(({ observed }) => observed),
    logEntries: all.reduce((sum, { logEntries }) => sum + logEntries, 0),
    configs: sectionsOf('config'),
    statuses: sectionsOf('status'),
    platformSigns: findPlatformSigns(all.flatMap(({ summary, text }) => [summary.name, text])),
  };
}
