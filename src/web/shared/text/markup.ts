/** The markup of guided lessons: `**bold**` and `` `code` ``. Everything else is plain text. */

import type { TextSpan } from '#base/text/text-span.ts';

const MARKED = /(`[^`]+`|\*\*[^*\s](?:[^*]*[^*\s])?\*\*)/gu;

/** Splits text into spans. A marker without a partner is plain text. */
export function parseMarkup(text: string): readonly TextSpan[] {
  return text.split(MARKED).flatMap((part, at): TextSpan[] => {
    if (at % 2 === 0) return part === '' ? [] : [{ type: 'plain', text: part }];
    return part.startsWith('`')
      ? [{ type: 'code', text: part.slice(1, -1) }]
      : [{ type: 'bold', text: part.slice(2, -2) }];
  });
}

const SENTENCE_END = /[.!?]["”’)]*(?:\s+|$)|[。！？][”）]*\s*/gu;

/** Splits text around its last interrogative sentence, which is empty if there is none. */
export function splitQuestion(text: string): readonly [string, string, string] {
  // Punctuation inside markup does not end a sentence.
  const masked = text.replace(MARKED, (marked) => 'x'.repeat(marked.length));
  const ends = [...masked.matchAll(SENTENCE_END)];
  const at = ends.findLastIndex(([end]) => /^[?？]/u.test(end));
  if (at < 0) return [text, '', ''];
  const [from, to] = [ends[at - 1], ends[at]].map((end) => (end ? end.index + end[0].length : 0));
  return [text.slice(0, from).trim(), text.slice(from, to).trim(), text.slice(to)];
}
