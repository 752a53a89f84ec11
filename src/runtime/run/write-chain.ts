/**
 * Submits a write only after all earlier ones have committed. Each holds only the changes since the
 * previous one, so none may be stored after a refusal.
 */

import type { RecordChanges, RecordStorage } from '#runtime/workers/environment.ts';

/** Mutable. Owned by the run's store. */
export class WriteChain {
  readonly #records: RecordStorage;
  readonly #onRefused: (error: unknown) => void;
  #last: Promise<void> = Promise.resolve();
  #isBroken = false;

  /** @param onRefused called for the first write that the browser refuses */
  constructor(records: RecordStorage, onRefused: (error: unknown) => void) {
    this.#records = records;
    this.#onRefused = onRefused;
  }

  /** Whether a write was refused. All later writes are dropped. */
  get isBroken(): boolean {
    return this.#isBroken;
  }

  /** Resolves once the changes have been committed or dropped. */
  write(changes: RecordChanges): Promise<void> {
    return (this.#last = this.#last.then(() => this.#submit(changes)));
  }

  /** Resolves when all writes so far have ended. */
  settled(): Promise<void> {
    return this.#last;
  }

  async #submit(changes: RecordChanges): Promise<void> {
    if (this.#isBroken) return;
    try {
      await this.#records.write(changes);
    } catch (error) {
      this.#isBroken = true;
      this.#onRefused(error);
    }
  }
}
