/** Puts the times of a file's entries on one scale. */

import type { LogRecord } from '#analysis/logs/log-record.ts';
import type { ParsedLine } from '#analysis/logs/reader/log-line.ts';
import {
  inYear,
  lacksYear,
  parseKlogTimestamp,
  parseLogTimestamp,
  yearOf,
  type LogTimestamp,
} from '#analysis/logs/time.ts';

type Reading = Pick<LogRecord, 'stamp' | 'time' | 'isZoneUnknown'>;

/** Time zones differ by multiples of this many milliseconds. */
export const ZONE_STEP = 15 * 60_000;

/**
 * The journal prints local time without a year, while zap usually prints UTC. A line that has both
 * timestamps gives the difference, which then applies to lines that have only the journal's.
 */
export class RecordClock {
  private year: number;
  private reference: ParsedLine | undefined;
  /** The first timestamp of an entry that has a full date. */
  private fullDate: string | undefined;

  constructor(year: number) {
    this.year = year;
  }

  /** Looks ahead for a line with both timestamps, for the lines that precede it. */
  prepare(lines: readonly { readonly parsed: ParsedLine }[]): void {
    this.reference ??= lines.find(
      ({ parsed: { time, entry } }) => time !== '' && entry.time !== '' && entry.writer === 'etcd',
    )?.parsed;
    this.fullDate ??= lines.find(
      ({ parsed: { entry } }) => entry.time !== '' && entry.format !== 'klog',
    )?.parsed.entry.time;
  }

  read(line: ParsedLine): Reading {
    const own = this.ownStamp(line);
    if (own !== undefined) {
      if (line.time !== '' && line.entry.writer === 'etcd') this.reference = line;
      return { stamp: own, time: own.at, isZoneUnknown: !own.hasZone };
    }
    const stamp = line.time === '' ? undefined : parseLogTimestamp(line.time);
    return stamp === undefined
      ? { stamp, time: undefined, isZoneUnknown: false }
      : this.convert(stamp);
  }

  private ownStamp({ entry, time }: ParsedLine): LogTimestamp | undefined {
    if (entry.time === '') return undefined;
    if (entry.format !== 'klog') return parseLogTimestamp(entry.time);
    return time === '' ? parseKlogTimestamp(entry.time, this.fullDate ?? '', this.year) : undefined;
  }

  private convert(stamp: LogTimestamp): Reading {
    const inner = parseLogTimestamp(this.reference?.entry.time ?? '');
    const outer = parseLogTimestamp(this.reference?.time ?? '');
    if (inner === undefined || outer === undefined)
      return { stamp, time: this.dated(stamp.at), isZoneUnknown: !stamp.hasZone };
    this.year = yearOf(inner.at);
    const offset = ZONE_STEP * Math.round((inner.at - this.dated(outer.at)) / ZONE_STEP);
    return { stamp, time: this.dated(stamp.at) + offset, isZoneUnknown: !inner.hasZone };
  }

  private dated(at: number): number {
    return lacksYear(at) ? inYear(at, this.year) : at;
  }
}
