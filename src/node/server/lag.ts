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
/** A slice in which the lag grows counts this many times, so that an overload is noticed sooner. */
const LOSING_SLICE_COST = 5;
/** How long an overloaded simulation must keep up before input is made to wait for it again. */
const RECOVERY_MICROS = 10_000_000;

/** Time that one stretch of work on a large store may lose without a warning. */
const SLIP_MICROS_MAX = 1_000_000;

/** With `slip` or `drop`, the missed time is never simulated. Only `drop` deserves a warning. */
export type LagVerdict = 'on-time' | 'catch-up' | 'slip' | 'drop';

/** Mutable; one per run. */
export class LagPolicy {
  /** While catching up: the current time slice, the lag at its start, and the slices used. */
  #progress: { readonly slice: number; readonly lag: number; readonly used: number } | undefined;
  #overloadedUntil = -Infinity;
  #slipped = 0;

  get isCatchingUp(): boolean {
    return this.#progress !== undefined;
  }

  /**
   * @param due the simulated time of the next step, in µs
   * @param now the simulated time that matches real time, in µs
   * @param slice the number of times that the clock has yielded to the event loop
   * @param isBusy whether a member is working through a large store. Catching up would then make
   * all clients wait for that work.
   */
  judge(due: number, now: number, slice: number, isBusy = false): LagVerdict {
    const lag = now - due;
    if (!isBusy) this.#slipped = 0;
    else if (lag > LAG_MICROS_MAX) {
      this.#progress = undefined;
      this.#slipped += lag;
      return this.#slipped > SLIP_MICROS_MAX ? 'drop' : 'slip';
    }
    if (lag <= (this.isCatchingUp ? 0 : LAG_MICROS_MAX)) {
      this.#progress = undefined;
      return 'on-time';
    }
    const before = this.#progress ?? { slice, lag, used: 0 };
    const cost = lag > before.lag ? LOSING_SLICE_COST : 1;
    this.#progress = slice === before.slice ? before : { slice, lag, used: before.used + cost };
    if (due >= this.#overloadedUntil && this.#progress.used < SLICES_MAX) return 'catch-up';
    this.#progress = undefined;
    this.#overloadedUntil = due + RECOVERY_MICROS;
    return 'drop';
  }
}
