/** Translates bracket expressions and escapes into JavaScript patterns that match one character. */

/** POSIX character classes, such as `[[:space:]]`. */
const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\x00-\\x1f\\x7f',
  xdigit: '0-9A-Fa-f',
  word: '\\w',
};

/** A POSIX bracket expression. Backslash is literal, and a leading `]` is part of the set. */
export const POSIX_SET = /\[\^?\]?(?:\[:\w+:\]|\[(?!:\w+:\])|[^[\]])*\]/y;
/** An awk or Perl bracket expression, where backslash escapes. */
export const ESCAPING_SET = /\[\^?\]?(?:\[:\w+:\]|\[(?!:\w+:\])|\\[^]|[^[\]\\])*\]/y;
export const OCTAL = /\\[0-7]{3}/y;
export const ESCAPE = /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[A-Z]|0[0-7]{0,2}|[pP]\{\w+\}|[^])/uy;
const ESCAPING_ITEM = new RegExp(`\\[:\\w+:\\]|${OCTAL.source}|${ESCAPE.source}|[^]`, 'gu');

/** @param item A character or an escape sequence. */
export function characterSource(item: string): string {
  if (/^\\(?:[dDsSwWnrtfv]|[xucpP].+)$/.test(item)) return item;
  const code = /^\\[0-7]/.test(item)
    ? Number.parseInt(item.slice(1), 8)
    : (item.replace(/^\\(?!$)/, '').codePointAt(0) ?? 0);
  return `\\u{${code.toString(16)}}`;
}

/** @throws SyntaxError */
export function setSource(set: string, escapes: boolean): string {
  const opening = set.startsWith('[^') ? '[^' : '[';
  const items =
    set.slice(opening.length, -1).match(escapes ? ESCAPING_ITEM : /\[:\w+:\]|[^]/gu) ?? [];
  const endsRange = (item: string | undefined): boolean =>
    item !== undefined && !/^(?:\[:|\\[dsw])/i.test(item);
  const sources = items.map((item, i) => {
    if (item === '-' && endsRange(items[i - 1]) && endsRange(items[i + 1])) return item;
    if (item === '\\b') return item; // backspace
    if (!item.startsWith('[:')) return characterSource(item);
    const name = item.slice(2, -2);
    if (!Object.hasOwn(CLASSES, name)) throw new SyntaxError(item);
    return CLASSES[name];
  });
  return `${opening}${sources.join('')}]`;
}
