/** The instant of which a claim speaks: what had happened by then, and how everything stood. */

import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { LogAnswer, RaftAnswer } from '#etcd/server/contract/inspection.ts';
import type { Serializable } from '#base/serializable.ts';
import type { RaftEventType } from '#etcd/raft/event.ts';
import type { TraceKind } from '#etcd/trace/event.ts';
import {
  isCut,
  nameOfId,
  simMemberOf,
  upTo,
  type CoreTold,
  type SimMemberSnapshot,
  type Still,
  type Told,
  type TraceTold,
  type Witness,
} from '#runtime/explain/testing/witness.ts';

/** Asks a member as it was at an instant. */
export type Ask = (at: number, actor: number, question: InspectQuery) => Promise<Serializable>;

export class Moment {
  readonly at: number;
  readonly witness: Witness;
  /** How everything stood: at an instant that changed something, before it and after it. */
  readonly stills: readonly Still[];
  /** The event that the reason names. */
  readonly told: Told | undefined;
  readonly #ask: Ask;

  constructor(witness: Witness, at: number, told: Told | undefined, ask: Ask) {
    this.witness = witness;
    this.at = at;
    this.told = told;
    this.stills = witness.stills(at);
    this.#ask = ask;
  }

  /** Whether something was so at this instant. */
  was(holds: (still: Still) => boolean): boolean {
    return this.stills.some(holds);
  }

  /** Whether a member was as `holds` says. */
  wasSlot(name: string, holds: (slot: SimMemberSnapshot, still: Still) => boolean): boolean {
    return this.was((still) => {
      const slot = simMemberOf(still, name);
      return slot !== undefined && holds(slot, still);
    });
  }

  /** The number of a member or client by its name; -1 if there is none. */
  actor(name: string): number {
    const slot = this.stills[0]?.slots.find((each) => each.name === name);
    return slot?.actor ?? this.witness.actorNamed(name);
  }

  name(actor: number): string {
    return this.witness.nameOf(actor);
  }

  /** The name of a member that has this id by now. */
  idName(id: bigint): string | undefined {
    return this.stills.map((still) => nameOfId(still, id)).find((name) => name !== undefined);
  }

  /** Events up to and with this instant. */
  trace<K extends TraceKind>(type: K): readonly TraceTold<K>[] {
    return upTo(this.witness.trace(type), this.at);
  }

  core<K extends RaftEventType>(type: K): readonly CoreTold<K>[] {
    return upTo(this.witness.core(type), this.at);
  }

  isCut(from: string, to: string): boolean {
    return this.was((still) => isCut(still, this.actor(from), this.actor(to)));
  }

  /** Whether two members ran, and both ways between them were open. */
  inTouch(still: Still, a: string, b: string): boolean {
    const [one, other] = [simMemberOf(still, a), simMemberOf(still, b)];
    if (one?.life !== 'up' || other?.life !== 'up') return false;
    return !isCut(still, one.actor, other.actor) && !isCut(still, other.actor, one.actor);
  }

  /** What a leader sent and a member got, in order. */
  heard(member: string): readonly TraceTold<'message-delivered'>[] {
    return upTo(this.witness.heardBy(this.actor(member)), this.at);
  }

  /** Messages between two members, in order. */
  sent(
    from: string,
    to: string,
    messages: readonly string[],
  ): readonly TraceTold<'message-sent'>[] {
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

  /** The same with how they ended, if they did by now. */
  journeys(from: string, to: string, messages: readonly string[]): readonly Journey[] {
    return this.sent(from, to, messages).map((sent) => ({ sent, end: this.endOf(sent) }));
  }

  /** How a message ended: a doubled one with its first arrival. */
  endOf(sent: Told): Told | undefined {
    const ends = this.witness
      .effectsOf(sent.id)
      .filter(
        ({ event, at }) =>
          at <= this.at && (event.type === 'message-delivered' || event.type === 'message-lost'),
      );
    return ends.find(({ event }) => event.type === 'message-delivered') ?? ends[0];
  }

  ask(name: string, question: InspectQuery): Promise<Serializable> {
    return this.#ask(this.at, this.actor(name), question);
  }

  async raft(name: string): Promise<RaftAnswer | undefined> {
    return (await this.ask(name, { type: 'raft' })) as unknown as RaftAnswer | undefined; // the member's own type
  }

  /** Term of an entry in the log of a member; undefined if it has none there. */
  async termAt(name: string, index: number): Promise<number | undefined> {
    const log = (await this.ask(name, { type: 'log', from: index, to: index })) as unknown as
      | LogAnswer
      | undefined; // as above
    return log?.cells.find((cell) => cell.index === index)?.term;
  }
}

export interface Journey {
  readonly sent: TraceTold<'message-sent'>;
  readonly end: Told | undefined;
}
