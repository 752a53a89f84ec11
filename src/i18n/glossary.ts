/** The terms of the glossary, and how they are found in the text of the page and of lessons. */

import { escapeRegExp } from '#base/text/escape-regexp.ts';
import type { RichText, TextSpan } from '#base/text/text-span.ts';

export interface Term {
  readonly name: string;
  readonly means: string;
  /** Other forms in which lessons write the term. English plurals with "s" need no entry. */
  readonly aliases?: readonly string[];
  /**
   * Marks the term even where it is not bold. `true` marks its name, and a list marks those phrases
   * instead, such as "a watch" but not the verb "watch".
   */
  readonly common?: true | readonly string[];
}

export const term = (name: string, means: string, ...aliases: readonly string[]): Term => ({
  name,
  means,
  aliases,
});

/** A term in the page's language. */
export interface LocalTerm extends Term {
  readonly id: string;
  /** The name, followed by the English name if that differs. */
  readonly label: string;
  /** Includes the English forms. */
  readonly aliases: readonly string[];
}

export type TermsById = Readonly<Record<string, Term>>;

export function localizeTerms(english: TermsById, translated: TermsById = {}): LocalTerm[] {
  return Object.entries(english).map(([id, original]) => {
    const local = translated[id] ?? original;
    const label = local.name === original.name ? local.name : `${local.name} (${original.name})`;
    const aliases = new Set([local.aliases ?? [], original.name, original.aliases ?? []].flat());
    return { ...local, id, label, aliases: [...aliases] };
  });
}

/** Words that look like common terms, but are not. A capitalized Lease is Kubernetes' object. */
const OTHER_SENSE = /(\b(?:applies (?:only )?to|logs an?|Leases?(?<=[a-z,] Leases?))\b|应用程序)/u;

const commonPhrases = ({ name, common = [] }: Term): readonly string[] =>
  common === true ? [name] : common;

/** Returns a pattern that captures the longest of the phrases, as whole words. */
function anyOf(phrases: readonly string[]): RegExp {
  const patterns = phrases
    .toSorted((a, b) => b.length - a.length)
    .map((phrase) => escapeRegExp(phrase).replace(/^\w/, '\\b$&').replace(/\w$/, '$&s?\\b'));
  return new RegExp(`(${patterns.join('|') || '(?!)'})`, 'i');
}

/**
 * Attaches definitions to text. A bold term always gets one, and any other only the first time.
 * @param earlier the text above, whose terms are already defined
 */
export type TermMatcher = (text: RichText, earlier?: RichText) => RichText;

/** Returns whether a phrase is a form of a term, or the plural of that form. */
export const isForm = (form: string, phrase: string): boolean =>
  phrase === form || phrase === `${form}s`;

function findCommon(terms: readonly LocalTerm[], phrase: string): LocalTerm | undefined {
  const wanted = phrase.toLowerCase();
  return terms.find((each) =>
    [...commonPhrases(each), ...each.aliases].some((form) => isForm(form.toLowerCase(), wanted)),
  );
}

/** @param find returns the term that a whole phrase names */
export function termMatcher(
  terms: readonly LocalTerm[],
  find = (phrase: string) => findCommon(terms, phrase),
): TermMatcher {
  const common = anyOf(terms.flatMap(commonPhrases));
  // A term such as "write-ahead log" is marked in place of the common term inside it.
  const longer = anyOf(
    terms
      .flatMap(({ name, aliases }) => [name, ...aliases])
      .filter((form) => common.test(form) && form.replace(common, '') !== ''),
  );
  /** Splits text at each pattern in turn, so that an earlier one wins where they overlap. */
  const split = (text: string, [pattern, ...rest]: readonly RegExp[]): TextSpan[] => {
    if (pattern === undefined) return text === '' ? [] : [{ type: 'plain', text }];
    return text.split(pattern).flatMap((part, at) => {
      if (at % 2 === 0) return split(part, rest);
      return { type: 'plain', text: part, term: pattern === OTHER_SENSE ? undefined : find(part) };
    });
  };
  const mark = (span: TextSpan): RichText => {
    if (span.type === 'plain') return split(span.text, [longer, OTHER_SENSE, common]);
    return [span.type === 'bold' ? { ...span, term: find(span.text) } : span];
  };
  return (text, earlier = []) => {
    const spans = text.flatMap(mark);
    const bold = spans.filter(({ type }) => type === 'bold');
    const seen = new Set([...earlier.flatMap(mark), ...bold].map((span) => span.term));
    return spans.map((span) => {
      if (span.type === 'plain' && seen.has(span.term)) return { ...span, term: undefined };
      seen.add(span.term);
      return span;
    });
  };
}
