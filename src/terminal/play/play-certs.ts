/** Parses `play certs`, which creates a CA and certificates signed by it. */

import { goQuote } from '#base/text/go-quote.ts';
import type { Word } from '#terminal/text/lexer.ts';
import {
  flagBoolean,
  flagNumber,
  flagText,
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import type { PlayCommand } from '#terminal/sim-command.ts';

export const CERTS_FLAGS: Readonly<Record<string, FlagKind>> = {
  dir: 'text',
  ca: 'text',
  hosts: 'text',
  days: 'count',
  expired: 'switch',
};

const NAMES_MAX = 20;
const DAYS_MAX = 36_500;
const NAME = /^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$/;

export function readCerts(
  { words, flags }: PlayArgs,
  head: Word,
): { readonly type: 'ok'; readonly command: PlayCommand } | LineSyntaxError {
  const problem = (message: string, column: number): LineSyntaxError => ({
    type: 'error',
    message,
    column,
  });
  const names = words.length === 0 ? ['server', 'client'] : words.map((word) => word.text);
  const authority = flagText(flags, 'ca') ?? 'ca';
  const wrong = [...words, { text: authority, column: head.column }].find(
    (word) => !NAME.test(word.text),
  );
  if (wrong !== undefined)
    return problem(
      `play certs: a name can contain only letters, digits and ._@-, so ${goQuote(wrong.text)} cannot be used as a name`,
      wrong.column,
    );
  if (names.includes(authority))
    return problem(
      `play certs: ${authority} is the name of the CA: choose a different CA name with --ca`,
      head.column,
    );
  if (names.length > NAMES_MAX)
    return problem(`play certs can create at most ${NAMES_MAX} certificates at once`, head.column);
  const days = flagNumber(flags, 'days') ?? 365;
  if (days < 1 || days > DAYS_MAX)
    return problem(`--days: the value must be from 1 to ${DAYS_MAX}, not ${days}`, head.column);
  const hosts = (flagText(flags, 'hosts') ?? 'localhost,127.0.0.1')
    .split(',')
    .filter((host) => host !== '');
  const settings = {
    names,
    authority,
    folder: flagText(flags, 'dir') ?? '.',
    hosts,
    days,
    isExpired: flagBoolean(flags, 'expired') ?? false,
  };
  return { type: 'ok', command: { type: 'certs', settings } };
}
