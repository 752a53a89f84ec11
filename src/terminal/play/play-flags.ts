/**
 * Splits a `play` command into positional arguments and flags, and validates and converts the flag
 * values.
 */

import { ownValue } from '#base/text/own-value.ts';
import { elementAt } from '#base/assert.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import { formatCommandTime } from '#terminal/text/format-time.ts';
import { parseJump, parseLatency, parseMicros } from '#terminal/text/duration.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import type { LatencyRange } from '#terminal/sim-command.ts';

/**
 * The type of a flag's value. A `switch` is either bare (true) or `--flag=false`. A `place` is
 * either bare (`random`) or `--flag=OFFSET`.
 */
export type FlagKind =
  | 'switch'
  | 'time'
  | 'jump'
  | 'latency'
  | 'percent'
  | 'count'
  | 'count-or-off'
  | 'place'
  | 'bandwidth'
  | 'rate'
  | 'text';

export type FlagValue = boolean | number | string | LatencyRange;

export interface PlayArgs {
  readonly type: 'ok';
  readonly words: readonly Word[];
  readonly flags: ReadonlyMap<string, FlagValue>;
}

/**
 * Separates flags from positional arguments. Flags may appear anywhere before `--`.
 * @param kinds The flags that the command accepts.
 */
export function splitFlags(
  command: string,
  words: readonly Word[],
  kinds: Readonly<Record<string, FlagKind>>,
): PlayArgs | LineSyntaxError {
  const positional: Word[] = [];
  const flags = new Map<string, FlagValue>();
  for (let i = 0; i < words.length; i++) {
    const word = words[i];
    if (word === undefined) break;
    if (word.text === '--') {
      positional.push(...words.slice(i + 1));
      break;
    }
    const match = /^--([^=]*)(?:=([\s\S]*))?$/.exec(word.text);
    if (match === null) {
      positional.push(word);
      continue;
    }
    const name = elementAt(match, 1);
    const kind = ownValue(kinds, name);
    if (kind === undefined)
      return {
        type: 'error',
        message: unknownFlag(command, name, Object.keys(kinds)),
        column: word.column,
      };
    if (flags.has(name))
      return {
        type: 'error',
        message: `--${name} is specified more than once: remove the duplicate`,
        column: word.column,
      };
    let text = match[2];
    if (text === undefined && kind === 'switch') text = 'true';
    if (text === undefined && kind === 'place') text = 'random';
    if (text === undefined) text = words[++i]?.text;
    if (text === undefined)
      return { type: 'error', message: `--${name} needs a value`, column: word.column };
    const value = flagValue(kind, text);
    if (value.type === 'error')
      return { type: 'error', message: `--${name}: ${value.message}`, column: word.column };
    flags.set(name, value.value);
  }
  return { type: 'ok', words: positional, flags };
}

function unknownFlag(command: string, name: string, known: readonly string[]): string {
  const list =
    known.length === 0
      ? 'it does not accept any flags'
      : `the valid flags are ${known.map((k) => `--${k}`).join(', ')}`;
  return `play ${command} has no flag --${name}: ${list}`;
}

type ValueResult =
  | { readonly type: 'ok'; readonly value: FlagValue }
  | { readonly type: 'error'; readonly message: string };

function flagValue(kind: FlagKind, text: string): ValueResult {
  switch (kind) {
    case 'switch':
      if (text === 'true' || text === 'false') return { type: 'ok', value: text === 'true' };
      return {
        type: 'error',
        message: `the value must be true or false, not ${JSON.stringify(text)}`,
      };
    case 'time': {
      const time = parseMicros(text);
      return time.type === 'ok' ? { type: 'ok', value: time.micros } : time;
    }
    case 'jump': {
      const jump = parseJump(text);
      return jump.type === 'ok' ? { type: 'ok', value: jump.micros } : jump;
    }
    case 'latency': {
      const latency = parseLatency(text);
      return latency.type === 'ok' ? { type: 'ok', value: latency.range } : latency;
    }
    case 'percent': {
      const match = /^(\d{1,3}(?:\.\d+)?)%$/.exec(text);
      const percent = Number(match?.[1] ?? NaN);
      return percent <= 100
        ? { type: 'ok', value: percent / 100 }
        : {
            type: 'error',
            message: `the value must be a percentage from 0% to 100%, not ${JSON.stringify(text)}`,
          };
    }
    case 'count':
      return /^\d{1,15}$/.test(text)
        ? { type: 'ok', value: Number(text) }
        : {
            type: 'error',
            message: `the value must be a whole number, not ${JSON.stringify(text)}`,
          };
    case 'count-or-off':
      if (text === 'off' || text === 'false') return { type: 'ok', value: false };
      return /^\d{1,9}$/.test(text)
        ? { type: 'ok', value: Number(text) }
        : {
            type: 'error',
            message: `the value must be a number of bytes or off, not ${JSON.stringify(text)}`,
          };
    case 'place':
      if (text === 'random') return { type: 'ok', value: text };
      return /^\d{1,10}$/.test(text)
        ? { type: 'ok', value: Number(text) }
        : {
            type: 'error',
            message: `the value must be a byte offset in the file or random, not ${JSON.stringify(text)}`,
          };
    case 'bandwidth':
      return readBandwidth(text);
    case 'rate': {
      const rate = /^\d{1,4}(\.\d{1,6})?$/.test(text) ? Number(text) : NaN;
      return rate >= 0.01 && rate <= 100
        ? { type: 'ok', value: rate }
        : {
            type: 'error',
            message: `the value must be a rate from 0.01 to 100, not ${JSON.stringify(text)}`,
          };
    }
    case 'text':
      return { type: 'ok', value: text };
  }
}

