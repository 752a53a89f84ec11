/** What `play traffic` does to the world, as the commands that a run records: programs that start, and signals. */

import { endpointOf } from '#base/text/member-urls.ts';
import { LOAD_CLIENT, LOAD_PROGRAM, loadArgv, type LoadSettings } from '#terminal/load-settings.ts';
import type { SimCommand } from '#terminal/sim-command.ts';
import type { Process } from '#sim/state/client.ts';
import type { LoadState } from '#sim/traffic/load-program.ts';
import { findClient, type SimState } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** The load's processes, in the order of their start. */
export function loadProcesses(core: SimState): readonly Process[] {
  const client = findClient(core, LOAD_CLIENT);
  return client === undefined
    ? []
    : [...client.processes.values()].filter((process) => process.argv[0] === LOAD_PROGRAM);
}

/** What a process of the load has measured. */
export const loadStateOf = (process: Process): LoadState => process.state as unknown as LoadState; // the program's own state

/** The commands in order. @param load undefined: the load is to stop */
export function loadCommands(
  sim: Simulator,
  load: LoadSettings | undefined,
): readonly SimCommand[] {
  const running = loadProcesses(sim.core);
  if (load === undefined)
    return running
      .filter((process) => loadStateOf(process).sending)
      .map(({ name }) => ({ type: 'signal', process: name, signal: 'INT' }));
  const all = sim.core.slots.flatMap((slot) => {
    const url = slot.config.clientUrls[0];
    return url === undefined || (load.through !== undefined && slot.name !== load.through)
      ? []
      : [endpointOf(url)];
  });
  const starts = sim
    .spec()
    .commands.filter(({ command }) => command.type === 'start' && command.client === LOAD_CLIENT);
  const round = 1 + sim.discardedStarts(LOAD_PROGRAM) + starts.length;
  return [
    ...running.map(({ name }): SimCommand => ({ type: 'signal', process: name, signal: 'KILL' })),
    ...Array.from({ length: load.clients }, (_, i): SimCommand => {
      const first = i % Math.max(1, all.length);
      return {
        type: 'start',
        process: `${LOAD_CLIENT}-${round}-${i + 1}`,
        client: LOAD_CLIENT,
        argv: loadArgv(load, i + 1, [...all.slice(first), ...all.slice(0, first)], round),
        env: {},
        stdin: undefined,
        columns: 0,
      };
    }),
  ];
}

/** Requests a second that the load sends now, 0 if it does not. */
export function loadRate(core: SimState): number {
  return loadProcesses(core).reduce((sum, process) => {
    const { sending, settings } = loadStateOf(process);
    return sum + (sending ? 1_000_000 / settings.intervalMicros : 0);
  }, 0);
}
