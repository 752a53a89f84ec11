/**
 * Parses log timestamps into Unix milliseconds. A timestamp without a zone is treated as UTC, and
 * any resulting error shows up as a clock offset.
 */

import { elementAt } from '#base/assert.ts';
import { civilDate, civilDays } from '#base/calendar.ts';

export interface LogTimestamp {
  readonly at: number;
  /** The timestamp's resolution in ms, which is how much later the true time may be. */
  readonly open: number;
  readonly hasZone: boolean;
}

const DAY = 86_400_000;

/**
 * Placeholder year for syslog timestamps until the real one is known. It predates etcd and is a
 * leap year, so every date is valid.
 */
export const NO_YEAR = 2000;

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';

const ISO =
  /(\d{2,4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,15}))? ?(Z|[+-]\d\d:?\d\d)?/;
const SYSLOG = /\b([A-Z][a-z]{2}|\d\d?月) +(\d{1,2}) (\d\d):(\d\d):(\d\d)(?:\.(\d+))?/;
/** Unix seconds, as in zap's default format and `journalctl -o short-unix`. */
const EPOCH = /(?:^|"ts":)(\d{9,11}(?:\.\d+)?|\d\.\d+e\+09)/;

const clock = (hour = '0', minute = '0', second = '0'): number =>
  ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1000;

function fraction(digits: string | undefined): { readonly at: number; readonly open: number } {
  if (digits === undefined) return { at: 0, open: 1000 };
  const scale = 10 ** digits.length;
  return { at: (Number(digits) / scale) * 1000, open: 1000 / scale };
}

function zoneOf(text: string | undefined): number {
  if (text === undefined || text === 'Z') return 0;
  const minutes = Number(text.slice(1, 3)) * 60 + Number(text.slice(-2));
  return (text.startsWith('-') ? -minutes : minutes) * 60_000;
}

/** Caches the last date, since most lines share it with the previous line. */
let known = { year: '', month: '', day: '', at: 0 };

function dayOf(year: string, month: string, day: string): number {
  // The start of a line may be truncated: "26-12-18T22:25:31".
  if (known.day !== day || known.month !== month || known.year !== year)
    known = {
      year,
      month,
      day,
      at:
        DAY *
        civilDays({
          year: Number(year.length === 4 ? year : `20${year.slice(-2)}`),
          month: Number(month),
          day: Number(day),
        }),
    };
  return known.at;
}

/** Parses the first timestamp in a text. */
export function parseLogTimestamp(text: string): LogTimestamp | undefined {
  const iso = ISO.exec(text);
  if (iso !== null) {
    const [, year = '', month = '', day = '', hour, minute, second, digits, zone] = iso;
    const part = fraction(digits);
    return {
      at: dayOf(year, month, day) + clock(hour, minute, second) + part.at - zoneOf(zone),
      open: part.open,
      hasZone: zone !== undefined,
    };
  }
  const syslog = SYSLOG.exec(text);
  if (syslog !== null) {
    const name = elementAt(syslog, 1);
    const month = name.endsWith('月') ? Number(name.slice(0, -1)) : MONTHS.indexOf(name) / 3 + 1;
    const part = fraction(syslog[6]);
    const day = DAY * civilDays({ year: NO_YEAR, month, day: Number(syslog[2]) });
    return Number.isInteger(month) && month > 0
      ? {
          at: day + clock(syslog[3], syslog[4], syslog[5]) + part.at,
          open: part.open,
          hasZone: false,
        }
      : undefined;
  }
  const epoch = EPOCH.exec(text);
  return epoch === null ? undefined : { at: Number(epoch[1]) * 1000, open: 0.001, hasZone: true };
}

/**
 * Parses klog's `MMDD HH:MM:SS`, which is local time without a year.
 * @param neighbor a timestamp from the same log, whose year and zone apply if it has them
 */
export function parseKlogTimestamp(
  text: string,
  neighbor: string,
  year: number,
): LogTimestamp | undefined {
  const iso = ISO.exec(neighbor);
  return parseLogTimestamp(
    `${iso?.[1] ?? year}-${text.slice(0, 2)}-${text.slice(2)}${iso?.[8] ?? ''}`,
  );
}

/** Moves a timestamp that had no year into the given year. */
export function inYear(at: number, year: number): number {
  const days = Math.floor(at / DAY);
  return at + DAY * (civilDays({ ...civilDate(days), year }) - days);
}

const FIRST_DATED = DAY * civilDays({ year: NO_YEAR + 1, month: 1, day: 1 });

/** Returns whether a time is still in the placeholder year. */
export const lacksYear = (at: number): boolean => at < FIRST_DATED && at >= FIRST_DATED - 366 * DAY;

export const yearOf = (at: number): number => civilDate(Math.floor(at / DAY)).year;

const two = (value: number, digits = 2): string => String(value).padStart(digits, '0');

/** Formats a time as ISO 8601 in UTC, with milliseconds. */
export function formatLogTime(at: number): string {
  const whole = Math.round(at);
  const { year, month, day } = civilDate(Math.floor(whole / DAY));
  const rest = whole - Math.floor(whole / DAY) * DAY;
  const time = `${two(Math.floor(rest / 3_600_000))}:${two(Math.floor(rest / 60_000) % 60)}:${two(Math.floor(rest / 1000) % 60)}.${two(rest % 1000, 3)}`;
  return `${two(year, 4)}-${two(month)}-${two(day)}T${time}Z`;
}

const UNITS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  µs: 0.001,
  μs: 0.001,
  us: 0.001,
  ns: 0.000_001,
};

/** Parses a Go duration such as `1m2.5s` into milliseconds. */
export function goMillis(text: string): number {
  let sum = 0;
  const parts = /(?<![\d.])([\d.]+)(h|ms|m|s|µs|μs|us|ns)/g;
  for (let part = parts.exec(text); part !== null; part = parts.exec(text))
    sum += Number(part[1]) * (UNITS[part[2] ?? ''] ?? 0);
  return sum;
}

/** Formats a time of day in whole seconds. */
export const formatLogClock = (at: number): string => formatLogTime(at).slice(11, 19);
