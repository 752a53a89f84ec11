/** Looks up the facts that notes state. The same output can have several causes. */

import { formatId } from '#etcd/server/contract/ids.ts';
import { isLoaded, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Returns the members of the cluster that a member belongs to, including itself. */
export function clusterAround({ slots }: SimState, member: SimMember): readonly SimMember[] {
  const { id, members = [] } = member.cluster ?? {};
  // A restore can keep the cluster's ID and leave members behind.
  const isListed = ({ status }: SimMember): boolean =>
    status !== undefined && members.some((one) => one.id === formatId(status.id));
  return slots.filter((slot) => slot === member || (slot.cluster?.id === id && isListed(slot)));
}

/** Returns the members that have applied the most entries. */
export function mostCurrent(cluster: readonly SimMember[]): readonly SimMember[] {
  const applied = Math.max(...cluster.map(({ status }) => status?.applied ?? 0));
  return cluster.filter(({ status }) => status?.applied === applied);
}

/** Returns a member whose data is current and can be inspected, if there is one. */
export const witnessIn = (cluster: readonly SimMember[]): SimMember | undefined =>
  mostCurrent(cluster).find(isLoaded);
