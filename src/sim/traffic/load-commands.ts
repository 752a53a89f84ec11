/** Translates `play traffic` into recorded simulator commands: process starts and signals. */

import { fromSerializable } from '#base/serializable.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import { LOAD_CLIENT } from '#base/load-client.ts';
import { LOAD_PROGRAM, loadArgv, type LoadSettings } from '#terminal/load-settings.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { Process } from '#sim/state/client.ts';
import type { LoadState } from '#sim/traffic/load-program.ts';
import { findClient, type SimState } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Returns the load generator's processes in start order. */
export function loadProcesses(core: SimState): readonly Process[] {
  const client = findClient(core, LOAD_CLIENT);
  return client === undefined
    ? []
    : [...client.processes.values()].filter((process) => process.argv[0] === LOAD_PROGRAM);
}

/** Returns a load process's state, which holds its measurements. */
export const loadStateOf = (process: Process): LoadState =>
  fromSerializable<LoadState>(process.state);

/**
 * Returns the commands that apply `load`, in order.
 * @param load Undefined to stop the load.
 */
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
  let round = 1 + sim.discardedStarts(LOAD_PROGRAM) + starts.length;
  const names = (): readonly string[] =>
    Array.from({ length: load.clients }, (_, i) => `${LOAD_CLIENT}-${round}-${i + 1}`);
  while (names().some((name) => sim.isProcessNameTaken(name))) round++;
  return [
    ...running.map(({ name }): SimCommand => ({ type: 'signal', process: name, signal: 'KILL' })),
    ...names().map((process, i): SimCommand => {
      const first = i % Math.max(1, all.length);
      return {
        type: 'start',
        process,
        client: LOAD_CLIENT,
        argv: loadArgv(load, i + 1, [...all.slice(first), ...all.slice(0, first)], round),
        env: {},
        stdin: undefined,
        columns: 0,
      };
    }),
  ];
}

/** Returns the current request rate per second, or 0 if the load is stopped. */
export function loadRate(core: SimState): number {
  return loadProcesses(core).reduce((sum, process) => {
    const { sending, settings } = loadStateOf(process);
    return sum + (sending ? 1_000_000 / settings.intervalMicros : 0);
  }, 0);
}
