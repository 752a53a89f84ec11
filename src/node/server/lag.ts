/**
 * Decides whether simulated time catches up with real time or gives up on it.
 *
 * After a stall, the missed time is simulated as fast as possible. Leases and tokens age as they do
 * in etcd, and every heartbeat is delivered, so the stall causes no election. Input has to wait
 * until that is done: a lease that was granted in the past would expire too early.
 */

/** Input is submitted at most this far in the past. */
const LAG_MICROS_MAX = 50_000;
/**
 * Limits how long input waits. It counts time slices and not elapsed time, because the machine may
 * stall again while the simulation is catching up.
 */
const SLICES_MAX = 400;
/** How long an overloaded simulation must keep up before input is made to wait for it again. */
const RECOVERY_MICROS = 10_000_000;

/** `drop` means that the missed time is never simulated. */
export type LagVerdict = 'on-time' | 'catch-up' | 'drop';

/** Mutable; one per run. */
export class LagPolicy {
  /** The time slice in which catching up started, while it lasts. */
  #firstSlice: number | undefined;
  #overloadedUntil = -Infinity;

  get isCatchingUp(): boolean {
    return this.#firstSlice !== undefined;
  }

  /**
   * @param due the simulated time of the next step, in µs
   * @param now the simulated time that matches real time, in µs
   * @param slice the number of times that the clock has yielded to the event loop
   */
  judge(due: number, now: number, slice: number): LagVerdict {
    if (now - due <= (this.isCatchingUp ? 0 : LAG_MICROS_MAX)) {
      this.#firstSlice = undefined;
      return 'on-time';
    }
    this.#firstSlice ??= slice;
    if (due >= this.#overloadedUntil && slice - this.#firstSlice < SLICES_MAX) return 'catch-up';
    this.#firstSlice = undefined;
    this.#overloadedUntil = due + RECOVERY_MICROS;
    return 'drop';
  }
}
