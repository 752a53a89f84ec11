/** Describes the statements of a solution: the names that they use, and their conditions. */

import type { AnyNode } from 'acorn';
import { full, fullAncestor } from 'acorn-walk';

/** A simple statement, the head of a branch or loop, or the expression of an arrow function. */
export interface Statement {
  readonly node: AnyNode;
  /** The nodes that enclose it, outermost first, including itself. */
  readonly path: readonly AnyNode[];
  readonly line: number;
  readonly lines: readonly number[];
  /** Its lines that compute something, which are the ones worth marking. */
  readonly marks: readonly number[];
  /** The lines of the top-level constants that it uses. */
  readonly constants: readonly number[];
  /** The variables and properties that it mentions. */
  readonly names: ReadonlySet<string>;
  readonly variables: ReadonlySet<string>;
  /** The variables that it declares or assigns. */
  readonly defines: ReadonlySet<string>;
  /** The properties that it assigns. */
  readonly assigns: ReadonlySet<string>;
  readonly calls: ReadonlySet<string>;
  /** Whether it uses a parameter as a value, so that the caller has a part in its result. */
  readonly usesArgument: boolean;
  /** Whether it only names a part of an object, or selects the code for a type of message. */
  readonly isPlumbing: boolean;
  /** Whether it is the whole code for a type of message, and so only passes the message on. */
  readonly isDispatch: boolean;
  /** Whether it is the whole body of a function that only looks into the log. */
  readonly isHelper: boolean;
  readonly isResult: boolean;
  /** The type of the message that it puts together, `ctx.dump` for a snapshot, or `nextIndex`. */
  readonly draft: string | undefined;
  /** The name of its function. */
  readonly owner: string | undefined;
  /** The branches and loops of its function that enclose it or can jump past it. */
  readonly guards: Statement[];
}

export const isFunction = (node: AnyNode): node is Extract<AnyNode, { params: unknown }> =>
  'params' in node;

const JUMP = /^(?:Return|Continue|Break|Throw)Statement$/;

/** Returns the expression that a branch or loop evaluates. */
export function conditionOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'SwitchStatement') return node.discriminant;
  if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') return node.right;
  return node.type.endsWith('Statement') && 'test' in node ? (node.test ?? undefined) : undefined;
}

/** Returns the nodes that make up a statement, without its body, or none for any other node. */
function partsOf(node: AnyNode, parent: AnyNode): readonly AnyNode[] {
  const condition = conditionOf(node);
  if (condition !== undefined) {
    if (node.type === 'ForStatement')
      return [node.init ?? condition, condition, node.update ?? condition];
    return 'left' in node ? [node.left, condition] : [condition];
  }
  if (node.type === 'VariableDeclaration') return parent.type.startsWith('For') ? [] : [node];
  const isBody = isFunction(parent) && parent.expression && parent.body === node;
  return isBody || node.type === 'ExpressionStatement' || JUMP.test(node.type) ? [node] : [];
}

function nameOf(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'MemberExpression') return nameOf(node.computed ? node.object : node.property);
  return node?.type === 'Identifier' || node?.type === 'PrivateIdentifier' ? node.name : undefined;
}

function functionName(node: AnyNode | undefined): string | undefined {
  if (node === undefined) return undefined;
  if ('key' in node) return nameOf(node.key);
  return 'id' in node ? nameOf(node.id) : undefined;
}

/** Choosing one of these indexes over another is a decision that can be wrong. */
const INDEXES = new Set<string | undefined>(['length', 'commitIndex', 'lastApplied']);

const isAlias = (node: AnyNode | null | undefined): boolean =>
  node?.type === 'MemberExpression'
    ? !node.computed && !INDEXES.has(nameOf(node)) && isAlias(node.object)
    : node?.type === 'Identifier' || node?.type === 'ThisExpression';

