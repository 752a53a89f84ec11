/**
 * The invariants behind Raft's safety proof. Unlike a rule, a broken invariant fails nothing, since
 * an unusual solution may be safe for another reason. It shows where to look for a broken rule.
 */

import { Causality } from '#analysis/build-raft/simulator/causality.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Scenario } from '#analysis/build-raft/suite/director/directed.ts';
import { elementAt } from '#base/assert.ts';
import type { PersistentState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';

/** A way from a broken invariant to the harm that it allows. */
export interface Continuation {
  /** Selects the events to keep. With each event, it must keep that event's causal past. */
  readonly keeps: (event: RunEvent) => boolean;
  /** Absent if those events alone break a rule. */
  readonly play?: Scenario;
}

export interface Breach {
  readonly kind: string;
  /** Set if this very case is safe, so that only its continuation can show a mistake. */
  readonly isBorderline?: boolean;
  /** Absent if the harm needs a different past, which is left to the schedule search. */
  readonly continuation?: Continuation | undefined;
}

export type Invariant = (history: History) => Iterable<Breach>;

export const diskAfter = (call: HandlerRan): PersistentState => call.disk ?? call.after.persistent;

/**
 * A finished run. Invariants judge a decision by its causal past alone: a copy or a vote that the
 * member cannot have heard of is luck, and another schedule would leave it out.
 */
export class History {
  readonly cluster: Cluster;
  readonly calls: readonly HandlerRan[];
  readonly causality: Causality;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.calls = cluster.events.filter((event) => event.type === 'handler');
    this.causality = new Causality(cluster.events);
  }

  /** Returns a member's last call in the causal past of the witnesses, or else its first start. */
  lastCallOf(member: string, ...witnesses: readonly RunEvent[]): HandlerRan {
    const last = this.causality.lastOf(
      member,
      witnesses.map(({ id }) => id),
    );
    return this.cluster.callWithId(last) ?? elementAt(this.calls, this.cluster.ids.indexOf(member));
  }

  frontier(...witnesses: readonly RunEvent[]): HandlerRan[] {
    return this.cluster.ids.map((member) => this.lastCallOf(member, ...witnesses));
  }

  pastOf(...witnesses: readonly RunEvent[]): Continuation['keeps'] {
    const ids = witnesses.map(({ id }) => id);
    return (event) => this.causality.precedes(event, ids);
  }
}
