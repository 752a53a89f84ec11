/** Determines whether input goes to a program that is reading stdin or stays with the shell. */

import { simTime } from '#base/brand.ts';
import type { ProgramStart } from '#terminal/program.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { clientOfProcess, type SimState } from '#sim/state/sim-state.ts';

/** Asks a process's program about its state. A process that waits for a leader has none yet. */
function askProgram(core: SimState, name: string, question: 'reads' | 'hidesInput'): boolean {
  const process = clientOfProcess(core, name)?.processes.get(name);
  if (process === undefined || core.held.has(name)) return false;
  return core.programs[process.argv[0] ?? '']?.[question]?.(process.state) ?? false;
}

/** Returns whether a process is currently waiting for standard input. */
export const readsInput = (core: SimState, name: string): boolean =>
  askProgram(core, name, 'reads');

/** Returns whether a process is waiting for a password. */
export const hidesInput = (core: SimState, name: string): boolean =>
  askProgram(core, name, 'hidesInput');

/**
 * Returns whether a program reads standard input as its first action. Starts a throwaway instance
 * to find out, which has no side effects.
 */
export function readsStdinFirst(
  core: SimState,
  start: Omit<ProgramStart, 'now' | 'epochMillis' | 'profile'>,
): boolean {
  const program = core.programs[start.argv[0] ?? ''];
  const { epochMillis } = core.options;
  return (
    program?.reads?.(
      program.start({ ...start, now: simTime(core.now), epochMillis, profile: newestRelease(core) })
        .state,
    ) ?? false
  );
}
