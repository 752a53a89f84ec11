/**
 * Parses log files into events. Reading is incremental so that the page can show progress and
 * cancel.
 */

import { detectFileType, type UnsupportedFileType } from '#base/files/file-type.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';
import { LOG_BYTES_MAX, type FileReadError } from '#base/files/read-error.ts';
import { readLine, type ParsedLogLine } from '#analysis/incident/log/log-line.ts';
import { parseLogEvent, type LogEvent } from '#analysis/incident/log/log-event.ts';
import { JsonLineJoiner } from '#analysis/incident/log/wrapped-line.ts';
import {
  inYear,
  NO_YEAR,
  parseLogTimestamp,
  yearOf,
  type LogTimestamp,
} from '#analysis/incident/log/time.ts';
import { utf8, type Bytes } from '#base/bytes.ts';

export interface LogFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/**
 * An event parsed from one line. It happened between `from` and `to`, on the writer's own clock.
 */
export interface RawObservation {
  readonly told: LogEvent;
  readonly id: string | undefined;
  readonly name: string | undefined;
  /** 1-based line number. */
  readonly line: number;
  from: number;
  to: number;
}

/** Lines from one source, in time order. */
export interface LogPart {
  readonly file: number;
  readonly source: string;
  readonly signs: RawObservation[];
}

export interface FileCount {
  readonly name: string;
  readonly lines: number;
  /** Number of lines that are not from etcd. */
  readonly skipped: number;
}

/** Why a file is not a usable etcd log. `kind` says what it looks like instead. */
export type LogReadError =
  | FileReadError
  | { readonly type: 'no-log'; readonly kind: UnsupportedFileType | undefined };

export type ReadLogsResult =
  | {
      readonly type: 'ok';
      readonly files: readonly FileCount[];
      readonly parts: readonly LogPart[];
    }
  | { readonly type: 'error'; readonly file: string; readonly problem: LogReadError };

/** The current file and how many of its characters have been read. */
export interface ReadingProgress {
  readonly file: number;
  readonly characters: number;
}

/**
 * A timestamp that jumps back by more than this many milliseconds starts another, concatenated log.
 */
const BACK = 1000;
/**
 * Minimum gap that counts as silence, in ms. Startup lines are closer together, while a killed
 * process is silent before it restarts.
 */
const QUIET = 200;

/**
 * etcd's logging packages, which distinguish its lines from those of other programs that use zap.
 */
const CALLER =
  /"caller\\?": ?\\?"(?:etcdmain|embed|etcdserver|rafthttp|membership|mvcc|wal|snap|auth|lease|v3rpc|fileutil|traceutil|backend|flags|zapgrpc|schema|raft@[^/]*|version)\/| [A-Z] \| (?:etcdmain|embed|etcdserver|rafthttp|mvcc|wal)[:/]/;

class Source {
  readonly parts: LogPart[] = [];
  /** Number of lines later than their predecessor, minus the number that are earlier. */
  forward = 0;
  private part: LogPart;
  private last: number | undefined;
  /** Number of the last line with a timestamp. */
  private line = 0;
  /** Times of the lines just before and after the latest silence. */
  private quiet: readonly [number, number] | undefined;
  private stamp: LogTimestamp = { at: 0, open: 0 };
  private year: number | undefined;

  constructor(
    private readonly file: number,
    private readonly name: string,
  ) {
    this.part = this.begin();
  }

  private begin(): LogPart {
    const part: LogPart = { file: this.file, source: this.name, signs: [] };
    this.parts.push(part);
    return part;
  }

