/** Formats the output of `--chaos`. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import type { FaultEvent } from '#node/cli/playground/chaos/fault-context.ts';
import type { FaultKind } from '#node/cli/playground/chaos/fault-plan.ts';

export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns a table of the events, with times as on the page's timeline. */
export function formatFaultEvents(events: readonly FaultEvent[]): string {
  const rows = [
    ['Time', 'Target', 'Event', 'Command'],
    ...events.map(({ atMicros, target, text, line }) => [
      `${(atMicros / MICROS_PER_SECOND).toFixed(3)}s`,
      target,
      text,
      line,
    ]),
  ];
  const widthOf = (column: number): number =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0);
  const widths = [0, 1, 2].map(widthOf);
  return rows
    .map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('  ')}`)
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
