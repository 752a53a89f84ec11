/**
 * Parses log files into events. Reading is incremental so that the page can show progress and
 * cancel.
 */

import { detectFileType, type UnsupportedFileType } from '#base/files/file-type.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { logEventOf, type LogEvent } from '#analysis/incident/log/log-event.ts';
import {
  readChunks,
  type LogFile,
  type LogReadError,
  type ReadingProgress,
} from '#analysis/logs/log-file.ts';
import { JUMP_BACK } from '#analysis/logs/occurrences/log-streams.ts';
import type { LineOrigin } from '#analysis/logs/messages/log-message.ts';
import { ABOUT_ETCD_PROCESS } from '#analysis/logs/messages/server.ts';
import type { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';
import {
  LOG_MESSAGES,
  MessageMatcher,
  type MatchedRecord,
} from '#analysis/logs/occurrences/match-messages.ts';
import { RecordReader } from '#analysis/logs/reader/read-records.ts';
import { inYear, lacksYear, NO_YEAR, yearOf, type LogTimestamp } from '#analysis/logs/time.ts';
import { utf8 } from '#base/bytes.ts';

/**
 * An event parsed from one line. It happened between `from` and `to`, on the writer's own clock.
 */
interface RawObservation {
  readonly logged: LogEvent;
  readonly origin: LineOrigin;
  from: number;
  to: number;
}

/** Lines from one source, in time order. */
interface LogPart {
  readonly file: number;
  readonly observations: RawObservation[];
}

export interface FileCount {
  readonly name: string;
  readonly lines: number;
  /** Number of lines that are not from etcd. */
  readonly skipped: number;
  /** Set if it has no entries, as when a member was quiet for the whole period. */
  readonly isEmpty?: true;
}

export type ReadLogsResult =
  | {
      readonly type: 'ok';
      readonly files: readonly FileCount[];
      readonly parts: readonly LogPart[];
    }
  | { readonly type: 'error'; readonly file: string; readonly problem: LogReadError };

/**
 * Minimum gap that counts as silence, in ms. Startup lines are closer together, while a killed
 * process is silent before it restarts.
 */
const QUIET = 200;

class Source {
  private readonly file: number;
  private readonly name: string;
  readonly parts: LogPart[] = [];
  /** Number of lines later than their predecessor, minus the number that are earlier. */
  forward = 0;
  private part: LogPart;
  private last: number | undefined;
  /** Number of the last line with a timestamp. */
  private line = 0;
  /** Times of the lines just before and after the latest silence. */
  private quiet: readonly [number, number] | undefined;
  private stamp: LogTimestamp = { at: 0, open: 0, hasZone: false };
  private year: number | undefined;

  constructor(file: number, name: string) {
    this.file = file;
    this.name = name;
    this.part = this.begin();
  }

  private begin(): LogPart {
    const part: LogPart = { file: this.file, observations: [] };
    this.parts.push(part);
    return part;
  }

  take({ record: line, origin }: MatchedRecord, logged: LogEvent | undefined): void {
    const number = line.line;
    // A panic has only its wrapper's time, which may be in another zone than etcd's own.
    const stamp = line.format === 'Go panic' ? undefined : this.dated(line.stamp);
    if (stamp !== undefined) this.goOn(stamp, number);
    if (logged === undefined || (this.last === undefined && stamp === undefined)) return;
    if (logged.type === 'boot')
      this.note(
        this.quiet !== undefined && this.stamp.at - this.quiet[1] < JUMP_BACK
          ? this.quiet[0]
          : undefined,
        number,
      );
    this.part.observations.push({
      logged,
      origin,
      from: this.stamp.at,
      to: this.stamp.at + this.stamp.open,
    });
  }

  /**
   * Adds a missing year to a timestamp. Journal lines may lack one, but Raft's own lines include
   * it.
   */
  private dated(stamp: LogTimestamp | undefined): LogTimestamp | undefined {
    if (stamp === undefined) return undefined;
    if (lacksYear(stamp.at))
      return this.year === undefined ? stamp : { ...stamp, at: inYear(stamp.at, this.year) };
    const year = yearOf(stamp.at);
    if (this.year === undefined && this.last !== undefined) {
      this.last = inYear(this.last, year);
      this.stamp = { ...this.stamp, at: inYear(this.stamp.at, year) };
    }
    this.year = year;
    return stamp;
  }

  private note(at: number | undefined, line: number, isFirst = false): void {
    if (at !== undefined)
      this.part.observations.push({
        logged: { type: 'line', isFirst },
        origin: { file: this.file, source: this.name, line },
        from: at,
        to: at,
      });
  }

  private goOn(stamp: LogTimestamp, line: number): void {
    const { last } = this;
    // A whole-second timestamp could mean any time within that second.
    const spoken = this.stamp.at + this.stamp.open;
    if (last !== undefined)
      this.forward += Number(stamp.at >= spoken) - Number(stamp.at + stamp.open <= this.stamp.at);
    this.stamp = stamp;
    if (last === undefined || stamp.at + stamp.open < last - JUMP_BACK) {
      this.note(last, this.line);
      this.part = this.begin();
      this.quiet = undefined;
      this.note(stamp.at, line, true);
    } else if (stamp.at > Math.max(last, spoken) + QUIET) this.quiet = [last, stamp.at];
    this.last = stamp.open < JUMP_BACK || last === undefined ? stamp.at : Math.max(last, stamp.at);
    this.line = line;
  }

  end(): void {
    this.note(this.last, this.line);
  }
}

/** Narrows whole-second timestamps using the surrounding lines, which are in order. */
function narrow(part: LogPart): void {
  let least = -Infinity;
  for (const observation of part.observations) {
    if (observation.logged.type === 'line') continue;
    if (least < observation.to) observation.from = Math.max(observation.from, least);
    least = Math.max(least, observation.from);
  }
  let most = Infinity;
  for (const observation of part.observations.toReversed()) {
    if (observation.logged.type === 'line') continue;
    if (most > observation.from) observation.to = Math.min(observation.to, most);
    most = Math.min(most, observation.to);
  }
  // The last line must not sort before a start in the same second, which would suggest a kill.
  const last = part.observations.at(-1);
  const start = part.observations.findLast(
    ({ logged }) => logged.type === 'start' || logged.type === 'boot',
  );
  if (last?.logged.type === 'line' && start !== undefined && last.to < start.to)
    [last.from, last.to] = [start.from, start.to];
}

/**
 * Gives timestamps without a year the year of the other lines.
 * @param year the fallback if no line has one
 */
function assignYears(
  parts: readonly LogPart[],
  withoutYear: ReadonlySet<LogPart>,
  year: number,
): void {
  const dated = parts
    .flatMap((part) => part.observations)
    .find(({ from }) => yearOf(from) > NO_YEAR);
  const found = dated === undefined ? year : yearOf(dated.from);
  for (const part of withoutYear)
    for (const observation of part.observations)
      if (yearOf(observation.from) === NO_YEAR) {
        observation.from = inYear(observation.from, found);
        observation.to = inYear(observation.to, found);
      }
}

export interface ObservedFile {
  readonly count: FileCount;
  readonly parts: readonly LogPart[];
}

export const emptyFile = (name: string, lines: number): ObservedFile => ({
  count: { name, lines, skipped: 0, isEmpty: true },
  parts: [],
});

/** Groups a file's lines by source. */
class Sources {
  private readonly file: number;
  private readonly byName = new Map<string, Source>();

  constructor(file: number) {
    this.file = file;
  }

  take(matched: MatchedRecord, event: LogEvent | undefined): void {
    const name = matched.origin.source;
    let source = this.byName.get(name);
    if (source === undefined) this.byName.set(name, (source = new Source(this.file, name)));
    source.take(matched, event);
  }

  /** Whether the lines are in reverse order, as from `journalctl -r` or a collector's export. */
  get isNewestFirst(): boolean {
    return [...this.byName.values()].reduce((sum, { forward }) => sum + forward, 0) < 0;
  }

  end(): readonly LogPart[] {
    for (const source of this.byName.values()) source.end();
    return [...this.byName.values()].flatMap(({ parts }) => parts);
  }
}

/** Returns whether the incident analysis reads a record. */
function isRelevant(record: LogRecord, event: LogEvent | undefined): boolean {
  const { speaker, message, format } = record;
  // The last line of an excerpt may be truncated, losing digits of a term.
  if (speaker === 'other' || record.isUnterminated) return false;
  if (speaker === 'system') return ABOUT_ETCD_PROCESS.test(message);
  if (format === 'Go panic') return /^(?:panic|fatal error): /.test(message);
  return !record.isGuess || format === 'zap JSON' || event !== undefined;
}

/**
 * Returns whether a record is specific to etcd. Panics do not count, since all Go programs print
 * them the same way.
 */
function provesEtcd(record: LogRecord, logged: LogEvent | undefined): boolean {
  const { speaker, isGuess, format } = record;
  if (speaker === 'etcd' && !isGuess && /^(?:zap|capnslog)/.test(format)) return true;
  return logged !== undefined && !(logged.type === 'ending' && logged.how === 'panic');
}

/** Collects the observations in one file, from its records. */
export class FileObserver {
  private readonly given: LogFile;
  private readonly file: number;
  private readonly year: number;
  /** Whether the file is an etcd log. */
  isLog = false;
  private linesRead = 0;
  private readonly sources: Sources;

  constructor(given: LogFile, file: number, year: number) {
    this.given = given;
    this.file = file;
    this.year = year;
    this.sources = new Sources(file);
  }

  add(matched: MatchedRecord): void {
    const { record } = matched;
    const event = logEventOf(matched);
    if (!isRelevant(record, event)) return;
    this.isLog ||= provesEtcd(record, event);
    this.linesRead += record.lines;
    this.sources.take(matched, event);
  }

  /** Returns the observations. A file with its newest line first is read once more. */
  *end(lines: number): Generator<ReadingProgress, ObservedFile> {
    const { given, file } = this;
    if (!this.isLog) return { count: { name: given.name, lines, skipped: 0 }, parts: [] };
    const count = { name: given.name, lines, skipped: lines - this.linesRead };
    if (!this.sources.isNewestFirst) return { count, parts: this.sources.end() };
    const records: LogRecord[] = [];
    const reader = new RecordReader(file, this.year, (record) => records.push(record));
    yield* readChunks(given, file, (chunk) => reader.add(chunk));
    reader.end();
    const turned = new Sources(file);
    const matcher = new MessageMatcher(LOG_MESSAGES);
    for (const record of records.toSorted((a, b) => b.line - a.line)) {
      const matched = matcher.match(record);
      const event = logEventOf(matched);
      if (isRelevant(record, event)) turned.take(matched, event);
    }
    return { count, parts: turned.end() };
  }
}

function* readFile(
  given: LogFile,
  file: number,
  year: number,
  collector: OccurrenceCollector,
): Generator<ReadingProgress, ObservedFile | LogReadError> {
  const observer = new FileObserver(given, file, year);
  const reader = new RecordReader(file, year, (record) => observer.add(collector.add(record)));
  let head = '';
  const problem = yield* readChunks(given, file, (chunk) => {
    head ||= chunk.slice(0, 64 * 1024);
    reader.add(chunk);
  });
  if (problem !== undefined && problem.type !== 'empty') return problem;
  reader.end();
  if (problem !== undefined) return emptyFile(given.name, reader.lines);
  if (observer.isLog) return yield* observer.end(reader.lines);
  const kind = kindOf(head);
  return kind === undefined && head.includes('\0')
    ? { type: 'not-text' }
    : { type: 'no-log', kind };
}

function kindOf(head: string): UnsupportedFileType | undefined {
  const given = detectFileType(utf8(head));
  return given.type === 'other' && given.kind !== 'member-log' ? given.kind : undefined;
}

/**
 * Combines the observations of all files.
 * @param year the year to assume if no line has one
 */
export function combineFiles(
  observed: readonly ObservedFile[],
  year: number,
): Extract<ReadLogsResult, { readonly type: 'ok' }> {
  const parts = observed
    .flatMap((one) => one.parts)
    .filter(({ observations }) => observations.length > 0);
  assignYears(
    parts,
    new Set(parts.filter(({ observations }) => observations.some(({ from }) => lacksYear(from)))),
    year,
  );
  for (const part of parts) narrow(part);
  return { type: 'ok', files: observed.map(({ count }) => count), parts };
}

/**
 * Reads all files. Fails if one is not a log, or if all are empty.
 * @param year the year to assume if no line has one
 */
export function* readLogs(
  given: readonly LogFile[],
  year: number,
  collector: OccurrenceCollector,
): Generator<ReadingProgress, ReadLogsResult> {
  const observed: ObservedFile[] = [];
  for (const [file, one] of given.entries()) {
    const read = yield* readFile(one, file, year, collector);
    if ('type' in read) return { type: 'error', file: one.name, problem: read };
    observed.push(read);
  }
  if (observed.every(({ count }) => count.isEmpty))
    return { type: 'error', file: given[0]?.name ?? '', problem: { type: 'empty' } };
  return combineFiles(observed, year);
}
