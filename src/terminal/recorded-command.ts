/**
 * Commands that a run records but users do not normally type: starting a program, stdin, signals,
 * file changes and member launches. Their text form is lossless, so `play script` reproduces the
 * run exactly.
 */

import { goQuote } from '#base/text/go-quote.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import {
  flagBoolean,
  flagNumber,
  flagText,
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import { readRecordedLaunch, recordedLaunchWords } from '#terminal/recorded-launch.ts';
import type { PlayCommand, SystemCommand } from '#terminal/sim-command.ts';

type Recorded = Extract<
  SystemCommand,
  { readonly type: 'start' | 'stdin' | 'signal' | 'file' | 'launch' }
>;
type Result = { readonly type: 'ok'; readonly command: PlayCommand } | LineSyntaxError;

/** Default for `play exec --client`. */
const CLIENT = 'client';

/** Formats a command as a line that parses back to the same command. */
export function formatRecordedCommand(command: Recorded): string {
  switch (command.type) {
    case 'start':
      return execLine(command);
    case 'stdin': {
      const text = command.data === '' && command.end ? [] : ['--', command.data];
      return `play input ${quoteWords([command.process, ...(command.end ? ['--end'] : []), ...text])}`;
    }
    case 'signal':
      return `play signal ${quoteWords([command.process, command.signal])}${command.alone === true ? ' --alone' : ''}`;
    case 'file': {
      const { action, path, text, base64 } = command;
      const flags = base64 ? ['--base64'] : [];
      return `play file ${quoteWords([action, ...flags, '--', path, ...(text === '' ? [] : [text])])}`;
    }
    case 'launch':
      return `play launch -- ${quoteWords(recordedLaunchWords(command.flags))}`;
  }
}

function execLine({
  process,
  client,
  argv,
  env,
  stdin,
  columns,
}: Extract<SystemCommand, { readonly type: 'start' }>): string {
  const flags = [
    ...(client === CLIENT ? [] : [`--client=${client}`]),
    ...(columns === 0 ? [] : [`--columns=${columns}`]),
    ...(stdin === undefined ? [] : [`--stdin=${stdin}`]),
  ];
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  return `play exec ${quoteWords([process, ...flags, '--', ...variables, ...argv])}`;
}

const sim = (command: SystemCommand): Result => ({
  type: 'ok',
  command: { type: 'world', command },
});
const problem = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});
const PROCESS_MAX = 64;

function readExec({ words, flags }: PlayArgs, head: Word): Result {
  const [process, ...rest] = words;
  const first = rest.findIndex((word) => !word.text.includes('='));
  if (
    process === undefined ||
    first === -1 ||
    process.text === '' ||
    process.text.length > PROCESS_MAX
  )
    return problem(
      'play exec needs a name for the process and a program: play exec p1 -- etcdctl get a',
      process?.column ?? head.column,
    );
  const variables = rest
    .slice(0, first)
    .map(
      ({ text }) => [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)] as const,
    );
  const client = flagText(flags, 'client') ?? CLIENT;
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(client))
    return problem(`${goQuote(client)} is not a valid name for a client`, head.column);
  return sim({
    type: 'start',
    process: process.text,
    client,
    argv: rest.slice(first).map((word) => word.text),
    env: Object.fromEntries(variables),
    stdin: flagText(flags, 'stdin'),
    columns: flagNumber(flags, 'columns') ?? 0,
  });
}

function readInput({ words, flags }: PlayArgs, head: Word): Result {
  const [process, text, extra] = words;
  const end = flagBoolean(flags, 'end') ?? false;
  if (process === undefined || (text === undefined && !end))
    return problem('play input needs a process, and a text or --end', head.column);
  if (extra !== undefined)
    return problem(
      `play input takes one text, so remove ${goQuote(extra.text)} from the command`,
      extra.column,
    );
  return sim({ type: 'stdin', process: process.text, data: text?.text ?? '', end });
}

function readSignal({ words, flags }: PlayArgs, head: Word): Result {
  const [process, signal, extra] = words;
  const known = (['INT', 'TERM', 'KILL'] as const).find((name) => name === signal?.text);
  if (process === undefined || known === undefined || extra !== undefined)
    return problem(
      'play signal needs a process and INT, TERM or KILL',
      extra?.column ?? signal?.column ?? head.column,
    );
  const alone = flagBoolean(flags, 'alone') === true;
  return sim({ type: 'signal', process: process.text, signal: known, ...(alone && { alone }) });
}

function readFile({ words, flags }: PlayArgs, head: Word): Result {
  const [action, path, text, extra] = words;
  const known = (['write', 'append', 'remove', 'mkdir', 'rename'] as const).find(
    (name) => name === action?.text,
  );
  if (known === undefined || path?.text.startsWith('/') !== true)
    return problem(
      'play file needs write, append, remove, mkdir or rename, a path that begins with /, and a text',
      action?.column ?? head.column,
    );
  if (extra !== undefined)
    return problem(
      `play file takes one text, so remove ${goQuote(extra.text)} from the command`,
      extra.column,
    );
  return sim({
    type: 'file',
    action: known,
    path: path.text,
    text: text?.text ?? '',
    base64: flagBoolean(flags, 'base64') ?? false,
  });
}

function readLaunch({ words }: PlayArgs, head: Word): Result {
  const read = readRecordedLaunch(words, head.column);
  return read.type === 'error' ? read : sim({ type: 'launch', flags: read.flags });
}

/** Parsers and accepted flags, by command name. */
export const RECORDED_COMMANDS: Readonly<
  Record<
    string,
    {
      readonly flags: Readonly<Record<string, FlagKind>>;
      readonly read: (split: PlayArgs, head: Word) => Result;
    }
  >
> = {
  exec: { flags: { client: 'text', columns: 'count', stdin: 'text' }, read: readExec },
  input: { flags: { end: 'switch' }, read: readInput },
  signal: { flags: { alone: 'switch' }, read: readSignal },
  file: { flags: { base64: 'switch' }, read: readFile },
  launch: { flags: {}, read: readLaunch },
};
