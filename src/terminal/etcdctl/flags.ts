/**
 * Parses flags like pflag: `--name=value`, `--name value`, bare booleans and shorthands (`-w json`,
 * `-wjson`). Flags may appear anywhere before `--`. Error messages match pflag's.
 */

import { elementAt } from '#base/assert.ts';
import { formatDuration } from '#base/text/go-duration.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { parseBool } from '#base/text/go-bool.ts';

export type FlagType = 'bool' | 'string' | 'strings' | 'int' | 'int64' | 'duration';

/** The definition of a command's flag. */
export interface FlagSpec {
  readonly name: string;
  readonly shorthand?: string;
  readonly type: FlagType;
  /** The default, as it would be typed. Lists are comma-separated. */
  readonly defaultValue: string;
  readonly usage: string;
  readonly isRequired?: true;
}

/** One occurrence of a flag on a command line. */
export interface GivenFlag {
  readonly name: string;
  /** The flag as one word, such as `--prefix` or `--lease=1`. */
  readonly word: string;
  /** Number of arguments before it. */
  readonly position: number;
}

/**
 * A parsed flag value: bool → boolean, int64 → bigint, int → number, duration → nanoseconds,
 * strings → list.
 */
export type EtcdctlFlagValue = boolean | string | bigint | number | readonly string[];

/** Narrows a flag value to a list. `Array.isArray` alone would widen it to `any`. */
export const isList = (value: EtcdctlFlagValue | undefined): value is readonly string[] =>
  Array.isArray(value);

export interface ParsedFlags {
  readonly type: 'ok';
  readonly args: readonly string[];
  readonly values: Readonly<Record<string, EtcdctlFlagValue>>;
  /** Names of the flags set on the command line. */
  readonly changed: readonly string[];
  readonly given: readonly GivenFlag[];
  readonly help: boolean;
  /** Number of arguments before `--`, or -1 if there is none. */
  readonly dash: number;
}

/** Returns a flag's environment variable. */
export const variableOf = (flag: string): string =>
  `ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`;

export type FlagResult = ParsedFlags | { readonly type: 'error'; readonly message: string };

const INT64_MAX = 2n ** 63n - 1n;

export type NumberResult =
  | { readonly type: 'ok'; readonly value: bigint }
  | { readonly type: 'error'; readonly message: string };

/**
 * Parses an integer like Go's strconv.ParseInt or ParseUint.
 * @param base 10, 16, or 0 to infer the base from the prefix (`0x`, `0o`, `0b`, `0`) and allow `_`
 * between digits, as pflag does.
 */
export function parseGoInt(
  text: string,
  base: 0 | 10 | 16,
  kind: 'int64' | 'uint64',
): NumberResult {
  const name = kind === 'int64' ? 'strconv.ParseInt' : 'strconv.ParseUint';
  const error = (why: string): NumberResult => ({
    type: 'error',
    message: `${name}: parsing ${goQuote(text)}: ${why}`,
  });
  const sign = kind === 'int64' && /^[+-]/.test(text) ? text.charAt(0) : '';
  const digits = text.slice(sign.length);
  const magnitude = base === 0 ? literal(digits) : plainDigits(digits, base);
  if (magnitude === undefined) return error('invalid syntax');
  const value = sign === '-' ? -magnitude : magnitude;
  const low = kind === 'int64' ? -INT64_MAX - 1n : 0n;
  const high = kind === 'int64' ? INT64_MAX : 2n * INT64_MAX + 1n;
  return value < low || value > high ? error('value out of range') : { type: 'ok', value };
}

const plainDigits = (digits: string, base: 10 | 16): bigint | undefined =>
  (base === 16 ? /^[0-9a-fA-F]+$/ : /^[0-9]+$/).test(digits)
    ? BigInt(base === 16 ? `0x${digits}` : digits)
    : undefined;

/** Parses a Go integer literal. */
function literal(text: string): bigint | undefined {
  const known =
    /^(?:0[xX](?:_?[0-9a-fA-F])+|0[bB](?:_?[01])+|0[oO]?(?:_?[0-7])+|0|[1-9](?:_?[0-9])*)$/.test(
      text,
    );
  if (!known) return undefined;
  const digits = text.replaceAll('_', '').toLowerCase();
  return BigInt(/^0[0-7]/.test(digits) ? `0o${digits.slice(1)}` : digits);
}

type ValueResult =
  | { readonly type: 'ok'; readonly value: EtcdctlFlagValue }
  | { readonly type: 'error'; readonly message: string };

/** Parses a flag's text as the given type. */
export function flagValue(type: FlagType, text: string): ValueResult {
  switch (type) {
    case 'bool': {
      const value = parseBool(text);
      if (value !== undefined) return { type: 'ok', value };
      return {
        type: 'error',
        message: `strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`,
      };
    }
    case 'string':
      return { type: 'ok', value: text };
    case 'strings':
      // Parsed as CSV, because scripts pass quoted URLs from `-w fields` and jq.
      return {
        type: 'ok',
        value: text === '' ? [] : text.split(',').map((item) => item.replace(/^"([^"]*)"$/, '$1')),
      };
    case 'int64':
      return parseGoInt(text, 0, 'int64');
    case 'int': {
      const parsed = parseGoInt(text, 0, 'int64');
      return parsed.type === 'ok' ? { type: 'ok', value: Number(parsed.value) } : parsed;
    }
    case 'duration': {
      const parsed = parseDuration(text);
      return parsed.type === 'ok' ? { type: 'ok', value: parsed.nanos } : parsed;
    }
  }
}

