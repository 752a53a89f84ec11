/** Built-in awk functions that depend only on their arguments. */

import { numberOf, textOf, type AwkValue } from '#terminal/shell/awk/values.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';

const numeric =
  (of: (a: number, b: number) => number): Plain =>
  (a, b) =>
    of(numberOf(a), numberOf(b));

type Plain = (a: AwkValue, b: AwkValue, c: AwkValue) => AwkValue;

export const PURE_FUNCTIONS: Readonly<Record<string, Plain>> = {
  toupper: (a) => textOf(a).toUpperCase(),
  tolower: (a) => textOf(a).toLowerCase(),
  index: (a, b) => textOf(a).indexOf(textOf(b)) + 1,
  substr: (a, b, c) => {
    const start = Math.round(numberOf(b));
    const end = c === undefined ? undefined : start + Math.round(numberOf(c)) - 1;
    return textOf(a).slice(
      Math.max(0, start - 1),
      end === undefined ? undefined : Math.max(0, end),
    );
  },
  int: numeric((a) => Math.trunc(a)),
  sqrt: numeric((a) => Math.sqrt(a)),
  exp: numeric((a) => Math.exp(a)),
  log: numeric((a) => Math.log(a)),
  sin: numeric((a) => Math.sin(a)),
  cos: numeric((a) => Math.cos(a)),
  atan2: numeric((a, b) => Math.atan2(a, b)),
  strtonum: (a) => (/^\s*0[xX]/.test(textOf(a)) ? Number.parseInt(textOf(a), 16) : numberOf(a)),
};

/**
 * Implements `sub` and `gsub`, returning the new text and the replacement count. `&` in the
 * replacement is the matched text.
 */
export function awkSubstitute(
  source: string,
  by: string,
  text: string,
  all: boolean,
): { readonly text: string; readonly count: number } {
  let count = 0;
  const changed = regexOf(source, 'awk').replace(
    text,
    ({ text: found }) => {
      count++;
      return by.replace(/\\\\|\\&|&/g, (piece) => (piece === '&' ? found : piece.slice(1)));
    },
    all ? Infinity : 1,
  );
  return { text: changed, count };
}

/**
 * Implements gawk's `gensub`, where `\1` refers to a group.
 * @param how `g`, or the number of the match to replace.
 */
export function gensub(source: string, by: string, how: string, text: string): string {
  let count = 0;
  return regexOf(source, 'awk').replace(text, ({ text: found, groups }) => {
    if (!/^g/i.test(how) && ++count !== (Number(how) || 1)) return found;
    return by.replace(/\\.|&/g, (piece) =>
      /^&|\d/.test(piece) ? (groups[Number(piece.slice(1))]?.text ?? '') : piece.slice(1),
    );
  });
}
