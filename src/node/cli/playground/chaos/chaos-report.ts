/** Formats the output of `--chaos`. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import type { Swap } from '#node/cli/playground/chaos/call-swapper.ts';
import type { FaultEvent } from '#node/cli/playground/chaos/fault-context.ts';
import type { FaultKind } from '#node/cli/playground/chaos/fault-plan.ts';

export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

const formatTime = (micros: number): string => `${(micros / MICROS_PER_SECOND).toFixed(3)}s`;

/** Returns a table of the events, with times as on the page's timeline. */
export function formatFaultEvents(events: readonly FaultEvent[]): string {
  return formatTable([
    ['Time', 'Target', 'Event', 'Command'],
    ...events.map(({ atMicros, target, text, line }) => [formatTime(atMicros), target, text, line]),
  ]);
}

/** Returns one table, or two if only some of the swaps share a key. */
export function formatSwaps(swaps: readonly Swap[]): string {
  const sameKey = swaps.filter(({ isSameKey }) => isSameKey);
  const others = swaps.filter(({ isSameKey }) => !isSameKey);
  if (sameKey.length === 0 || others.length === 0) return formatSwapTable(swaps);
  return `  On the same key:\n${formatSwapTable(sameKey)}\n\n  Other swaps:\n${formatSwapTable(others)}`;
}

/** Returns a table of the swaps, with a row for those that are left out. */
function formatSwapTable(swaps: readonly Swap[]): string {
  return formatTable([
    ['Time', 'Arrived first', 'Overtaken by'],
    ...swaps.flatMap(({ number, atMicros, earlier, later }, i) => {
      const omitted = number - (swaps[i - 1]?.number ?? 0) - 1;
      const row = [formatTime(atMicros), earlier, later];
      return omitted > 0 ? [['…', `${omitted} more`], row] : [row];
    }),
  ]);
}

function formatTable(rows: readonly (readonly string[])[]): string {
  const widthOf = (column: number): number =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0);
  const widths = [0, 1, 2].map(widthOf);
  return rows
    .map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('  ')}`.trimEnd())
    .join('\n');
}

/** Returns one line per kind, the most frequent first. */
export function formatFaultCounts(faults: readonly FaultKind[]): readonly string[] {
  const counts = new Map<FaultKind, number>();
  for (const kind of faults) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts]
    .toSorted(([, a], [, b]) => b - a)
    .map(([kind, count]) => `${String(count).padStart(6)}  ${kind}`);
}

/** Returns the command line that runs one seed again. It leaves out `--save`, to keep the file. */
export function rerunCommand(args: readonly string[], seed: number): string {
  const cut = args.indexOf('--');
  const isDropped = (word: string | undefined): boolean => /^--(seeds?|save)$/.test(word ?? '');
  const flags = args
    .slice(0, cut)
    .filter((word, i) => !isDropped(word.split('=')[0]) && !isDropped(args[i - 1]));
  return quoteWords(['etcd-playground', ...flags, '--seed', String(seed), ...args.slice(cut)]);
}
