/** Starts child processes and forwards terminal signals to them. */

import type { EventId } from '#base/brand.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { launchProcess, settleProcesses, stepProcess } from '#sim/clients/process.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Handles a scheduled `spawn` event. */
export function startChild(
  core: SimState,
  client: ClientActor,
  item: Extract<SimEvent, { readonly type: 'spawn' }>,
): void {
  const parent = client.processes.get(item.process);
  const child = parent?.children.get(item.child);
  if (parent === undefined || child?.waiting === undefined) return; // Killed before it started.
  const { spawn, events } = child.waiting;
  child.waiting = undefined;
  const { argv, env, output, input } = spawn;
  const above = { process: parent.name, child: item.child, output };
  launchProcess(
    core,
    client,
    { process: child.name, argv, env, stdin: input, columns: 0 },
    above,
    item.cause,
  );
  settleProcesses(core, client);
  for (const event of events) stepProcess(core, client, child.name, event, item.cause);
}

/**
 * Sends a terminal signal to a process. SIGINT first goes to the descendants that inherit its
 * output.
 */
export function signalGroup(
  core: SimState,
  client: ClientActor,
  name: string,
  signal: 'INT' | 'TERM',
  cause: EventId,
): void {
  const process = client.processes.get(name);
  if (process === undefined) return;
  if (signal === 'INT')
    for (const child of Array.from(process.children.values())) {
      const inherits = client.processes.get(child.name)?.parent?.output === 'inherit';
      if (inherits) signalGroup(core, client, child.name, signal, cause);
    }
  stepProcess(core, client, name, { type: 'signal', signal }, cause);
}
