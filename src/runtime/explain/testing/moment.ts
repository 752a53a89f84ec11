/** The point in time that a claim describes: the events up to then and the state at that time. */

import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { InspectResult, RaftInspection } from '#etcd/server/contract/inspection.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';
import type { RaftEventType } from '#etcd/raft/event.ts';
import type { TraceKind } from '#etcd/trace/event.ts';
import {
  isCut,
  nameOfId,
  simMemberOf,
  upTo,
  type RecordedRaftEvent,
  type SimMemberSnapshot,
  type WitnessSnapshot,
  type RecordedEvent,
  type RecordedTraceEvent,
  type Witness,
} from '#runtime/explain/testing/witness.ts';

/** Queries a member's state at a given time. */
export type QueryMemberAt = (
  at: number,
  actor: number,
  question: InspectQuery,
) => Promise<Serializable>;

export class Moment {
  readonly at: number;
  readonly witness: Witness;
  /** State snapshots. If a step ran at this time, includes the state both before and after it. */
  readonly stills: readonly WitnessSnapshot[];
  /** The event that the reason refers to. */
  readonly recorded: RecordedEvent | undefined;
  readonly #ask: QueryMemberAt;

  constructor(
    witness: Witness,
    at: number,
    recorded: RecordedEvent | undefined,
    ask: QueryMemberAt,
    stills = witness.stills(at),
  ) {
    this.witness = witness;
    this.at = at;
    this.recorded = recorded;
    this.stills = stills;
    this.#ask = ask;
  }

  /** Returns whether a condition held at this time. */
  was(holds: (still: WitnessSnapshot) => boolean): boolean {
    return this.stills.some(holds);
  }

  /** Returns whether a member satisfied a condition at this time. */
  memberWas(
    name: string,
    holds: (slot: SimMemberSnapshot, still: WitnessSnapshot) => boolean,
  ): boolean {
    return this.was((still) => {
      const slot = simMemberOf(still, name);
      return slot !== undefined && holds(slot, still);
    });
  }

  /** Returns the actor number of a member or client, or -1 if the name is unknown. */
  actor(name: string): number {
    const slot = this.stills[0]?.slots.find((each) => each.name === name);
    return slot?.actor ?? this.witness.actorNamed(name);
  }

  name(actor: number): string {
    return this.witness.nameOf(actor);
  }

  /** Returns the name of the member with this ID at this time. */
  idName(id: bigint): string | undefined {
    return this.stills.map((still) => nameOfId(still, id)).find((name) => name !== undefined);
  }

  /** Returns the events of a type up to and including this time. */
  trace<K extends TraceKind>(type: K): readonly RecordedTraceEvent<K>[] {
    return upTo(this.witness.trace(type), this.at);
  }

  core<K extends RaftEventType>(type: K): readonly RecordedRaftEvent<K>[] {
    return upTo(this.witness.core(type), this.at);
  }

  isCut(from: string, to: string): boolean {
    return this.was((still) => isCut(still, this.actor(from), this.actor(to)));
  }

  /** Returns whether two members were running and connected in both directions. */
  inTouch(still: WitnessSnapshot, a: string, b: string): boolean {
    const [one, other] = [simMemberOf(still, a), simMemberOf(still, b)];
    if (one?.life !== 'up' || other?.life !== 'up') return false;
    return !isCut(still, one.actor, other.actor) && !isCut(still, other.actor, one.actor);
  }

  /** Returns the leader messages delivered to a member, in order. */
  heard(member: string): readonly RecordedTraceEvent<'message-delivered'>[] {
    return upTo(this.witness.leaderMessagesTo(this.actor(member)), this.at);
  }

  /** Returns the messages sent from one member to another, in order. */
  sent(
    from: string,
    to: string,
    messages: readonly string[],
  ): readonly RecordedTraceEvent<'message-sent'>[] {
    const sender = this.actor(from);
    const ids: readonly bigint[] = this.stills.flatMap(
      (still) => simMemberOf(still, to)?.status?.id ?? [],
    );
    return messages
      .flatMap((message) =>
        upTo(this.witness.sentBy(sender, message), this.at).filter(({ event }) =>
          ids.includes(event.to),
        ),
      )
      .sort((a, b) => a.place - b.place);
  }

  /** Like `sent`, but includes each message's delivery or loss so far. */
  journeys(from: string, to: string, messages: readonly string[]): readonly RecordedDelivery[] {
    return this.sent(from, to, messages).map((sent) => ({ sent, end: this.endOf(sent) }));
  }

  /** Returns a message's delivery or loss. For a duplicated message, returns its first delivery. */
  endOf(sent: RecordedEvent): RecordedEvent | undefined {
    const ends = this.witness
      .effectsOf(sent.id)
      .filter(
        ({ event, at }) =>
          at <= this.at && (event.type === 'message-delivered' || event.type === 'message-lost'),
      );
    return ends.find(({ event }) => event.type === 'message-delivered') ?? ends[0];
  }

  ask<Query extends InspectQuery>(name: string, question: Query): Promise<InspectResult<Query>> {
    return this.#ask(this.at, this.actor(name), question).then(
      fromSerializable<InspectResult<Query>>,
    );
  }

  async raft(name: string): Promise<RaftInspection | undefined> {
    return await this.ask(name, { type: 'raft' });
  }

  /** Returns the term of an entry in a member's log, or undefined if it is absent. */
  async termAt(name: string, index: number): Promise<number | undefined> {
    const log = await this.ask(name, { type: 'log', from: index, to: index });
    return log?.cells.find((cell) => cell.index === index)?.term;
  }
}

export interface RecordedDelivery {
  readonly sent: RecordedTraceEvent<'message-sent'>;
  readonly end: RecordedEvent | undefined;
}
