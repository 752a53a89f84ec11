/**
 * Translates an error from the sandbox. Its text is matched in English, because QuickJS, the parser
 * and saved failures provide nothing else. Unknown text, such as a student's own, stays as it is.
 */

import { ownValue } from '#base/text/own-value.ts';
import { fillTemplate } from '#base/text/template.ts';

/**
 * Translations by English template. The first match counts. A value whose name starts with `text`
 * is translated in turn.
 */
type Translations = Readonly<Record<string, string>>;

interface Punctuation {
  readonly period: string;
  readonly sentenceGap: string;
}

const DEPTH_MAX = 6;

/** Returns the values that turn a template into the text, if there are any. */
function match(template: string, text: string): [name: string, value: string][] | undefined {
  const [prefix = '', ...parts] = template.split(/\{([a-z][A-Za-z]*)\}/);
  if (parts.length === 0 || !text.startsWith(prefix)) return undefined;
  const values: [string, string][] = [];
  let at = prefix.length;
  while (parts.length > 0) {
    const [name = '', literal = ''] = parts.splice(0, 2);
    const end = parts.length === 0 ? text.length - literal.length : text.indexOf(literal, at);
    if (end < at || !text.startsWith(literal, end)) return undefined;
    values.push([name, text.slice(at, end)]);
    at = end + literal.length;
  }
  return values;
}

export function translateProblem(
  detail: string,
  translations: Translations,
  { period, sentenceGap }: Punctuation,
): string {
  const byTemplate = (text: string, depth: number): string | undefined => {
    for (const [template, translation] of Object.entries(translations)) {
      const values = match(template, text)?.map(([name, value]): [string, string] => [
        name,
        name.startsWith('text') ? (find(value, depth) ?? value) : value,
      ]);
      if (values !== undefined) return fillTemplate(translation, Object.fromEntries(values));
    }
    return undefined;
  };
  const byErrorName = (text: string, depth: number): string | undefined => {
    const [name] = /^\w+Error: /.exec(text) ?? [];
    const message = name && find(text.slice(name.length), depth);
    return message && name + message;
  };
  /** Handles a sentence or an engine's message that is followed by advice. */
  const bySentence = (text: string, depth: number): string | undefined => {
    const end = text.indexOf('. ');
    const advice = end < 0 ? undefined : find(text.slice(end + 2), depth);
    if (advice === undefined) return undefined;
    const first = text.slice(0, end);
    const sentence = find(first, depth)?.concat(period) ?? find(`${first}.`, depth);
    return sentence && sentence + sentenceGap + advice;
  };
  const find = (text: string, depth: number): string | undefined =>
    depth > DEPTH_MAX || text.startsWith('Error: ')
      ? undefined
      : (ownValue(translations, text) ??
        byErrorName(text, depth + 1) ??
        bySentence(text, depth + 1) ??
        byTemplate(text, depth + 1));
  return find(detail, 0) ?? detail;
}
