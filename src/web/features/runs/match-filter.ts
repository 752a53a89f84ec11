/** Matches the text of the Runs filter against a run's description. */

import { foldText } from '#web/shared/text/fold-text.ts';

/** Splits at spaces, at punctuation and around numbers, which Chinese writes without spaces. */
const tokensOf = (text: string): readonly string[] =>
  foldText(text).match(/\d+|[^\d\s\p{P}]+/gu) ?? [];

const isNumber = (token: string): boolean => /^\d/.test(token);

/** Returns the tokens with a space around each. Punctuation does not divide Chinese text. */
const spaced = (text: string): string =>
  ` ${tokensOf(text).join(' ')} `.replaceAll(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, '');

export interface Searchable {
  /** The title, followed by the other facts, each from {@link spaced}. */
  readonly parts: readonly string[];
  readonly literal: string;
}

export const toSearchable = (title: string, facts: readonly string[]): Searchable => ({
  parts: [title, ...facts].map(spaced),
  literal: foldText([title, ...facts].join(' ')),
});

/**
 * Returns a test for runs that have every typed word, in any order. Every run has small numbers in
 * its date and counts, so a number must also be next to a word that it was typed next to, or be in
 * the title together with that word.
 */
export function matchFilter(text: string): (run: Searchable) => boolean {
  const tokens = tokensOf(text);
  if (tokens.length === 0) return ({ literal }) => literal.includes(foldText(text).trim());
  const isStillTyping = /\d$/.test(foldText(text));
  return ({ parts }) => {
    const [title = ''] = parts;
    const has = (phrase: string): boolean => parts.some((part) => part.includes(phrase));
    return tokens.every((token, i) => {
      if (!isNumber(token)) return has(token);
      const [before, after] = [tokens[i - 1], tokens[i + 1]];
      const number = isStillTyping && after === undefined ? ` ${token}` : ` ${token} `;
      const isInTitle = (word: string): boolean => title.includes(number) && title.includes(word);
      return (
        (tokens.length === 1 && has(number)) ||
        (before !== undefined && (has(before + number) || isInTitle(before))) ||
        (after !== undefined && (has(number + after) || isInTitle(after)))
      );
    });
  };
}
