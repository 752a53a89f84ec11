/** Parses `play traffic start …` and `play traffic stop`, which control the load generator. */

import { assertDefined } from '#base/assert.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { isLogin } from '#base/text/login.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import { LOAD_DEFAULTS, LOAD_KINDS, LOAD_LIMITS, parseMix } from '#terminal/load-settings.ts';
import { flagNumber, flagText, type FlagKind, type PlayArgs } from '#terminal/play/play-flags.ts';
import type { PlayCommand } from '#terminal/sim-command.ts';

export const TRAFFIC_FLAGS: Readonly<Record<string, FlagKind>> = {
  clients: 'count',
  rate: 'count',
  mix: 'text',
  keys: 'count',
  size: 'count',
  prefix: 'text',
  through: 'text',
  user: 'text',
};

const problem = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});

/** @param members Valid names for `--through`, or undefined to skip validation. */
export function readTraffic(
  { words, flags }: PlayArgs,
  head: Word,
  members: readonly string[] | undefined,
): { readonly type: 'ok'; readonly command: PlayCommand } | LineSyntaxError {
  const [verb, extra] = words;
  if (verb === undefined || (verb.text !== 'start' && verb.text !== 'stop'))
    return problem(
      'play traffic needs start or stop: play traffic start --rate 50',
      verb?.column ?? head.column,
    );
  if (extra !== undefined)
    return problem(
      `play traffic ${verb.text} does not accept the argument ${goQuote(extra.text)} (see play help)`,
      extra.column,
    );
  if (verb.text === 'stop')
    return flags.size > 0
      ? problem('play traffic stop takes no flags', head.column)
      : { type: 'ok', command: { type: 'traffic', load: undefined } };
  const text = flagText(flags, 'mix');
  const mix = text === undefined ? LOAD_DEFAULTS.mix : parseMix(text);
  if (mix === undefined)
    return problem(
      `--mix: the value must be a list such as put:50,get:40,txn:10 that uses only ${LOAD_KINDS.join(', ')}, not ${goQuote(assertDefined(text, '--mix'))}`,
      head.column,
    );
  const load = {
    clients: flagNumber(flags, 'clients') ?? LOAD_DEFAULTS.clients,
    rate: flagNumber(flags, 'rate') ?? LOAD_DEFAULTS.rate,
    keys: flagNumber(flags, 'keys') ?? LOAD_DEFAULTS.keys,
    size: flagNumber(flags, 'size') ?? LOAD_DEFAULTS.size,
  };
  for (const [name, max] of Object.entries(LOAD_LIMITS)) {
    const value = load[name as keyof typeof LOAD_LIMITS]; // `name` is a key of `LOAD_LIMITS`.
    const min = name === 'size' ? 0 : 1;
    if (value < min || value > max)
      return problem(
        `--${name}: the value must be from ${min} to ${max}, not ${value}`,
        head.column,
      );
  }
  const prefix = flagText(flags, 'prefix') ?? LOAD_DEFAULTS.prefix;
  if (!/^[\w./:-]{1,64}$/.test(prefix))
    return problem(
      `--prefix: the value must be 1 to 64 letters, digits or ./:_-, not ${goQuote(prefix)}`,
      head.column,
    );
  const through = flagText(flags, 'through');
  if (through !== undefined && members?.includes(through) === false)
    return problem(`no member ${goQuote(through)}: choose from ${members.join(', ')}`, head.column);
  const login = flagText(flags, 'user');
  if (login !== undefined && !isLogin(login))
    return problem('--user: the value must be NAME:PASSWORD', head.column);
  const settings = { ...load, mix, prefix, through, ...(login !== undefined && { login }) };
  return { type: 'ok', command: { type: 'traffic', load: settings } };
}
