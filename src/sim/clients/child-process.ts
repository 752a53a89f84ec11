/** Starts child processes and forwards terminal signals to them. */

import type { EventId } from '#base/brand.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { launchProcess, settleProcesses, stepProcess } from '#sim/clients/process.ts';
import { clientOfProcess, type SimState } from '#sim/state/sim-state.ts';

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

/** Returns a process's group: the descendants that inherit its output, and then the process. */
function processGroup(client: ClientActor, name: string): readonly string[] {
  const children = [...(client.processes.get(name)?.children.values() ?? [])].filter(
    (child) => client.processes.get(child.name)?.parent?.output === 'inherit',
  );
  return [...children.flatMap((child) => processGroup(client, child.name)), name];
}

/** Returns whether a signal to a process would also reach others, unless it is sent `alone`. */
export function sharesSignals(core: SimState, name: string): boolean {
  const client = clientOfProcess(core, name);
  return (
    client !== undefined &&
    hasCorrection(core.options, 'signalDelivery') &&
    processGroup(client, name).length > 1
  );
}

/** Sends a signal to a process and its group. */
export function signalGroup(
  core: SimState,
  client: ClientActor,
  name: string,
  signal: 'INT' | 'TERM',
  cause: EventId,
): void {
  const process = client.processes.get(name);
  if (process === undefined) return;
  if (hasCorrection(core.options, 'signalDelivery')) {
    // Every process gets the signal before a parent learns that its child has exited.
    for (const each of processGroup(client, name))
      client.between.push({ process: each, event: { type: 'signal', signal }, cause });
    return settleProcesses(core, client);
  }
  if (signal === 'INT')
    for (const child of Array.from(process.children.values())) {
      const inherits = client.processes.get(child.name)?.parent?.output === 'inherit';
      if (inherits) signalGroup(core, client, child.name, signal, cause);
    }
  stepProcess(core, client, name, { type: 'signal', signal }, cause);
}
