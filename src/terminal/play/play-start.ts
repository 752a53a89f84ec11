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

/** The flag of each setting that the command can change. */
export const START_FIELDS = {
  forceNewCluster: ['force-new-cluster', 'switch'],
  snapshotCount: ['snapshot-count', 'count'],
  snapshotCatchUpEntries: ['catch-up-entries', 'count'],
  heartbeatMicros: ['heartbeat', 'time'],
  electionMicros: ['election-timeout', 'time'],
  preVote: ['prevote', 'switch'],
  quotaBackendBytes: ['quota-backend-bytes', 'count'],
  maxTxnOps: ['max-txn-ops', 'count'],
  maxRequestBytes: ['max-request-bytes', 'count'],
  strictReconfigCheck: ['strict-reconfig-check', 'switch'],
} as const satisfies Readonly<Record<string, readonly [string, FlagKind]>>;

export const START_FLAGS: Readonly<Record<string, FlagKind>> = Object.fromEntries(
  Object.values(START_FIELDS),
);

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
    forceNewCluster: flagBoolean(flags, START_FIELDS.forceNewCluster[0]),
    snapshotCount: flagNumber(flags, START_FIELDS.snapshotCount[0]),
    snapshotCatchUpEntries: flagNumber(flags, START_FIELDS.snapshotCatchUpEntries[0]),
    heartbeatMicros: flagNumber(flags, START_FIELDS.heartbeatMicros[0]),
    electionMicros: flagNumber(flags, START_FIELDS.electionMicros[0]),
    preVote: flagBoolean(flags, START_FIELDS.preVote[0]),
    quotaBackendBytes: flagNumber(flags, START_FIELDS.quotaBackendBytes[0]),
    maxTxnOps: flagNumber(flags, START_FIELDS.maxTxnOps[0]),
    maxRequestBytes: flagNumber(flags, START_FIELDS.maxRequestBytes[0]),
    strictReconfigCheck: flagBoolean(flags, START_FIELDS.strictReconfigCheck[0]),
  });
  return {
    type: 'ok',
    command: { type: 'world', command: { type: 'start-member', node: node.text, changes } },
  };
}
