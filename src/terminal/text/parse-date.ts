/** Parses dates the way `date -d` does. */

import { daysSinceEpoch, MONTHS } from '#terminal/text/dates.ts';
import { civilDate } from '#base/calendar.ts';

const SPANS: Readonly<Record<string, number>> = {
  sec: 1,
  second: 1,
  min: 60,
  minute: 60,
  hour: 3600,
  day: 86_400,
  week: 604_800,
};

/**
 * Adds months, keeping the day and time. A day that does not exist rolls over into the next month.
 */
function monthsLater(millis: number, months: number): number {
  const DAY = 86_400_000;
  const { year, month, day } = civilDate(Math.floor(millis / DAY));
  const count = year * 12 + month - 1 + months;
  const first = daysSinceEpoch(Math.floor(count / 12), (((count % 12) + 12) % 12) + 1, 1);
  return (first + day - 1) * DAY + (((millis % DAY) + DAY) % DAY);
}

/**
 * Parses `@SECONDS`, `2024-01-31 12:00`, `now`, `yesterday`, `7 days ago` or `-1 hour` into Unix
 * milliseconds.
 */
export function parseDateString(given: string, now: number): number | undefined {
  // Normalize the format printed by openssl and date: `Jan  5 10:00:00 2025 GMT`.
  const text = given.replace(
    /^(?:\w{3} )?(\w{3}) +(\d+) ([\d:]+) (?:UTC )?(\d{4})(?: GMT)?/,
    (all, name: string, day: string, time: string, year: string) => {
      const month = MONTHS.findIndex((one) => one.startsWith(name)) + 1;
      return month === 0
        ? all
        : `${year}-${String(month).padStart(2, '0')}-${day.padStart(2, '0')} ${time}`;
    },
  );
  if (/^@-?\d{1,11}(?:\.\d+)?$/.test(text)) return Math.floor(Number(text.slice(1)) * 1000);
  const [
    whole = '',
    year,
    month,
    day,
    hour = '0',
    minute = '0',
    second = '0',
    zone = '+0',
    zoneMinutes = '0',
  ] =
    /^\s*(\d{4})-?(\d\d)-?(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d(?:\.\d{1,3})?)\d*)?)?(?:Z| ?UTC| ?([-+]\d\d):?(\d\d))?(?=\s|$)/.exec(
      text,
    ) ?? [];
  const seconds =
    daysSinceEpoch(Number(year), Number(month), Number(day)) * 86_400 +
    Number(hour) * 3600 +
    Number(minute) * 60 +
    Number(second);
  if (Number(month) > 12 || Number(day) > 31 || Number(hour) > 23) return undefined;
  const ahead = Number(zone) * 3600 + Number(zone.charAt(0) + zoneMinutes) * 60;
  let millis = whole === '' ? now : Math.round((seconds - ahead) * 1000);
  const rest = text
    .slice(whole.length)
    .toLowerCase()
    .replace(/\b(now|today)\b/g, '')
    .replace(/\byesterday\b/g, '1 day ago')
    .replace(/\btomorrow\b/g, '1 day')
    .replace(/\blast\b/g, '-1')
    .replace(/\bnext\b/g, '+1')
    .replace(
      /(?:([-+])\s*)?(?<!\d)(\d+)\s*([a-z]+?)s?\b(\s+ago\b)?/g,
      (all, sign: string | undefined, count: string, unit: string, ago: string | undefined) => {
        const times = Number(count) * ((sign === '-') === (ago === undefined) ? -1 : 1);
        const span = Object.hasOwn(SPANS, unit) ? SPANS[unit] : undefined;
        if (span !== undefined) millis += times * span * 1000;
        else if (unit === 'month' || unit === 'year')
          millis = monthsLater(millis, times * (unit === 'year' ? 12 : 1));
        else return all;
        return '';
      },
    );
  return rest.trim() === '' ? millis : undefined;
}
