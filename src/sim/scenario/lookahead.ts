/** Reads the lines of a scenario that follow the one at index `at`. */

import { elementAt } from '#base/assert.ts';
import { processStartedBy } from '#sim/scenario/play-lines.ts';
import { parseScenarioLine, type ScenarioBody } from '#terminal/scenario-line.ts';

type ValidLine = Exclude<ReturnType<typeof parseScenarioLine>, { readonly type: 'error' }>;

function validLine(lines: readonly string[], at: number): ValidLine | undefined {
  const parsed = at < lines.length ? parseScenarioLine(elementAt(lines, at)) : undefined;
  return parsed?.type === 'error' ? undefined : parsed;
}

/** Returns the next non-blank line, unless it is invalid. */
function lineAfter(lines: readonly string[], at: number): ValidLine | undefined {
  for (let next = at + 1; ; next++) {
    const line = validLine(lines, next);
    if (line?.body.type !== 'blank') return line;
  }
}

/** Returns the time of the next non-blank line, if it has one. */
export const timeAfter = (lines: readonly string[], at: number): number | undefined =>
  lineAfter(lines, at)?.atMicros;

export type Expectation = Extract<ScenarioBody, { readonly type: 'expect' | 'expect-exit' }>;

/** Returns the expectations that follow, with only blank lines between them. */
export function expectationsAfter(lines: readonly string[], at: number): readonly Expectation[] {
  const found: Expectation[] = [];
  for (let next = at + 1; ; next++) {
    const body = validLine(lines, next)?.body;
    if (body?.type === 'expect' || body?.type === 'expect-exit') found.push(body);
    else if (body?.type !== 'blank') return found;
  }
}

/** Returns whether the next non-blank line is an expectation. */
export const isExpected = (lines: readonly string[], at: number): boolean =>
  expectationsAfter(lines, at).length > 0;

/** Returns whether a later line waits for a background command and checks its result. */
export const isExpectedAfterWait = (lines: readonly string[], at: number, name: string): boolean =>
  lines.some((_, later) => {
    const body = later > at ? validLine(lines, later)?.body : undefined;
    return body?.type === 'wait' && body.name === name && isExpected(lines, later);
  });

/** Returns the data of the `< text` lines that follow directly. */
export function inputAfter(lines: readonly string[], at: number): readonly string[] {
  const data: string[] = [];
  for (;;) {
    const body = validLine(lines, at + 1 + data.length)?.body;
    if (body?.type !== 'input') return data;
    data.push(body.data);
  }
}

/**
 * Returns a function that names the next process. It leaves out the names that the file's own lines
 * take, so that lines can be inserted in a saved run.
 */
export function processNames(
  lines: readonly string[],
  prefix: string,
  first: number,
): () => string {
  let next = first;
  let given: ReadonlySet<string> | undefined;
  return () => {
    given ??= new Set(
      lines.flatMap((line) => (line.includes(prefix) ? processStartedBy(line) : [])),
    );
    while (given.has(`${prefix}${next}`)) next++;
    return `${prefix}${next++}`;
  };
}
