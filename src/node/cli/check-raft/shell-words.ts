import { inSingleQuotes } from '#base/text/shell-quote.ts';

function shellWord(word: string): string {
  if (process.platform === 'win32') return /^[\w.:/\\=-]+$/.test(word) ? word : `"${word}"`;
  return /^[\w.:/=@+-]+$/.test(word) ? word : inSingleQuotes(word);
}

/** Quotes the words of a command for the user to copy. */
export const shellWords = (...words: readonly string[]): string => words.map(shellWord).join(' ');
