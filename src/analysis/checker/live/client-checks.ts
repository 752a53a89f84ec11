/**
 * Checks client guarantees on each response as it arrives. The checks are cheap enough for the page
 * and do not inspect members, so they find only externally visible violations: stale responses, two
 * writes with one revision, contradictory values, and leases that expire early. The complete
 * checks, which know everything that was applied, are in analysis/checker/guarantees/all.ts.
 */

import { PendingMap } from '#base/pending-map.ts';
import { simTime, MICROS_PER_SECOND } from '#base/brand.ts';
import { isInRange } from '#etcd/mvcc/keys/byte-key.ts';
import {
  operationName,
  type OperationResponse,
  type Operation,
  type TxnRequest,
  type KeyVersion,
} from '#analysis/checker/history/operations.ts';
import {
  hasWritten,
  leasesNeededBy,
  performedActions,
  type PerformedAction,
} from '#analysis/checker/history/txn-actions.ts';
import { CallKeys } from '#analysis/checker/history/call-keys.ts';
import {
  formatOperation,
  formatKeyVersion,
  quoted,
  quotedKey,
} from '#analysis/checker/history/format.ts';
import type { Shortener } from '#analysis/checker/history/short-value.ts';
import { describeOperation, type Description } from '#analysis/checker/live/description.ts';
import { KnownChanges } from '#analysis/checker/live/known-changes.ts';
import { streamFault } from '#analysis/checker/live/range-stream.ts';
import type { SavedBlock, SavedMap } from '#analysis/checker/report/block-queue.ts';
import { BoundedMap } from '#analysis/checker/report/bounded-map.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import type { Property } from '#analysis/checker/report/violation.ts';
import type { ViolationMessage } from '#protocol/violation-messages.ts';

/** Maximum number of writes, sessions and leases to remember. The oldest are evicted. */
const REMEMBERED_MAX = 5000;

type Opened = Omit<Operation, 'outcome' | 'returnedAt'>;
type TxnResult = Extract<OperationResponse, { readonly type: 'txn' }>;

/** A completed operation, reduced to the fields that later checks and reports need. */
interface Witness {
  readonly name: string;
  readonly text: Description;
  readonly revision: number;
  readonly returnedAt: number;
}

/** The latest revision that any client has seen. */
interface Floor<Text = Description> {
  readonly revision: number;
  readonly by: Text | undefined;
}

const NO_FLOOR: Floor = { revision: 0, by: undefined };

const plainFloor = ({ revision, by }: Floor): Floor<string> => ({ revision, by: by?.toString() });
const withPlainText = <T extends Pick<Witness, 'text'>>(witness: T): T => ({
  ...witness,
  text: String(witness.text),
});

interface Lease {
  /** The time from which it is known to exist, in virtual µs. Missing in older checkpoints. */
  readonly since?: number | undefined;
  /** When its TTL started at the earliest, in virtual µs. Missing in older checkpoints. */
  readonly from?: number;
  /** Earliest allowed expiry if no clock runs fast, in virtual µs. */
  readonly until: number;
  readonly by: string;
}

export interface SavedClientChecks {
  readonly known: SavedMap;
  readonly newest: Floor<string>;
  readonly floors: readonly (readonly [string, Floor<string>])[];
  readonly writers: SavedMap;
  readonly sessions: SavedMap;
  readonly leases: SavedMap;
  readonly revoked: SavedMap;
}

/** The client checks for one cluster. */
export class ClientChecks {
  readonly known: KnownChanges;
  readonly #tracker: PropertyTracker;
  readonly #clockRateMax: () => number;
  #newest = NO_FLOOR;
  /** The latest known revision at the start of each pending operation. */
  readonly #floors = new PendingMap<number, Floor>();
  readonly #keys = new CallKeys();
  readonly #writers = new BoundedMap<number, Pick<Witness, 'name' | 'text'>>(REMEMBERED_MAX);
  /** The last response in each client-member session. */
  readonly #sessions = new BoundedMap<string, Witness>(REMEMBERED_MAX);
  readonly #sessionNames = new Map<number, string>();
  readonly #leases = new BoundedMap<bigint, Lease>(REMEMBERED_MAX);
  /** Leases for which a revocation was requested. */
  readonly #revoked = new BoundedMap<bigint, true>(REMEMBERED_MAX);

  /**
   * @param clockRateMax the fastest clock rate of any member, which determines the earliest lease
   * expiry
   */
  constructor(tracker: PropertyTracker, clockRateMax = (): number => 1, shortener?: Shortener) {
    this.known = new KnownChanges(shortener);
    this.#tracker = tracker;
    this.#clockRateMax = clockRateMax;
  }

