/** Decodes and verifies the records of a WAL, without changing the disk. */

import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { copyDeferred } from '#base/deferred-bytes.ts';
import { COST, workThrough, type Work } from '#base/work.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import {
  FRAME_BYTES,
  readRecord,
  type RecordResult,
  type SnapshotMark,
  type WalMetadata,
  type WalRecord,
} from '#etcd/wal/record.ts';
import type { SegmentName } from '#etcd/wal/segment-name.ts';
import { listSegments } from '#etcd/wal/wal.ts';

type ReadResult = RecordResult | { readonly type: 'malformed'; readonly message: string };

export interface ScannedSegment {
  readonly segment: SegmentName;
  readonly bytes: number;
  /** The records before the first unreadable one. */
  readonly records: WalRecord[];
  readonly marks: SnapshotMark[];
  /** The offset and the running checksum after those records. */
  offset: number;
  crc: number | undefined;
  /** What follows them. */
  end: Exclude<ReadResult, { readonly type: 'record' }>;
}

function readSafely(bytes: Bytes, offset: number, crc: number): ReadResult {
  try {
    return readRecord(bytes, offset, crc);
  } catch (error) {
    if (error instanceof DecodeError) return { type: 'malformed', message: error.message };
    throw error;
  }
}

/** Yields a segment's readable records, and then the reason that there are no more. */
function* recordsOf(bytes: Bytes): Iterable<ReadResult> {
  // A segment starts with a CRC record, which supplies the initial checksum.
  const crc =
    bytes.length >= FRAME_BYTES + 4
      ? new DataView(bytes.buffer, bytes.byteOffset).getUint32(FRAME_BYTES, true)
      : 0;
  let result = readSafely(bytes, 0, crc);
  for (; result.type === 'record'; result = readSafely(bytes, result.next, result.crc))
    yield result;
  yield result;
}

/** Enough for the checksum and the metadata, with which every segment starts. */
const HEAD_BYTES = 256;

/** Reads only the WAL's metadata. Returns undefined if that is missing or damaged. */
export function peekMetadata(disk: Disk): WalMetadata | undefined {
  for (const { name } of listSegments(disk))
    for (const result of recordsOf(assertDefined(disk.read(name, 0, HEAD_BYTES), name)))
      if (result.type === 'record' && result.record.type === 'metadata')
        return result.record.metadata;
  return undefined;
}

function* scanSegment(disk: Disk, segment: SegmentName): Work<ScannedSegment> {
  const bytes = yield* copyDeferred(disk.capture(segment.name));
  const scan: ScannedSegment = {
    segment,
    bytes: bytes.length,
    records: [],
    marks: [],
    offset: 0,
    crc: undefined,
    end: { type: 'end' },
  };
  yield* workThrough(recordsOf(bytes), (result) => {
    if (result.type !== 'record') {
      scan.end = result;
      return 0;
    }
    const { record, next, crc } = result;
    const size = next - scan.offset;
    scan.records.push(record);
    if (record.type === 'snapshot') scan.marks.push(record.mark);
    scan.offset = next;
    scan.crc = crc;
    return COST.record + size * COST.checksumByte;
  });
  return scan;
}

/** Scans all segments, in order. The disk must not change meanwhile. */
export function* scanWal(disk: Disk): Work<readonly ScannedSegment[]> {
  const scans: ScannedSegment[] = [];
  for (const segment of listSegments(disk)) scans.push(yield* scanSegment(disk, segment));
  return scans;
}

/**
 * Returns the WAL's snapshot marks, oldest first. Only snapshot files with a mark are used (etcd's
 * ValidSnapshotEntries). Deviation: etcd skips marks beyond the last saved commit index. Here marks
 * are only written for committed entries, even if the hard state on disk lags behind.
 */
export const snapshotMarks = (scans: readonly ScannedSegment[]): readonly SnapshotMark[] =>
  scans.flatMap(({ marks }) => marks);

/**
 * Calls `visit` with the offset and length of each record's payload, stopping at the first
 * unreadable record.
 */
export function forEachPayload(
  segment: Bytes,
  visit: (from: number, length: number) => void,
): void {
  let from = FRAME_BYTES;
  for (const result of recordsOf(segment)) {
    if (result.type !== 'record') return;
    visit(from, result.next - from);
    from = result.next + FRAME_BYTES;
  }
}
