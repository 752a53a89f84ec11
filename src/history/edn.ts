/** Histories in Clojure's notation: one vector or list of maps, or a map a line; and Jepsen's log lines. */

import { isRecord } from '#kernel/plain.ts';
// Its index is CommonJS, and would bring the writer into the worker too.
import { parseEDNString } from 'edn-data/dist/parse.js';

import { eventOf, type HistoryEvent, type ReadEvents } from '#history/event.ts';
import { isList, withLongNumbers, type Plain } from '#history/value.ts';

const OPTIONS = { mapAs: 'object', keywordAs: 'string', listAs: 'array', setAs: 'array', symbolAs: 'string', charAs: 'string' } as const;

/** Reads one value. @throws where the text is none */
function parse(text: string): Plain {
  const long = withLongNumbers(text, (digits) => `${digits}N`);
  return untagged(parseEDNString(long, OPTIONS) as Plain); // the options leave plain values
}

/** A record such as `#jepsen.history.Op{…}` is its map, and any other value with a tag what stands behind it. */
function untagged(plain: Plain): Plain {
  if (typeof plain !== 'object' || plain === null) return plain;
  if (isList(plain)) return plain.map(untagged);
  if ('tag' in plain && 'val' in plain) return untagged(plain['val']);
  return Object.fromEntries(Object.entries(plain).map(([name, value]) => [name, untagged(value)]));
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
  if (depth > 0) return { type: 'error', line, message: 'the operation that begins here has no end' };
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
    if (read === undefined) return { type: 'error', line: i + 1, message: `cannot read the value ${rest}` };
    const event = eventOf({ process, type, f, ...read }, i + 1);
    if (typeof event === 'string') return { type: 'error', line: i + 1, message: event };
    events.push(event);
  }
  return { type: 'ok', events };
}
