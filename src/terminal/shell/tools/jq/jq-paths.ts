/** jq path expressions, used by `=`, `|=`, `+=`, `del` and `paths`. */

import type { JqNode } from '#terminal/shell/tools/jq/jq-parse.ts';
import type { FilterRunner } from '#terminal/shell/tools/jq/jq-functions.ts';
import {
  applyOperator,
  describeJqValue,
  first,
  indexValue,
  isList,
  isObject,
  isTrue,
  JqError,
  kindOf,
  compareJson,
  type JqResults,
} from '#terminal/shell/tools/jq/jq-values.ts';
import type { JqValue } from '#terminal/shell/tools/jq/json-text.ts';

/** Keys and indexes, outermost first. */
type Path = readonly (string | number)[];
/** A path and the value at that path. */
type PathValue = readonly [path: Path, value: JqValue];

const LENGTH_MAX = 100_000;

/**
 * Evaluates a filter as a path expression.
 * @throws JqError if the filter produces new values.
 */
export function* evaluatePaths(
  node: JqNode,
  [path, value]: PathValue,
  run: FilterRunner,
): Generator<PathValue, void> {
  const of = (inner: JqNode, place: PathValue = [path, value]): Generator<PathValue, void> =>
    evaluatePaths(inner, place, run);
  switch (node.type) {
    case 'identity':
      yield [path, value];
      return;
    case 'index':
      for (const [outer, from] of of(node.from))
        for (const at of run(node.at, value)) {
          if (typeof at !== 'string' && typeof at !== 'number')
            throw new JqError(`Cannot index ${kindOf(from)} with ${kindOf(at)}`);
          yield [[...outer, at], from === null ? null : indexValue(from, at, node.quiet)];
        }
      return;
    case 'iterate':
      for (const [outer, from] of of(node.from)) yield* childPaths(outer, from, node.quiet);
      return;
    case 'recurse':
      yield* below([path, value]);
      return;
    case 'pipe':
      for (const place of of(node.left)) yield* of(node.right, place);
      return;
    case 'comma':
      yield* of(node.left);
      yield* of(node.right);
      return;
    case 'alternative': {
      const found = [...of(node.left)].filter(([, at]) => isTrue(at));
      yield* found.length > 0 ? found : of(node.right);
      return;
    }
    case 'if':
      for (const test of run(node.test, value)) yield* of(isTrue(test) ? node.yes : node.no);
      return;
    case 'try':
      try {
        yield* of(node.body);
      } catch (error) {
        if (!(error instanceof JqError)) throw error;
      }
      return;
    case 'call': {
      const found = ofCall(node, [path, value], run);
      if (found === undefined) break;
      for (const place of found) yield place;
      return;
    }
    default: // not a path expression
      break;
  }
  throw new JqError(
    `Invalid path expression with result ${describeJqValue(first(run(node, value)))}`,
  );
}

/** Evaluates a function call as a path expression, or returns undefined if it is not one. */
function ofCall(
  { name, args }: Extract<JqNode, { readonly type: 'call' }>,
  place: PathValue,
  run: FilterRunner,
): Iterable<PathValue> | undefined {
  const [filter] = args;
  if (name === 'empty') return [];
  if (name === 'recurse' && filter === undefined) return below(place);
  if (name === 'select' && filter !== undefined)
    return [...run(filter, place[1])].filter(isTrue).map(() => place);
  if (name === 'first' && filter !== undefined)
    return [...evaluatePaths(filter, place, run)].slice(0, 1);
  return undefined;
}

/** Yields the direct children of an array or object. */
export function* childPaths(
  path: Path,
  value: JqValue,
  isQuiet: boolean,
): Generator<PathValue, void> {
  if (isList(value)) for (const [i, item] of value.entries()) yield [[...path, i], item];
  else if (isObject(value)) for (const [key, item] of value) yield [[...path, key], item];
  else if (!isQuiet) throw new JqError(`Cannot iterate over ${describeJqValue(value)}`);
}

function* below(place: PathValue): Generator<PathValue, void> {
  yield place;
  for (const inner of childPaths(...place, true)) yield* below(inner);
}

const valueAt = (value: JqValue, path: Path): JqValue =>
  path.reduce<JqValue>((at, key) => (at === null ? null : indexValue(at, key, true)), value);

