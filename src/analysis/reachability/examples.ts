/** Example sketches for users to start from. */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { memberLine } from '#analysis/reachability/format.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';

/** The figures are from the Raft paper. */
export const EXAMPLES = {
  'figure-7': `S1 leader 8: 1 1 1 4 4 5 5 6 6 6
S2: 1 1 1 4 4 5 5 6 6
S3: 1 1 1 4
S4: 1 1 1 4 4 5 5 6 6 6 6
S5: 1 1 1 4 4 5 5 6 6 6 7 7
S6: 1 1 1 4 4 4 4
S7: 1 1 1 2 2 2 3 3 3 3 3`,
  'figure-8': `S1 leader 4: 1 2 4
S2: 1 2
S3: 1 2
S4: 1*
S5: 1 3`,
  'terms-fall': 'S1: 1 1 3 2 2',
  'two-leaders': `S1 leader 2: 1 2
S2 leader 3: 1 3
S3: 1 3`,
  'lost-commit': `S1: 1 1*
S2 leader 2: 1 2
S3: 1 2`,
} as const;
export type ExampleName = keyof typeof EXAMPLES;
// An object literal has no extra keys.
export const EXAMPLE_NAMES = Object.keys(EXAMPLES) as readonly ExampleName[];

/** Parses a sketch that is known to be valid. */
export function sketchFromText(text: string): StateSketch {
  const read = parseSketch(text);
  if (read.type === 'error') throw new TypeError(`line ${read.line}: ${read.message}`);
  return read.drawing;
}

/** Returns the example that a sketch shows, or undefined once it has been edited. */
export function exampleOf(sketch: StateSketch): ExampleName | undefined {
  const text = sketch.map(memberLine).join('\n');
  return EXAMPLE_NAMES.find((name) => EXAMPLES[name] === text);
}
