/** Finds the changes that make a Raft handler report a success without doing its work. */
import type { ESTree } from 'vite';
import { applyEdits, type Change, type Edit, type NamedFunction } from './source-edits.ts';

/** Solutions choose their own messages, so a reply is recognized by its fields or its recipient. */
const REPLY = /\b(?:send|reply)\((?:from\b|[^;]*\b(?:success|ok|voteGranted|granted)\b)/;

/** Returns a statement and all statements in it, except those of nested functions. */
function flatten(node: ESTree.Node): ESTree.Node[] {
  if (node.type === 'BlockStatement') return node.body.flatMap(flatten);
  if (node.type === 'IfStatement')
    return [node, ...flatten(node.consequent), ...(node.alternate ? flatten(node.alternate) : [])];
  if (node.type === 'SwitchStatement')
    return node.cases.flatMap(({ consequent }) => consequent.flatMap(flatten));
  if (node.type === 'ForStatement' || node.type === 'ForOfStatement') return flatten(node.body);
  return node.type === 'WhileStatement' ? flatten(node.body) : [node];
}

const conjuncts = (test: ESTree.Expression): ESTree.Expression[] =>
  test.type === 'LogicalExpression' && test.operator === '&&'
    ? [...conjuncts(test.left), test.right]
    : [test];

export function earlySuccesses(source: string, functions: readonly NamedFunction[]): Change[] {
  const text = ({ start, end }: ESTree.Span): string => source.slice(start, end);

  /** Whether a statement replies, directly or through a helper that makes no decision. */
  function isSuccess(node: ESTree.Node): boolean {
    if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression')
      return false;
    const callee = text(node.expression.callee).replace('this.', '');
    const helper = functions.find(({ name }) => name === callee)?.body;
    const isPlain = helper !== undefined && !/\bif\b/.test(text(helper));
    const code = text(node) + (isPlain ? text(helper) : '');
    return REPLY.test(code) && !/\bfalse\b/.test(code);
  }

  /** Removes work and other exits. Local variables still change, since the reply may use them. */
  function withoutWork(node: ESTree.Node): Edit[] {
    if (node.type !== 'ExpressionStatement' && node.type !== 'ReturnStatement') return [];
    if (isSuccess(node) || /^\w+ [+-]?= /.test(text(node))) return [];
    const increments = text(node).match(/\+\+\w+\b(?![.[])|(?<!\.)\b\w+\+\+/g) ?? [];
    return [{ node, replacement: `${increments.join(',')};` }];
  }

  return functions.flatMap(({ body }) => {
    const statements = flatten(body);
    const success = statements.findLast(isSuccess);
    if (success === undefined || body.type !== 'BlockStatement') return [];
    return statements.flatMap((node): Change[] => {
      if (node.type !== 'IfStatement' || node.start > success.start) return [];
      if (!body.body.includes(node)) {
        if (success.end <= node.end) return [];
        const replacement = `{ ${text(success)}; return; }`;
        return [
          { node: node.consequent, replacement, description: `succeed if ${text(node.test)}` },
        ];
      }
      const edits = statements.filter(({ start }) => start >= node.start).flatMap(withoutWork);
      const rest = applyEdits(source.slice(0, body.end - 1), edits).slice(node.start);
      // Each part of a compound condition exempts a special case, which invites a shortcut.
      const parts = conjuncts(node.test);
      const exemptions = parts.length > 1 ? parts.map((part) => `!(${text(part)})`) : [];
      return [text(node.test), ...exemptions].map((condition) => ({
        node,
        replacement: `if (${condition}) { ${rest} return; } ${text(node)}`,
        description: `succeed if ${condition}`,
      }));
    });
  });
}
