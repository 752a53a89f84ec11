/** Reads the cluster's voters and learners, and the members that have been added or removed. */

import { majorityOf } from '#base/majority.ts';
import { isDown, isRunning } from '#base/process-status.ts';
import type { MembershipView } from '#protocol/frame.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

/**
 * Returns the member that knows the latest membership of the running cluster. It may be down,
 * unless a restore or a forced start has begun a history that it is not part of.
 */
function bestInformed(members: readonly SimMember[]): SimMember | undefined {
  const freshest = members.toSorted((a, b) => (b.status?.applied ?? 0) - (a.status?.applied ?? 0));
  const running = freshest.find(isRunning);
  if (running?.status === undefined) return freshest[0];
  const { voters, applied } = running.status;
  const ahead = freshest.find(
    ({ status, cluster, restores }) =>
      status !== undefined &&
      status.applied > applied &&
      voters.includes(status.id) &&
      cluster?.id === running.cluster?.id &&
      !restores &&
      !running.restores,
  );
  return ahead ?? running;
}

function isRemoved({ ended, cluster, status }: SimMember, source: SimMember | undefined): boolean {
  if (ended === 'removed') return true;
  if (status === undefined || source?.cluster === undefined) return false;
  // A wiped member no longer knows its cluster.
  return (
    (cluster === undefined || cluster.id === source.cluster.id) &&
    !source.cluster.members.some(({ id }) => id === idToHex(status.id))
  );
}

export function membershipOf(slots: readonly SimMember[]): MembershipView {
  const source = bestInformed(slots);
  const configured = source?.cluster?.members ?? [];
  const nameOf = (id: string): string =>
    slots.find(({ status }) => status !== undefined && idToHex(status.id) === id)?.name ??
    (configured.find((each) => each.id === id)?.name || id);
  const voters = (source?.status?.voters ?? []).map((id) => nameOf(idToHex(id)));
  const learners = configured.filter(({ isLearner }) => isLearner).map(({ id }) => nameOf(id));
  const voterCounts = Object.fromEntries(
    slots.map(({ name, status }) => [name, status?.voters.length ?? 0]),
  );
  // A restored member has a new ID, which it reports only once it starts.
  const removed = slots
    .filter((each) => isRemoved(each, source) && !voters.includes(each.name))
    .map(({ name }) => name);
  const unstarted = [...voters, ...learners].filter((name) => !Object.hasOwn(voterCounts, name));
  const clusterIds = Object.fromEntries(
    slots.flatMap(({ name, cluster }) => (cluster ? [[name, cluster.id] as const] : [])),
  );
  return {
    voters,
    learners,
    quorum: majorityOf(voters.length),
    unstarted,
    removed,
    voterCounts,
    ...(new Set(Object.values(clusterIds)).size > 1 && { clusterIds }),
  };
}

/**
 * Returns whether a member was removed and is not running, which the page calls "removed". A member
 * that was down at the time never learns of its removal, so its exit does not show it.
 */
export const isGone = (slot: SimMember, slots: readonly SimMember[]): boolean =>
  isDown(slot) && (slot.ended === 'removed' || membershipOf(slots).removed.includes(slot.name));