  /** Discards all state when the store is replaced, as after a restore or `--force-new-cluster`. */
  forget(): void {
    this.known.clear();
    this.#newest = NO_FLOOR;
    this.#writers.clear();
    this.#sessions.clear();
    this.#leases.clear();
    for (const [key] of this.#floors) this.#floors.set(key, this.#newest);
  }

  save(blocks: SavedBlock[]): SavedClientChecks {
    return {
      known: this.known.save(blocks),
      newest: plainFloor(this.#newest),
      floors: Array.from(this.#floors, ([key, floor]) => [
        this.#keys.toName(key),
        plainFloor(floor),
      ]),
      writers: this.#writers.save(blocks, withPlainText),
      sessions: this.#sessions.save(blocks, withPlainText),
      leases: this.#leases.save(blocks),
      revoked: this.#revoked.save(blocks),
    };
  }

  load(saved: SavedClientChecks, blocks: readonly SavedBlock[]): void {
    this.known.load(saved.known, blocks);
    this.#newest = saved.newest;
    for (const [name, floor] of saved.floors) this.#floors.set(this.#keys.fromName(name), floor);
    this.#writers.load(saved.writers, blocks);
    this.#sessions.load(saved.sessions, blocks);
    this.#leases.load(saved.leases, blocks);
    this.#revoked.load(saved.revoked, blocks);
  }

  opened(op: Opened): void {
    this.#floors.set(this.#keys.of(op.client, op.call), this.#newest);
    if (op.request.type === 'lease-revoke') this.revoking(op.request.id);
  }

  /** Notes that a client has asked to revoke a lease. */
  revoking(id: bigint): void {
    this.#revoked.set(id, true);
  }

  closed(op: Operation): void {
    const key = this.#keys.of(op.client, op.call);
    // A request that was sent before its member joined this cluster has no floor.
    const floor = this.#floors.get(key) ?? NO_FLOOR;
    this.#floors.delete(key);
    const { outcome, request } = op;
    if (outcome.type === 'failed' && outcome.code === 5) this.#checkLease(op);
    if (outcome.type !== 'ok') return;
    const { answer } = outcome;
    if (request.type === 'lease-grant' || request.type === 'lease-renew')
      this.#keepLease(op, answer);
    if (answer.revision === 0) return;
    const text = describeOperation(op);
    this.#checkSession(op, {
      name: operationName(op),
      text,
      revision: answer.revision,
      returnedAt: op.returnedAt,
    });
    if (request.type === 'txn' && answer.type === 'txn')
      this.#checkTxn(op, request, answer, floor, text);
    if (answer.revision > this.#newest.revision)
      this.#newest = { revision: answer.revision, by: text };
  }

  report(
    property: Property,
    at: number,
    members: readonly string[],
    message: ViolationMessage,
    events: readonly string[],
  ): void {
    this.#tracker.violated({ property, members, index: 0, at: simTime(at), message, events });
  }

