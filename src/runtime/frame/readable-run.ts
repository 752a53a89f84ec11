/**
 * Read-only view of a live run, for code that reports on it without depending on playback or
 * storage.
 */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export interface ReadableRun {
  readonly sim: Simulator;
  readonly actorNames: ActorNames;
  /** Playback position in virtual µs. */
  readonly playhead: number;
  /** Member details, keyed by actor number. */
  readonly details: ReadonlyMap<number, MemberDetail>;
  readonly terminals: {
    /** Returns the conditions that terminal jobs are waiting on. */
    waits(): readonly JobWait[];
    /** Returns a terminal's working directory. */
    folderOf(terminal: string): string;
  };
  /** Sends a read-only query to a member. */
  ask<Query extends InspectQuery>(actor: number, question: Query): Promise<InspectResult<Query>>;
}
