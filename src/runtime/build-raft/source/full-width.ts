/** Explains syntax errors that come from typing with a Chinese or Japanese input method. */

import type { LoadError } from '#protocol/build-raft/handler.ts';

/** The source does not parse, so the tokenizer cannot find these. */
const COMMENT_OR_STRING =
  /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[^]|[^`\\])*`/g;
const PUNCTUATION = /(?!\p{ID_Continue})[！-～。、【】“”‘’]/u;

/** The characters that Unicode normalization does not turn into ASCII. */
const ASCII = new Map([
  ['。', '.'],
  ['、', ','],
  ['【', '['],
  ['】', ']'],
  ['“', '"'],
  ['”', '"'],
  ['‘', "'"],
  ['’', "'"],
]);

/** Replaces comments and strings with spaces, so that everything else keeps its position. */
export const withoutCommentsAndStrings = (source: string): string =>
  source.replaceAll(COMMENT_OR_STRING, (text) => text.replaceAll(/[^\n]/g, ' '));

/** Blames full-width punctuation for a syntax error, if the code has any up to the error's line. */
export function blameFullWidth(source: string, error: LoadError): LoadError {
  if (error.kind !== 'syntax') return error;
  const code = withoutCommentsAndStrings(source);
  for (const [at, text] of code.split('\n').slice(0, error.line).entries()) {
    const found = PUNCTUATION.exec(text);
    if (found === null) continue;
    const [character] = found;
    const ascii = ASCII.get(character) ?? character.normalize('NFKC');
    const detail =
      `Unexpected full-width character ${character} in the code. ` +
      `Switch your input method to English and type ${ascii} instead.`;
    return { kind: 'syntax', detail, line: at + 1, column: found.index + 1 };
  }
  return error;
}
