/** Evaluates a jq filter, yielding its results in order. */

import { callBuiltin, recurse, type FilterRunner } from '#terminal/shell/tools/jq/jq-functions.ts';
import {
  evaluateAssignment,
  childPaths,
  callPathFunction,
} from '#terminal/shell/tools/jq/jq-paths.ts';
import type { JqNode, JqPattern } from '#terminal/shell/tools/jq/jq-parse.ts';
import { REGEX_FUNCTIONS, callRegexFunction } from '#terminal/shell/tools/jq/jq-search.ts';
import {
  applyOperator,
  first,
  applyFormat,
  indexValue,
  isList,
  isTrue,
  JqError,
  JqUndefinedError,
  kindOf,
  numberOf,
  type JqResults,
} from '#terminal/shell/tools/jq/jq-values.ts';
import type { JqValue } from '#terminal/shell/tools/jq/json-text.ts';

/** A `def` function or a filter argument, with its captured scope. */
interface Closure {
  readonly parameters: readonly string[];
  readonly body: JqNode;
  readonly scope: JqScope;
  /**
   * A filter argument is not in its own scope, because the caller may have a parameter with the
   * same name.
   */
  readonly isArgument?: boolean;
}

/** The names visible to a filter. Functions are keyed by name and arity. */
export interface JqScope {
  readonly variables: ReadonlyMap<string, JqValue>;
  readonly functions: ReadonlyMap<string, Closure>;
  /** Values not yet consumed by `input` and `inputs`. Set only with `-n`. */
  readonly inputs: JqValue[] | undefined;
}

/** Functions that yield one result per argument value, as in `startswith("a", "b")`. */
const FOR_EACH_VALUE = /^(?:contains|inside|startswith|endswith|has)$/;
const DEPTH_MAX = 500;
const TEXTS_MAX = 1_000_000;

export function* evaluateJq(node: JqNode, input: JqValue, scope: JqScope, depth = 0): JqResults {
  if (depth > DEPTH_MAX) throw new JqError('nested too deeply');
  const run = (inner: JqNode, value: JqValue = input): JqResults =>
    evaluateJq(inner, value, scope, depth + 1);
  const bound = (pattern: JqPattern, value: JqValue): JqScope => ({
    ...scope,
    variables: new Map([
      ...scope.variables,
      ...pattern.map(([name, part]) => [name, first(run(part, value))] as const),
    ]),
  });
  switch (node.type) {
    case 'identity':
      yield input;
      return;
    case 'recurse':
      yield* recurse(input, 0);
      return;
    case 'literal':
      yield node.value;
      return;
    case 'text': {
      let texts = [''];
      for (const part of node.parts) {
        const ends =
          typeof part === 'string'
            ? [part]
            : Array.from(run(part), (value) => applyFormat(node.format, value));
        const begun = texts;
        if (begun.length * ends.length > TEXTS_MAX)
          throw new JqError(`a string has at most ${TEXTS_MAX} results here`);
        texts = ends.flatMap((end) => begun.map((text) => text + end));
      }
      yield* texts;
      return;
    }
    case 'index':
      for (const from of run(node.from))
        for (const at of run(node.at))
          if (
            !node.quiet ||
            from === null ||
            kindOf(from) === (typeof at === 'string' ? 'object' : 'array')
          )
            yield indexValue(from, at, node.quiet);
      return;
    case 'slice':
      for (const from of run(node.from)) {
        const place = (b: JqNode | undefined, open: number): number =>
          b === undefined ? open : Number(first(run(b)) ?? open);
        if (from !== null && typeof from !== 'string' && !isList(from))
          throw new JqError(`Cannot index ${kindOf(from)} with object`);
        yield from?.slice(place(node.start, 0), Math.ceil(place(node.end, Infinity))) ?? null;
      }
      return;
    case 'iterate':
      for (const from of run(node.from))
        for (const [, value] of childPaths([], from, node.quiet)) yield value;
      return;
    case 'pipe':
      for (const value of run(node.left)) yield* run(node.right, value);
      return;
    case 'comma':
      yield* run(node.left);
      yield* run(node.right);
      return;
    case 'or':
    case 'and':
      for (const left of run(node.left)) {
        if (isTrue(left) === (node.type === 'or')) yield node.type === 'or';
        else for (const right of run(node.right)) yield isTrue(right);
      }
      return;
    case 'alternative': {
      const values = [...run(node.left)].filter(isTrue);
      yield* values.length > 0 ? values : run(node.right);
      return;
    }
    case 'binary':
      for (const right of run(node.right))
        for (const left of run(node.left)) yield applyOperator(node.operator, left, right);
      return;
    case 'assign':
      yield* evaluateAssignment(node, input, run);
      return;
    case 'negate':
      for (const value of run(node.of)) yield -numberOf(value);
      return;
    case 'array':
      yield node.of === undefined ? [] : [...run(node.of)];
      return;
    case 'object':
      yield* objects(node.entries, run, new Map(), 0);
      return;
    case 'variable': {
      const value = scope.variables.get(node.name);
      if (value === undefined) throw new JqError(`$${node.name} is not defined`);
      yield value;
      return;
    }
    case 'bind':
      for (const value of run(node.from))
        yield* evaluateJq(node.body, input, bound(node.pattern, value), depth + 1);
      return;
    case 'if':
      for (const test of run(node.test)) yield* run(isTrue(test) ? node.yes : node.no);
      return;
    case 'try':
      try {
        yield* run(node.body);
      } catch (error) {
        if (!(error instanceof JqError) || error instanceof JqUndefinedError) throw error;
        if (node.handler !== undefined) yield* run(node.handler, error.message);
      }
      return;
    case 'reduce':
    case 'foreach': {
      let value = first(run(node.init));
      for (const item of run(node.from)) {
        const inner = bound(node.pattern, item);
        value = first(evaluateJq(node.update, value, inner, depth + 1));
        if (node.type === 'foreach')
          yield* node.extract === undefined
            ? [value]
            : evaluateJq(node.extract, value, inner, depth + 1);
      }
      if (node.type === 'reduce') yield value;
      return;
    }
    case 'define':
      yield* evaluateJq(node.rest, input, withFunction(scope, node.name, node), depth + 1);
      return;
    case 'call': {
      const own = scope.functions.get(`${node.name}/${node.args.length}`);
      if (own === undefined && (node.name === 'input' || node.name === 'inputs'))
        yield* takeInputs(node.name, scope);
      else if (own === undefined && REGEX_FUNCTIONS.test(node.name))
        yield* callRegexFunction(node.name, node.args, input, run);
      else if (own === undefined && FOR_EACH_VALUE.test(node.name) && node.args[0] !== undefined) {
        const [given] = node.args;
        for (const value of run(given))
          yield* callBuiltin(node.name, node.args, input, function* (inner, other) {
            yield* inner === given ? [value] : run(inner, other);
          });
      } else if (own === undefined)
        yield* (
          callPathFunction(node.name, node.args, input, run) ??
          callBuiltin(node.name, node.args, input, run)
        );
      else yield* evaluateJq(own.body, input, withArguments(own, node, scope, run), depth + 1);
    }
  }
}

