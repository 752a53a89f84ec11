export class TimeLimitError extends Error {}

/** The real time for checking one solution, counted from now. */
export class TimeLimit {
  readonly #endsAt: number;

  /** @param seconds 0 for no limit */
  constructor(seconds: number) {
    this.#endsAt = seconds === 0 ? Infinity : performance.now() + 1000 * seconds;
  }

  get isExceeded(): boolean {
    return performance.now() > this.#endsAt;
  }
}
