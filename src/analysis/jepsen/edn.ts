/**
 * Parses histories in EDN (a vector or list of maps, or one map per line) and in Jepsen's log
 * format.
 */

import { isRecord } from '#base/serializable.ts';
// The package's index is CommonJS and would pull the writer into the worker too.
import { parseEDNString } from 'edn-data/dist/parse.js';

import { eventOf, type HistoryEvent, type ReadEventsResult } from '#analysis/jepsen/event.ts';
import { isList, textOf, withLongNumbers, type Plain } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

const OPTIONS = {
  mapAs: 'map',
  keywordAs: 'string',
  listAs: 'array',
  setAs: 'array',
  symbolAs: 'string',
  charAs: 'string',
} as const;

/**
 * The result of parsing with these options. `#inst` gives a date, and other tags give `{ tag, val
 * }`.
 */
type Edn =
  | Exclude<Plain, object>
  | { toJSON(): string }
  | readonly Edn[]
  | Map<Edn, Edn>
  | { readonly tag: string; readonly val: Edn };

/** The parser takes quadratic time in the length of a symbol or a number. */
const WORD_MAX = 4096;
const STRING_OR_WORD = /"[^"\\]*(?:\\.[^"\\]*)*"?|[^ \t\n,"[\]{}()]+/gs;

/**
 * Parses one value.
 * @throws if the text is not valid EDN
 */
function parse(text: string): Plain {
  if (
    text.length > WORD_MAX &&
    text.match(STRING_OR_WORD)?.some((word) => word.length > WORD_MAX && !word.startsWith('"'))
  )
    throw new SyntaxError(`a word is longer than ${WORD_MAX} characters`);
  const long = withLongNumbers(text, (digits) => `${digits}N`);
  return untagged(parseEDNString(long, OPTIONS) as Edn); // follows from the options
}

/** Drops tags: a record such as `#jepsen.history.Op{…}` becomes its map. */
function untagged(edn: Edn): Plain {
  if (typeof edn !== 'object' || edn === null) return edn;
  if (edn instanceof Map)
    return Object.fromEntries(
      [...edn].map(([key, value]) => [textOf(untagged(key)) ?? 'nil', untagged(value)]),
    );
  if ('toJSON' in edn) return edn.toJSON();
  return 'tag' in edn ? untagged(edn.val) : edn.map(untagged);
}

/** Matches braces, and the strings, characters and comments that may contain literal ones. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\\.|;[^\n]*|[{}]/gs;
/** Text allowed between maps: comments, record tags and list brackets. */
const AROUND = /;.*|#[\w.$/-]+|[\s,[\]()]/g;
const NO_HISTORY = 'expected a list of operations, or one operation per line';

const lineEnds = (text: string): number => text.split('\n').length - 1;

/**
 * Parses one map at a time, regardless of line breaks. Each event records the line it starts on.
 */
export function readEdn(text: string): ReadEventsResult {
  const events: HistoryEvent[] = [];
  let [depth, line, begin, end] = [0, 1, 0, 0];
  /** Returns an error if there is unexpected text between the last map and `to`. */
  const strange = (to: number): ReadEventsResult | undefined => {
    const at = text
      .slice(end, to)
      .split('\n')
      .findIndex((one) => one.replace(AROUND, '') !== '');
    return at < 0 ? undefined : { type: 'error', line: line + at, message: NO_HISTORY };
  };
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === '{' && depth++ === 0) {
      const problem = strange(index);
      if (problem !== undefined) return problem;
      line += lineEnds(text.slice(end, index));
      begin = index;
    } else if (token === '}' && depth > 0 && --depth === 0) {
      const map = text.slice(begin, index + 1);
      const isDiscarded = /#_\s*$/.test(text.slice(end, begin));
      const read = isDiscarded ? undefined : eventOfEdn(map, line);
      if (read?.type === 'error') return read;
      if (read !== undefined) events.push(read);
      line += lineEnds(map);
      end = index + 1;
    }
  }
  if (depth > 0)
    return { type: 'error', line, message: 'the operation that starts here is not closed' };
  return strange(text.length) ?? { type: 'ok', events };
}

function eventOfEdn(text: string, line: number): HistoryEvent | HistoryError {
  try {
    const map = parse(text);
    return isRecord(map) ? eventOf(map, line) : { type: 'error', line, message: 'no map' };
  } catch {
    return { type: 'error', line, message: 'the operation that starts here is not valid EDN' };
  }
}

/**
 * Matches `… 3 :invoke :cas [1 2]` after any logger prefix, but not the analysis maps at the end of
 * a log.
 */
const LOGGED = /(?:^|\s)(?!\S*:type\s)(\S+)\s+:(invoke|ok|fail|info)\s+:(\S+)(?:\s+(\S(?:.*\S)?))?/;

/**
 * Checks the whole text, because database setup may log thousands of lines before the first
 * operation.
 */
export const isJepsenLog = (text: string): boolean =>
  text.split('\n').some((line) => !line.trimStart().startsWith('{') && LOGGED.test(line));

const WORD_OR_BRACKET = new RegExp(`${STRING_OR_WORD.source}|([[{(])|([\\]})])`, 'gs');

/** Cuts off whatever follows the first value, because the parser would check that too. */
function firstValue(text: string): string {
  let depth = 0;
  for (const { 0: token, 1: opens, 2: closes, index } of text.matchAll(WORD_OR_BRACKET)) {
    if (opens !== undefined) depth++;
    if (closes !== undefined) depth--;
    // A tag belongs to the value after it.
    if (depth <= 0 && !token.startsWith('#')) return text.slice(0, index + token.length);
  }
  return text;
}

/** Parses the last columns: a value, then an optional error that need not be EDN. */
function valueAndError(text: string): { readonly value: Plain; readonly error: Plain } | undefined {
  try {
    const columns = parse(`[${text}]`);
    if (isList(columns)) return { value: columns[0], error: columns[1] };
  } catch {
    // The error is plain text, such as `Connection refused`.
  }
  try {
    return { value: parse(firstValue(text)), error: text };
  } catch {
    return undefined;
  }
}

export function readJepsenLog(text: string): ReadEventsResult {
  const events: HistoryEvent[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const [, process = '', type = '', f = '', rest = ''] = LOGGED.exec(line) ?? [];
    if (process === '') continue; // Skip other log lines.
    const read = valueAndError(rest);
    if (read === undefined)
      return { type: 'error', line: i + 1, message: `cannot read the value ${rest}` };
    const event = eventOf({ process, type, f, ...read }, i + 1);
    if (event.type === 'error') return event;
    events.push(event);
  }
  return { type: 'ok', events };
}
