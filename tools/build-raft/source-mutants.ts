/** Makes mutants of a TypeScript module: copies that differ from it by one mechanical change. */
import { parseSync, Visitor, type ESTree } from 'vite';

export interface Mutant {
  /** The function and the change. It has no line number, so that other edits do not rename it. */
  readonly name: string;
  readonly source: string;
}

interface Change {
  readonly node: ESTree.Span;
  readonly replacement: string;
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
  const add = (node: ESTree.Span, replacement: string): void =>
    void changes.push({ node, replacement });
  const remove = (node: ESTree.Span): void => add(node, DELETED);
  const swapOperator = (node: ESTree.BinaryExpression | ESTree.LogicalExpression): void => {
    for (const operator of OPERATORS[node.operator] ?? [])
      add(node, `${text(node.left)} ${operator} ${text(node.right)}`);
  };
  const negate = ({ test }: ESTree.IfStatement | ESTree.WhileStatement): void => {
    // Negating a comparison would repeat the mutant that inverts it.
    if (test.type !== 'BinaryExpression') add(test, `!(${text(test)})`);
  };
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
    LogicalExpression: swapOperator,
    IfStatement: negate,
    WhileStatement: negate,
    CallExpression(node) {
      const opposite = OPPOSITES[text(node.callee)];
      if (opposite !== undefined) add(node, opposite + source.slice(node.callee.end, node.end));
    },
    ExpressionStatement: remove,
    ReturnStatement: remove,
    BreakStatement: remove,
  }).visit(program);
  return changes;
}

function functionAt(program: ESTree.Program, offset: number): string {
  const statement = program.body.find(({ end }) => offset < end);
  const node = statement?.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
  return (node?.type === 'FunctionDeclaration' ? node.id?.name : undefined) ?? 'top level';
}

export function mutantsOf(source: string): Mutant[] {
  const { program, errors } = parseSync('source.ts', source);
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  const counts = new Map<string, number>();
  return findChanges(source, program).map(({ node: { start, end }, replacement }) => {
    const original = source.slice(start, end);
    const change = replacement === DELETED ? `delete ${original}` : `${original} → ${replacement}`;
    const name = `${functionAt(program, start)}: ${change}`.replaceAll(/\s+/g, ' ');
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      name: count === 1 ? name : `${name} (${count})`,
      source: source.slice(0, start) + replacement + source.slice(end),
    };
  });
}
