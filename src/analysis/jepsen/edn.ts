/** Histories in Clojure's notation: one vector or list of maps, or a map a line; and Jepsen's log lines. */

import { isRecord } from '#base/serializable.ts';
// Its index is CommonJS, and would bring the writer into the worker too.
import { parseEDNString } from 'edn-data/dist/parse.js';

import { eventOf, type HistoryEvent, type ReadEvents } from '#analysis/jepsen/event.ts';
import { isList, textOf, withLongNumbers, type Plain } from '#analysis/jepsen/value.ts';

const OPTIONS = {
  mapAs: 'map',
  keywordAs: 'string',
  listAs: 'array',
  setAs: 'array',
  symbolAs: 'string',
  charAs: 'string',
} as const;

/** The result of parsing with these options. `#inst` gives a date, and other tags give `{ tag, val }`. */
type Edn =
  | Exclude<Plain, object>
  | { toJSON(): string }
  | readonly Edn[]
  | Map<Edn, Edn>
  | { readonly tag: string; readonly val: Edn };

/** The parser takes quadratic time in the length of a symbol or a number. */
const WORD_MAX = 4096;
const STRING_OR_WORD = /"[^"\\]*(?:\\.[^"\\]*)*"?|[^ \t\n,"[\]{}()]+/gs;

/** Reads one value. @throws where the text is none */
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

/** Braces, and what may hold one that is none: texts, characters and comments. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\\.|;[^\n]*|[{}]/gs;
/** Around the maps: comments, the tags of records, the brackets of a list. */
const AROUND = /;.*|#[\w.$/-]+|[\s,[\]()]/g;
const NO_HISTORY = 'neither a list of operations nor one a line';

const lineEnds = (text: string): number => text.split('\n').length - 1;

/** Map by map, however they are spread over lines: each event has the line on which it begins. */
export function readEdn(text: string): ReadEvents {
  const events: HistoryEvent[] = [];
  let [depth, line, begin, end] = [0, 1, 0, 0];
  /** What stands between the last map and a place, where that is more than may. */
  const strange = (to: number): ReadEvents | undefined => {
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
      if (typeof read === 'string') return { type: 'error', line, message: read };
      if (read !== undefined) events.push(read);
      line += lineEnds(map);
      end = index + 1;
    }
  }
  if (depth > 0)
    return { type: 'error', line, message: 'the operation that begins here has no end' };
  return strange(text.length) ?? { type: 'ok', events };
}

function eventOfEdn(text: string, line: number): HistoryEvent | string {
  try {
    const map = parse(text);
    return isRecord(map) ? eventOf(map, line) : 'no map';
  } catch {
    return 'no EDN';
  }
}

/** `… 3 :invoke :cas [1 2]`, whatever a logger writes before it. The maps of the analysis at a log's end are none. */
const LOGGED = /(?:^|\s)(?!\S*:type\s)(\S+)\s+:(invoke|ok|fail|info)\s+:(\S+)(?:\s+(\S(?:.*\S)?))?/;

/** Setting up the database may take thousands of lines before the first operation. */
export const isJepsenLog = (text: string): boolean =>
  text.split('\n').some((line) => !line.trimStart().startsWith('{') && LOGGED.test(line));

/** The last columns: a value, and behind it what went wrong, which need not be EDN. */
function valueAndError(text: string): { readonly value: Plain; readonly error: Plain } | undefined {
  try {
    const columns = parse(`[${text}]`);
    if (isList(columns)) return { value: columns[0], error: columns[1] };
  } catch {
    // A sentence stands there, such as `Connection refused`.
  }
  try {
    return { value: parse(text), error: text };
  } catch {
    return undefined;
  }
}

export function readJepsenLog(text: string): ReadEvents {
  const events: HistoryEvent[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const [, process = '', type = '', f = '', rest = 'nil'] = LOGGED.exec(line) ?? [];
    if (process === '') continue; // other lines of the log
    const read = valueAndError(rest);
    if (read === undefined)
      return { type: 'error', line: i + 1, message: `cannot read the value ${rest}` };
    const event = eventOf({ process, type, f, ...read }, i + 1);
    if (typeof event === 'string') return { type: 'error', line: i + 1, message: event };
    events.push(event);
  }
  return { type: 'ok', events };
}