const BYTE_UNITS: Readonly<Record<string, number>> = {
  B: 1,
  KB: 1e3,
  MB: 1e6,
  GB: 1e9,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
};

/**
 * Parses a bandwidth such as `64KiB/s` or `1.5MB` into bytes per second. `off` is 0, meaning
 * unlimited.
 */
function readBandwidth(text: string): ValueResult {
  if (text === 'off') return { type: 'ok', value: 0 };
  const match = /^(\d{1,12}(?:\.\d{1,3})?)([KMG]i?B|B)(?:\/s)?$/.exec(text);
  const bytes = Math.round(Number(match?.[1] ?? NaN) * (BYTE_UNITS[match?.[2] ?? ''] ?? NaN));
  return bytes >= 1
    ? { type: 'ok', value: bytes }
    : {
        type: 'error',
        message: `the value must be a bandwidth such as 64KiB/s or 10MB, or off, not ${JSON.stringify(text)}`,
      };
}

/** Formats a latency range as a flag value. */
export const formatLatencyRange = (r: LatencyRange): string =>
  `${r.spiky === true ? 'spiky:' : ''}${r.minMicros === r.maxMicros ? formatCommandTime(r.minMicros) : `${formatCommandTime(r.minMicros)}..${formatCommandTime(r.maxMicros)}`}`;

/** Returns the shortest percentage that parses back to the same fraction. */
function formatPercent(share: number): string {
  for (let digits = 0; digits < 15; digits++) {
    const text = (share * 100).toFixed(digits);
    if (Number(text) / 100 === share) return `${text}%`;
  }
  return `${(share * 100).toFixed(15)}%`;
}

/** Formats a flag so that {@link splitFlags} parses it back to the same value. */
export function formatFlag(name: string, kind: FlagKind, value: FlagValue): string {
  const flag = `--${name}`;
  if (value === true || (kind === 'place' && value === 'random')) return flag;
  if (typeof value === 'object') return `${flag} ${formatLatencyRange(value)}`;
  if (typeof value === 'string') return `${flag} ${quoteWord(value)}`;
  if (value === false) return kind === 'switch' ? `${flag}=false` : `${flag} off`;
  switch (kind) {
    case 'time':
      return `${flag} ${formatCommandTime(value)}`;
    case 'jump':
      return `${flag}=${value < 0 ? '-' : ''}${formatCommandTime(Math.abs(value))}`;
    case 'percent':
      return `${flag} ${formatPercent(value)}`;
    case 'bandwidth':
      return `${flag} ${value === 0 ? 'off' : `${value}B`}`;
    case 'place':
      return `${flag}=${value}`;
    default:
      return `${flag} ${value}`;
  }
}

export const flagBoolean = (flags: PlayArgs['flags'], name: string): boolean | undefined => {
  const v = flags.get(name);
  return typeof v === 'boolean' ? v : undefined;
};
export const flagNumber = (flags: PlayArgs['flags'], name: string): number | undefined => {
  const v = flags.get(name);
  return typeof v === 'number' ? v : undefined;
};
export const flagText = (flags: PlayArgs['flags'], name: string): string | undefined => {
  const v = flags.get(name);
  return typeof v === 'string' ? v : undefined;
};
export const flagRange = (flags: PlayArgs['flags'], name: string): LatencyRange | undefined => {
  const v = flags.get(name);
  return typeof v === 'object' ? v : undefined;
};

/** Drops keys whose value is undefined, for optional properties that must be absent. */
export function omitUndefined<T extends Readonly<Record<string, unknown>>>(
  fields: T,
): { [K in keyof T]?: Exclude<T[K], undefined> } {
  const out: { [K in keyof T]?: Exclude<T[K], undefined> } = {};
  // The keys of `fields` are `keyof T`.
  for (const key of Object.keys(fields) as (keyof T)[]) {
    const value = fields[key];
    // The condition excludes undefined.
    if (value !== undefined) out[key] = value as Exclude<T[typeof key], undefined>;
  }
  return out;
}
