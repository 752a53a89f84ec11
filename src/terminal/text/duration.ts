/**
 * Parses Go durations (`1h2m3.5s`, `300ms`) and latency ranges (`2ms..8ms`). As in Go's
 * time.ParseDuration, every number except 0 needs a unit. Error messages match Go's.
 */

import { ownValue } from '#base/text/own-value.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { LatencyRange } from '#terminal/sim-command.ts';

/** Nanoseconds per unit. */
const UNITS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
};
const NANOS_MAX = 2 ** 63;

export type DurationResult =
  | { readonly type: 'ok'; readonly nanos: number }
  | { readonly type: 'error'; readonly message: string };

/**
 * Parses a Go duration.
 * @returns Whole nanoseconds, exact up to 2^53 (104 days), or Go's error message.
 */
export function parseDuration(text: string): DurationResult {
  const invalid: DurationResult = {
    type: 'error',
    message: `time: invalid duration ${goQuote(text)}`,
  };
  const negative = text.startsWith('-');
  let rest = /^[+-]/.test(text) ? text.slice(1) : text;
  if (rest === '0') return { type: 'ok', nanos: 0 };
  if (rest === '') return invalid;
  let nanos = 0;
  while (rest !== '') {
    const number = /^(\d*)(?:\.(\d*))?/.exec(rest);
    const whole = number?.[1] ?? '';
    const fraction = number?.[2] ?? '';
    if (whole === '' && fraction === '') return invalid;
    rest = rest.slice(number?.[0].length ?? 0);
    const unit = /^[^0-9.]*/.exec(rest)?.[0] ?? '';
    if (unit === '')
      return { type: 'error', message: `time: missing unit in duration ${goQuote(text)}` };
    const scale = ownValue(UNITS, unit);
    if (scale === undefined)
      return {
        type: 'error',
        message: `time: unknown unit ${goQuote(unit)} in duration ${goQuote(text)}`,
      };
    rest = rest.slice(unit.length);
    const digits = fraction.slice(0, 18);
    nanos +=
      Number(whole) * scale +
      Number((BigInt(digits) * BigInt(scale)) / 10n ** BigInt(digits.length));
    if (nanos >= NANOS_MAX) return invalid;
  }
  return { type: 'ok', nanos: negative ? -nanos : nanos };
}

export type MicrosResult =
  | { readonly type: 'ok'; readonly micros: number }
  | { readonly type: 'error'; readonly message: string };

/** Parses a nonnegative virtual duration in whole microseconds. */
export function parseMicros(text: string): MicrosResult {
  const parsed = parseDuration(text);
  if (parsed.type === 'error') {
    const hint = /^\d+(\.\d+)?$/.test(text)
      ? `: a time needs a unit, such as ${text}ms or ${text}s`
      : ': write it as 300ms, 1.5s or 2m';
    return { type: 'error', message: `bad time ${goQuote(text)}${hint}` };
  }
  if (parsed.nanos < 0)
    return { type: 'error', message: `bad time ${goQuote(text)}: must not be negative` };
  // Recorded commands use these two units, and must stay exact where nanoseconds would be rounded.
  const [, count, unit] = /^(\d+)(us|ms)$/.exec(text) ?? [];
  if (count !== undefined)
    return { type: 'ok', micros: Number(count) * (unit === 'ms' ? 1000 : 1) };
  if (parsed.nanos % 1000 !== 0)
    return { type: 'error', message: `bad time ${goQuote(text)}: the smallest step is 1µs` };
  return { type: 'ok', micros: parsed.nanos / 1000 };
}

export type LatencyRangeResult =
  | { readonly type: 'ok'; readonly range: LatencyRange }
  | { readonly type: 'error'; readonly message: string };

/** Parses a possibly negative duration (`-5s`) in whole microseconds. */
export function parseJump(text: string): MicrosResult {
  const isBack = text.startsWith('-');
  const parsed = parseMicros(isBack ? text.slice(1) : text);
  return parsed.type === 'error'
    ? parsed
    : { type: 'ok', micros: isBack ? -parsed.micros : parsed.micros };
}

const SPIKY = 'spiky:';

/** Parses `5ms` (constant), `2ms..8ms` (uniform) or `spiky:2ms..800ms` (heavy-tailed). */
export function parseLatency(text: string): LatencyRangeResult {
  if (!text.startsWith(SPIKY)) return parseRange(text);
  const parsed = parseRange(text.slice(SPIKY.length));
  return parsed.type === 'error' ? parsed : { type: 'ok', range: { ...parsed.range, spiky: true } };
}

function parseRange(text: string): LatencyRangeResult {
  const [low = '', high = low, ...more] = text.split('..');
  if (more.length > 0)
    return { type: 'error', message: `bad range ${goQuote(text)}: write it as 2ms..8ms` };
  const min = parseMicros(low);
  if (min.type === 'error') return min;
  const max = parseMicros(high);
  if (max.type === 'error') return max;
  if (min.micros > max.micros)
    return { type: 'error', message: `bad range ${goQuote(text)}: min exceeds max` };
  return { type: 'ok', range: { minMicros: min.micros, maxMicros: max.micros } };
}
