/**
 * Actions as the user sees them. A click or a shell line can record several commands, which Undo
 * and the step buttons treat as one. A command outside any {@link ActionSpan} is its own action.
 */

import * as v from 'valibot';
import type { TimedCommand } from '#sim/commands/spec.ts';

/** The times (virtual µs, inclusive) between which all commands belong to one action. */
export interface ActionSpan {
  readonly from: number;
  readonly to: number;
}

/** Maximum number of spans per branch. The oldest is dropped first. */
const SPANS_MAX = 100;
/** The end of the latest action's span, so that a loop does not change it with each command. */
const OPEN_END = Number.MAX_SAFE_INTEGER;

const time = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const actionSpansSchema = v.pipe(
  v.array(v.strictObject({ from: time, to: time })),
  v.maxLength(SPANS_MAX),
);

/** Returns the spans cut off after a time, or the same array if none goes beyond it. */
export function spansUpTo(spans: readonly ActionSpan[], end: number): readonly ActionSpan[] {
  if (spans.every(({ to }) => to <= end)) return spans;
  return spans
    .filter(({ from }) => from < end)
    .map(({ from, to }) => ({ from, to: Math.min(to, end) }));
}

/**
 * Returns the spans with the latest action, or the same array if they already cover it.
 * @param action the times of its first and latest commands
 */
export function withAction(
  spans: readonly ActionSpan[],
  action: ActionSpan,
): readonly ActionSpan[] {
  const { from, to } = action;
  if (spans.at(-1)?.from === from) return spans;
  const earlier = spansUpTo(spans, from - 1);
  return from === to ? earlier : [...earlier, { from, to: OPEN_END }].slice(-SPANS_MAX);
}

export interface Action {
  /** The moment at which the user acted, which has none of the commands. It is -1 at the start. */
  readonly before: number;
  /** The moment that followed, with every command that did not have to wait for something. */
  readonly after: number;
  readonly commands: readonly TimedCommand[];
}

/** Returns the last action that has started by a moment. */
export function lastAction(
  all: readonly TimedCommand[],
  spans: readonly ActionSpan[],
  moment: number,
): Action | undefined {
  const last = all.findLast(({ at }) => at <= moment)?.at;
  if (last === undefined) return undefined;
  const { from = last, to = last } =
    spans.find((span) => span.from <= last && last <= span.to) ?? {};
  const commands = all.filter(({ at }) => from <= at && at <= to);
  const after = commands.reduce((end, { at }) => (at === end + 1 ? at : end), from);
  return { before: from - 1, after, commands };
}
