/**
 * Lease management (server/lease/lessor.go). Leases and their attached keys are replicated and
 * change only through applied entries. Expiration times exist only on the leader. A new leader
 * restarts every lease with its full TTL plus an election timeout, so a lease may outlive its TTL
 * but never expires early.
 *
 * With checkpoints, the leader replicates the remaining TTL of long leases, and a new leader
 * resumes from that.
 */

import { leaseId, simTime, MICROS_PER_SECOND, type LeaseId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { varintSize, type Reader, type Writer } from '#base/codec.ts';
import { encodeNow, writeDeferred, type DeferredBytes } from '#base/deferred-bytes.ts';
import { COST, type Work } from '#base/work.ts';
import { LeaseKeys } from '#etcd/lease/lease-keys.ts';

export const LEASE_TTL_MAX_SECONDS = 9_000_000_000n;
/** Interval between scans for expired leases. */
export const LEASE_CHECK_MICROS = 500_000;
/** Maximum revocations per scan, which makes 1,000 per second. */
export const REVOKES_MAX = 500;
/** Interval between a lease's checkpoints. A lease with less time remaining is not checkpointed. */
export const LEASE_CHECKPOINT_MICROS = 300_000_000;
/** Maximum leases per checkpoint entry. */
export const CHECKPOINT_BATCH = 1000;
/** Delay before retrying the revocation of an expired lease. */
export const REVOKE_RETRY_MICROS = 3_000_000;

/**
 * Lease checkpoint mode. Unless `persisted`, checkpoints are lost on restart and omitted from
 * snapshots.
 */
export type Checkpointing = 'off' | 'on' | 'persisted';

/** A lease's remaining TTL in seconds. 0 resets it to the full TTL. */
export interface LeaseCheckpointView {
  readonly id: LeaseId;
  readonly remaining: bigint;
}

export type GrantOutcome =
  | { readonly ok: true; readonly ttl: bigint }
  | { readonly ok: false; readonly error: 'exists' | 'ttl-too-large' | 'not-found' };

/** A read-only view of a lease. */
export interface LeaseView {
  readonly id: LeaseId;
  /** Granted TTL in seconds. */
  readonly ttl: bigint;
  /** Persisted remaining TTL in seconds, or 0 if there is none. */
  readonly storedRemaining: bigint;
  /** Expiration time on this member's clock, in µs. Undefined unless the member is the leader. */
  readonly expiresAt: SimTime | undefined;
  /** Attached keys in byte order. */
  readonly keys: readonly Bytes[];
}

interface Lease {
  readonly id: LeaseId;
  readonly ttl: bigint;
  /**
   * Remaining seconds at the last checkpoint, or 0 if there has been none since the last renewal.
   */
  remaining: bigint;
  /** Time of the next checkpoint, if one is scheduled. */
  checkpointAt: SimTime | undefined;
  expiresAt: SimTime | undefined;
  /** When revocation was requested, if it has been. */
  revokeRequestedAt: SimTime | undefined;
  readonly keys: LeaseKeys;
}

const viewOf = (lease: Lease, storesRemaining = false): LeaseView => ({
  id: lease.id,
  ttl: lease.ttl,
  storedRemaining: storesRemaining ? lease.remaining : 0n,
  expiresAt: lease.expiresAt,
  keys: lease.keys.sorted(),
});
const byId = (a: Pick<Lease, 'id'>, b: Pick<Lease, 'id'>): number =>
  a.id < b.id ? -1 : a.id > b.id ? 1 : 0;

/** The size that {@link writeGrant} writes. */
const GRANT_BYTES = 24;
const writeGrant = (w: Writer, lease: Pick<Lease, 'id' | 'ttl' | 'remaining'>): Writer =>
  w.u64(lease.id).u64(BigInt.asUintN(64, lease.ttl)).u64(BigInt.asUintN(64, lease.remaining));

/** Mutable; owned by the state machine. */
export class Lessor {
  readonly #leases = new Map<LeaseId, Lease>();
  readonly #ttlMin: bigint;
  #checkpoints: Checkpointing;
  #isPrimary = false;

  /** @param electionMicros the election timeout; the minimum TTL is 1.5 times this */
  constructor(electionMicros: number, checkpoints: Checkpointing = 'off') {
    this.#checkpoints = checkpoints;
    this.#ttlMin = BigInt(Math.ceil((1.5 * electionMicros) / MICROS_PER_SECOND));
  }

  /** Whether this member decides when leases expire. */
  get isPrimary(): boolean {
    return this.#isPrimary;
  }

  has(id: LeaseId): boolean {
    return this.#leases.has(id);
  }

  get(id: LeaseId): LeaseView | undefined {
    const lease = this.#leases.get(id);
    return lease === undefined ? undefined : viewOf(lease, this.#checkpoints === 'persisted');
  }

  get size(): number {
    return this.#leases.size;
  }

  /** Returns the leases with these IDs, and others up to `limit`, in the order of `list`. */
  sample(ids: readonly LeaseId[], limit: number): readonly LeaseView[] {
    const chosen = new Set(ids.flatMap((id) => this.#leases.get(id) ?? []));
    for (const lease of this.#leases.values()) {
      if (chosen.size >= limit) break;
      chosen.add(lease);
    }
    return this.#sorted(chosen);
  }

  /** Returns all leases, sorted by expiration time and then by ID. */
  list(): readonly LeaseView[] {
    return this.#sorted(this.#leases.values());
  }

  #sorted(leases: Iterable<Lease>): readonly LeaseView[] {
    const sorted = [...leases].sort(
      (a, b) => (a.expiresAt ?? 0) - (b.expiresAt ?? 0) || byId(a, b),
    );
    return sorted.map((lease) => viewOf(lease, this.#checkpoints === 'persisted'));
  }

  /**
   * Grants a lease.
   * @param ttl in seconds; raised to the minimum TTL if necessary
   */
  grant(id: LeaseId, ttl: bigint, now: SimTime): GrantOutcome {
    if (id === 0n) return { ok: false, error: 'not-found' };
    if (ttl > LEASE_TTL_MAX_SECONDS) return { ok: false, error: 'ttl-too-large' };
    if (this.#leases.has(id)) return { ok: false, error: 'exists' };
    const granted = ttl < this.#ttlMin ? this.#ttlMin : ttl;
    const lease: Lease = {
      id,
      ttl: granted,
      remaining: 0n,
      checkpointAt: undefined,
      expiresAt: undefined,
      revokeRequestedAt: undefined,
      keys: new LeaseKeys(),
    };
    if (this.#isPrimary) {
      lease.expiresAt = this.#expiry(lease.ttl, now, 0);
      this.#scheduleCheckpoint(lease, now);
    }
    this.#leases.set(id, lease);
    return { ok: true, ttl: granted };
  }

  /**
   * Removes a lease.
   * @returns its keys, which the caller must delete in order, or undefined if the lease does not
   * exist
   */
  revoke(id: LeaseId): readonly Bytes[] | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined) return undefined;
    this.#leases.delete(id);
    return viewOf(lease).keys;
  }

  attach(id: LeaseId, key: Bytes): void {
    this.#leases.get(id)?.keys.add(key);
  }

  detach(id: LeaseId, key: Bytes): void {
    this.#leases.get(id)?.keys.delete(key);
  }

  /**
   * Makes this lessor primary. Every lease restarts with its full or checkpointed TTL, plus
   * `extendMicros`.
   */
  promote(now: SimTime, extendMicros: number): void {
    this.#isPrimary = true;
    for (const lease of this.#leases.values()) {
      lease.expiresAt = this.#expiry(
        lease.remaining > 0n ? lease.remaining : lease.ttl,
        now,
        extendMicros,
      );
      this.#scheduleCheckpoint(lease, now);
      lease.revokeRequestedAt = undefined;
    }
  }

  /** Stops expiring leases after this member loses leadership. */
  demote(): void {
    this.#isPrimary = false;
    for (const lease of this.#leases.values()) {
      lease.expiresAt = undefined;
      lease.checkpointAt = undefined;
    }
  }

  /**
   * Renews a lease.
   * @returns the TTL in seconds, or undefined if the lease is unknown or expired, or this lessor is
   * not primary
   */
  renew(id: LeaseId, now: SimTime): bigint | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined || lease.expiresAt === undefined || lease.expiresAt <= now)
      return undefined;
    lease.expiresAt = this.#expiry(lease.ttl, now, 0);
    return lease.ttl;
  }

  /**
   * Returns whether a renewal must first clear the lease's checkpoint through Raft. Otherwise, the
   * checkpoint could undo the renewal.
   */
  mustClearCheckpoint(id: LeaseId, now: SimTime): boolean {
    const lease = this.#leases.get(id);
    if (this.#checkpoints === 'off' || lease?.expiresAt === undefined || lease.expiresAt <= now)
      return false;
    return lease.remaining > 0n;
  }

  /** Applies a checkpoint. */
  checkpoint({ id, remaining }: LeaseCheckpointView, now: SimTime): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.remaining = remaining;
    if (this.#isPrimary) this.#scheduleCheckpoint(lease, now);
  }

  /**
   * Returns each due checkpoint once. Skips leases that have expired or still have their full TTL.
   */
  takeCheckpoints(now: SimTime): readonly LeaseCheckpointView[] {
    const due: LeaseCheckpointView[] = [];
    for (const lease of this.#leases.values()) {
      if (lease.checkpointAt === undefined || lease.checkpointAt > now) continue;
      lease.checkpointAt = undefined;
      if (lease.expiresAt === undefined || lease.expiresAt <= now) continue;
      const remaining = BigInt(Math.ceil((lease.expiresAt - now) / MICROS_PER_SECOND));
      if (remaining < lease.ttl) due.push({ id: lease.id, remaining });
    }
    return due;
  }

  /** Changes the checkpoint mode, which can depend on the cluster version. */
  setCheckpointing(checkpoints: Checkpointing): void {
    this.#checkpoints = checkpoints;
  }

  /** Drops unpersisted checkpoints after a restart. */
  dropUnpersistedCheckpoints(): void {
    if (this.#checkpoints !== 'persisted')
      for (const lease of this.#leases.values()) lease.remaining = 0n;
  }

  /**
   * Returns the leases to revoke now. A lease is not returned again for {@link
   * REVOKE_RETRY_MICROS}.
   */
  takeExpired(now: SimTime): readonly LeaseId[] {
    if (!this.#isPrimary) return [];
    const expired: LeaseId[] = [];
    for (const lease of this.#leases.values()) {
      if (expired.length >= REVOKES_MAX) break;
      if (lease.expiresAt === undefined || lease.expiresAt > now) continue;
      if (
        lease.revokeRequestedAt !== undefined &&
        now - lease.revokeRequestedAt < REVOKE_RETRY_MICROS
      )
        continue;
      lease.revokeRequestedAt = now;
      expired.push(lease.id);
    }
    return expired;
  }

  #scheduleCheckpoint(lease: Lease, now: SimTime): void {
    const left = lease.remaining > 0n ? lease.remaining : lease.ttl;
    if (this.#checkpoints === 'off' || Number(left) * MICROS_PER_SECOND <= LEASE_CHECKPOINT_MICROS)
      return;
    lease.checkpointAt = simTime(now + LEASE_CHECKPOINT_MICROS);
  }

  #expiry(seconds: bigint, now: SimTime, extendMicros: number): SimTime {
    return simTime(now + Number(seconds) * MICROS_PER_SECOND + extendMicros);
  }

  /**
   * Returns the current encoding.
   * @param what `replicated` for the state that all members share, or `all` to include timers, for
   * simulator checkpoints
   */
  capture(what: 'replicated' | 'all'): DeferredBytes {
    if (what === 'all') return encodeNow((w) => this.#writeAll(w));
    const leases = Array.from(this.#leases.values(), ({ id, ttl, remaining, keys }) => ({
      id,
      ttl,
      remaining: this.#checkpoints === 'persisted' ? remaining : 0n,
      keys: keys.captureSorted(),
    }));
    const headBytes = 2 + varintSize(leases.length);
    return {
      length: leases.reduce((sum, { keys }) => sum + GRANT_BYTES + keys.length, headBytes),
      *chunks() {
        yield* encodeNow((w) => w.bool(false).bool(false).varint(leases.length)).chunks();
        for (const lease of leases.toSorted(byId))
          yield* encodeNow((w) => writeDeferred(writeGrant(w, lease), lease.keys)).chunks();
      },
    };
  }

  #writeAll(w: Writer): void {
    w.bool(true).bool(this.#isPrimary).varint(this.#leases.size);
    for (const lease of this.#leases.values()) {
      lease.keys.write(writeGrant(w, lease));
      for (const time of [lease.expiresAt, lease.revokeRequestedAt, lease.checkpointAt])
        w.varint((time ?? -1) + 1);
    }
  }

  /** @throws DecodeError */
  static *restore(
    r: Reader,
    electionMicros: number,
    checkpoints: Checkpointing = 'off',
  ): Work<Lessor> {
    const lessor = new Lessor(electionMicros, checkpoints);
    const isAll = r.bool();
    lessor.#isPrimary = r.bool();
    const time = (): SimTime | undefined => {
      const stored = r.varint();
      return stored === 0 ? undefined : simTime(stored - 1);
    };
    for (let n = r.varint(); n > 0; n--) {
      const id = leaseId(BigInt.asIntN(64, r.u64()));
      const ttl = r.u64();
      const remaining = r.u64();
      const keys = yield* LeaseKeys.read(r);
      lessor.#leases.set(id, {
        id,
        ttl,
        remaining,
        keys,
        expiresAt: isAll ? time() : undefined,
        revokeRequestedAt: isAll ? time() : undefined,
        checkpointAt: isAll ? time() : undefined,
      });
      yield COST.indexKey;
    }
    return lessor;
  }
}
