/**
 * Exports a run as a scenario file: `play new` with its options, each recorded command at its time,
 * and the current time. Running the file reproduces the trace.
 */

import { formatCommandTime } from '#terminal/text/format-time.ts';
import { formatScriptLine } from '#sim/commands/sim-command-line.ts';
import { formatPlayNew } from '#sim/run/format-play-new.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Starts a saved run. It identifies the files of earlier releases, so do not reword it. */
export const SAVED_RUN_HEADER = '# A run of the etcd playground';

/** Returns the scenario text, omitting commands that a replay has not reached yet. */
export function formatRunAsScenario(sim: Simulator): string {
  const { engine, seed, options, commands } = sim.spec();
  const done = commands.filter(({ at }) => at <= sim.now);
  const lines = [
    `${SAVED_RUN_HEADER} (engine ${engine}). Play it again with: play load FILE`,
    formatPlayNew(seed, options),
    ...done.map(({ at, command }) => `@${formatCommandTime(at)} ${formatScriptLine(command)}`),
    `@${formatCommandTime(Math.max(sim.played + 1, sim.now))} play status`,
  ];
  return `${lines.join('\n')}\n`;
}