function isPlumbing(node: AnyNode): boolean {
  if (node.type === 'VariableDeclaration')
    return (
      node.kind === 'const' &&
      node.declarations.every(({ init }) => isAlias(init) || (init && isFunction(init)))
    );
  const test = conditionOf(node);
  return (
    nameOf(test) === 'peers' ||
    nameOf(test?.type === 'BinaryExpression' ? test.left : test) === 'type'
  );
}

const contains = (outer: AnyNode, inner: AnyNode): boolean =>
  outer.start <= inner.start && inner.end <= outer.end;

const lineOf = ({ loc }: AnyNode): number => loc?.start.line ?? 0;

/** The keys and values that every message has, and that are right as they stand. */
const ENVELOPE = new Set(['term currentTerm', 'leaderId id', 'candidateId id']);
const HANDLER = /^on(?:Start|Timer|Message|ClientRequest|Persisted)$/;
const COMPARISON = /^(?:[<>]=?|[!=]==?)$/;
const BEYOND_THE_LOG = /^(?:ctx|peers|currentTerm|votedFor|volatile|extra|\w+Index|lastApplied)$/;

function isWholeBody(outer: readonly AnyNode[]): boolean {
  const [owner, parent] = [outer.findLast(isFunction), outer.at(-1)];
  if (parent?.type !== 'BlockStatement') return parent === owner;
  return parent === owner?.body && parent.body.length === 1;
}

/** Returns the line of each top-level variable that is not a function, such as a timeout. */
function constantsOf(program: AnyNode): ReadonlyMap<string | undefined, number> {
  const declarators = (program.type === 'Program' ? program.body : [])
    .map((node) => (node.type === 'ExportNamedDeclaration' ? node.declaration : node))
    .flatMap((node) => (node?.type === 'VariableDeclaration' ? node.declarations : []))
    .filter(({ init }) => init?.type === 'Literal' || init?.type === 'BinaryExpression');
  return new Map(declarators.map((node) => [nameOf(node.id), lineOf(node)]));
}

