/** Checkpoint encoding of pending backend work. */

import type { ApplyJob } from '#etcd/server/state/waits.ts';
import { eventIdFromNumber, simTime } from '#base/brand.ts';
import { DecodeError, type Reader, type Writer } from '#base/codec.ts';
import { readMessage, writeMessage } from '#etcd/raft/codec/message-codec.ts';
import { readEntry, readList, writeEntry, writeList } from '#etcd/raft/codec/state-codec.ts';
import { IDLE, type BackendWork } from '#etcd/server/state/backend.ts';
import { SINCE } from '#etcd/server/state/checkpoint-format.ts';

const TYPES = ['idle', 'committing', 'defragmenting'] as const;

export function writeBackendWork(w: Writer, work: BackendWork): void {
  w.u8(TYPES.indexOf(work.type));
  if (work.type === 'committing') w.varint(work.op).varint(work.since);
  else if (work.type === 'defragmenting')
    w.varint(work.call.client)
      .varint(work.call.call)
      .varint(work.since)
      .varint(work.doneAt)
      .varint(work.op);
}

/** @throws DecodeError */
export function readBackendWork(r: Reader, format: number): BackendWork {
  const type = TYPES[r.u8()];
  switch (type) {
    case 'idle':
      return IDLE;
    case 'committing':
      return { type, op: r.varint(), since: simTime(r.varint()) };
    case 'defragmenting':
      return {
        type,
        call: { client: r.varint(), call: r.varint() },
        since: simTime(r.varint()),
        doneAt: simTime(r.varint()),
        op: format >= SINCE.attempts ? r.varint() : 0,
      };
    default:
      throw new DecodeError('unknown work of the backend');
  }
}

export function writeApplyJob(w: Writer, { entries, responses, cause, since }: ApplyJob): void {
  writeList(w, entries, writeEntry);
  writeList(w, responses, writeMessage);
  w.varint(cause).varint(since);
}

/** @throws DecodeError */
export const readApplyJob = (r: Reader): ApplyJob => ({
  entries: readList(r, readEntry),
  responses: readList(r, readMessage),
  cause: eventIdFromNumber(r.varint()),
  since: simTime(r.varint()),
});
