/** Character sets for `tr`: ranges, classes and escapes. */

import { assertDefined } from '#base/assert.ts';
import { encodeLossless, fromLatin1 } from '#base/bytes.ts';

const CLASSES = {
  lower: 'abcdefghijklmnopqrstuvwxyz',
  upper: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ',
  digit: '0123456789',
  space: ' \t\n\r\v\f',
  print: ' -~',
  graph: '!-~',
  cntrl: '\0-\x1f\x7f',
  xdigit: '0-9A-Fa-f',
  blank: ' \t',
  punct: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~',
};
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  v: '\v',
  f: '\f',
  b: '\b',
  a: '\x07',
};

/**
 * Expands a set into its bytes, in order. Like GNU tr, this treats a multibyte character as
 * separate bytes.
 */
export function bytesOfSet(text: string): readonly number[] {
  const bytes = encodeLossless(text);
  const set = fromLatin1(bytes, 0, bytes.length);
  const classes: Readonly<Record<string, string>> = {
    ...CLASSES,
    alpha: `${CLASSES.upper}${CLASSES.lower}`,
    alnum: `${CLASSES.digit}${CLASSES.upper}${CLASSES.lower}`,
  };
  const items =
    set
      .replace(/\[:(\w+):\]/g, (all, name: string) => classes[name]?.replace('\\', '\\\\') ?? all)
      .match(/\\[0-7]{1,3}|\\?[^]/gu) ?? [];
  const plain = items.map((item) =>
    item.replace(/\\(.+)/s, (_, code: string) =>
      /[0-7]/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : (ESCAPES[code] ?? code),
    ),
  );
  const out: number[] = [];
  for (let i = 0; i < plain.length; i++) {
    const from = assertDefined(plain[i]?.codePointAt(0), 'character of a set');
    const to = items[i + 1] === '-' ? plain[i + 2]?.codePointAt(0) : undefined;
    if (to === undefined || to < from) {
      out.push(from);
      continue;
    }
    for (let code = from; code <= to; code++) out.push(code);
    i += 2;
  }
  return out;
}
