/**
 * State of etcd's linearizable read loop, as plain data. One ReadIndex request is in flight at a
 * time and serves all reads that arrived before it was sent. Later reads wait for the next round.
 * Driven by kv/read-index.ts.
 */

import {
  eventIdFromNumber,
  leaseId,
  logIndex,
  simTime,
  type EventId,
  type LeaseId,
  type LogIndex,
  type SimTime,
} from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, type Reader, type Writer } from '#base/codec.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import type { CallId } from '#etcd/server/contract/step.ts';

interface Waiting {
  readonly event: EventId;
  /** Arrival time. */
  readonly since: SimTime;
}

/** A client's pending read. */
export interface CallRead extends Waiting {
  readonly type: 'call';
  readonly call: CallId;
  readonly body: Bytes;
}

/** Leases to revoke once leadership is confirmed. */
interface RevokeRead extends Waiting {
  readonly type: 'revoke';
  readonly leases: readonly LeaseId[];
}

/** A local client's lease to renew once leadership is confirmed. */
interface RenewRead extends Waiting {
  readonly type: 'renew';
  readonly call: CallId;
  readonly lease: LeaseId;
}

export type PendingRead = CallRead | RevokeRead | RenewRead;

const TYPES = ['call', 'revoke', 'renew'] as const;

export type ReadPhase =
  | { readonly type: 'idle' }
  /** Waiting for the leader's ReadIndex response, which carries `requestId`. */
  | {
      readonly type: 'asking';
      readonly requestId: bigint;
      readonly retryAt: SimTime;
      readonly deadline: SimTime;
      readonly batch: readonly PendingRead[];
    }
  /** Waiting for the read index to be applied locally. */
  | {
      readonly type: 'applying';
      readonly requestId: bigint;
      readonly index: LogIndex;
      readonly event: EventId;
      readonly batch: readonly PendingRead[];
    };

export function writeRead(w: Writer, read: PendingRead): Writer {
  w.u8(TYPES.indexOf(read.type)).varint(read.event).varint(read.since);
  if (read.type === 'revoke') {
    writeList(w, read.leases, writeLease);
    return w;
  }
  w.varint(read.call.client).varint(read.call.call);
  return read.type === 'call' ? w.bytes(read.body) : writeLease(w, read.lease);
}

/** @throws DecodeError */
export function readRead(r: Reader): PendingRead {
  const type = TYPES[r.u8()];
  const waiting = { event: eventIdFromNumber(r.varint()), since: simTime(r.varint()) };
  if (type === 'revoke') return { type, ...waiting, leases: readList(r, readLease) };
  const call = { client: r.varint(), call: r.varint() };
  if (type === 'call') return { type, ...waiting, call, body: r.copy() };
  if (type === 'renew') return { type, ...waiting, call, lease: readLease(r) };
  throw new DecodeError('unknown kind of waiting read');
}

const writeLease = (w: Writer, id: LeaseId): Writer => w.u64(BigInt.asUintN(64, id));
const readLease = (r: Reader): LeaseId => leaseId(BigInt.asIntN(64, r.u64()));

/**
 * Decodes a client read that is blocked on the backend. See {@link readRead}.
 * @throws DecodeError
 */
export function readCallRead(r: Reader): CallRead {
  const read = readRead(r);
  if (read.type !== 'call') throw new DecodeError(`a ${read.type} does not wait for the backend`);
  return read;
}

const isOf = (read: PendingRead, { client, call }: CallId): boolean =>
  read.type !== 'revoke' && read.call.client === client && read.call.call === call;

/** Mutable and owned by the member. Bounded by the open client calls. */
export class ReadLoop {
  phase: ReadPhase = { type: 'idle' };
  /** Reads for the next round. */
  next: PendingRead[] = [];
  /** Request ID of the next round. As in etcd, it is generated when the previous round ends. */
  nextRequestId: bigint;

  constructor(nextRequestId: bigint) {
    this.nextRequestId = nextRequestId;
  }

  /** Drops the pending reads of a canceled call. */
  drop(call: CallId): void {
    const isOther = (read: PendingRead): boolean => !isOf(read, call);
    this.next = this.next.filter(isOther);
    if (this.phase.type !== 'idle')
      this.phase = { ...this.phase, batch: this.phase.batch.filter(isOther) };
  }

  /** Reports whether a call has a lease renewal waiting for leadership confirmation. */
  isRenewing(call: CallId): boolean {
    const isRenewal = (read: PendingRead): boolean => read.type === 'renew' && isOf(read, call);
    return (
      this.next.some(isRenewal) || (this.phase.type !== 'idle' && this.phase.batch.some(isRenewal))
    );
  }

  save(w: Writer): void {
    w.u64(this.nextRequestId);
    writeList(w, this.next, writeRead);
    const { phase } = this;
    w.u8(['idle', 'asking', 'applying'].indexOf(phase.type));
    if (phase.type === 'idle') return;
    w.u64(phase.requestId);
    writeList(w, phase.batch, writeRead);
    if (phase.type === 'asking') w.varint(phase.retryAt).varint(phase.deadline);
    else w.varint(phase.index).varint(phase.event);
  }

  /** @throws DecodeError */
  static restore(r: Reader): ReadLoop {
    const loop = new ReadLoop(r.u64());
    loop.next = readList(r, readRead);
    const type = r.u8();
    if (type === 0) return loop;
    const requestId = r.u64();
    const batch = readList(r, readRead);
    if (type === 1)
      loop.phase = {
        type: 'asking',
        requestId,
        batch,
        retryAt: simTime(r.varint()),
        deadline: simTime(r.varint()),
      };
    else
      loop.phase = {
        type: 'applying',
        requestId,
        batch,
        index: logIndex(r.varint()),
        event: eventIdFromNumber(r.varint()),
      };
    return loop;
  }
}
