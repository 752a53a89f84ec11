/** Finds the obstacle that keeps a member from completing a request. */

import { millis, NO_NODE, type NodeId } from '#base/brand.ts';
import { isDown } from '#base/process-status.ts';
import type { FailureReason } from '#protocol/request-failure.ts';
import { reachesQuorum } from '#sim/state/reachable-quorum.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** A healthy disk finishes a write well within this time. */
const SLOW_DISK_MICROS = millis(100);

/**
 * Returns undefined if the cluster's state does not show one.
 * @param forwardedTo the leader that has yet to receive the forwarded request
 */
export function failureReason(
  core: SimState,
  client: number,
  target: SimMember,
  forwardedTo: NodeId | undefined,
): FailureReason | undefined {
  const { links, slots, slotById } = core;
  const member = target.name;
  const isCut = (actor: number): boolean =>
    links.isCut(actor, target.actor) || links.isCut(target.actor, actor);
  if (isDown(target)) return { type: 'down', member };
  if (target.life === 'frozen') return { type: 'frozen', member };
  if (isCut(client)) return { type: 'unreachable', member };

  const running = slots.filter(({ life }) => life === 'up');
  const leader = slotById.get(target.status?.lead ?? NO_NODE);
  const reachesLeader = leader?.life === 'up' && !isCut(leader.actor);
  // A follower needs only its leader, which then needs the majority.
  const needsQuorum = reachesLeader ? leader : target;
  if (needsQuorum.status?.learner !== true && !reachesQuorum(core, needsQuorum, running))
    return { type: 'no-quorum', member: needsQuorum.name };
  const recipient = slotById.get(forwardedTo ?? NO_NODE);
  if (recipient !== undefined) return { type: 'forward-lost', member, leader: recipient.name };
  if (leader === undefined) return { type: 'no-leader', member };
  if (!reachesLeader) return { type: 'leader-unreachable', member, leader: leader.name };
  const slow = [target, leader].find(
    ({ busyUntil }) => Math.max(busyUntil.wal, busyUntil.backend) > core.now + SLOW_DISK_MICROS,
  );
  return slow && { type: 'slow-disk', member: slow.name };
}
