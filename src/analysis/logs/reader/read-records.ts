/** Turns the text of a log file into records, for both the diagnosis and the incident analysis. */

import { detach, partialField } from '#analysis/logs/fields.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { BLOCK_LINES_MAX, joinBlocks, startsBlock } from '#analysis/logs/reader/blocks.ts';
import { CommandOutput } from '#analysis/logs/reader/command-output.ts';
import { sourceBelow } from '#analysis/logs/reader/headings.ts';
import { removeNoise } from '#analysis/logs/reader/layers.ts';
import {
  joinWrapped,
  parseRow,
  splitEntries,
  type ParsedRow,
} from '#analysis/logs/reader/line-breaks.ts';
import { isFraming, isStackLine } from '#analysis/logs/reader/line-kinds.ts';
import { RecordClock } from '#analysis/logs/reader/record-clock.ts';
import type { Writer } from '#analysis/logs/reader/speakers.ts';
import { StackCollector } from '#analysis/logs/reader/stacks.ts';
import { readLine } from '#analysis/logs/reader/log-line.ts';

/** Characters that are parsed together. Small batches are cheaper for the garbage collector. */
const BATCH = 64 * 1024;

/** Returns the index of the last entry, which the next batch may continue. */
function lastEntryOf(texts: readonly string[]): number {
  const least = Math.max(0, texts.length - BLOCK_LINES_MAX);
  for (let at = texts.length - 1; at >= least; at--) {
    const text = texts[at] ?? '';
    if (startsBlock(text)) return at;
    const isEntry = !/^\s/.test(text) && readLine(text).hasHeader;
    if (isEntry && !readLine(texts[at - 1] ?? '').isPartial) return at;
  }
  return texts.length;
}

/** Reads one file. Records of the same source are emitted in order. */
export class RecordReader {
  private readonly file: number;
  /** The number of lines read so far. */
  lines = 0;
  /** The latest batch, which waits until it is known whether another one follows. */
  private waiting: string[] = [];
  private unterminatedLine = 0;
  private isTerminated = true;
  /** The containers and hosts known to run etcd. */
  private readonly etcdSources = new Set<string>();
  /** The source that the latest heading or command names. */
  private heading = '';
  private readonly commands = new CommandOutput();
  private readonly stacks: StackCollector;
  private readonly clock: RecordClock;

  /** @param year the year to assume for timestamps without one */
  constructor(file: number, year: number, emit: (record: LogRecord) => void) {
    this.file = file;
    this.stacks = new StackCollector(emit);
    this.clock = new RecordClock(year);
  }

  /** Takes the next chunk of whole lines. */
  add(chunk: string): void {
    for (let at = 0; at < chunk.length;) {
      const end = chunk.indexOf('\n', at + BATCH) + 1 || chunk.length;
      this.addBatch(chunk.slice(at, end));
      at = end;
    }
  }

  private addBatch(batch: string): void {
    const carried = this.waiting.splice(lastEntryOf(this.waiting));
    this.read(this.waiting);
    const texts = removeNoise(batch).split('\n');
    this.isTerminated = texts.at(-1) === '';
    if (this.isTerminated) texts.pop();
    this.waiting = carried.concat(texts);
  }

  end(): void {
    if (!this.isTerminated && this.waiting.at(-1)?.trimEnd().endsWith('}') === false)
      this.unterminatedLine = this.lines + this.waiting.length;
    this.read(this.waiting);
    this.waiting = [];
    this.stacks.end();
  }

  private read(texts: readonly string[]): void {
    const rows: ParsedRow[] = [];
    for (const row of joinWrapped(joinBlocks(texts, this.lines + 1).map(parseRow)))
      for (const entry of splitEntries(row)) rows.push(entry);
    this.lines += texts.length;
    this.clock.prepare(rows);
    for (const { parsed } of rows)
      if (parsed.entry.writer === 'etcd' && !this.etcdSources.has(parsed.source))
        this.etcdSources.add(detach(parsed.source));
    for (const row of rows)
      if (row.parsed.entry.format === 'plain text') this.readPlainText(row);
      else this.stacks.addRecord(this.recordOf(row));
  }

  private readPlainText(row: ParsedRow): void {
    const { message } = row.parsed.entry;
    this.commands.add(row.line, message);
    const state = this.commands.unitState(row.line, message);
    const below = sourceBelow(message);
    if (below !== undefined) this.heading = detach(below);
    else if (state !== undefined)
      this.stacks.addRecord({ ...this.recordOf(row), ...state, isGuess: false });
    else if (isStackLine(message)) this.stacks.addStackLine(this.recordOf(row));
    else if (!isFraming(message)) this.stacks.addRecord(this.recordOf(row));
  }

  /** Attributes a bare line to another program if it comes from a container next to etcd's. */
  private writerOf({ parsed: { entry, source, wrappers } }: ParsedRow): Writer {
    if (entry.writer !== 'unknown' || source === '' || this.etcdSources.size === 0)
      return entry.writer;
    const isContainer = wrappers.some((name) => /^(?:Docker|kubectl)/.test(name));
    const isEtcd = this.etcdSources.has(source) || source.includes('etcd');
    return isContainer && !isEtcd ? 'other' : 'unknown';
  }

  private recordOf(row: ParsedRow): LogRecord {
    const { line, lines, parsed } = row;
    const { format, level, message, fields, isCut, logger } = parsed.entry;
    const { stamp, time, isZoneUnknown } = this.clock.read(parsed);
    const writer = this.writerOf(row);
    const isSevere = level !== 'info' && level !== 'warn' && level !== 'debug';
    return {
      file: this.file,
      line,
      lines,
      source: parsed.source || this.heading,
      program: parsed.program,
      wrappers: parsed.wrappers,
      format,
      stamp,
      time,
      isZoneUnknown,
      speaker: writer === 'unknown' ? 'etcd' : writer,
      isGuess: writer === 'unknown',
      level: format === 'Go panic' ? 'fatal' : level,
      logger,
      message,
      isCut,
      isUnterminated: line + lines - 1 === this.unterminatedLine,
      fields: fields || this.commands.requestFields(line),
      otherReading: row.otherReading?.entry,
      stack: isSevere ? (partialField(fields, 'stacktrace') ?? '') : '',
    };
  }
}
