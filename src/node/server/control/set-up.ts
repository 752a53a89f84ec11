/** The set-up of a scenario: the lines up to `play ready`. */

import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { lastLineOfCommand } from '#terminal/shell/parse.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { ScenarioEnd, ScenarioFailure } from '#sim/scenario/setup.ts';

export type SetUp =
  | { readonly type: 'none' }
  /** `line` is the 1-based line of the marker. */
  | { readonly type: 'marked'; readonly line: number }
  | { readonly type: 'error'; readonly failure: ScenarioFailure };

const NESTED_MARKER = /(?:^|[\n;&|({]|\b(?:do|then|else) )[ \t]{0,80}play[ \t]+ready\b/;

/** Finds the marker. A misplaced one is an error, because tests would race with the set-up. */
export function findSetUp(text: string): SetUp {
  const lines = text.split(/\r?\n/);
  let setUp: SetUp = { type: 'none' };
  let last = -1;
  for (const [at, line] of lines.entries()) {
    if (at <= last) continue;
    const parsed = parseScenarioLine(line);
    if (parsed.type === 'error' || parsed.body.type !== 'command') continue;
    const { body } = parsed;
    const end = body.open ? lastLineOfCommand(body.line, lines, at) : at;
    last = typeof end === 'string' ? at : end;
    const error = (message: string): SetUp => ({
      type: 'error',
      failure: { line: at + 1, text: line.trim(), message },
    });
    const words = playWords(body.line);
    if (words !== undefined && !('type' in words)) {
      if (words[0]?.text !== 'ready') continue;
      if (setUp.type === 'marked') return error(`the set-up already ended on line ${setUp.line}`);
      setUp = { type: 'marked', line: at + 1 };
    } else if (NESTED_MARKER.test([body.line, ...lines.slice(at + 1, last + 1)].join('\n')))
      return error('play ready must be on a line of its own, outside any other command');
  }
  return setUp;
}

/** Runs a scenario, and calls `reached` once the given line has succeeded. */
export function* watchLine(
  scenario: DriverGenerator<ScenarioEnd>,
  line: number,
  reached: () => void,
): DriverGenerator<ScenarioEnd> {
  let isReached = false;
  for (let next = scenario.next(); ; next = scenario.next(yield next.value)) {
    const isPast =
      next.done === true
        ? next.value.failure === undefined
        : next.value.type === 'line' && next.value.line > line;
    if (isPast && !isReached) reached();
    isReached ||= isPast;
    if (next.done === true) return next.value;
  }
}
