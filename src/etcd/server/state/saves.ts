/** An in-flight WAL write and everything that depends on it, as plain data. */

import { eventIdFromNumber, simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Message } from '#etcd/raft/message.ts';
import { readMessage, writeMessage } from '#etcd/raft/codec/message-codec.ts';
import {
  readEntry,
  readHardState,
  readList,
  readOptional,
  readSnapshot,
  writeEntry,
  writeHardState,
  writeList,
  writeOptional,
  writeSnapshot,
} from '#etcd/raft/codec/state-codec.ts';
import type { HardState, Snapshot } from '#etcd/raft/state.ts';

export interface PendingSave {
  /** 0 for a write that needs no fsync but must wait behind earlier writes. */
  readonly op: number;
  readonly entries: readonly Entry[];
  readonly hardState: HardState | undefined;
  readonly snapshot: Snapshot | undefined;
  /**
   * Messages to send once the write is durable. Those addressed to this member are stepped locally.
   */
  readonly messages: readonly Message[];
  /** Entries to apply once the write is durable. Only set together with a snapshot. */
  readonly committed: readonly Entry[];
  /** The trace event of its submission. */
  readonly event: EventId;
  /** Whether the write has completed. It may still be waiting for earlier writes. */
  isDone: boolean;
  /** When it was submitted. */
  readonly since: SimTime;
}

export function writePendingSave(w: Writer, save: PendingSave): void {
  w.varint(save.op);
  writeList(w, save.entries, writeEntry);
  writeOptional(w, save.hardState, writeHardState);
  writeOptional(w, save.snapshot, writeSnapshot);
  writeList(w, save.messages, writeMessage);
  writeList(w, save.committed, writeEntry);
  w.varint(save.event).bool(save.isDone).varint(save.since);
}

/** @throws DecodeError */
export function readPendingSave(r: Reader): PendingSave {
  return {
    op: r.varint(),
    entries: readList(r, readEntry),
    hardState: readOptional(r, readHardState),
    snapshot: readOptional(r, readSnapshot),
    messages: readList(r, readMessage),
    committed: readList(r, readEntry),
    event: eventIdFromNumber(r.varint()),
    isDone: r.bool(),
    since: simTime(r.varint()),
  };
}
