/**
 * Converts a recorded run to an equivalent scenario file, which can be read, run, shrunk and
 * edited.
 */

import { formatSimCommand } from '#sim/commands/sim-command-line.ts';
import { formatCommandTime } from '#terminal/text/format-time.ts';
import { formatPlayNew } from '#sim/run/format-play-new.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';

/**
 * Returns the `play new` line, omitting deliberately broken rules, which are not part of a
 * scenario. etcdctl's options keep their defaults, because in a chaos run it has a single endpoint
 * and no user.
 */
export const firstLine = (seed: number, options: RunOptions): string =>
  formatPlayNew(seed, { ...options, broken: [], failover: true, clientRetries: true });

/** Returns a command's scenario line, or undefined if it has none (such as files and stdin). */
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
      return formatSimCommand(command);
  }
}

/** A scenario line and its virtual time in µs. */
export interface TimedLine {
  readonly at: number;
  readonly text: string;
}

/** Returns a run's commands as lines, in order, or undefined if any command has no line. */
export function scenarioLines(spec: RunSpec): readonly TimedLine[] | undefined {
  const lines: TimedLine[] = [];
  for (const { at, command } of spec.commands) {
    const text = commandLine(command);
    if (text === undefined) return undefined;
    lines.push({ at, text });
  }
  return lines;
}

/** Formats a complete scenario that ends at `endAt` (virtual µs). */
export function scenarioText(first: string, lines: readonly TimedLine[], endAt: number): string {
  const last = lines.at(-1)?.at ?? 0;
  const run = Math.max(1, endAt - last);
  return [
    first,
    ...lines.map(({ at, text }) => `@${formatCommandTime(at)} ${text}`),
    `play run ${formatCommandTime(run)}`,
    '',
  ].join('\n');
}
