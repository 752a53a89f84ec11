/** Adds a probe to every statement and function of a solution, without moving any line. */

import { parse, type AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import { PROBE } from '#runtime/build-raft/guest.ts';
import {
  conditionOf,
  isFunction,
  statementsOf,
  type Statement,
} from '#runtime/build-raft/trace/statements.ts';

/** A probe reports one of these, or the index of the statement that is about to run. */
export const ENTER = -1;
export const LEAVE = -2;

export function instrument(source: string): {
  readonly code: string;
  readonly statements: readonly Statement[];
} {
  const program = parse(source, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    locations: true,
    preserveParens: true,
  });
  const statements = statementsOf(program);
  const indexes = new Map(statements.map(({ node }, index) => [node, index]));
  const opening = new Map<number, string>();
  const closing = new Map<number, string>();
  // The walk visits inner nodes first, so each wrapper goes around the earlier ones.
  const wrap = ({ start, end }: AnyNode, before: string, after: string): void => {
    opening.set(start, before + (opening.get(start) ?? ''));
    closing.set(end, (closing.get(end) ?? '') + after);
  };
  full(program, (node) => {
    if (isFunction(node) && !node.generator) {
      const [before, after] = node.expression ? ['{return ', '}'] : ['', ''];
      wrap(node.body, `{${PROBE}(${ENTER});try${before}`, `${after}finally{${PROBE}(${LEAVE})}}`);
    }
    const index = indexes.get(node);
    if (index === undefined) return;
    const probe = `${PROBE}(${index})`;
    const condition = conditionOf(node);
    if (node.type === 'ForStatement') {
      const { init, update } = node;
      const first = init?.type === 'VariableDeclaration' ? init.declarations[0]?.init : init;
      for (const part of [first, update]) if (part) wrap(part, `(${probe},`, ')');
    }
    if (condition !== undefined) wrap(condition, `(${probe},`, ')');
    else if (node.type === 'VariableDeclaration') wrap(node, `${probe};`, '');
    else if (node.type.endsWith('Statement')) wrap(node, `{${probe};`, '}');
    else wrap(node, `(${probe},`, ')');
  });
  let code = '';
  for (let at = 0; at <= source.length; at++)
    code += (closing.get(at) ?? '') + (opening.get(at) ?? '') + source.charAt(at);
  return { code, statements };
}
