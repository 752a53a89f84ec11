/**
 * The write-ahead log: a member's durable state, stored as segments of chained records on a {@link
 * Disk}.
 *
 * A save is a single append, or two if it fills the segment and starts the next. It is durable only
 * after `sync`. The member submits a save in one step and syncs in the step that completes it.
 * Opening the log reads it back, drops a torn last record, and fails with etcd's error on any other
 * checksum mismatch.
 */

import { assert } from '#base/assert.ts';
import { logIndex, nodeId, NO_NODE, term, type LogIndex } from '#base/brand.ts';
import { type Reader, type Writer } from '#base/codec.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import {
  RecordWriter,
  type SnapshotMark,
  type WalEntry,
  type WalHardState,
  type WalMetadata,
} from '#etcd/wal/record.ts';
import { parseSegmentName, segmentName, type SegmentName } from '#etcd/wal/segment-name.ts';

/**
 * Number of segments retained even when a snapshot covers them (`--max-wals`), in case an older
 * snapshot is needed.
 */
export const SEGMENTS_KEPT = 5;

export const EMPTY_HARD_STATE: WalHardState = { term: term(0), vote: NO_NODE, commit: logIndex(0) };

/** The in-memory state of an open WAL. */
export interface WalPosition {
  readonly segment: SegmentName;
  /** Bytes in the current segment. */
  readonly segmentBytes: number;
  readonly crc: number;
  readonly lastIndex: number;
  readonly state: WalHardState;
}

/** Returns the segments in sequence order. */
export const listSegments = (disk: Disk): readonly SegmentName[] =>
  disk
    .list()
    .flatMap((name) => parseSegmentName(name) ?? [])
    .toSorted((a, b) => a.sequence - b.sequence);

/** Reports whether the disk contains a WAL. */
export const hasWal = (disk: Disk): boolean => listSegments(disk).length > 0;

export class Wal {
  readonly #disk: Disk;
  readonly #metadata: WalMetadata;
  readonly #segmentBytesMax: number;
  readonly #records: RecordWriter;
  #segment: SegmentName;
  #segmentBytes: number;
  #lastIndex: number;
  #state: WalHardState;

  private constructor(disk: Disk, metadata: WalMetadata, segmentBytesMax: number, at: WalPosition) {
    this.#disk = disk;
    this.#metadata = metadata;
    this.#segmentBytesMax = segmentBytesMax;
    this.#records = new RecordWriter(at.crc);
    this.#segment = at.segment;
    this.#segmentBytes = at.segmentBytes;
    this.#lastIndex = at.lastIndex;
    this.#state = at.state;
  }

  /**
   * Durably creates a WAL on a disk that has none.
   * @param segmentBytesMax the size at which a segment is closed (`64 MiB` in etcd)
   */
  static create(disk: Disk, metadata: WalMetadata, segmentBytesMax: number): Wal {
    assert(!hasWal(disk), () => `a log exists already: ${listSegments(disk)[0]?.name}`);
    const segment = { name: segmentName(0, 0), sequence: 0, index: 0 };
    const wal = new Wal(disk, metadata, segmentBytesMax, {
      segment,
      segmentBytes: 0,
      crc: 0,
      lastIndex: 0,
      state: EMPTY_HARD_STATE,
    });
    wal.#records.add({ type: 'crc', crc: 0 });
    wal.#records.add({ type: 'metadata', metadata });
    wal.#records.add({ type: 'snapshot', mark: { index: logIndex(0), term: term(0) } });
    wal.#append();
    disk.flush();
    return wal;
  }

  /** Resumes a WAL at a position from `openWal` or a checkpoint. */
  static resume(disk: Disk, metadata: WalMetadata, segmentBytesMax: number, at: WalPosition): Wal {
    return new Wal(disk, metadata, segmentBytesMax, at);
  }

  get position(): WalPosition {
    return {
      segment: this.#segment,
      segmentBytes: this.#segmentBytes,
      crc: this.#records.crc,
      lastIndex: this.#lastIndex,
      state: this.#state,
    };
  }

