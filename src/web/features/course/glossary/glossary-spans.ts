/** Finds the glossary terms in the text of a guided lesson. */

import { glossaryParts, type Glossary } from '#i18n/glossary.ts';
import type { TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import { parseMarkup, type TextSpan } from '#web/features/course/markup.ts';

export interface GlossarySpan extends TextSpan {
  readonly term?: TaughtTerm | undefined;
}

export interface TermSource {
  /** The most common terms, which are marked even if they are not bold. */
  readonly common: Glossary;
  /** All terms of the course. One that contains a common term is marked in its place. */
  readonly terms: readonly TaughtTerm[];
  /** Returns the term that a whole phrase names. */
  readonly find: (phrase: string) => TaughtTerm | undefined;
}

/** Words that look like common terms, but are not. A capitalized Lease is Kubernetes' object. */
const OTHER_SENSE = /\b(applies (?:only )?to|logs an?|Leases?(?<=[a-z,] Leases?))\b/u;

/** Splits text so that odd items are terms such as "write-ahead log", which contains "log". */
function splitAtLongerTerms(text: string, { common, terms }: TermSource): readonly string[] {
  const lower = text.toLowerCase();
  const forms = terms
    .flatMap(({ name, aliases }) => [name, ...aliases])
    .filter((form) => lower.includes(form.toLowerCase()) && glossaryParts(form, common).length > 1)
    .sort((a, b) => b.length - a.length)
    .map((form) => form.replace(/[$()*+.?[\\\]^{|}]/gu, '\\$&'))
    .map((form) => form.replace(/^\w/u, '\\b$&').replace(/\w$/u, '$&s?\\b'));
  return forms.length === 0 ? [text] : text.split(new RegExp(`(${forms.join('|')})`, 'iu'));
}

function spansOf(text: string, source: TermSource): readonly GlossarySpan[] {
  const { common, find } = source;
  return parseMarkup(text).flatMap((span): readonly GlossarySpan[] => {
    if (span.type === 'code') return [span];
    if (span.type === 'bold') return [{ ...span, term: find(span.text) }];
    return splitAtLongerTerms(span.text, source).flatMap((piece, at): readonly GlossarySpan[] =>
      at % 2 === 1
        ? [{ type: 'plain', text: piece, term: find(piece) }]
        : piece
            .split(OTHER_SENSE)
            .flatMap((part, i) =>
              i % 2 === 1 ? [{ text: part, id: undefined }] : glossaryParts(part, common),
            )
            .map(({ text: part, id }) => ({
              type: 'plain',
              text: part,
              term: id && find(part),
            })),
    );
  });
}

/**
 * Splits text into spans. A bold term always has its definition, and any other only the first time.
 * @param earlier the texts above this one in the same step
 */
export function glossarySpans(
  text: string,
  earlier: readonly string[],
  source: TermSource,
): readonly GlossarySpan[] {
  const spans = spansOf(text, source);
  const bold = spans.filter(({ type }) => type === 'bold');
  const seen = new Set(
    [...earlier.flatMap((each) => spansOf(each, source)), ...bold].map(({ term }) => term),
  );
  return spans.map((span) => {
    if (span.type === 'plain' && seen.has(span.term)) return { ...span, term: undefined };
    seen.add(span.term);
    return span;
  });
}
