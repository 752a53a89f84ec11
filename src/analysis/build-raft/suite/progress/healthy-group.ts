/** A majority of members in the conditions that `api.d.ts` calls healthy. */

import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { HEALTHY_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { assert } from '#base/assert.ts';
import type { ClientRequest, LogEntry } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

/** A leader whose term the whole group shares. */
export interface Leadership {
  readonly leader: string;
  readonly term: number;
}

export const indexOfRequest = (
  log: readonly LogEntry[],
  { clientId, seq }: ClientRequest,
): number => log.findIndex(({ command }) => command?.clientId === clientId && command.seq === seq);

export class HealthyGroup {
  readonly ids: readonly string[];
  readonly cluster: Cluster;
  readonly members: readonly Member[];
  /** The number of events before the group became healthy. */
  readonly #start: number;

  /** Makes the members healthy, and isolates the others. */
  constructor(simulation: Simulation, ids: readonly string[]) {
    this.ids = ids;
    const { cluster, network } = simulation;
    this.cluster = cluster;
    this.members = ids.map((id) => cluster.member(id));
    this.#start = cluster.events.length;
    assert(this.isMajority(ids.length), 'a healthy group is a majority');

    // Any packet that is still in flight could be late or a duplicate.
    network.keepOnly(() => false);
    network.heal();
    for (const id of cluster.ids) {
      simulation.setClockRate(id, ids.includes(id) ? 1 : 0);
      simulation.setDiskSpeed(id, HEALTHY_DISK);
      if (ids.includes(id)) continue;
      for (const member of ids) {
        network.setLink(id, member, { mode: 'cut' });
        network.setLink(member, id, { mode: 'cut' });
      }
    }
    for (const { id, isUp } of this.members)
      if (!isUp) simulation.perform({ type: 'start', member: id });
  }

  isMajority(count: number): boolean {
    return 2 * count > this.cluster.ids.length;
  }

  /** Returns the leader with the highest term, whether or not the others know of it. */
  latestLeader(): Member | undefined {
    let latest: Member | undefined;
    for (const member of this.members) {
      const { persistent, volatile } = member.state;
      const latestTerm = latest?.state.persistent.currentTerm ?? -Infinity;
      if (volatile.role === 'leader' && persistent.currentTerm > latestTerm) latest = member;
    }
    return latest;
  }

  leadership(): Leadership | undefined {
    const leader = this.latestLeader();
    if (leader === undefined) return undefined;
    const leadership = { leader: leader.id, term: leader.state.persistent.currentTerm };
    return this.keeps(leadership) ? leadership : undefined;
  }

  keeps({ leader, term }: Leadership): boolean {
    return this.members.every(
      ({ id, state }) =>
        state.persistent.currentTerm === term &&
        (id !== leader || state.volatile.role === 'leader'),
    );
  }

  /** Returns the index of a request that a member of the group knows to be committed. */
  committedIndexOf(request: ClientRequest): number | undefined {
    for (const { state } of this.members) {
      const index = indexOfRequest(state.persistent.log, request);
      if (index > 0 && index <= state.volatile.commitIndex) return index;
    }
    return undefined;
  }

  /** Returns the handler calls since the group became healthy. */
  calls(): HandlerRan[] {
    return this.cluster.events.slice(this.#start).filter((event) => event.type === 'handler');
  }
}
