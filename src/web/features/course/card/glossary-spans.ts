/** Finds the glossary terms in the text of a guided lesson. */

import { glossaryParts, type Glossary, type GlossaryId } from '#web/i18n/glossary.ts';
import { parseMarkup, type TextSpan } from '#web/features/course/markup.ts';

export interface GlossarySpan extends TextSpan {
  readonly id?: GlossaryId | undefined;
}

/** How much of a bold phrase a term must cover. "Log entry" is not defined by "log". */
const COVERAGE_MIN = 0.7;

function spansOf(text: string, glossary: Glossary): readonly GlossarySpan[] {
  return parseMarkup(text).flatMap((span): readonly GlossarySpan[] => {
    if (span.type === 'code') return [span];
    const parts = glossaryParts(span.text, glossary);
    if (span.type === 'plain') return parts.map((part) => ({ type: 'plain', ...part }));
    const main = parts.find((part) => part.text.length >= COVERAGE_MIN * span.text.length);
    return [{ ...span, id: main?.id }];
  });
}

/**
 * Splits text into spans. A bold term always has its ID, and any other only the first time.
 * @param earlier the texts above this one in the same step
 */
export function glossarySpans(
  text: string,
  earlier: readonly string[],
  glossary: Glossary,
): readonly GlossarySpan[] {
  const spans = spansOf(text, glossary);
  const bold = spans.filter(({ type }) => type === 'bold');
  const seen = new Set(
    [...earlier.flatMap((each) => spansOf(each, glossary)), ...bold].map(({ id }) => id),
  );
  return spans.map((span) => {
    if (span.type === 'plain' && seen.has(span.id)) return { ...span, id: undefined };
    seen.add(span.id);
    return span;
  });
}
