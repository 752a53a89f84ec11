/** jq's built-in functions. */

import { assertDefined } from '#base/assert.ts';
import type { JqNode } from '#terminal/shell/tools/jq/jq-parse.ts';
import {
  applyOperator,
  contains,
  describeJqValue,
  first,
  applyFormat,
  indexValue,
  isList,
  isObject,
  isTrue,
  JqHalt,
  JqError,
  JqUndefinedError,
  keysOf,
  kindOf,
  lengthOf,
  listOf,
  numberOf,
  compareJson,
  textOf,
  type JqResults,
} from '#terminal/shell/tools/jq/jq-values.ts';
import { utf8 } from '#base/bytes.ts';
import {
  formatJqJson,
  InvalidJsonError,
  readJsonTexts,
  type JqValue,
} from '#terminal/shell/tools/jq/json-text.ts';
import { daysSinceEpoch, formatDate } from '#terminal/text/dates.ts';

/** Runs a filter on `value`, which defaults to the current input. */
export type FilterRunner = (node: JqNode, value?: JqValue) => JqResults;

const DEPTH_MAX = 500;
const RANGE_MAX = 1_000_000;

/** Yields a value and all its descendants. */
export function* recurse(value: JqValue, depth: number): JqResults {
  if (depth > DEPTH_MAX) throw new JqError('nested too deeply');
  yield value;
  if (isList(value)) for (const item of value) yield* recurse(item, depth + 1);
  else if (isObject(value)) for (const item of value.values()) yield* recurse(item, depth + 1);
}

/** Type selectors and the types they let through. */
const KINDS: Readonly<Record<string, readonly string[]>> = {
  strings: ['string'],
  numbers: ['number'],
  booleans: ['boolean'],
  arrays: ['array'],
  objects: ['object'],
  nulls: ['null'],
  scalars: ['null', 'boolean', 'number', 'string'],
  iterables: ['array', 'object'],
};

const SECONDS_MAX = 1e12;

function dateText(seconds: JqValue, format: string): string {
  if (!(Math.abs(numberOf(seconds)) < SECONDS_MAX))
    throw new JqError(`${describeJqValue(seconds)} is no time`);
  return formatDate(numberOf(seconds) * 1000, 0, format);
}

