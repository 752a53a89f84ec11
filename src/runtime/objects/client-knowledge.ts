/**
 * Remembers the responses that members keep no record of: who was granted a lease, which events a
 * watcher received, and which writes were acknowledged. It is saved in checkpoints. Keys and values
 * are in the engine's string form.
 */

import type {
  KeyVersion,
  Operation,
  OperationResponse,
  RecordedWatchResponse,
  TxnRequest,
  Watch,
} from '#analysis/checker/history/operations.ts';
import { performedActions } from '#analysis/checker/history/txn-actions.ts';
import type { WatchEnd } from '#analysis/checker/history/recorder.ts';
import { isInRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { KeyItem, WatchObject } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { quotaOf } from '#etcd/server/contract/settings.ts';

/** The maximum length of every list. */
export const ITEMS_MAX = 16;
/** More than a drawing shows of a value. */
export const VALUE_BYTES = 48;
/** A run in a browser does not come near a larger quota. */
const REACHABLE_QUOTA_BYTES = 256 * 1024 * 1024;

export interface KnownLease {
  readonly id: bigint;
  readonly client: string;
  readonly ttl: number;
  readonly grantedAt: number;
  /** The state of the member that responded to the grant. */
  readonly origin: { readonly store: string; readonly term: number; readonly applied: number };
  keys: readonly string[];
  keepAlive?: { readonly client: string; readonly call: number };
  revocation?: 'sent' | 'done' | undefined;
}

export interface KnownWatch extends Pick<
  Watch,
  'client' | 'call' | 'id' | 'member' | 'range' | 'noPut' | 'noDelete'
> {
  state: WatchObject['state'];
  /** `events` has every event that was received from this revision on. */
  from: number;
  next: number;
  /** The start revision in the request, if it had one. */
  readonly requested?: number;
  readonly events: (KeyItem & { readonly isOld: boolean })[];
}

interface KnownCache {
  readonly client: string;
  readonly range: ByteKeyRange;
  revision: number;
  items: readonly KeyItem[];
}

export interface Knowledge {
  readonly leases: KnownLease[];
  watches: KnownWatch[];
  caches: KnownCache[];
  /** Puts without a lease, oldest first, unless a client has since deleted or leased the key. */
  writes: (KeyItem & { readonly client: string; readonly at: number })[];
  /** Acknowledged deletions, which a compaction may erase from the store's history. */
  deletions?: (KeyItem & { readonly store: string })[];
}

/** Identifies the data that a member serves. A restored cluster may keep its ID. */
export const storeOf = ({ cluster, restores = 0 }: SimMember): string =>
  `${cluster?.id} ${restores}`;

/** Returns the name of the lock if `key` is a lease's claim on one. */
export function lockNameOf(key: string, leaseHex: string): string | undefined {
  return key.endsWith(`/${leaseHex}`) ? key.slice(0, -leaseHex.length - 1) : undefined;
}

/** Appends an item, and returns the oldest one if that had to make room. */
function append<T>(list: T[], item: T): T | undefined {
  return list.push(item) > ITEMS_MAX ? list.shift() : undefined;
}

type Subject = Pick<Watch, 'client' | 'range'>;

const isSameSubject = (a: Subject, b: Subject): boolean =>
  a.range.start === b.range.start &&
  a.range.end === b.range.end &&
  shownClientName(a.client) === shownClientName(b.client);

const itemOf = ({ key, value, mod }: KeyVersion, isDeleted = false): KeyItem => ({
  key,
  value: isDeleted ? undefined : value.slice(0, VALUE_BYTES),
  revision: mod,
});

/** Mutable. One per run. */
export class ClientKnowledge {
  readonly known: Knowledge;

  constructor(saved: Knowledge | undefined) {
    this.known = saved ?? { leases: [], watches: [], caches: [], writes: [] };
  }

  /** Returns whether there may be objects to draw, without querying a member. */
  hasObjects(members: readonly SimMember[]): boolean {
    return (
      this.known.leases.length > 0 ||
      this.known.watches.some(({ state }) => state === 'open') ||
      members.some(({ config }) => quotaOf(config) <= REACHABLE_QUOTA_BYTES)
    );
  }

  opened({ client, call, request }: Pick<Operation, 'client' | 'call' | 'request'>): void {
    if (request.type !== 'lease-revoke' && request.type !== 'lease-renew') return;
    const lease = this.known.leases.findLast(({ id }) => id === request.id);
    if (lease === undefined) return;
    if (request.type === 'lease-revoke') lease.revocation ??= 'sent';
    else lease.keepAlive = { client, call };
  }

  closed(operation: Operation, member: SimMember | undefined): void {
    const { client, request, outcome, invokedAt: grantedAt } = operation;
    if (request.type === 'lease-revoke') {
      const lease = this.known.leases.findLast(({ id }) => id === request.id);
      if (lease?.revocation === 'sent')
        lease.revocation = outcome.type === 'ok' ? 'done' : undefined;
    }
    if (outcome.type !== 'ok') return;
    const { answer } = outcome;
    if (request.type === 'txn' && answer.type === 'txn')
      this.#txn(operation, request, answer, member ? storeOf(member) : '');
    if (request.type !== 'lease-grant' || answer.type !== 'lease' || !member?.status) return;
    const { term, applied } = member.status;
    const origin = { store: storeOf(member), term, applied };
    const ttl = Number(answer.ttl);
    append(this.known.leases, { id: answer.id, client, ttl, grantedAt, origin, keys: [] });
  }

  #txn(
    { client, returnedAt: at }: Operation,
    request: TxnRequest,
    answer: Extract<OperationResponse, { type: 'txn' }>,
    store: string,
  ): void {
    const { known } = this;
    const { revision } = answer;
    for (const { action, result } of performedActions(request, answer)) {
      if (action.type === 'put') {
        if (action.ignoreValue || action.ignoreLease) continue;
        const { key, value } = action;
        this.#attach(key, action.lease);
        if (action.lease === 0n)
          append(known.writes, { client, at, key, value: value.slice(0, VALUE_BYTES), revision });
        else known.writes = known.writes.filter((each) => each.key !== key);
      } else if (result?.type === 'delete' && result.deleted > 0) {
        this.#deleted(action.range, revision, store);
      } else if (action.type === 'range' && result?.type === 'range') {
        const { range, keysOnly, countOnly, selection } = action;
        if (selection !== undefined) continue;
        // A lock's holder reads its key, even if the claim's response was lost.
        const [kv] = result.kvs;
        if (kv && kv.lease !== 0n && lockNameOf(kv.key, kv.lease.toString(16)) !== undefined)
          this.#attach(kv.key, kv.lease);
        if (range.end !== undefined && !keysOnly && !countOnly && !result.more)
          this.#listed(
            { client, range },
            action.revision > 0 ? action.revision : revision,
            result.kvs,
          );
      }
    }
  }

  #deleted(range: ByteKeyRange, revision: number, store: string): void {
    const { known } = this;
    const keys = range.end === undefined ? [range.start] : known.writes.map(({ key }) => key);
    known.deletions ??= [];
    for (const key of new Set(keys))
      if (isInRange(key, range))
        append(known.deletions, { key, value: undefined, revision, store });
    known.writes = known.writes.filter(({ key }) => !isInRange(key, range));
    for (const lease of known.leases)
      lease.keys = lease.keys.filter((key) => !isInRange(key, range));
  }

  #attach(key: string, id: bigint): void {
    for (const lease of this.known.leases) {
      if (lease.keys.includes(key)) lease.keys = lease.keys.filter((each) => each !== key);
      if (lease.id === id) lease.keys = [...lease.keys, key].slice(-ITEMS_MAX);
    }
  }

  /** A list replaces the cache, and makes up for the events that earlier watches missed. */
  #listed(subject: Subject, revision: number, kvs: readonly KeyVersion[]): void {
    const { known } = this;
    known.caches = known.caches.filter((each) => !isSameSubject(each, subject));
    known.watches = known.watches.filter(
      (each) => each.state === 'open' || !isSameSubject(each, subject),
    );
    if (kvs.length <= ITEMS_MAX)
      append(known.caches, { ...subject, revision, items: kvs.map((kv) => itemOf(kv)) });
  }

  #find({ client, call, id }: Watch): KnownWatch | undefined {
    return this.known.watches.find(
      (each) => each.call === call && each.id === id && each.client === client,
    );
  }

  #created(watch: Watch): void {
    const { known } = this;
    const { client, call, id, member, range, noPut, noDelete, createdRevision } = watch;
    // The store is empty at revision 1, so no list is needed.
    if (createdRevision === 1) this.#listed({ client, range }, 1, []);
    const next = watch.startRevision || createdRevision + 1;
    const before = known.watches.find(
      (each) => each.state !== 'open' && isSameSubject(each, watch),
    );
    const { from = next, events = [] } = before ?? {};
    const request = { client, call, id, member, range, noPut, noDelete };
    known.watches = known.watches.filter((each) => each !== before);
    append(known.watches, {
      ...request,
      state: 'open',
      requested: watch.startRevision,
      from,
      next,
      events,
    });
  }

  watched(watch: Watch, answer: RecordedWatchResponse | undefined): void {
    if (answer === undefined) return this.#created(watch);
    const [own, last] = [this.#find(watch), answer.events.at(-1)];
    if (last === undefined) return;
    const items = answer.events.map(({ type, kv }) => itemOf(kv, type === 'delete'));
    this.#updateCache(watch, items);
    if (own === undefined) return;
    for (const item of items) {
      const dropped = append(own.events, { ...item, isOld: item.revision < own.next });
      if (dropped !== undefined) own.from = Math.max(own.from, dropped.revision + 1);
    }
    own.next = Math.max(own.next, last.kv.mod + (answer.fragment ? 0 : 1));
  }

  #updateCache(subject: Subject, items: readonly KeyItem[]): void {
    const cache = this.known.caches.find((each) => isSameSubject(each, subject));
    if (cache === undefined) return;
    for (const item of items) {
      const others = cache.items.filter(({ key }) => key !== item.key);
      cache.items = item.value === undefined ? others : [...others, item];
      cache.revision = item.revision;
      if (cache.items.length <= ITEMS_MAX) continue;
      this.known.caches = this.known.caches.filter((each) => each !== cache);
      return;
    }
  }

  watchEnded(watch: Watch, reason: WatchEnd): void {
    const own = this.#find(watch);
    if (own !== undefined) own.state = reason;
  }
}
