/**
 * Resolves command targets: members by name, number or role, and clients by name or group. The
 * error for an unknown name lists the existing ones.
 */

import type { NodeRef } from '#terminal/sim-command.ts';
import type { ClientActor } from '#sim/state/client.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { findClient, type SimState } from '#sim/state/sim-state.ts';
import { clientsInGroup, groupNames } from '#sim/state/client-groups.ts';

export type NamedActor =
  | { readonly type: 'member'; readonly slot: SimMember }
  | { readonly type: 'client'; readonly client: ClientActor };

/**
 * `explicit` marks a target that was named individually. If such a target is ineligible, the
 * command fails instead of skipping it.
 */
export type TargetsResult =
  | {
      readonly type: 'ok';
      readonly targets: readonly { readonly target: NamedActor; readonly explicit: boolean }[];
    }
  | { readonly type: 'error'; readonly message: string };

/** Returns the running leader with the highest term. */
export function leaderSimMember(core: SimState): SimMember | undefined {
  let best: SimMember | undefined;
  for (const slot of core.slots) {
    if (slot.life !== 'up' || slot.status?.role !== 'leader') continue;
    if (best?.status === undefined || slot.status.term > best.status.term) best = slot;
  }
  return best;
}

/** Lists the names of clients and client groups. */
export const clientNames = (core: SimState): readonly string[] => [
  ...new Set([...[...core.clients.values()].map((c) => c.name), ...groupNames(core)]),
];

/** Lists member and client names for error messages. */
export function knownNames(core: SimState): string {
  return [...core.slots.map((s) => s.name), ...clientNames(core)].join(', ');
}

/** Resolves references in order, without duplicates. */
export function resolveTargets(core: SimState, refs: readonly NodeRef[]): TargetsResult {
  const targets: { readonly target: NamedActor; readonly explicit: boolean }[] = [];
  const seen = new Set<unknown>();
  for (const ref of refs) {
    const found = resolveRef(core, ref);
    if (found.type === 'error') return found;
    for (const one of found.targets) {
      const key = one.target.type === 'member' ? one.target.slot : one.target.client;
      if (seen.has(key)) continue;
      seen.add(key);
      targets.push(one);
    }
  }
  return { type: 'ok', targets };
}

function resolveRef(core: SimState, ref: NodeRef): TargetsResult {
  const members = (slots: readonly SimMember[], explicit: boolean): TargetsResult => ({
    type: 'ok',
    targets: slots.map((slot) => ({ target: { type: 'member', slot }, explicit })),
  });
  const named = core.slots.find((s) => s.name === ref);
  if (named !== undefined) return members([named], true);
  if (ref === 'all') return members(core.slots, false);
  if (ref === 'leader' || ref === 'followers') {
    const leader = leaderSimMember(core);
    if (leader === undefined) return { type: 'error', message: 'there is no leader now' };
    return ref === 'leader'
      ? members([leader], true)
      : members(
          core.slots.filter((s) => s !== leader),
          false,
        );
  }
  const numbered = /^\d{1,4}$/.test(ref) ? core.slots[Number(ref) - 1] : undefined;
  if (numbered !== undefined) return members([numbered], true);
  const namesake = findClient(core, ref);
  const group = clientsInGroup(core, ref);
  const clients = namesake === undefined ? group : [namesake, ...group];
  const explicit = group.length === 0;
  if (clients.length > 0)
    return {
      type: 'ok',
      targets: clients.map((client) => ({ target: { type: 'client', client }, explicit })),
    };
  return {
    type: 'error',
    message: `no member ${JSON.stringify(ref)}: choose from ${knownNames(core)}`,
  };
}
