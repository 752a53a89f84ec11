/** Who reads what is typed: a program that waits for its standard input, or the shell that waits for the program. */

import { simTime } from '#base/brand.ts';
import type { ProgramStart } from '#terminal/program.ts';
import { newestRelease } from '#sim/state/releases.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Whether a process waits for its standard input now. */
export function readsInput(core: SimState, name: string): boolean {
  for (const { processes } of core.clients.values()) {
    const process = processes.get(name);
    if (process !== undefined)
      return core.programs[process.argv[0] ?? '']?.reads?.(process.state) ?? false;
  }
  return false;
}

/**
 * Whether a program reads its standard input before it does anything else. It is started for this question only, which
 * changes nothing.
 */
export function readsAtOnce(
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
