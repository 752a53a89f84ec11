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
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import type { PlayCommand } from '#terminal/sim-command.ts';
import { nestSettings } from '#etcd/api/settings/values.ts';
import { readPlaySettings, START_SETTINGS } from '#terminal/play/play-settings.ts';

export const START_FLAGS: Readonly<Record<string, FlagKind>> = {
  'force-new-cluster': 'switch',
  ...Object.fromEntries(START_SETTINGS.map(({ playFlag, kind }) => [playFlag, kind])),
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
  if (node.text.includes(','))
    return problem('play start takes one member, so run it once for each', node.column);
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(node.text))
    return problem(`${goQuote(node.text)} is not a valid name for a member`, node.column);
  const changes = omitUndefined({
    forceNewCluster: flagBoolean(flags, 'force-new-cluster'),
    ...nestSettings(readPlaySettings(START_SETTINGS, flags)),
  });
  return {
    type: 'ok',
    command: { type: 'world', command: { type: 'start-member', node: node.text, changes } },
  };
}