function takeInputs(name: string, { inputs }: JqScope): readonly JqValue[] {
  if (inputs === undefined) throw new JqError(`${name} needs -n here`);
  if (name === 'input' && inputs.length === 0) throw new JqError('No more inputs');
  return inputs.splice(0, name === 'input' ? 1 : inputs.length);
}

const withFunction = (
  scope: JqScope,
  name: string,
  { parameters, body }: Omit<Closure, 'scope'>,
): JqScope => ({
  ...scope,
  functions: new Map([
    ...scope.functions,
    [`${name}/${parameters.length}`, { parameters, body, scope }],
  ]),
});

/**
 * Builds the scope of a function body: the defining scope, the function itself, and its arguments
 * (filters, or values if prefixed with `$`).
 */
function withArguments(
  own: Closure,
  { name, args }: Extract<JqNode, { readonly type: 'call' }>,
  caller: JqScope,
  run: FilterRunner,
): JqScope {
  if (own.isArgument === true) return own.scope;
  const variables = new Map(own.scope.variables);
  const functions = new Map([...own.scope.functions, [`${name}/${args.length}`, own]]);
  for (const [i, parameter] of own.parameters.entries()) {
    const body = args[i];
    if (body === undefined) continue;
    if (parameter.startsWith('$')) variables.set(parameter.slice(1), first(run(body)));
    else functions.set(`${parameter}/0`, { parameters: [], body, scope: caller, isArgument: true });
  }
  return { ...own.scope, variables, functions };
}

function* objects(
  entries: readonly (readonly [JqNode, JqNode])[],
  run: FilterRunner,
  made: ReadonlyMap<string, JqValue>,
  at: number,
): JqResults {
  const entry = entries[at];
  if (entry === undefined) {
    yield made;
    return;
  }
  for (const key of run(entry[0])) {
    if (typeof key !== 'string') throw new JqError(`Object keys must be strings`);
    for (const value of run(entry[1]))
      yield* objects(entries, run, new Map([...made, [key, value]]), at + 1);
  }
}
