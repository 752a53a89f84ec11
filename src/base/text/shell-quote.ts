/** Words as a shell reads them back. */

import { hexEscapes, mergeRawBytes } from '#base/text/byte-escapes.ts';

const WRITTEN: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\\': '\\\\',
  "'": "\\'",
};

/** Writes a word in bash's `$'…'`. */
function quoteAnsi(text: string): string {
  // Raw bytes that together form a character would be read back as that character, which changes a recorded command.
  const bytesAsHex = mergeRawBytes(text) === text;
  const escape = (ch: string): string =>
    WRITTEN[ch] ??
    (bytesAsHex && /[\udc80-\udcff]/.test(ch)
      ? hexEscapes(ch)
      : `\\u${ch.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `$'${text.replace(/[\p{Cc}\p{Cs}\u2028\u2029\\']/gu, escape)}'`;
}

/** A word that stands for itself, whatever it holds. */
export const inSingleQuotes = (word: string): string =>
  `'${word.replaceAll("'", String.raw`'\''`)}'`;

/** Words that need no quotes. `#` and `&` are safe inside a word only, so they are left out. */
const PLAIN_WORD = /^[A-Za-z0-9_@%+=:,./^~\u0080-\uffff-]+$/;

/** What a line of a text file cannot hold as it is. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\u2028\u2029]/u;

/** Writes a word so that a shell reads it back; it stays on one line. */
export function quoteWord(text: string): string {
  if (UNPRINTABLE.test(text)) return quoteAnsi(text);
  return PLAIN_WORD.test(text) && !/\s|^(?:\w+=)?~/.test(text) ? text : inSingleQuotes(text);
}

/** Writes a command's words as one line. */
export const quoteWords = (words: readonly string[]): string => words.map(quoteWord).join(' ');
