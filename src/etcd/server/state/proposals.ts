/**
 * Pending proposals, registered by ID, resolved when their entry is applied, and failed after
 * etcd's request timeout. Without a leader they stay queued here, since etcd's node accepts no
 * proposals then.
 *
 * This is plain data with no callbacks so that it can be checkpointed. Each client call has at most
 * one proposal.
 */

import { PendingMap } from '#base/pending-map.ts';
import {
  eventIdFromNumber,
  nodeId,
  simTime,
  type EventId,
  type NodeId,
  type SimTime,
} from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { Slabs } from '#etcd/mvcc/keys/slabs.ts';
import type { CallId } from '#etcd/server/contract/step.ts';

/** The party waiting for a proposal's outcome: a client call or the member itself. */
export type Waiter =
  | { readonly type: 'call'; readonly call: CallId }
  | { readonly type: 'publish' }
  | { readonly type: 'cluster-version' }
  /** A request forwarded by another member for one of its calls. */
  | { readonly type: 'peer'; readonly from: NodeId; readonly call: CallId }
  /** No waiter, as for lease expiry and quota alarms. */
  | { readonly type: 'nobody' }
  /** The leader's automatic compaction. */
  | { readonly type: 'compactor' }
  /**
   * A lease renewal that must clear a checkpoint first. `from` is the member with the client's
   * call, possibly this one.
   */
  | {
      readonly type: 'renewal';
      readonly from: NodeId;
      readonly call: CallId;
      readonly lease: bigint;
    };

/** The deadline of a proposal that waits until its call is canceled. */
export const NO_DEADLINE: SimTime = simTime(0);

export interface PendingProposal {
  readonly id: bigint;
  readonly waiter: Waiter;
  readonly startedAt: SimTime;
  readonly deadline: SimTime;
  /** The trace event that causes the outcome: first the request's arrival, then its proposal. */
  event: EventId;
  readonly entry: 'EntryNormal' | 'EntryConfChange';
  readonly data: Bytes;
}

const WAITERS = [
  'call',
  'publish',
  'cluster-version',
  'nobody',
  'peer',
  'compactor',
  'renewal',
] as const;

/** Mutable and owned by the member. */
export class Proposals {
  /**
   * In registration order, which is also deadline order because all proposals have the same
   * timeout or none.
   */
  readonly #byId = new PendingMap<bigint, PendingProposal>();
  /** Proposals not yet submitted to the core, oldest first. */
  #queue: PendingProposal[] = [];
  readonly #slabs = new Slabs();

  /** Copies an entry's data into a buffer that it shares with its neighbors in the log. */
  readonly copyData = (data: Bytes): Bytes => {
    const w = this.#slabs.reserve(data.length).raw(data);
    return w.view(w.length - data.length);
  };

  add(proposal: PendingProposal): void {
    this.#byId.set(proposal.id, proposal);
    this.#queue.push(proposal);
  }

  get hasQueued(): boolean {
    return this.#queue.length > 0;
  }

  get size(): number {
    return this.#byId.size;
  }

  /** Drains the queue, skipping proposals that were dropped while queued. */
  takeQueued(): readonly PendingProposal[] {
    const queued = this.#queue.filter((p) => this.#byId.has(p.id));
    this.#queue = [];
    return queued;
  }

  /** Requeues proposals that the core did not accept. */
  requeue(proposals: readonly PendingProposal[]): void {
    this.#queue = [...proposals, ...this.#queue];
  }

  /** Removes and returns a pending proposal. */
  take(id: bigint): PendingProposal | undefined {
    const proposal = this.#byId.get(id);
    if (proposal !== undefined) this.#byId.delete(id);
    return proposal;
  }

  /** Reports whether a proposal has yet to be submitted to the core. */
  isQueued(id: bigint): boolean {
    return this.#queue.some((p) => p.id === id);
  }

  /** Returns the earliest deadline. */
  nextDeadline(): SimTime | undefined {
    if (this.#byId.size === 0) return undefined;
    for (const { deadline } of this.#byId.values()) if (deadline !== NO_DEADLINE) return deadline;
    return undefined;
  }

  /** Returns the expired proposals without removing them. */
  expired(now: SimTime): readonly PendingProposal[] {
    const late: PendingProposal[] = [];
    if (this.#byId.size === 0) return late;
    for (const proposal of this.#byId.values()) {
      if (proposal.deadline > now) break;
      if (proposal.deadline !== NO_DEADLINE) late.push(proposal);
    }
    return late;
  }

  /** Returns a call's pending proposal. */
  ofCall(call: CallId): PendingProposal | undefined {
    for (const proposal of this.#byId.values()) {
      const { waiter } = proposal;
      if (
        waiter.type === 'call' &&
        waiter.call.client === call.client &&
        waiter.call.call === call.call
      )
        return proposal;
    }
    return undefined;
  }

  /** Reports whether a local client's stream has a renewal waiting on the log. */
  isRenewing(call: CallId, self: NodeId): boolean {
    for (const { waiter } of this.#byId.values()) {
      if (waiter.type !== 'renewal' || waiter.from !== self) continue;
      if (waiter.call.client === call.client && waiter.call.call === call.call) return true;
    }
    return false;
  }

  save(w: Writer): void {
    w.varint(this.#byId.size);
    for (const p of this.#byId.values()) {
      w.u64(p.id).u8(WAITERS.indexOf(p.waiter.type));
      if ('from' in p.waiter) w.u64(p.waiter.from);
      if ('call' in p.waiter) w.varint(p.waiter.call.client).varint(p.waiter.call.call);
      if (p.waiter.type === 'renewal') w.u64(BigInt.asUintN(64, p.waiter.lease));
      w.varint(p.startedAt)
        .varint(p.deadline)
        .varint(p.event)
        .bool(p.entry === 'EntryConfChange')
        .bytes(p.data);
    }
    const queued = this.#queue.filter((p) => this.#byId.has(p.id));
    w.varint(queued.length);
    for (const p of queued) w.u64(p.id);
  }

  /** @throws DecodeError */
  static restore(r: Reader): Proposals {
    const proposals = new Proposals();
    for (let n = r.varint(); n > 0; n--) {
      const id = r.u64();
      const type = WAITERS[r.u8()] ?? 'nobody';
      const waiter = readWaiter(r, type);
      const startedAt = simTime(r.varint());
      const deadline = simTime(r.varint());
      const event = eventIdFromNumber(r.varint());
      const entry = r.bool() ? 'EntryConfChange' : 'EntryNormal';
      proposals.#byId.set(id, { id, waiter, startedAt, deadline, event, entry, data: r.copy() });
    }
    for (let n = r.varint(); n > 0; n--) {
      const proposal = proposals.#byId.get(r.u64());
      if (proposal !== undefined) proposals.#queue.push(proposal);
    }
    return proposals;
  }
}

function readWaiter(r: Reader, type: Waiter['type']): Waiter {
  if (type !== 'call' && type !== 'peer' && type !== 'renewal') return { type };
  const from = type === 'call' ? undefined : nodeId(r.u64());
  const call = { client: r.varint(), call: r.varint() };
  if (from === undefined) return { type: 'call', call };
  return type === 'renewal'
    ? { type, from, call, lease: BigInt.asIntN(64, r.u64()) }
    : { type: 'peer', from, call };
}
