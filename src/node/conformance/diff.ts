/** Human-readable line diff. */

import { diffArrays } from 'diff';

/** Splits a text into lines, ignoring a trailing newline. */
const linesOf = (text: string): string[] =>
  (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');

/** Prefixes each line with `-` (only in `expected`), `+` (only in `actual`) or a space. */
export const diffLines = (expected: string, actual: string): string[] =>
  diffArrays(linesOf(expected), linesOf(actual)).flatMap(({ added, removed, value }) =>
    value.map((line) => `${added ? '+' : removed ? '-' : ' '}${line}`),
  );
