/** Sets commands, keys and values apart in a sentence. Sentences are plain text by default. */

import type { RichText } from '#base/text/text-span.ts';

/** A sentence passes each command, key and value through this function. */
export type MarkCode = (text: string) => string;

export const unmarked: MarkCode = (text) => text;

const PRIVATE_USE_START = 0xf0000;

/** Splits a sentence into words and code. */
export function withCode(sentence: (code: MarkCode) => string): RichText {
  // A key can contain any fixed delimiter, so find a character that this sentence lacks.
  const used = new Set(sentence(unmarked));
  let point = PRIVATE_USE_START;
  while (used.has(String.fromCodePoint(point))) point++;
  const delimiter = String.fromCodePoint(point);
  return sentence((text) => delimiter + text + delimiter)
    .split(delimiter)
    .flatMap((text, at) => (text === '' ? [] : { type: at % 2 === 1 ? 'code' : 'plain', text }));
}
