/** Makes mutants of a TypeScript module: copies that differ from it by one mechanical change. */
import { Visitor, type ESTree } from 'vite';
import { earlySuccesses } from './early-successes.ts';
import { applyEdits, functionsIn, parse, type Change } from './source-edits.ts';

export interface Mutant {
  /** The function and the change. It has no line number, so that other edits do not rename it. */
  readonly name: string;
  readonly source: string;
  /** The changed statement or expression of the original. */
  readonly node: ESTree.Node;
}

/** Each comparison is inverted, and its boundary is moved if it has one. */
const OPERATORS: Partial<Record<string, readonly string[]>> = {
  '<': ['>=', '<='],
  '<=': ['>', '<'],
  '>': ['<=', '>='],
  '>=': ['<', '>'],
  '===': ['!=='],
  '!==': ['==='],
  '&&': ['||'],
  '||': ['&&'],
};
const OPPOSITES: Partial<Record<string, string>> = {
  'Math.min': 'Math.max',
  'Math.max': 'Math.min',
};
const DELETED = ';';

function findChanges(source: string, program: ESTree.Program): Change[] {
  const changes: Change[] = [];
  const text = ({ start, end }: ESTree.Span): string => source.slice(start, end);
  const add = (node: ESTree.Node, replacement: string): void =>
    void changes.push({ node, replacement });
  const remove = (node: ESTree.Node): void => add(node, DELETED);
  const swapOperator = (node: ESTree.BinaryExpression | ESTree.LogicalExpression): void => {
    for (const operator of OPERATORS[node.operator] ?? [])
      add(node, `${text(node.left)} ${operator} ${text(node.right)}`);
  };
  const negate = ({ test }: ESTree.IfStatement | ESTree.WhileStatement): void => {
    // Negating a comparison would repeat the mutant that inverts it.
    if (test.type !== 'BinaryExpression') add(test, `!(${text(test)})`);
  };
  const literalTypes = new Set<ESTree.Node>();
  new Visitor({
    BinaryExpression(node) {
      if (node.operator === 'in') return;
      swapOperator(node);
      if (node.operator !== '+' && node.operator !== '-') return;
      const [left, right] = [text(node.left), text(node.right)];
      for (const offByOne of ['0', '2']) {
        if (left === '1') add(node, `${offByOne} ${node.operator} ${right}`);
        if (right === '1') add(node, `${left} ${node.operator} ${offByOne}`);
      }
    },
    LogicalExpression(node) {
      swapOperator(node);
      if (node.operator === '??') return;
      const omit = (omitted: ESTree.Span, kept: ESTree.Span): void =>
        void changes.push({ node, replacement: text(kept), description: `omit ${text(omitted)}` });
      omit(node.left, node.right);
      omit(node.right, node.left);
    },
    TSLiteralType: ({ literal }) => void literalTypes.add(literal),
    Literal(node) {
      if (node.value === false && !literalTypes.has(node)) add(node, 'true');
    },
    IfStatement: negate,
    WhileStatement: negate,
    CallExpression(node) {
      const opposite = OPPOSITES[text(node.callee)];
      if (opposite !== undefined) add(node, opposite + source.slice(node.callee.end, node.end));
    },
    ExpressionStatement: remove,
    ReturnStatement: remove,
    BreakStatement: remove,
    ContinueStatement: remove,
  }).visit(program);
  return changes;
}

export function mutantsOf(source: string): Mutant[] {
  const program = parse(source);
  const functions = functionsIn(program);
  const counts = new Map<string, number>();
  return [...findChanges(source, program), ...earlySuccesses(source, functions)].map((change) => {
    const { node, replacement } = change;
    const original = source.slice(node.start, node.end);
    const description =
      change.description ??
      (replacement === DELETED ? `delete ${original}` : `${original} → ${replacement}`);
    const owner = functions.find(({ body }) => body.start <= node.start && node.end <= body.end);
    const name = `${owner?.name ?? 'top level'}: ${description}`.replaceAll(/\s+/g, ' ');
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      name: count === 1 ? name : `${name} (${count})`,
      source: applyEdits(source, [change]),
      node,
    };
  });
}
