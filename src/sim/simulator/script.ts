/**
 * A run as a scenario file: `play new` with its options, every recorded command as a line at its time, and the instant
 * where it stands. Played again, the file gives the same trace.
 */

import { timeText } from '#terminal/text/time-text.ts';
import { scriptLine } from '#terminal/sim-command-line.ts';
import { newLine } from '#sim/run/new-line.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** The text of the file. Commands that are still to come in a replay are left out. */
export function runScript(sim: Simulator): string {
  const { engine, seed, options, commands } = sim.spec();
  const done = commands.filter(({ at }) => at <= sim.now);
  const lines = [
    `# A run of the etcd playground (engine ${engine}). Play it again with: play load FILE`,
    newLine(seed, options),
    ...done.map(({ at, command }) => `@${timeText(at)} ${scriptLine(command)}`),
    `@${timeText(Math.max(sim.played + 1, sim.now))} play status`,
  ];
  return `${lines.join('\n')}\n`;
}
