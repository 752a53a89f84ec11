/** Describes situations coarsely enough that they recur, and counts how often each was tried. */

import { compareLogs } from '#analysis/build-raft/rules/entries.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import { shapeOf } from '#analysis/build-raft/rules/message-shape.ts';
import type { Packet } from '#analysis/build-raft/simulator/network.ts';
import {
  commitIndexOf,
  entryTermOf,
  isSaved,
  lastIndexOf,
  termOf,
} from '#analysis/build-raft/suite/public-state.ts';
import { assertDefined } from '#base/assert.ts';
import type { PersistentState, RaftState } from '#protocol/build-raft/handler.ts';

/** A hash of a few small numbers. Texts would take longer to build than a handler takes to run. */
export type Situation = number;

const ROLES = { follower: 0, candidate: 1, leader: 2 };

export function situationOf(...parts: readonly (number | boolean)[]): Situation {
  let hash = 1;
  for (const part of parts) hash = Math.imul(hash ^ (hash >>> 13), 0x9e3779b1) + Number(part);
  return hash & 0x3fffffff;
}

export const ofMember = (cluster: Cluster, member: Member): Situation =>
  situationOf(
    ROLES[member.state.volatile.role],
    cluster.members.some((other) => termOf(other) > termOf(member)),
    entryTermOf(member, commitIndexOf(member)) === termOf(member),
    isSaved(member, cluster.disk(member.id)),
  );

/** Compares another log with a member's own, both at its end and where its snapshot ends. */
export function ofLogs({ log, snapshot }: PersistentState, member: Member): Situation {
  const own = member.state.persistent;
  const shared = Math.min(log.length, own.log.length) - 1;
  const base = snapshot?.index ?? 0;
  return situationOf(
    Math.sign(compareLogs(log, own.log)),
    Math.sign(log.length - own.log.length),
    log[shared]?.term === own.log[shared]?.term,
    Math.sign(base - (own.snapshot?.index ?? 0)),
    base > commitIndexOf(member),
    base > lastIndexOf(member),
  );
}

/**
 * Describes the arrival of a message, or the end of a write, that stems from an earlier state.
 * @param hasLog whether it may carry entries or a snapshot
 */
export function ofArrival(
  cluster: Cluster,
  origin: PersistentState,
  member: Member,
  hasLog = true,
): Situation {
  const age = Math.sign(termOf(member) - origin.currentTerm);
  return situationOf(
    age,
    ROLES[member.state.volatile.role],
    cluster.disk(member.id).writes.length > 0,
    age === 0 && hasLog ? ofLogs(origin, member) : origin.log.length > lastIndexOf(member),
  );
}

/** The state of a message's sender, and a number for the message's shape. */
type Origin = RaftState & { readonly kind: number };

export class Coverage {
  readonly #counts = new Map<Situation, number>();
  readonly #names = new Map<string, number>();
  readonly #packets = new WeakMap<Packet, Origin>();

  /** Returns a number that stands for a text. */
  numberOf(name: string): number {
    const number = this.#names.get(name) ?? this.#names.size;
    this.#names.set(name, number);
    return number;
  }

  originOf(cluster: Cluster, packet: Packet): Origin {
    const known = this.#packets.get(packet);
    if (known !== undefined) return known;
    const { to, delivery } = packet;
    const sent = delivery.type === 'message' ? cluster.messageOf(delivery) : undefined;
    const { message, sender } = assertDefined(sent, 'message between members');
    const origin = { kind: this.numberOf(shapeOf(message, to, cluster.ids)), ...sender.after };
    this.#packets.set(packet, origin);
    return origin;
  }

  ofDelivery(cluster: Cluster, packet: Packet): Situation {
    const { kind, persistent, volatile } = this.originOf(cluster, packet);
    return situationOf(
      kind,
      // In a larger cluster, a reply can be counted twice.
      volatile.role === 'follower' && cluster.ids.length > 3,
      ofArrival(cluster, persistent, cluster.member(packet.to), volatile.role === 'leader'),
    );
  }

  /**
   * Returns the last of the options whose situation has been tried least, and counts it.
   * @param limit leaves out the situations that have been tried this often
   */
  choose<T>(
    options: readonly T[],
    describe: (option: T) => Situation,
    limit = Infinity,
  ): T | undefined {
    let best: { option: T; situation: Situation; count: number } | undefined;
    for (const option of options) {
      const situation = describe(option);
      const count = this.#counts.get(situation) ?? 0;
      if (count < limit && count <= (best?.count ?? count)) best = { option, situation, count };
    }
    if (best !== undefined) this.#counts.set(best.situation, best.count + 1);
    return best?.option;
  }
}
