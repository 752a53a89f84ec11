/**
 * What may be read of a run that is played in the page: for what is told of it, which need not know how it is played or
 * stored.
 */

import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import type { Serializable } from '#base/serializable.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export interface ReadableRun {
  readonly sim: Simulator;
  /** Who is who. */
  readonly actorNames: ActorNames;
  /** Virtual µs up to which time has passed on the page. */
  readonly playhead: number;
  /** What is known of each member, by its actor. */
  readonly details: ReadonlyMap<number, MemberDetail>;
  readonly terminals: {
    /** What the terminals wait for. */
    waits(): readonly JobWait[];
    /** The working folder of a terminal. */
    folderOf(terminal: string): string;
  };
  /** Asks a member; it changes nothing there. */
  ask(actor: number, question: InspectQuery): Promise<Serializable>;
}
