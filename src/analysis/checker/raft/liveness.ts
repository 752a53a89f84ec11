/**
 * Two things that a healthy cluster does not do, both about who may lead (dissertation §6.2 and §9.6). A leader that no
 * quorum can hear steps down (CheckQuorum); a leader that a quorum hears is not deposed by a member that comes back
 * (PreVote). The second holds only while nothing else disturbs the leader, so it is looked at where a plan of faults
 * says so.
 */

import { simTime } from '#base/brand.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Time between two looks, µs. */
const LOOK_MICROS = 50_000;
/**
 * Election timeouts after which a leader that nobody hears must have stepped down. A slow disk loses ticks, so this is
 * generous.
 */
const STALE_TIMEOUTS = 10;
/** Election timeouts for which a leader must have been heard by a quorum before its fall counts as a disruption. */
const CALM_TIMEOUTS = 2;

interface Leadership {
  readonly incarnation: number;
  readonly term: number;
  /** Since when no quorum, or a quorum, can hear it: µs; Infinity if it is not so. */
  unheardSince: number;
  heardSince: number;
}

/** Mutable; one for each run. */
export class LivenessMonitor {
  readonly violations: Violation[] = [];
  readonly #watchesDisruption: boolean;
  readonly #leaderships = new Map<number, Leadership>();
  #next = 0;

  /** @param options.disruption whether nothing but a member that comes back disturbs the leaders of this run */
  constructor(options: { readonly disruption: boolean }) {
    this.#watchesDisruption = options.disruption;
  }

  /** Looks at a world after an instant. */
  look(sim: Simulator): void {
    if (sim.now < this.#next) return;
    this.#next = sim.now + LOOK_MICROS;
    for (const slot of sim.core.slots) this.#lookAt(sim, slot);
  }

  #lookAt(sim: Simulator, slot: SimMember): void {
    const leadership = this.#leaderships.get(slot.actor);
    const { status, incarnation } = slot;
    const isLeading = slot.life === 'up' && status?.role === 'leader';
    if (
      leadership !== undefined &&
      (!isLeading || leadership.term !== status.term || leadership.incarnation !== incarnation)
    ) {
      this.#leaderships.delete(slot.actor);
      if (slot.life === 'up' && leadership.incarnation === incarnation)
        this.#onFall(sim, slot, leadership);
    }
    if (!isLeading) return;
    const now = sim.now;
    const known = this.#leaderships.get(slot.actor) ?? {
      incarnation,
      term: status.term,
      unheardSince: Infinity,
      heardSince: Infinity,
    };
    this.#leaderships.set(slot.actor, known);
    const isHeard = hasQuorum(sim, slot);
    known.heardSince = isHeard ? Math.min(known.heardSince, now) : Infinity;
    known.unheardSince = isHeard ? Infinity : Math.min(known.unheardSince, now);
    const limit = STALE_TIMEOUTS * sim.options.electionMicros;
    if (now - known.unheardSince < limit || !sim.options.checkQuorum) return;
    known.unheardSince = now;
    this.violations.push({
      property: 'stale-leader',
      members: [slot.name],
      index: 0,
      at: simTime(now),
      detail: `still leads in term ${known.term}, ${limit / 1_000_000} s after the last moment when a quorum could hear it`,
    });
  }

  #onFall(sim: Simulator, slot: SimMember, leadership: Leadership): void {
    if (
      !this.#watchesDisruption ||
      sim.now - leadership.heardSince < CALM_TIMEOUTS * sim.options.electionMicros
    )
      return;
    this.violations.push({
      property: 'disruption',
      members: [slot.name],
      index: 0,
      at: sim.now,
      detail: `lost the leadership of term ${leadership.term} though a quorum had heard it since ${(leadership.heardSince / 1000).toFixed(3)} ms`,
    });
  }
}

/** Whether a quorum of the leader's voters runs and both hears it and is heard. */
function hasQuorum({ core }: Simulator, leader: SimMember): boolean {
  const voters = leader.status?.voters ?? [];
  const near = voters.filter((id) => {
    const slot = core.slotById.get(id);
    if (slot === undefined || slot === leader) return slot === leader;
    const { links } = core;
    return (
      slot.life === 'up' &&
      !links.isBlocked(links.get(leader.actor, slot.actor)) &&
      !links.isBlocked(links.get(slot.actor, leader.actor))
    );
  });
  return near.length > voters.length / 2;
}
