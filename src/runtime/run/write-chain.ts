/**
 * Lets a write commit only if all earlier ones did, without waiting for them.
 *
 * The browser has to check this on its own, because the tab may be closed by then, and the only
 * condition that it checks is that a record does not exist yet. The storage therefore holds a ring
 * of empty `turn-N` records with one gap. Each write fills its gap and opens the next one. If it is
 * refused, the writes behind it find their places taken.
 */

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { RecordChanges, RecordStorage } from '#runtime/workers/environment.ts';

/** The size of the ring, and so the maximum number of writes in flight. */
export const TURNS = 8;

const turnName = (write: number): string => `turn-${write % TURNS}`;

/** Mutable. Owned by the run's store. */
export class WriteChain {
  readonly #records: RecordStorage;
  readonly #onRefused: (error: unknown) => void;
  #count = 0;
  /** For each turn, resolves when the write that must end before it has ended. */
  readonly #turns: Promise<void>[] = Array.from({ length: TURNS }, () => Promise.resolve());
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

  /** Resolves once closing the tab no longer loses the changes, or once they have been dropped. */
  async write(changes: RecordChanges): Promise<void> {
    const number = this.#count++;
    const turn = elementAt(this.#turns, number % TURNS);
    const ended = turn.then(() => this.#submit(number, changes));
    // All turns wait for the first write, which sets up the ring.
    if (number === 0) void this.#turns.fill(ended);
    else this.#turns[number % TURNS] = ended;
    await (this.#records.endsWithTab === true ? ended : turn);
  }

  /** Resolves when all writes so far have ended. */
  async settled(): Promise<void> {
    await Promise.all(this.#turns);
  }

  async #submit(number: number, changes: RecordChanges): Promise<void> {
    if (this.#isBroken) return;
    const all = new Map(changes);
    if (number === 0) for (let i = 0; i < TURNS; i++) all.set(turnName(i), EMPTY_BYTES);
    all.set(turnName(number), EMPTY_BYTES).set(turnName(number + 1), undefined);
    try {
      await this.#records.write(all, number === 0 ? [] : [turnName(number)]);
    } catch (error) {
      this.#break(error);
    }
  }

  #break(error: unknown): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    this.#onRefused(error);
  }
}
