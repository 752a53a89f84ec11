/**
 * etcd's request and lease ID generator (pkg/idutil). An ID is 2 bytes of the member ID followed by
 * a 48-bit suffix. The suffix starts as 40 bits of Unix milliseconds and an 8-bit counter, and
 * increments with each ID. IDs stay unique across restarts as long as the member generated fewer
 * than 256 per millisecond.
 */

const SUFFIX_BITS = 48n;
const SUFFIX_MASK = (1n << SUFFIX_BITS) - 1n;
const MILLIS_MASK = (1n << 40n) - 1n;
/** Lease IDs must be positive as signed 64-bit integers. */
const LEASE_MASK = (1n << 63n) - 1n;

/** Mutable and owned by the member. */
export class RequestIds {
  readonly #prefix: bigint;
  #suffix: bigint;

  private constructor(prefix: bigint, suffix: bigint) {
    this.#prefix = prefix;
    this.#suffix = suffix;
  }

  /** @param unixMillis the wall-clock time at which the member starts */
  static create(member: bigint, unixMillis: number): RequestIds {
    return new RequestIds(
      (member & 0xffffn) << SUFFIX_BITS,
      (BigInt(Math.floor(unixMillis)) & MILLIS_MASK) << 8n,
    );
  }

  /** Restores a generator from the output of {@link save}. */
  static restore(member: bigint, suffix: bigint): RequestIds {
    return new RequestIds((member & 0xffffn) << SUFFIX_BITS, suffix);
  }

  next(): bigint {
    this.#suffix = (this.#suffix + 1n) & SUFFIX_MASK;
    return this.#prefix | this.#suffix;
  }

  /** Returns a nonzero lease ID. */
  nextLease(): bigint {
    let id = 0n;
    while (id === 0n) id = this.next() & LEASE_MASK;
    return id;
  }

  save(): bigint {
    return this.#suffix;
  }
}
