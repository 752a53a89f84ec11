/** Tasks that skip simulated time until something has happened. */

import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { isBusy, isStartingUp, memberTime, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import {
  follows,
  isLeaderPossible,
  peersOf,
  reachableLeader,
} from '#node/server/control/quorum.ts';
import type { ControlTask } from '#node/server/control/tasks.ts';

/** Leaves room for several split votes. */
const ELECTION_TIMEOUTS_MAX = 20;

/** How long a task waits for the cluster before it gives up. */
export const timeoutMicros = ({ options, core }: Simulator): number =>
  ELECTION_TIMEOUTS_MAX *
  Math.max(options.electionMicros, ...core.slots.map(({ config }) => config.electionMicros));

/** How much longer a task may wait for members that are working through a large store. */
const BUSY_MICROS_MAX = 120_000_000;

/** Skips time until `isDone` holds, or gives up after {@link timeoutMicros}. */
export function* skipUntil(sim: Simulator, isDone: () => boolean): ControlTask<void> {
  let wakeAt = sim.now + timeoutMicros(sim);
  const latest = wakeAt + BUSY_MICROS_MAX;
  while (sim.now < wakeAt && !isDone()) {
    const hasWork = sim.core.slots.some(isBusy);
    if (hasWork) wakeAt = Math.min(latest, sim.now + timeoutMicros(sim));
    // Such work can take seconds. Skipping them would expire leases that clients are renewing.
    yield { isSkipping: !hasWork || reachableLeader(sim) === undefined, wakeAt };
  }
}

const hasApplied = ({ status }: SimMember, index: number): boolean =>
  (status?.applied ?? 0) >= index;

/**
 * Skips time until there is a leader, and the members that reach it have caught up and serve
 * clients. Returns at once if no leader is possible.
 * @param hasPendingCommand whether a command, which may start a member, waits for the next step
 */
export function* skipUntilServing(
  sim: Simulator,
  host: SyncNodeHost,
  hasPendingCommand = (): boolean => false,
): ControlTask<void> {
  const commit = Math.max(...sim.core.slots.map(({ status }) => status?.commit ?? 0));
  yield* skipUntil(sim, () => {
    if (sim.core.slots.some((slot) => slot.life === 'up' && isStartingUp(slot))) return false;
    const leader = reachableLeader(sim);
    if (leader === undefined) return !isLeaderPossible(sim) && !hasPendingCommand();
    return peersOf(sim, leader).every(
      (peer) =>
        peer.cluster?.id !== leader.cluster?.id ||
        (follows(peer, leader) &&
          hasApplied(peer, Math.min(commit, leader.status?.lastIndex ?? 0)) &&
          host.inspect(peer.actor, { type: 'raft' })?.serving === true),
    );
  });
}

/** Skips `micros`, and then until the leases that ran out have been revoked. */
export function* skipTime(sim: Simulator, host: SyncNodeHost, micros: number): ControlTask<void> {
  const wakeAt = sim.now + micros;
  while (sim.now < wakeAt) yield { isSkipping: true, wakeAt };
  const leader = reachableLeader(sim);
  if (leader === undefined) return;
  const end = memberTime(leader, sim.now);
  const hasExpiredLease = (): boolean =>
    host
      .inspect(leader.actor, { type: 'leases' })
      ?.leases.some(({ expiresAt }) => expiresAt !== undefined && expiresAt <= end) === true;
  const isDeposed = (): boolean => reachableLeader(sim) !== leader;
  yield* skipUntil(sim, () => isDeposed() || !hasExpiredLease());
  // A serializable read on a follower must not find the lease's keys either.
  const applied = leader.status?.applied ?? 0;
  yield* skipUntil(
    sim,
    () =>
      isDeposed() ||
      peersOf(sim, leader).every((peer) => !follows(peer, leader) || hasApplied(peer, applied)),
  );
}
