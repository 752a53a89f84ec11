/** A member's disk. Writes are atomic, and they complete in the order in which they started. */

import type { Effect, PersistentState } from '#protocol/build-raft/handler.ts';

/** A background write whose `onPersisted` call is still to come. */
interface Write {
  readonly tag: number;
  readonly startedBy: number;
  readonly state: PersistentState;
}

export class Disk {
  saved: PersistentState;
  private readonly isManual: boolean;
  /** Oldest first. */
  readonly writes: Write[] = [];
  /** The event whose state is saved. An older write that completes later must not replace it. */
  #savedBy = -Infinity;

  /** @param isManual if false, every call ends with an implicit `persist` */
  constructor(saved: PersistentState, isManual: boolean) {
    this.saved = saved;
    this.isManual = isManual;
  }

  /** Performs the disk effects of the call `startedBy`, which left this state. */
  record(startedBy: number, state: PersistentState, effects: readonly Effect[]): void {
    for (const effect of effects)
      if (effect.type === 'persistLater') this.writes.push({ tag: effect.tag, startedBy, state });
    if (!this.isManual || effects.some(({ type }) => type === 'persist'))
      this.#save({ startedBy, state });
  }

  /** Completes the oldest write and returns it, if there is one. */
  complete(): Write | undefined {
    const write = this.writes.shift();
    if (write !== undefined) this.#save(write);
    return write;
  }

  /** Loses the unfinished writes, except those that were started up to the event `keepsUpTo`. */
  crash(keepsUpTo = -Infinity): void {
    for (const write of this.writes.splice(0)) if (write.startedBy <= keepsUpTo) this.#save(write);
  }

  #save({ startedBy, state }: Omit<Write, 'tag'>): void {
    if (startedBy < this.#savedBy) return;
    this.#savedBy = startedBy;
    this.saved = state;
  }
}
