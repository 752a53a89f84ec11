/** Looks up the facts that notes state. The same output can have several causes. */

import { formatId } from '#etcd/server/contract/ids.ts';
import { clusterOf } from '#sim/state/cluster-members.ts';
import { isLoaded, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Narrows a member's cluster to its member list, because a restore can leave members behind. */
export function membersKnownTo(core: SimState, member: SimMember): readonly SimMember[] {
  const listed = new Set(member.cluster?.members.map(({ id }) => id));
  return clusterOf(core, member).filter(
    (each) =>
      each === member || (each.status !== undefined && listed.has(formatId(each.status.id))),
  );
}

/** Returns the members that have applied the most entries. */
export function mostCurrent(cluster: readonly SimMember[]): readonly SimMember[] {
  const applied = Math.max(...cluster.map(({ status }) => status?.applied ?? 0));
  return cluster.filter(({ status }) => status?.applied === applied);
}

/** Returns a member whose data is current and can be inspected, if there is one. */
export const witnessIn = (cluster: readonly SimMember[]): SimMember | undefined =>
  mostCurrent(cluster).find(isLoaded);