/** Returns a copy with the value at a path replaced, creating missing containers. */
function put(value: JqValue, [key, ...rest]: Path, change: JqValue): JqValue {
  if (key === undefined) return change;
  if (typeof key === 'string') {
    if (value !== null && !isObject(value))
      throw new JqError(`Cannot index ${kindOf(value)} with "${key}"`);
    return new Map([...(value ?? []), [key, put(value?.get(key) ?? null, rest, change)]]);
  }
  if (value !== null && !isList(value))
    throw new JqError(`Cannot index ${kindOf(value)} with number`);
  const list = [...(value ?? [])];
  const at = key < 0 ? list.length + key : key;
  if (at < 0) throw new JqError('Out of bounds negative array index');
  if (at > LENGTH_MAX) throw new JqError('Array index too large');
  while (list.length < at) list.push(null);
  list[at] = put(list[at] ?? null, rest, change);
  return list;
}

function without(value: JqValue, [key, ...rest]: Path): JqValue {
  if (key === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = indexValue(value, key, true);
    return inner === null ? value : put(value, [key], without(inner, rest));
  }
  if (isObject(value)) return new Map([...value].filter(([name]) => name !== key));
  const at = typeof key === 'number' && key < 0 && isList(value) ? value.length + key : key;
  return isList(value) ? value.filter((_, i) => i !== at) : value;
}

/** Deletes paths from last to first, so that earlier indexes stay valid. */
const withoutAll = (value: JqValue, paths: readonly Path[]): JqValue =>
  paths.toSorted((a, b) => compareJson(b, a)).reduce(without, value);

/** Evaluates an assignment, `PATHS operator FILTER`. */
export function* evaluateAssignment(
  { operator, left, right }: Extract<JqNode, { readonly type: 'assign' }>,
  input: JqValue,
  run: FilterRunner,
): JqResults {
  const places = [...evaluatePaths(left, [[], input], run)].map(([path]) => path);
  if (operator === '|=') {
    const gone: Path[] = [];
    let value = input;
    for (const path of places) {
      const [change] = [...run(right, valueAt(value, path))];
      if (change === undefined) gone.push(path);
      else value = put(value, path, change);
    }
    yield withoutAll(value, gone);
    return;
  }
  const sign = operator.slice(0, -1);
  for (const operand of run(right, input))
    yield places.reduce<JqValue>((value, path) => {
      const old = valueAt(value, path);
      const change =
        sign === ''
          ? operand
          : sign === '//'
            ? isTrue(old)
              ? old
              : operand
            : applyOperator(sign, old, operand);
      return put(value, path, change);
    }, input);
}

/** Calls a path-related builtin, or returns undefined for any other name. */
export function callPathFunction(
  name: string,
  args: readonly JqNode[],
  input: JqValue,
  run: FilterRunner,
): JqResults | undefined {
  const [a, b] = args;
  const pathOf = (value: JqValue): Path =>
    isList(value)
      ? value.flatMap((key) => (typeof key === 'string' || typeof key === 'number' ? [key] : []))
      : [];
  switch (`${name}/${args.length}`) {
    case 'del/1':
      return one(
        withoutAll(
          input,
          a === undefined ? [] : [...evaluatePaths(a, [[], input], run)].map(([path]) => path),
        ),
      );
    case 'delpaths/1':
      return one(
        withoutAll(
          input,
          a === undefined
            ? []
            : [first(run(a))].flatMap((list) => (isList(list) ? list.map(pathOf) : [])),
        ),
      );
    case 'path/1':
      return a === undefined
        ? undefined
        : all([...evaluatePaths(a, [[], input], run)].map(([path]) => path));
    case 'paths/0':
      return all([...below([[], input])].flatMap(([path]) => (path.length === 0 ? [] : [path])));
    case 'paths/1':
      return all(
        [...below([[], input])].flatMap(([path, value]) =>
          path.length > 0 && a !== undefined && isTrue(first(run(a, value))) ? [path] : [],
        ),
      );
    case 'leaf_paths/0':
      return all(
        [...below([[], input])].flatMap(([path, value]) =>
          isList(value) || isObject(value) ? [] : [path],
        ),
      );
    case 'getpath/1':
      return a === undefined ? undefined : one(valueAt(input, pathOf(first(run(a)))));
    case 'setpath/2':
      return a === undefined || b === undefined
        ? undefined
        : one(put(input, pathOf(first(run(a))), first(run(b))));
    case 'walk/1':
      return a === undefined ? undefined : one(walked(input, a, run));
    default:
      return undefined;
  }
}

function walked(value: JqValue, filter: JqNode, run: FilterRunner): JqValue {
  const inner = isList(value)
    ? value.map((item) => walked(item, filter, run))
    : isObject(value)
      ? new Map([...value].map(([key, item]) => [key, walked(item, filter, run)]))
      : value;
  return first(run(filter, inner));
}

function* one(value: JqValue): JqResults {
  yield value;
}
function* all(values: readonly JqValue[]): JqResults {
  yield* values;
}
