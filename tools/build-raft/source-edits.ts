/** Parses and edits the text of a TypeScript module. */
import { parseSync, Visitor, type ESTree } from 'vite';

export interface Edit {
  readonly node: ESTree.Span;
  readonly replacement: string;
}

export interface Change extends Edit {
  readonly node: ESTree.Node;
  /** Replaces the default description, which quotes the old and new text. */
  readonly description?: string;
}

export interface NamedFunction {
  readonly name: string;
  readonly body: ESTree.Node;
}

export function parse(source: string): ESTree.Program {
  const { program, errors } = parseSync('source.ts', source);
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  return program;
}

/** Applies edits that do not overlap. Insertions at the same position keep their order. */
export function applyEdits(source: string, edits: readonly Edit[]): string {
  let result = '';
  let position = 0;
  for (const { node, replacement } of edits.toSorted((a, b) => a.node.start - b.node.start)) {
    result += source.slice(position, node.start) + replacement;
    position = node.end;
  }
  return result + source.slice(position);
}

/** Evaluates each probe just before its statement or expression. The nodes may be nested. */
export function insertProbes(source: string, probes: ReadonlyMap<ESTree.Node, string>): string {
  const insert = (at: number, replacement: string): Edit => ({
    node: { start: at, end: at },
    replacement,
  });
  const isStatement = ({ type }: ESTree.Node): boolean => type.endsWith('Statement');
  const openings: Edit[] = [];
  const closings: Edit[] = [];
  const outermostFirst = [...probes].sort(
    ([a], [b]) => a.start - b.start || b.end - a.end || +isStatement(b) - +isStatement(a),
  );
  for (const [node, probe] of outermostFirst) {
    openings.push(insert(node.start, isStatement(node) ? `{${probe};` : `(${probe},`));
    closings.unshift(insert(node.end, isStatement(node) ? '}' : ')'));
  }
  return applyEdits(source, [...closings, ...openings]);
}

/** Returns the functions and methods that have a name, outermost first. */
export function functionsIn(program: ESTree.Program): NamedFunction[] {
  const functions: NamedFunction[] = [];
  const add = (id: ESTree.Node | null, body: ESTree.Node | null): void => {
    if (id?.type === 'Identifier' && body !== null) functions.push({ name: id.name, body });
  };
  new Visitor({
    FunctionDeclaration: ({ id, body }) => add(id, body),
    MethodDefinition: ({ key, value }) => add(key, value.body),
    VariableDeclarator({ id, init }) {
      if (init?.type === 'ArrowFunctionExpression') add(id, init.body);
    },
  }).visit(program);
  return functions;
}