  #reportOperation(
    property: Property,
    op: Operation,
    message: ViolationMessage,
    ...others: readonly (Description | undefined)[]
  ): void {
    const events = others.filter((other) => other !== undefined).map(String);
    this.report(property, op.returnedAt, [operationName(op)], message, [
      ...events,
      formatOperation(op),
    ]);
  }

  #checkTxn(
    op: Operation,
    request: TxnRequest,
    answer: TxnResult,
    floor: Floor,
    text: Description,
  ): void {
    const { revision } = answer;
    const actions = performedActions(request, answer);
    const writes = actions.some(hasWritten);
    if (!request.serializable) {
      this.#tracker.checked('linearizability', op.returnedAt);
      if (revision < floor.revision || (writes && revision === floor.revision))
        this.#reportOperation(
          'linearizability',
          op,
          { kind: 'staleRevision', values: { revision, floor: floor.revision } },
          floor.by,
        );
    }
    if (writes) this.#takeWrite(op, actions, revision, text);
    for (const action of actions) this.#checkRead(op, request, action, revision, writes);
  }

  #takeWrite(
    op: Operation,
    actions: readonly PerformedAction[],
    revision: number,
    by: Description,
  ): void {
    this.#tracker.checked('one-revision', op.returnedAt);
    const other = this.#writers.get(revision);
    if (other === undefined) this.#writers.set(revision, { name: operationName(op), text: by });
    else
      this.#reportOperation(
        'one-revision',
        op,
        { kind: 'revisionReused', values: { revision, other: other.name } },
        other.text,
      );
    for (const [i, performed] of actions.entries()) {
      const { action } = performed;
      if (action.type === 'range' || !hasWritten(performed)) continue;
      const key = action.type === 'put' ? action.key : action.range.start;
      if (actions.some((later, k) => k > i && mayHaveChanged(later, key))) continue;
      if (action.type === 'delete') {
        if (action.range.end === undefined)
          this.#learn(op, key, revision, undefined, undefined, by);
      } else if (action.ignoreValue !== true)
        this.#learn(op, key, revision, action.value, undefined, by, action.isShortened);
    }
  }

  #learn(
    op: Operation,
    key: string,
    revision: number,
    value: string | undefined,
    whole: KeyVersion | undefined,
    by: Description,
    isShortened = false,
  ): void {
    const known = this.known.learn({ key, revision, value, whole, by }, isShortened);
    if (known !== undefined)
      this.#reportOperation(
        'linearizability',
        op,
        contradiction(key, revision, value, known.value),
        known.by,
      );
  }

  #checkRead(
    op: Operation,
    request: TxnRequest,
    { action, result }: PerformedAction,
    answered: number,
    writes: boolean,
  ): void {
    if (action.type !== 'range' || result?.type !== 'range' || action.countOnly) return;
    const property = request.serializable ? 'serializable-read' : 'linearizability';
    // A transaction reads its own writes, and otherwise the revision before them.
    const at = action.revision > 0 ? action.revision : writes ? answered - 1 : answered;
    this.#tracker.checked(property, op.returnedAt);
    const fault = streamFault(action, result);
    if (fault !== undefined) this.#reportOperation(property, op, fault);
    let by: string | undefined;
    for (const kv of result.kvs) {
      if (writes && action.revision <= 0 && kv.mod === answered) continue;
      const last = this.known.lastAt(kv.key, at);
      if (kv.mod > at)
        this.#reportOperation(property, op, {
          kind: 'futureRead',
          values: { key: quotedKey(kv.key), modified: kv.mod, revision: at },
        });
      else if (last !== undefined && last.revision > kv.mod)
        this.#reportOperation(
          property,
          op,
          {
            kind: 'staleRead',
            values: {
              key: quotedKey(kv.key),
              value: formatKeyVersion(kv),
              revision: at,
              changed: last.revision,
            },
          },
          last.by,
        );
      if (!action.keysOnly)
        this.#learn(op, kv.key, kv.mod, kv.value, kv, (by ??= formatOperation(op)), kv.isShortened);
    }
  }

  /**
   * Checks that the revisions one client sees from one member never decrease, even for serializable
   * reads.
   */
  #checkSession(op: Operation, seen: Witness): void {
    if (op.member === 0) return;
    this.#tracker.checked('monotone-revision', op.returnedAt);
    const session = this.#sessionName(op);
    const before = this.#sessions.get(session);
    const isBack = before !== undefined && seen.revision < before.revision;
    if (!isBack) this.#sessions.set(session, seen);
    else if (before.returnedAt < op.invokedAt)
      this.#reportOperation(
        'monotone-revision',
        op,
        { kind: 'revisionDecreased', values: { revision: seen.revision, before: before.revision } },
        before.text,
      );
  }

  /** Reuses the string, because a new one would have to be hashed. */
  #sessionName({ client, member }: Operation): string {
    const key = this.#keys.of(client, member);
    let name = this.#sessionNames.get(key);
    if (name === undefined) this.#sessionNames.set(key, (name = `${client} ${member}`));
    return name;
  }

  /**
   * Records a grant or renewal. The lease must live for at least its TTL from the time of the
   * request.
   */
  #keepLease(op: Operation, answer: OperationResponse): void {
    if (answer.type !== 'lease') return;
    this.#tracker.checked('lease-floor', op.returnedAt);
    const until = op.invokedAt + Number(answer.ttl) * MICROS_PER_SECOND;
    const known = this.#leases.get(answer.id);
    if (known !== undefined && known.until >= until) return;
    const since =
      known !== undefined && op.returnedAt < this.#expiry(known) ? known.since : op.returnedAt;
    this.#leases.set(answer.id, { since, from: op.invokedAt, until, by: formatOperation(op) });
  }

  /** Returns the earliest allowed expiry. A clock may have sped up since the renewal. */
  #expiry({ from = 0, until }: Lease): number {
    return from + (until - from) / this.#clockRateMax();
  }

  /** Checks that a "lease not found" error fits at least one of the request's leases. */
  #checkLease(op: Operation): void {
    const ids = leasesNeededBy(op.request);
    const alive = ids.flatMap((id) => {
      const lease = this.#leases.get(id);
      if (lease === undefined || this.#revoked.has(id)) return [];
      const { since = -Infinity, by } = lease;
      const until = this.#expiry(lease);
      return since < op.invokedAt && op.returnedAt < until ? [{ id, until, by }] : [];
    });
    const [first] = alive;
    if (first === undefined || alive.length < ids.length) return;
    this.#reportOperation(
      'lease-floor',
      op,
      {
        kind: 'leaseExpiredEarly',
        values: { id: first.id.toString(16), millis: (first.until / 1000).toFixed(3) },
      },
      first.by,
    );
  }
}

function mayHaveChanged(performed: PerformedAction, key: string): boolean {
  const { action } = performed;
  return action.type === 'put'
    ? action.key === key
    : hasWritten(performed) && isInRange(key, action.range);
}

/** Describes two different values for one change. An undefined value is a deletion. */
function contradiction(
  key: string,
  revision: number,
  value: string | undefined,
  previous: string | undefined,
): ViolationMessage {
  const values = {
    key: quotedKey(key),
    revision,
    value: quoted(value ?? ''),
    previous: quoted(previous ?? ''),
  };
  if (value === undefined) return { kind: 'valueVanished', values };
  if (previous === undefined) return { kind: 'valueAppeared', values };
  return { kind: 'valueChanged', values };
}
