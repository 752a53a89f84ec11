/**
 * Finds out who can reach a quorum. Unlike the members, this sees the network, so it knows about a
 * partition before any timeout does.
 */

import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Returns the running members that can exchange messages with this one, including itself. */
export function peersOf({ core }: Simulator, member: SimMember): readonly SimMember[] {
  if (member.life !== 'up') return [];
  const delivers = (from: number, to: number): boolean =>
    !core.links.isCut(from, to) && (core.links.find(from, to)?.loss ?? 0) < 1;
  return core.slots.filter(
    (peer) =>
      peer === member ||
      (peer.life === 'up' &&
        delivers(member.actor, peer.actor) &&
        delivers(peer.actor, member.actor)),
  );
}

export const follows = ({ status }: SimMember, leader: SimMember): boolean =>
  status !== undefined && status.lead === leader.status?.id && status.term === leader.status.term;

function isQuorum(members: readonly SimMember[], { status }: SimMember): boolean {
  const voters = status?.voters ?? [];
  const votes = members.filter((peer) => peer.status && voters.includes(peer.status.id));
  return votes.length * 2 > voters.length;
}

/** Returns the leader that a quorum follows and can reach. */
export const reachableLeader = (sim: Simulator): SimMember | undefined =>
  sim.core.slots.find(
    (member) =>
      member.status?.role === 'leader' &&
      isQuorum(
        peersOf(sim, member).filter((peer) => follows(peer, member)),
        member,
      ),
  );

/** Returns whether an election could succeed, or a member has yet to load its configuration. */
export const isLeaderPossible = (sim: Simulator): boolean =>
  sim.core.slots.some(
    (member) =>
      member.life === 'up' &&
      (isStartingUp(member) ||
        (member.status?.voters.length ?? 0) === 0 ||
        isQuorum(peersOf(sim, member), member)),
  );