function secondsOf(date: JqValue): number {
  const found = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)Z$/.exec(textOf(date));
  if (found === null)
    throw new JqError(`date "${textOf(date)}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  const [, year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = found.map(Number);
  return daysSinceEpoch(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second;
}

const PLAIN: Readonly<Record<string, (input: JqValue) => JqValue>> = {
  length: lengthOf,
  keys: keysOf,
  keys_unsorted: (v) => (isObject(v) ? [...v.keys()] : keysOf(v)),
  values: (v) => v,
  not: (v) => !isTrue(v),
  type: kindOf,
  add: (v) => listOf(v).reduce<JqValue>((sum, x) => applyOperator('+', sum, x), null),
  tostring: (v) => (typeof v === 'string' ? v : formatJqJson(v, 0)),
  tojson: (v) => formatJqJson(v, 0),
  ascii_downcase: (v) => textOf(v).replace(/[A-Z]/g, (ch) => ch.toLowerCase()),
  ascii_upcase: (v) => textOf(v).replace(/[a-z]/g, (ch) => ch.toUpperCase()),
  reverse: (v) =>
    typeof v === 'string' ? Array.from(v).toReversed().join('') : listOf(v).toReversed(),
  abs: (v) => Math.abs(numberOf(v)),
  fabs: (v) => Math.abs(numberOf(v)),
  todate: (v) => dateText(v, '%FT%TZ'),
  todateiso8601: (v) => dateText(v, '%FT%TZ'),
  fromdate: secondsOf,
  fromdateiso8601: secondsOf,
  sqrt: (v) => Math.sqrt(numberOf(v)),
  trim: (v) => textOf(v).trim(),
  explode: (v) => Array.from(textOf(v), (ch) => assertDefined(ch.codePointAt(0), 'code point')),
  implode: (v) => String.fromCodePoint(...listOf(v).map(numberOf)),
  utf8bytelength: (v) => utf8(textOf(v)).length,
  transpose: (v) => {
    const rows = listOf(v).map(listOf);
    return Array.from({ length: Math.max(0, ...rows.map((row) => row.length)) }, (_, i) =>
      rows.map((row) => row[i] ?? null),
    );
  },
  floor: (v) => Math.floor(numberOf(v)),
  ceil: (v) => Math.ceil(numberOf(v)),
  round: (v) => Math.sign(numberOf(v)) * Math.round(Math.abs(numberOf(v))),
  first: (v) => listOf(v)[0] ?? null,
  last: (v) => listOf(v).at(-1) ?? null,
  any: (v) => listOf(v).some(isTrue),
  all: (v) => listOf(v).every(isTrue),
  flatten: (v) => listOf(v).flatMap((x) => (isList(x) ? listOf(PLAIN['flatten']?.(x) ?? x) : [x])),
  to_entries: (v) =>
    (isObject(v) ? [...v] : listOf(v).map((value, i) => [i, value] as const)).map(
      ([key, value]: readonly [JqValue, JqValue]) =>
        new Map<string, JqValue>([
          ['key', key],
          ['value', value],
        ]),
    ),
  from_entries: (v) =>
    new Map(
      listOf(v).map((e) => [
        textOf(
          indexValue(e, 'key', true) ?? indexValue(e, 'name', true) ?? indexValue(e, 'Key', true),
        ),
        indexValue(e, 'value', true) ?? indexValue(e, 'Value', true),
      ]),
    ),
  tonumber: (v) => {
    if (typeof v !== 'string') return numberOf(v);
    if (v.trim() === '' || !Number.isFinite(Number(v)))
      throw new JqError(`${describeJqValue(v)} cannot be parsed as a number`);
    return /^-?\d+$/.test(v) && !Number.isSafeInteger(Number(v)) ? BigInt(v) : Number(v);
  },
  fromjson: (v) => {
    try {
      return readJsonTexts(textOf(v))[0] ?? null;
    } catch (error) {
      if (error instanceof InvalidJsonError)
        throw new JqError(`${error.message} (while parsing '${textOf(v)}')`);
      throw error;
    }
  },
};

/** Returns the values sorted and paired with their keys, for `sort_by(f)` and similar functions. */
function keyed(
  input: JqValue,
  by: JqNode | undefined,
  run: FilterRunner,
): readonly { readonly key: JqValue; readonly value: JqValue }[] {
  const pairs = listOf(input).map((value) => ({
    key: by === undefined ? value : [...run(by, value)],
    value,
  }));
  return pairs.toSorted((a, b) => compareJson(a.key, b.key));
}

/**
 * Calls a built-in function.
 * @throws JqError
 */
export function* callBuiltin(
  name: string,
  args: readonly JqNode[],
  input: JqValue,
  run: FilterRunner,
): JqResults {
  const [a, b] = args;
  if (name.startsWith('@')) {
    yield applyFormat(name, input);
    return;
  }
  const plain = Object.hasOwn(PLAIN, name) ? PLAIN[name] : undefined;
  if (args.length === 0 && plain !== undefined) {
    if (name !== 'values' || input !== null) yield plain(input);
    return;
  }
  const kinds = Object.hasOwn(KINDS, name) ? KINDS[name] : undefined;
  if (kinds !== undefined) {
    if (kinds.includes(kindOf(input))) yield input;
    return;
  }
  const argument = (): JqValue => (a === undefined ? null : first(run(a)));
  switch (name) {
    case 'empty':
      return;
    case 'error':
      throw new JqError(applyFormat('', a === undefined ? input : argument()));
    case 'select':
      if (a !== undefined) for (const test of run(a)) if (isTrue(test)) yield input;
      return;
    case 'map':
      yield listOf(input).flatMap((value) => (a === undefined ? [value] : [...run(a, value)]));
      return;
    case 'map_values': {
      const changed = (value: JqValue): readonly JqValue[] =>
        a === undefined ? [value] : [...run(a, value)].slice(0, 1);
      yield isObject(input)
        ? new Map(
            [...input].flatMap(([key, old]) => changed(old).map((value) => [key, value] as const)),
          )
        : listOf(input).flatMap(changed);
      return;
    }
    case 'recurse':
      yield* recurse(input, 0);
      return;
    case 'has':
      yield isObject(input)
        ? input.has(textOf(argument()))
        : input !== null && Number(argument()) < listOf(input).length;
      return;
    case 'contains':
    case 'inside': {
      const [outer, inner] = name === 'contains' ? [input, argument()] : [argument(), input];
      yield contains(outer, inner);
      return;
    }
    case 'startswith':
      yield textOf(input).startsWith(textOf(argument()));
      return;
    case 'endswith':
      yield textOf(input).endsWith(textOf(argument()));
      return;
    case 'ltrimstr': {
      const prefix = argument();
      yield typeof input === 'string' && typeof prefix === 'string' && input.startsWith(prefix)
        ? input.slice(prefix.length)
        : input;
      return;
    }
    case 'rtrimstr': {
      const suffix = argument();
      yield typeof input === 'string' &&
      typeof suffix === 'string' &&
      suffix !== '' &&
      input.endsWith(suffix)
        ? input.slice(0, -suffix.length)
        : input;
      return;
    }
    case 'strftime':
      yield dateText(input, textOf(argument()));
      return;
    case 'pow':
      if (b !== undefined) yield numberOf(argument()) ** numberOf(first(run(b)));
      return;
    case 'IN':
      if (a !== undefined)
        yield (b === undefined ? [input] : [...run(b)]).some((x) =>
          [...run(a)].some((y) => compareJson(x, y) === 0),
        );
      return;
    case 'join':
      yield listOf(input)
        .map((v) => (v === null ? '' : typeof v === 'string' ? v : formatJqJson(v, 0)))
        .join(textOf(argument()));
      return;
    case 'sort':
    case 'sort_by':
      yield keyed(input, a, run).map(({ value }) => value);
      return;
    case 'min_by':
    case 'min':
      yield keyed(input, a, run)[0]?.value ?? null;
      return;
    case 'max_by':
    case 'max':
      yield keyed(input, a, run).at(-1)?.value ?? null;
      return;
    case 'unique':
    case 'unique_by':
    case 'group_by': {
      const groups: { readonly key: JqValue; readonly values: JqValue[] }[] = [];
      for (const { key, value } of keyed(input, a, run)) {
        const last = groups.at(-1);
        if (last !== undefined && compareJson(last.key, key) === 0) last.values.push(value);
        else groups.push({ key, values: [value] });
      }
      yield groups.map(({ values }) => (name === 'group_by' ? values : (values[0] ?? null)));
      return;
    }
    case 'first':
      if (a !== undefined)
        for (const value of run(a)) {
          yield value;
          break;
        }
      return;
    case 'last':
      if (a !== undefined) yield* [...run(a)].slice(-1);
      return;
    case 'limit': {
      let left = Number(argument());
      if (b !== undefined && left > 0)
        for (const value of run(b)) {
          yield value;
          if (--left <= 0) return;
        }
      return;
    }
    case 'range': {
      const [from, to] =
        b === undefined ? [0, Number(argument())] : [Number(argument()), Number(first(run(b)))];
      const step = args[2] === undefined ? 1 : Number(first(run(args[2])));
      const count = step === 0 ? 0 : (to - from) / step;
      if (count > RANGE_MAX) throw new JqError(`range makes at most ${RANGE_MAX} numbers here`);
      for (let n = 0; n < count; n++) yield from + n * step;
      return;
    }
    case 'any':
    case 'all': {
      const [values, test] =
        a !== undefined && b !== undefined ? [[...run(a)], b] : [listOf(input), a];
      const tests = values.map((value) => test !== undefined && isTrue(first(run(test, value))));
      yield name === 'any' ? tests.some(Boolean) : tests.every(Boolean);
      return;
    }
    case 'with_entries': {
      const entries = listOf(PLAIN['to_entries']?.(input) ?? []).flatMap((e) =>
        a === undefined ? [e] : [...run(a, e)],
      );
      yield PLAIN['from_entries']?.(entries) ?? null;
      return;
    }
    case 'index':
    case 'rindex': {
      if (isList(input)) {
        const wantedItem = argument();
        const row = isList(wantedItem) ? wantedItem : [wantedItem];
        const places = input.flatMap((_, i) =>
          compareJson(input.slice(i, i + row.length), row) === 0 ? [i] : [],
        );
        yield (name === 'index' ? places[0] : places.at(-1)) ?? null;
        return;
      }
      const [text, wanted] = [textOf(input), textOf(argument())];
      const at = name === 'index' ? text.indexOf(wanted) : text.lastIndexOf(wanted);
      yield at < 0 ? null : at;
      return;
    }
    case 'halt':
      throw new JqHalt('', 0);
    case 'halt_error':
      throw new JqHalt(
        typeof input === 'string' ? input : `${formatJqJson(input, 0)}\n`,
        numberOf(argument() ?? 5),
      );
    default:
      throw new JqUndefinedError(`${name}/${args.length} is not defined (or not supported here)`);
  }
}
