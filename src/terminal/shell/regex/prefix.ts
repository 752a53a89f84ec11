/**
 * Builds a JavaScript regex that finds candidate match positions, since the native engine skips
 * text much faster than ours. It has no loops, so the work per position is bounded.
 */

import type { RegexStep } from '#terminal/shell/regex/compile.ts';

const LENGTH_MAX = 16;
/** Limits on the initial alternatives and on how many more later forks may add. */
const FIRST_WAYS_MAX = 1000;
const MORE_WAYS_MAX = 16;
const OPTIONAL_MAX = 500;

interface Prefix {
  readonly source: string;
  readonly step: RegexStep;
}

/**
 * Extends a prefix by one character or anchor. Returns it unchanged if the continuations cannot be
 * determined.
 */
function extendPrefix(way: Prefix, anyCase: boolean): readonly Prefix[] {
  const ways: Prefix[] = [];
  const steps = new Set([way.step]);
  for (const step of steps) {
    if (steps.size > 2 * FIRST_WAYS_MAX) return [way];
    if (step.type === 'fork') steps.add(step.next).add(step.other);
    else if (step.type === 'mark' || step.type === 'look') steps.add(step.next);
    else if ('test' in step && step.test.ignoreCase === anyCase)
      ways.push({ source: way.source + step.test.source, step: step.next });
    else return [way];
  }
  return ways;
}

/**
 * Recognizes a leading bounded run, as in `.{0,40}word`, a common way to show context in a long
 * line.
 */
function optionalRun(first: RegexStep, anyCase: boolean): Prefix | undefined {
  if (
    first.type !== 'fork' ||
    first.next.type !== 'character' ||
    first.next.test.ignoreCase !== anyCase
  )
    return undefined;
  const { test } = first.next;
  let step: RegexStep = first;
  for (let count = 1; count <= OPTIONAL_MAX; count++) {
    if (
      step.type !== 'fork' ||
      step.other !== first.other ||
      step.next.type !== 'character' ||
      step.next.test !== test
    )
      break;
    step = step.next.next;
    if (step === first.other) return { source: `${test.source}{0,${count}}`, step };
  }
  return undefined;
}

export function buildPrefixRegex(first: RegexStep, anyCase: boolean): RegExp {
  const run = optionalRun(first, anyCase);
  let ways = run === undefined ? extendPrefix({ source: '', step: first }, anyCase) : [run];
  const most = ways.length + MORE_WAYS_MAX;
  for (let length = 1; length < LENGTH_MAX; length++) {
    const next = ways.flatMap((way) => extendPrefix(way, anyCase));
    if (next.length > most) break;
    ways = next;
  }
  return new RegExp(ways.map(({ source }) => source).join('|'), anyCase ? 'giu' : 'gu');
}