/** Formats a default value as in etcdctl's help. */
export function formatFlagDefault(spec: FlagSpec): string {
  switch (spec.type) {
    case 'string':
      return goQuote(spec.defaultValue);
    case 'strings':
      return `[${spec.defaultValue}]`;
    case 'bool':
      return `[=${spec.defaultValue}]`;
    case 'duration': {
      const parsed = parseDuration(spec.defaultValue);
      return parsed.type === 'ok' ? formatDuration(parsed.nanos) : spec.defaultValue;
    }
    default:
      return spec.defaultValue;
  }
}

interface MatchedFlag {
  readonly spec: FlagSpec;
  readonly text: string | undefined;
  /** The flag as it was written, for error messages. */
  readonly shown: string;
}

/** The flag that every command accepts. */
const HELP: FlagSpec = {
  name: 'help',
  shorthand: 'h',
  type: 'bool',
  defaultValue: 'false',
  usage: '',
};

/**
 * Parses flags and positional arguments.
 * @param interspersed Whether flags may follow positional arguments (pflag's default).
 */
export function parseFlags(
  words: readonly string[],
  specs: readonly FlagSpec[],
  interspersed = true,
): FlagResult {
  const values: Record<string, EtcdctlFlagValue> = {};
  for (const spec of specs) {
    const defaultValue = flagValue(spec.type, spec.defaultValue);
    if (defaultValue.type === 'ok') values[spec.name] = defaultValue.value;
  }
  const args: string[] = [];
  const changed: string[] = [];
  const given: GivenFlag[] = [];
  let help = false;
  let dash = -1;
  for (let i = 0; i < words.length; i++) {
    const word = elementAt(words, i);
    if (word === '--') {
      dash = args.length;
      args.push(...words.slice(i + 1));
      break;
    }
    if (!word.startsWith('-') || word === '-') {
      if (!interspersed) {
        args.push(...words.slice(i));
        break;
      }
      args.push(word);
      continue;
    }
    const known = [...specs, HELP];
    const taken = word.startsWith('--') ? takeLong(word, known) : takeShort(word, known);
    if (taken.type === 'error') return taken;
    for (const flag of taken.flags) {
      let { text } = flag;
      if (text === undefined && flag.spec.type === 'bool') text = 'true';
      if (text === undefined) text = words[++i];
      if (text === undefined)
        return {
          type: 'error',
          message: `flag needs an argument: ${flag.shown.startsWith('--') ? flag.shown : `${`'${flag.spec.shorthand ?? ''}'`} in ${word}`}`,
        };
      const value = flagValue(flag.spec.type, text);
      if (value.type === 'error') {
        const name =
          flag.spec.shorthand === undefined
            ? `--${flag.spec.name}`
            : `-${flag.spec.shorthand}, --${flag.spec.name}`;
        return {
          type: 'error',
          message: `invalid argument ${goQuote(text)} for ${goQuote(name)} flag: ${value.message}`,
        };
      }
      if (flag.spec === HELP) {
        help = value.value === true;
        continue;
      }
      const before = values[flag.spec.name];
      const append =
        flag.spec.type === 'strings' &&
        changed.includes(flag.spec.name) &&
        isList(before) &&
        isList(value.value);
      values[flag.spec.name] = append ? [...before, ...value.value] : value.value;
      changed.push(flag.spec.name);
      const isBare = flag.spec.type === 'bool' && flag.text === undefined;
      given.push({
        name: flag.spec.name,
        word: isBare ? flag.shown : `${flag.shown}=${text}`,
        position: args.length,
      });
    }
  }
  return { type: 'ok', args, values, changed, given, help, dash };
}

type MatchedFlagsResult =
  | { readonly type: 'ok'; readonly flags: readonly MatchedFlag[] }
  | { readonly type: 'error'; readonly message: string };

function takeLong(word: string, specs: readonly FlagSpec[]): MatchedFlagsResult {
  const match = /^--([^=]*)(?:=([\s\S]*))?$/.exec(word);
  const name = match?.[1] ?? '';
  if (name === '' || name.startsWith('-'))
    return { type: 'error', message: `bad flag syntax: ${word}` };
  const spec = specs.find((s) => s.name === name);
  if (spec === undefined) return { type: 'error', message: `unknown flag: --${name}` };
  return { type: 'ok', flags: [{ spec, text: match?.[2], shown: `--${name}` }] };
}

function takeShort(word: string, specs: readonly FlagSpec[]): MatchedFlagsResult {
  const flags: MatchedFlag[] = [];
  let rest = word.slice(1);
  while (rest !== '') {
    const letter = elementAt([...rest], 0);
    const spec = specs.find((s) => s.shorthand === letter);
    if (spec === undefined)
      return { type: 'error', message: `unknown shorthand flag: ${`'${letter}'`} in -${rest}` };
    rest = rest.slice(letter.length);
    if (spec.type === 'bool' && !rest.startsWith('=')) {
      flags.push({ spec, text: undefined, shown: `-${letter}` });
      continue;
    }
    const text = rest === '' ? undefined : rest.replace(/^=/, '');
    flags.push({ spec, text, shown: `-${letter}` });
    break;
  }
  return { type: 'ok', flags };
}
