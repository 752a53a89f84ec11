/**
 * Parses `play start NODE`, which starts an added or stopped member, optionally with changed etcd
 * flags.
 */

import { goQuote } from '#base/text/go-quote.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import {
  omitUndefined,
  flagBoolean,
  flagNumber,
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import type { PlayCommand } from '#terminal/sim-command.ts';

export const START_FLAGS: Readonly<Record<string, FlagKind>> = {
  'force-new-cluster': 'switch',
  'snapshot-count': 'count',
  'catch-up-entries': 'count',
  heartbeat: 'time',
  'election-timeout': 'time',
  prevote: 'switch',
  'quota-backend-bytes': 'count',
  'max-txn-ops': 'count',
  'max-request-bytes': 'count',
  'strict-reconfig-check': 'switch',
};

const problem = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});

/** Parses the command. The member does not have to exist in the run yet. */
export function readStart(
  { words, flags }: PlayArgs,
  head: Word,
): { readonly type: 'ok'; readonly command: PlayCommand } | LineSyntaxError {
  const [node, extra] = words;
  if (node === undefined)
    return problem('play start needs a member: play start etcd-4', head.column);
  if (extra !== undefined)
    return problem(
      `play start takes one member, so remove ${goQuote(extra.text)} from the command`,
      extra.column,
    );
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(node.text))
    return problem(`${goQuote(node.text)} is not a valid name for a member`, node.column);
  const changes = omitUndefined({
    forceNewCluster: flagBoolean(flags, 'force-new-cluster'),
    snapshotCount: flagNumber(flags, 'snapshot-count'),
    snapshotCatchUpEntries: flagNumber(flags, 'catch-up-entries'),
    heartbeatMicros: flagNumber(flags, 'heartbeat'),
    electionMicros: flagNumber(flags, 'election-timeout'),
    preVote: flagBoolean(flags, 'prevote'),
    quotaBackendBytes: flagNumber(flags, 'quota-backend-bytes'),
    maxTxnOps: flagNumber(flags, 'max-txn-ops'),
    maxRequestBytes: flagNumber(flags, 'max-request-bytes'),
    strictReconfigCheck: flagBoolean(flags, 'strict-reconfig-check'),
  });
  return {
    type: 'ok',
    command: { type: 'world', command: { type: 'start-member', node: node.text, changes } },
  };
}
