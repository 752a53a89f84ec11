/** The value of `?position=`: an example's name, or a sketch's rows without their names. */

import { EXAMPLE_NAMES, exampleOf, EXAMPLES } from '#analysis/reachability/examples.ts';
import { memberLine } from '#analysis/reachability/format.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';

export function positionQuery(sketch: StateSketch): string {
  const rows = sketch.map((member) => memberLine({ ...member, name: '' }).trim());
  return `?position=${exampleOf(sketch) ?? rows.join(',').replaceAll(' ', '+')}`;
}

export function parsePosition(value: string): StateSketch | undefined {
  const example = EXAMPLE_NAMES.find((name) => name === value);
  const rows = value.split(',').map((row, at) => `S${at + 1} ${row}`.replace(' :', ':'));
  const read = parseSketch(example === undefined ? rows.join('\n') : EXAMPLES[example]);
  return read.type === 'error' ? undefined : read.drawing;
}
