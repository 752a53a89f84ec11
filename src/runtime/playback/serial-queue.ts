/** FIFO queue that serializes simulation steps with all other access to the simulator. */

/** Mutable. Owned by the controller. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * Runs a task after all earlier ones have finished. A task that throws does not block the next.
   */
  take<T>(run: () => Promise<T> | T): Promise<T> {
    const turn = this.#last.then(run, run);
    this.#last = turn;
    return turn;
  }
}
