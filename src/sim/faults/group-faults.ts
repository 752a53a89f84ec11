/** Extends the faults of a client group to the connections that it opens later. */

import { assert } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import type { NodeRef } from '#terminal/sim-command.ts';
import { copyNetworkFaults } from '#sim/faults/network-faults.ts';
import { freezeClient } from '#sim/faults/process-control.ts';
import { refuseClient } from '#sim/faults/targets.ts';
import { templateFor } from '#sim/state/client-groups.ts';
import { resolveTargets } from '#sim/state/names.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import { findClient, getOrCreateClient, type SimState } from '#sim/state/sim-state.ts';

function lacksTemplate(core: SimState, ref: NodeRef): boolean {
  const resolved = resolveTargets(core, [ref]);
  const isClient = resolved.type === 'ok' && resolved.targets[0]?.target.type === 'client';
  return isClient && findClient(core, ref) === undefined;
}

/** Plans a fault so that it first creates the templates of the groups among `refs`. */
export function planWithTemplates(
  core: SimState,
  refs: readonly NodeRef[],
  plan: (core: SimState) => Plan,
): Plan {
  const groups = refs.filter((ref) => lacksTemplate(core, ref));
  if (groups.length === 0) return plan(core);
  // Planning must not change the run, so the fault is checked on a copy.
  const copy = { ...core, clients: new Map(core.clients) };
  for (const group of groups) {
    const refusal = refuseClient(copy, group);
    if (refusal !== undefined) return planError(refusal);
    getOrCreateClient(copy, group).namesGroup = true;
  }
  const checked = plan(copy);
  if (checked.type === 'error') return checked;
  return ok((cause) => {
    for (const group of groups) getOrCreateClient(core, group).namesGroup = true;
    const planned = plan(core);
    assert(planned.type === 'ok', `the fault on ${groups.join(', ')} is no longer valid`);
    planned.value(cause);
  });
}

/** Prepares the client of a real connection. A new client starts with the faults of its group. */
export function joinGroup(core: SimState, name: string, cause: EventId): void {
  const template = findClient(core, name) === undefined ? templateFor(core, name) : undefined;
  const client = getOrCreateClient(core, name);
  client.isExternal = true;
  if (template === undefined) return;
  client.clock = template.clock;
  client.retry = template.retry;
  if (template.frozen) freezeClient(core, client, cause);
  copyNetworkFaults(core, template.actor, client.actor, cause);
}
