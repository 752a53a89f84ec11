/** Repeats a part of a run after a continuation has put other events in front of it. */

import type { History } from '#analysis/build-raft/suite/invariants/invariant.ts';
import { movesOf, type Move } from '#analysis/build-raft/simulator/move.ts';
import { STALLED_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';

export class Postponed {
  private readonly director: Director;
  /** For each event of the original run, the ID of its counterpart in the continuation. */
  readonly counterparts: Map<number, number | undefined>;
  readonly #moves: readonly Move[];

  /** Must be created before the continuation adds an event. */
  constructor(director: Director, { cluster }: History, isPostponed: (event: RunEvent) => boolean) {
    this.director = director;
    this.counterparts = new Map(director.simulation.cluster.events.map(({ id }) => [id, id]));
    this.#moves = movesOf(cluster).filter(({ event }) => isPostponed(event));
  }

  /** Leaves out the actions that are no longer possible. */
  perform(): void {
    const { counterparts, director } = this;
    const { simulation } = director;
    setDisks(director, director.members, STALLED_DISK);
    for (const { action, event } of this.#moves) {
      const cause = 'cause' in event ? counterparts.get(event.cause ?? 0) : undefined;
      const { id, at: _at, seed: _seed, ...original } = action;
      const choice = 'sentBy' in original ? { ...original, sentBy: cause ?? 0 } : original;
      // If a write has become unnecessary, the call that started it has sent the reply itself.
      const fallback = action.type === 'persisted' ? cause : undefined;
      counterparts.set(id, simulation.perform(choice)?.id ?? fallback);
    }
  }
}
