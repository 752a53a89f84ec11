/** The progress of open KV.RangeStream calls, as plain data. Driven by kv/range-stream.ts. */

import { eventIdFromNumber, simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { RangeRequest } from '#etcd/api/gen/rpc.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { callKey } from '#etcd/server/state/calls.ts';

export interface RangeCursor {
  readonly call: CallId;
  /** The trace event that allowed the read. */
  readonly event: EventId;
  /** The request for the next chunk, with its first key, revision and limit. */
  readonly request: RangeRequest;
  /** The limit of the whole stream, or Infinity. */
  readonly keysMax: number;
  readonly keysSent: number;
  /** The store's revision when the first chunk was read, or 0 before that. */
  readonly headerRevision: number;
  /** The earliest time for the next chunk. */
  readonly dueAt: SimTime;
}

const NONE: readonly RangeCursor[] = [];

/** Mutable and owned by the member. Bounded by the open client calls. */
export class RangeStreams {
  readonly #cursors = new Map<number, RangeCursor>();

  set(cursor: RangeCursor): void {
    this.#cursors.set(callKey(cursor.call), cursor);
  }

  remove(call: CallId): void {
    this.#cursors.delete(callKey(call));
  }

  all(): readonly RangeCursor[] {
    return this.#cursors.size === 0 ? NONE : [...this.#cursors.values()];
  }

  save(w: Writer): void {
    writeList(w, this.all(), (out, cursor) =>
      out
        .varint(cursor.call.client)
        .varint(cursor.call.call)
        .varint(cursor.event)
        .bytes(RangeRequest.encode(cursor.request).finish())
        .f64(cursor.keysMax)
        .varint(cursor.keysSent)
        .varint(cursor.headerRevision)
        .varint(cursor.dueAt),
    );
  }

  /** @throws DecodeError */
  load(r: Reader): void {
    for (const cursor of readList(r, readCursor)) this.set(cursor);
  }
}

const readCursor = (r: Reader): RangeCursor => ({
  call: { client: r.varint(), call: r.varint() },
  event: eventIdFromNumber(r.varint()),
  request: RangeRequest.decode(r.copy()),
  keysMax: r.f64(),
  keysSent: r.varint(),
  headerRevision: r.varint(),
  dueAt: simTime(r.varint()),
});
