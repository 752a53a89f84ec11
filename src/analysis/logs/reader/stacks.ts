/** Attaches the lines of a stack trace to the fatal entries that precede them. */

import type { LogRecord } from '#analysis/logs/log-record.ts';
import { isForeignLibraryCrash, writerOfStack } from '#analysis/logs/reader/speakers.ts';

const STACK_LINES_MAX = 200;
/** A crash is announced by at most a log entry, a fault address and a panic or two. */
const RECORDS_MAX = 4;

interface Crash {
  readonly records: LogRecord[];
  readonly stack: string[];
  goroutines: number;
}

/** Holds back each source's fatal entries until their stack trace is complete. */
export class StackCollector {
  private readonly emit: (record: LogRecord) => void;
  private readonly crashes = new Map<string, Crash>();

  constructor(emit: (record: LogRecord) => void) {
    this.emit = emit;
  }

  addRecord(record: LogRecord): void {
    const { source, level, format, speaker } = record;
    const isCrash = format === 'Go panic' || (level === 'fatal' && record.stack === '');
    const crash = this.crashes.get(source);
    // Other programs' lines and scraps of text may interrupt a stack trace.
    const isAside = !isCrash && (speaker === 'other' || record.isGuess);
    if (crash !== undefined && !isAside) {
      const isSame = isCrash && crash.goroutines === 0 && crash.records.length < RECORDS_MAX;
      if (!isSame) this.close(source);
    }
    if (isCrash) this.open(record);
    else this.emit(record);
  }

  /** Takes a line of a stack trace. If the panic is cut off, the first line stands in for it. */
  addStackLine(record: LogRecord): void {
    const crash = this.crashes.get(record.source) ?? this.open(record);
    if (record.message.startsWith('goroutine ')) crash.goroutines++;
    // Only the first goroutine crashed. The others would suggest unrelated causes.
    if (crash.goroutines <= 1 && crash.stack.length < STACK_LINES_MAX)
      crash.stack.push(record.message);
  }

  end(): void {
    for (const source of this.crashes.keys()) this.close(source);
  }

  private open(record: LogRecord): Crash {
    const crash = this.crashes.get(record.source) ?? { records: [], stack: [], goroutines: 0 };
    this.crashes.set(record.source, crash);
    crash.records.push(record);
    if (record.format === 'Go panic') crash.stack.push(record.message);
    return crash;
  }

  private close(source: string): void {
    const crash = this.crashes.get(source);
    this.crashes.delete(source);
    const stack = crash?.stack.join('\n') ?? '';
    for (const record of crash?.records ?? []) {
      const named = record.isGuess ? 'unknown' : record.speaker;
      const isRuntime = record.format === 'Go panic' || record.format === 'plain text';
      if (isRuntime && isForeignLibraryCrash(stack, record.program)) {
        this.emit({ ...record, stack, isGuess: false, speaker: 'other', isLookalike: true });
        continue;
      }
      const writer = isRuntime ? writerOfStack(stack, named) : named;
      const isGuess = writer === 'unknown';
      this.emit({ ...record, stack, isGuess, speaker: isGuess ? 'etcd' : writer });
    }
  }
}