  get metadata(): WalMetadata {
    return this.#metadata;
  }

  /** Index of the last entry written, or 0 if none. */
  get lastIndex(): number {
    return this.#lastIndex;
  }

  /**
   * Writes entries and a hard state in a single append. Not durable until {@link Wal.sync}. As in
   * etcd, an entry at or below the last index replaces the log from that index on, because the
   * reader keeps the newest.
   * @returns the number of bytes written
   */
  save(state: WalHardState | undefined, entries: readonly WalEntry[]): number {
    for (const entry of entries) {
      this.#records.add({ type: 'entry', entry });
      this.#lastIndex = entry.index;
    }
    if (state !== undefined) {
      this.#state = state;
      this.#records.add({ type: 'state', state });
    }
    return this.#append();
  }

  /**
   * Records that a snapshot file was saved, so that recovery can start from it. Not durable until
   * {@link Wal.sync}.
   */
  saveSnapshotMark(mark: SnapshotMark): number {
    this.#records.add({ type: 'snapshot', mark });
    if (mark.index > this.#lastIndex) this.#lastIndex = mark.index;
    return this.#append();
  }

  /** Makes everything saved so far durable. */
  sync(): void {
    this.#disk.flush();
  }

  /**
   * Deletes the oldest segments that hold no entries after `index`, as long as more than `keep`
   * segments remain.
   * @returns the names of the deleted segments
   */
  release(index: LogIndex, keep = SEGMENTS_KEPT): readonly string[] {
    const segments = listSegments(this.#disk);
    const removed: string[] = [];
    for (const [i, segment] of segments.entries()) {
      const next = segments[i + 1];
      if (next === undefined || next.index > index + 1 || segments.length - i <= keep) break;
      this.#disk.remove(segment.name);
      removed.push(segment.name);
    }
    return removed;
  }

  #append(): number {
    const bytes = this.#records.take();
    if (bytes.length === 0) return 0;
    this.#disk.append(this.#segment.name, bytes);
    this.#segmentBytes += bytes.length;
    if (this.#segmentBytes >= this.#segmentBytesMax) this.cut();
    return bytes.length;
  }

  /**
   * Starts the next segment with the running checksum, metadata and hard state. As in etcd, the old
   * segment is flushed first.
   */
  cut(): void {
    this.#disk.flush();
    const sequence = this.#segment.sequence + 1;
    const index = this.#lastIndex + 1;
    this.#segment = { name: segmentName(sequence, index), sequence, index };
    this.#records.add({ type: 'crc', crc: this.#records.crc });
    this.#records.add({ type: 'metadata', metadata: this.#metadata });
    this.#records.add({ type: 'state', state: this.#state });
    const bytes = this.#records.take();
    this.#disk.append(this.#segment.name, bytes);
    this.#segmentBytes = bytes.length;
  }
}

/** Encodes a WAL position for checkpoints. */
export function encodeWalPosition(w: Writer, at: WalPosition): void {
  w.varint(at.segment.sequence)
    .varint(at.segment.index)
    .varint(at.segmentBytes)
    .u32(at.crc)
    .varint(at.lastIndex);
  w.varint(at.state.term).u64(at.state.vote).varint(at.state.commit);
}

/**
 * Decodes the output of {@link encodeWalPosition}.
 * @throws DecodeError
 */
export function decodeWalPosition(r: Reader): WalPosition {
  const sequence = r.varint();
  const index = r.varint();
  const segmentBytes = r.varint();
  const crc = r.u32();
  const lastIndex = r.varint();
  const state: WalHardState = {
    term: term(r.varint()),
    vote: nodeId(r.u64()),
    commit: logIndex(r.varint()),
  };
  return {
    segment: { name: segmentName(sequence, index), sequence, index },
    segmentBytes,
    crc,
    lastIndex,
    state,
  };
}