function describe(
  node: AnyNode,
  parts: readonly AnyNode[],
  path: readonly AnyNode[],
  constants: ReadonlyMap<string | undefined, number>,
): Statement {
  const names = new Set<string>();
  const variables = new Set<string>();
  const defines = new Set<string>();
  const assigns = new Set<string>();
  const calls = new Set<string>();
  const operands = new Set<string | undefined>();
  const computing = new Set([lineOf(node)]);
  const envelope = new Set<number>();
  const traits = new Set<'compares' | 'looksFurther'>();
  let draft: string | undefined;
  const assign = (target: AnyNode): void =>
    void (target.type === 'Identifier' ? defines : assigns).add(nameOf(target) ?? '');
  const visit = (inner: AnyNode, _: unknown, ancestors: AnyNode[]): void => {
    const parent = ancestors.at(-2);
    const name = nameOf(inner);
    if (name !== undefined) names.add(name);
    if (inner.type === 'Identifier') {
      variables.add(inner.name);
      const isPassedOn = parent?.type === 'CallExpression' && parent.callee.type === 'Identifier';
      if (parent?.type !== 'MemberExpression' && !isPassedOn) operands.add(name);
      if (ancestors.some((one) => one.type === 'VariableDeclarator' && contains(one.id, inner)))
        defines.add(inner.name);
    }
    if (ancestors.some(isFunction)) return;
    const property = parent?.type === 'Property' ? parent : undefined;
    const isType = nameOf(property?.key) === 'type';
    if (isType && inner.type === 'Literal') draft = String(inner.value);
    const isRoutine = isType || property?.shorthand === true;
    if (property !== undefined ? !isRoutine : inner.type === 'CallExpression')
      (ENVELOPE.has(`${nameOf(property?.key)} ${name}`) ? envelope : computing).add(lineOf(inner));
    else if (name !== undefined && !ancestors.some(({ type }) => type === 'Property'))
      computing.add(lineOf(inner));
    if (inner.type === 'BinaryExpression' && COMPARISON.test(inner.operator))
      traits.add('compares');
    if (inner.type === 'MemberExpression' && BEYOND_THE_LOG.test(name ?? ''))
      traits.add('looksFurther');
    if (inner.type === 'CallExpression') calls.add(nameOf(inner.callee) ?? '');
    if (inner.type === 'UpdateExpression') assign(inner.argument);
    if (inner.type !== 'AssignmentExpression') return;
    assign(inner.left);
    if (inner.right.type === 'Literal' && inner.right.value === 'leader') assigns.add('leader');
  };
  for (const part of parts) fullAncestor(part, visit);

  const line = lineOf(node);
  let last = parts.at(-1)?.loc?.end.line ?? line;
  // The lines of a nested function count only if that function runs.
  for (const part of parts)
    full(part, (inner) => {
      if (isFunction(inner)) last = Math.min(last, inner.loc?.start.line ?? last);
    });
  const outer = path.slice(0, -1);
  const depth = outer.findLastIndex(isFunction);
  const parameters = outer.findLast(isFunction)?.params ?? [];
  const owner = functionName(path[depth]) ?? functionName(path[depth - 1]);
  const isResult = node.type === 'ReturnStatement' || depth === outer.length - 1;
  const parent = outer.at(-1);
  const isPure = traits.size + assigns.size === 0 && !names.has('ctx');
  return {
    node,
    path,
    line,
    names,
    variables,
    defines,
    assigns,
    calls,
    lines: Array.from({ length: last - line + 1 }, (_, offset) => line + offset),
    marks: [...computing, ...(draft === undefined ? envelope : [])].sort((a, b) => a - b),
    constants: [...variables].flatMap((name) => constants.get(name) ?? []),
    usesArgument: !isPlumbing(node) && parameters.some((one) => operands.has(nameOf(one))),
    isPlumbing: isPlumbing(node) || (HANDLER.test(owner ?? '') && isWholeBody(outer) && isResult),
    isDispatch:
      parent?.type === 'SwitchCase' || (parent?.type === 'IfStatement' && isPlumbing(parent)),
    isHelper: owner !== undefined && isResult && isPure && isWholeBody(outer),
    isResult,
    draft: calls.has('dump') ? 'ctx.dump' : assigns.has('nextIndex') ? 'nextIndex' : draft,
    owner,
    guards: [],
  };
}

/** Returns the node whose remaining statements a jump skips. */
function scopeOf({ node, path }: Statement): AnyNode | undefined {
  if (node.type === 'ContinueStatement') return path.findLast(({ type }) => /For|While/.test(type));
  if (node.type === 'BreakStatement')
    return path.findLast(({ type }) => /For|While|SwitchCase/.test(type));
  return JUMP.test(node.type) ? path.findLast(isFunction) : undefined;
}

function linkGuards(siblings: readonly Statement[]): void {
  for (const guard of siblings) {
    if (conditionOf(guard.node) === undefined) continue;
    const inside = siblings.filter(({ node }) => contains(guard.node, node));
    const end = Math.max(guard.node.end, ...inside.map((one) => scopeOf(one)?.end ?? 0));
    for (const { node, guards } of siblings)
      if (node.start > guard.node.start && node.end <= end) guards.push(guard);
  }
}

/** Returns the statements inside functions. */
export function statementsOf(program: AnyNode): readonly Statement[] {
  const functions = new Map<AnyNode, Statement[]>();
  const constants = constantsOf(program);
  fullAncestor(program, (node, _, path) => {
    const parent = path.at(-2);
    const owner = path.slice(0, -1).findLast(isFunction);
    // A generator does not keep to the call stack, so it counts as a part of its consumer.
    if (parent === undefined || owner === undefined || owner.generator) return;
    const parts = partsOf(node, parent);
    if (parts.length > 0)
      functions.set(owner, [
        ...(functions.get(owner) ?? []),
        describe(node, parts, [...path], constants),
      ]);
  });
  for (const siblings of functions.values()) linkGuards(siblings);
  return [...functions.values()].flat();
}
