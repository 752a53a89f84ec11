/** Expands the arguments of curl's options that can name a file, such as `-d @file`. */

import { STANDARD_INPUT, type ReadInput } from '#terminal/http/input-files.ts';
import { formEncode } from '#terminal/http/url.ts';

export interface ArgumentSource {
  readonly read: ReadInput;
  readonly warn: (text: string) => void;
}

const readFile = (path: string, { read }: ArgumentSource): string | undefined =>
  read(path === '-' ? STANDARD_INPUT : path);

function readData(path: string, source: ArgumentSource, shown = path): string {
  const content = readFile(path, source);
  if (content === undefined)
    source.warn(`Couldn't read data from file "${shown}", this makes an empty POST.`);
  return content ?? '';
}

/** Joins a file's lines. As in curl, a carriage return also ends the line's text. */
const joinLines = (text: string): string => text.replaceAll(/\r[^\n]*|\n/g, '');

/** Encodes `content`, `=content`, `name=content`, `@file` or `name@file`. */
export function urlEncoded(argument: string, source: ArgumentSource): string {
  const cut = argument.indexOf(argument.includes('=') ? '=' : '@');
  const rest = argument.slice(cut + 1);
  const isFile = argument[cut] === '@';
  const content = isFile ? readData(rest, source, argument) : rest;
  if (isFile && content === '') return '';
  return `${cut > 0 ? `${argument.slice(0, cut)}=` : ''}${formEncode(content)}`;
}

/** Returns the data that `--json` or one of the `--data` options adds. */
export function dataOf(option: string, argument: string, source: ArgumentSource): string {
  if (option === 'data-urlencode') return urlEncoded(argument, source);
  if (option === 'data-raw' || !argument.startsWith('@')) return argument;
  const content = readData(argument.slice(1), source);
  return option === 'data-binary' || option === 'json' ? content : joinLines(content);
}

/** Returns the header lines that `-H` adds. */
export function headerLinesOf(argument: string, source: ArgumentSource): readonly string[] {
  if (!argument.startsWith('@')) return [argument];
  const content = readFile(argument.slice(1), source);
  if (content === undefined) source.warn(`Failed to open ${argument.slice(1)}!`);
  return content?.match(/[^\r\n]+/g) ?? [];
}

/** Returns the format that `-w` gives. */
export function writeOutFormatOf(argument: string, source: ArgumentSource): string {
  if (!argument.startsWith('@')) return argument;
  const content = readFile(argument.slice(1), source);
  if (content === undefined) source.warn(`Failed to read ${argument.slice(1)}`);
  return joinLines(content ?? '');
}
