/**
 * Parses the targets of a `play` command: members by name, number or role, and clients where
 * allowed.
 */

import { goQuote } from '#base/text/go-quote.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import type { NodeRef } from '#terminal/sim-command.ts';

/** Names known in the run when a line is parsed. Without a context, names are not validated. */
export interface PlayContext {
  /** Member names in member order. */
  readonly members: readonly string[];
  /** Named clients, which can also be targets of process, link and clock faults. */
  readonly clients?: readonly string[];
  /** Trace event kinds that conditions may refer to. */
  readonly events?: readonly string[];
}

const problem = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});

type NodesResult = { readonly type: 'ok'; readonly nodes: readonly NodeRef[] } | LineSyntaxError;
/** References that select members by role. */
export const ROLES: ReadonlySet<string> = new Set(['leader', 'followers', 'all']);

/** Parses names, numbers and roles separated by spaces or commas. */
export function readNodes(
  words: readonly Word[],
  head: Word,
  context: PlayContext | undefined,
  clients: readonly string[] = [],
): NodesResult {
  const nodes: NodeRef[] = [];
  for (const word of words) {
    let column = word.column;
    for (const name of word.text.split(',')) {
      const checked =
        name === ''
          ? problem('the list of members has an empty name: remove the extra comma', column)
          : checkNode(name, column, context, clients);
      if (checked !== undefined) return checked;
      if (!nodes.includes(name)) nodes.push(name);
      column += name.length + 1;
    }
  }
  if (nodes.length === 0)
    return problem(
      `play ${head.text} needs a member: a name, a number, leader, followers or all`,
      head.column,
    );
  return { type: 'ok', nodes };
}

function checkNode(
  name: string,
  column: number,
  context: PlayContext | undefined,
  clients: readonly string[] = [],
): LineSyntaxError | undefined {
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(name))
    return problem(`${goQuote(name)} is not a valid name for a member`, column);
  if (
    context === undefined ||
    ROLES.has(name) ||
    context.members.includes(name) ||
    clients.includes(name)
  )
    return undefined;
  const number = /^\d+$/.test(name) ? Number(name) : 0;
  if (number >= 1 && number <= context.members.length) return undefined;
  return problem(
    `no member ${goQuote(name)}: choose from ${[...context.members, ...clients].join(', ')}`,
    column,
  );
}
