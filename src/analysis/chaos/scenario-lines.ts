/**
 * A recorded run as the lines of a scenario file, which does the same and can be read, played, shortened and changed.
 */

import { simCommandLine } from '#terminal/sim-command-line.ts';
import { timeText } from '#terminal/text/time-text.ts';
import { newLine } from '#sim/run/new-line.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';

/** `play new` without the rules that were broken on purpose: they are not part of a scenario. */
export const firstLine = (seed: number, options: RunOptions): string =>
  newLine(seed, { ...options, broken: [] });

/** The line of a command; undefined for what no line of a chaos run stands for (files, input). */
function commandLine(command: TimedCommand['command']): string | undefined {
  switch (command.type) {
    case 'start':
      return command.process === command.client && command.stdin === undefined
        ? `&${command.process} ${command.argv.join(' ')}`
        : undefined;
    case 'signal':
      return command.signal === 'KILL' ? undefined : `signal ${command.process} ${command.signal}`;
    case 'stdin':
    case 'file':
    case 'launch':
      return undefined;
    default:
      return simCommandLine(command);
  }
}

/** A line of a scenario at its virtual time, µs. */
export interface TimedLine {
  readonly at: number;
  readonly text: string;
}

/** The commands of a run as lines, in order; undefined if one of them has none. */
export function scenarioLines(spec: RunSpec): readonly TimedLine[] | undefined {
  const lines: TimedLine[] = [];
  for (const { at, command } of spec.commands) {
    const text = commandLine(command);
    if (text === undefined) return undefined;
    lines.push({ at, text });
  }
  return lines;
}

/** A whole scenario that ends at a virtual time, µs. */
export function scenarioText(first: string, lines: readonly TimedLine[], endAt: number): string {
  const last = lines.at(-1)?.at ?? 0;
  const run = Math.max(1, endAt - last);
  return [
    first,
    ...lines.map(({ at, text }) => `@${timeText(at)} ${text}`),
    `play run ${timeText(run)}`,
    '',
  ].join('\n');
}