  take(line: ParsedLogLine, number: number): void {
    const stamp = this.dated(parseLogTimestamp(line.time));
    if (stamp !== undefined) this.goOn(stamp, number);
    const reading = parseLogEvent(line);
    if (reading === undefined || (this.last === undefined && stamp === undefined)) return;
    const { told, id, name } = reading;
    if (told.type === 'boot')
      this.note(
        this.quiet !== undefined && this.stamp.at - this.quiet[1] < BACK
          ? this.quiet[0]
          : undefined,
        number,
      );
    this.part.signs.push({
      told,
      id,
      name,
      line: number,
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
    const year = yearOf(stamp.at);
    if (year === NO_YEAR)
      return this.year === undefined ? stamp : { ...stamp, at: inYear(stamp.at, this.year) };
    if (this.year === undefined && this.last !== undefined) {
      this.last = inYear(this.last, year);
      this.stamp = { ...this.stamp, at: inYear(this.stamp.at, year) };
    }
    this.year = year;
    return stamp;
  }

  private note(at: number | undefined, line: number): void {
    if (at !== undefined)
      this.part.signs.push({
        told: { type: 'line' },
        id: undefined,
        name: undefined,
        line,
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
    if (last !== undefined && stamp.at + stamp.open < last - BACK) {
      this.note(last, this.line);
      this.part = this.begin();
      this.quiet = undefined;
    } else if (last !== undefined && stamp.at > Math.max(last, spoken) + QUIET)
      this.quiet = [last, stamp.at];
    this.last = stamp.open < BACK || last === undefined ? stamp.at : Math.max(last, stamp.at);
    this.line = line;
  }

  end(): void {
    this.note(this.last, this.line);
  }
}

/** Narrows whole-second timestamps using the surrounding lines, which are in order. */
function narrow(part: LogPart): void {
  let least = -Infinity;
  for (const sign of part.signs) {
    if (sign.told.type === 'line') continue;
    if (least < sign.to) sign.from = Math.max(sign.from, least);
    least = Math.max(least, sign.from);
  }
  let most = Infinity;
  for (const sign of part.signs.toReversed()) {
    if (sign.told.type === 'line') continue;
    if (most > sign.from) sign.to = Math.min(sign.to, most);
    most = Math.min(most, sign.to);
  }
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
  const dated = parts.flatMap((part) => part.signs).find(({ from }) => yearOf(from) > NO_YEAR);
  const found = dated === undefined ? year : yearOf(dated.from);
  for (const part of withoutYear)
    for (const sign of part.signs)
      if (yearOf(sign.from) === NO_YEAR) {
        sign.from = inYear(sign.from, found);
        sign.to = inYear(sign.to, found);
      }
}

interface OneFile {
  readonly count: FileCount;
  readonly parts: readonly LogPart[];
}

/** Groups a file's lines by source. */
class Sources {
  private readonly byName = new Map<string, Source>();

  constructor(private readonly file: number) {}

  take(line: ParsedLogLine, number: number): void {
    let source = this.byName.get(line.source);
    if (source === undefined)
      this.byName.set(line.source, (source = new Source(this.file, line.source)));
    source.take(line, number);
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

/** Calls `take` with each etcd line, in file order. */
function* eachLine(
  given: LogFile,
  file: number,
  take: (line: ParsedLogLine, number: number) => void,
): Generator<ReadingProgress, FileCount | LogReadError> {
  const joiner = new JsonLineJoiner();
  const pieces = readTextChunks(given.bytes, LOG_BYTES_MAX);
  let [lines, skipped, characters, own, head] = [0, 0, 0, 0, ''];
  for (let next = pieces.next(); ; next = pieces.next()) {
    if (next.done === true) {
      if (next.value !== undefined) return next.value;
      break;
    }
    // Text copied from a web page may contain non-breaking spaces.
    const text = next.value.replaceAll('\u00a0', ' ');
    if (head === '') head = text.slice(0, 64 * 1024);
    for (let at = 0; at < text.length;) {
      const end = text.indexOf('\n', at);
      const raw = text.slice(at, end < 0 ? text.length : end);
      at += raw.length + 1;
      lines++;
      const one = joiner.take(raw.trimEnd());
      if (one === undefined) continue;
      const line = readLine(one);
      // The last line of an excerpt may be truncated, losing digits of a term.
      if (line === undefined || (end < 0 && !one.endsWith('}'))) {
        skipped++;
        continue;
      }
      if (own === 0 && isEtcdLine(line, one)) own = 1;
      take(line, lines - joiner.behind);
    }
    characters += text.length;
    yield { file, characters };
  }
  if (head.trim() === '') return { type: 'empty' };
  return own === 0 ? { type: 'no-log', kind: kindOf(head) } : { name: given.name, lines, skipped };
}

/**
 * Returns whether a line is specific to etcd. Panics do not count, since all Go programs print them
 * the same way.
 */
function isEtcdLine(line: ParsedLogLine, text: string): boolean {
  const told = parseLogEvent(line)?.told;
  return (
    CALLER.test(text) || (told !== undefined && !(told.type === 'ending' && told.how === 'panic'))
  );
}

function* readFile(
  given: LogFile,
  file: number,
): Generator<ReadingProgress, OneFile | LogReadError> {
  const sources = new Sources(file);
  const count = yield* eachLine(given, file, (line, number) => sources.take(line, number));
  if ('type' in count) return count;
  if (!sources.isNewestFirst) return { count, parts: sources.end() };
  const lines: (readonly [ParsedLogLine, number])[] = [];
  yield* eachLine(given, file, (line, number) => lines.push([line, number]));
  const turned = new Sources(file);
  for (const [line, number] of lines.toReversed()) turned.take(line, number);
  return { count, parts: turned.end() };
}

function kindOf(head: string): UnsupportedFileType | undefined {
  const given = detectFileType(utf8(head));
  return given.type === 'other' && given.kind !== 'member-log' ? given.kind : undefined;
}

/**
 * Reads all files.
 * @param year the year to assume if no line has one
 */
export function* readLogs(
  given: readonly LogFile[],
  year: number,
): Generator<ReadingProgress, ReadLogsResult> {
  const files: FileCount[] = [];
  const parts: LogPart[] = [];
  for (const [file, one] of given.entries()) {
    const read = yield* readFile(one, file);
    if ('type' in read) return { type: 'error', file: one.name, problem: read };
    files.push(read.count);
    for (const part of read.parts) parts.push(part);
  }
  const told = parts.filter(({ signs }) => signs.length > 0);
  assignYears(
    told,
    new Set(told.filter(({ signs }) => signs.some(({ from }) => yearOf(from) === NO_YEAR))),
    year,
  );
  for (const part of told) narrow(part);
  return { type: 'ok', files, parts: told };
}
