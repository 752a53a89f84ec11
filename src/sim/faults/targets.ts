/** Selects the members and clients that a fault applies to. */

import type { EventId } from '#base/brand.ts';
import { isRunning as isSlotRunning } from '#base/process-status.ts';
import type { NodeRef } from '#terminal/sim-command.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { resolveTargets, type NamedActor } from '#sim/state/names.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { CLIENTS_MAX, findClient, type SimState } from '#sim/state/sim-state.ts';

export const isRunning = (t: NamedActor): boolean => t.type === 'client' || isSlotRunning(t.slot);
export const isFrozen = (t: NamedActor): boolean =>
  t.type === 'client' ? t.client.frozen : t.slot.life === 'frozen';
export const targetName = (t: NamedActor): string =>
  t.type === 'client' ? t.client.name : t.slot.name;

/**
 * Plans an action for each target. Roles such as `all` skip ineligible targets, but an explicitly
 * named target must be eligible.
 */
export function planEach(
  core: SimState,
  refs: readonly NodeRef[],
  verb: string,
  isEligible: (target: NamedActor) => boolean,
  reason: string,
  act: (target: NamedActor, cause: EventId) => void,
): Plan {
  const resolved = resolveTargets(core, refs);
  if (resolved.type === 'error') return resolved;
  const wrong = resolved.targets.find((t) => t.explicit && !isEligible(t.target));
  if (wrong !== undefined) return planError(`${targetName(wrong.target)} ${reason}`);
  const targets = resolved.targets.filter((t) => isEligible(t.target)).map((t) => t.target);
  if (targets.length === 0) {
    const kind = resolved.targets[0]?.target.type ?? 'member';
    return planError(`nothing to ${verb}: no matching ${kind}`);
  }
  return ok((cause) => {
    for (const target of targets) act(target, cause);
  });
}

export const ownerOf = (t: NamedActor): SimMember | ClientActor =>
  t.type === 'client' ? t.client : t.slot;

/** Rejects a member that is stopped or frozen. */
export const mustBeUp = (slot: SimMember): string | undefined =>
  slot.life === 'up' ? undefined : `${slot.name} is stopped or frozen`;

/** Like {@link planEach}, but rejects clients. `refuse` returns why a member is ineligible. */
export function planMembers(
  core: SimState,
  refs: readonly NodeRef[],
  verb: string,
  refuse: (slot: SimMember) => string | undefined,
  act: (slot: SimMember, cause: EventId) => void,
): Plan {
  const resolved = resolveTargets(core, refs);
  if (resolved.type === 'error') return resolved;
  const slots: SimMember[] = [];
  for (const { target, explicit } of resolved.targets) {
    if (target.type === 'client')
      return planError(`${target.client.name} is a client: play ${verb} takes members`);
    const refusal = refuse(target.slot);
    if (refusal === undefined) slots.push(target.slot);
    else if (explicit) return planError(refusal);
  }
  if (slots.length === 0) return planError(`nothing to ${verb}: no matching member`);
  return ok((cause) => {
    for (const slot of slots) act(slot, cause);
  });
}

/** Returns the reason a client cannot have this name, if any. */
export function refuseClient(core: SimState, name: string): string | undefined {
  if (core.slots.some((s) => s.name === name)) return `${name} is a member, not a client`;
  return findClient(core, name) === undefined && core.clients.size >= CLIENTS_MAX
    ? `there are ${CLIENTS_MAX} clients already`
    : undefined;
}
