/**
 * Reads a WAL after a restart: the metadata, the last hard state and the entries after a snapshot.
 *
 * A file that ends inside a record was being written during a crash or power loss. That record was
 * never acknowledged, so it is truncated. A checksum mismatch anywhere else means that stored data
 * changed, which is reported and never repaired.
 */

import { finish } from '#base/work.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import type {
  SnapshotMark,
  WalEntry,
  WalHardState,
  WalMetadata,
  WalRecord,
} from '#etcd/wal/record.ts';
import { scanWal, type ScannedSegment } from '#etcd/wal/scan-wal.ts';
import { EMPTY_HARD_STATE, Wal } from '#etcd/wal/wal.ts';

/**
 * Reason a WAL is unreadable: a checksum mismatch, a truncated record before the end, or
 * inconsistent content.
 */
export type WalFailureReason =
  | 'crc-mismatch'
  | 'unexpected-eof'
  | 'malformed-record'
  | 'metadata-conflict'
  | 'metadata-not-found'
  | 'slice-out-of-range'
  | 'snapshot-mismatch'
  | 'snapshot-not-found'
  | 'file-not-found';

/** An error opening the WAL. `message` starts with etcd's error text and includes the location. */
export interface WalFailure {
  readonly type: 'wal-failure';
  readonly reason: WalFailureReason;
  readonly message: string;
  /** Segment and byte offset of the bad record, if there is one. */
  readonly place: WalLocation | undefined;
  /** Set for a checksum mismatch. */
  readonly crc: { readonly stored: number; readonly computed: number } | undefined;
}

export interface WalLocation {
  readonly file: string;
  readonly offset: number;
}

/** An opened WAL and its recovered contents. */
export interface OpenedWal {
  readonly type: 'opened';
  readonly wal: Wal;
  readonly metadata: WalMetadata;
  readonly state: WalHardState;
  /** Entries after the snapshot, without gaps. */
  readonly entries: readonly WalEntry[];
  /** Size of the torn last record that was truncated, and the segment that contained it. */
  readonly tornBytes: number;
  readonly tornFile: string | undefined;
}

/** State accumulated while reading. */
interface Progress {
  metadata: WalMetadata | undefined;
  state: WalHardState;
  entries: WalEntry[];
  lastIndex: number;
  snapshotSeen: boolean;
}

const failure = (reason: WalFailureReason, message: string, place?: WalLocation): WalFailure => ({
  type: 'wal-failure',
  reason,
  message,
  place,
  crc: undefined,
});

const crcFailure = (
  file: string,
  offset: number,
  stored: number,
  computed: number,
): WalFailure => ({
  type: 'wal-failure',
  reason: 'crc-mismatch',
  message: `walpb: crc mismatch: ${file} at offset ${offset}: stored ${stored.toString(16)}, computed ${computed.toString(16)}`,
  place: { file, offset },
  crc: { stored, computed },
});

function applyRecord(
  seen: Progress,
  record: WalRecord,
  from: SnapshotMark,
): WalFailure | undefined {
  switch (record.type) {
    case 'entry': {
      const { entry } = record;
      seen.lastIndex = entry.index;
      if (entry.index <= from.index) return undefined;
      const at = entry.index - from.index - 1;
      if (at > seen.entries.length)
        return failure(
          'slice-out-of-range',
          `wal: slice bounds out of range: entry ${entry.index} follows ${from.index + seen.entries.length}`,
        );
      // A rewritten entry replaces the old one and all entries after it.
      if (at < seen.entries.length) seen.entries.length = at;
      seen.entries.push(entry);
      return undefined;
    }
    case 'state':
      seen.state = record.state;
      return undefined;
    case 'metadata':
      if (
        seen.metadata !== undefined &&
        (seen.metadata.nodeId !== record.metadata.nodeId ||
          seen.metadata.clusterId !== record.metadata.clusterId)
      ) {
        return failure('metadata-conflict', 'wal: conflicting metadata found');
      }
      seen.metadata = record.metadata;
      return undefined;
    case 'snapshot':
      if (record.mark.index > seen.lastIndex) seen.lastIndex = record.mark.index;
      if (record.mark.index === from.index) {
        if (record.mark.term !== from.term)
          return failure('snapshot-mismatch', 'wal: snapshot mismatch');
        seen.snapshotSeen = true;
      }
      return undefined;
    case 'crc':
      return undefined;
  }
}

/**
 * Number of header records in a segment: CRC, metadata, and a hard state (a snapshot mark in the
 * first segment).
 */
const HEADER_RECORDS = 3;

/**
 * Reports whether a later segment lacks part of its header. It was being created during a power
 * loss and never held data.
 */
const isIncomplete = ({ segment, records, end }: ScannedSegment): boolean =>
  segment.sequence > 0 &&
  records.length < HEADER_RECORDS &&
  (end.type === 'torn' || end.type === 'end');

/** Checks that a segment continues the checksum of the previous one. */
function checkStart(
  { segment: { name }, records: [first] }: ScannedSegment,
  crc: number | undefined,
): WalFailure | undefined {
  if (first === undefined) return undefined;
  if (first.type !== 'crc')
    return failure('malformed-record', `wal: ${name} does not begin with a crc record`, {
      file: name,
      offset: 0,
    });
  return crc === undefined || crc === first.crc ? undefined : crcFailure(name, 0, first.crc, crc);
}

/** Checks that a segment is readable to its end. Only the last one may be torn. */
function checkEnd(
  { segment: { name }, offset, end }: ScannedSegment,
  isLast: boolean,
): WalFailure | undefined {
  const place = { file: name, offset };
  if (end.type === 'malformed')
    return failure(
      'malformed-record',
      `wal: ${end.message}, in ${name} at offset ${offset}`,
      place,
    );
  if (end.type === 'bad-crc') return crcFailure(name, offset, end.stored, end.computed);
  if (end.type === 'end' || isLast) return undefined;
  return failure(
    'unexpected-eof',
    `wal: unexpected EOF: ${name} ends inside the record at offset ${offset}`,
    place,
  );
}

function applyRecords(
  seen: Progress,
  { records }: ScannedSegment,
  from: SnapshotMark,
): WalFailure | undefined {
  for (const record of records) {
    const refused = applyRecord(seen, record, from);
    if (refused !== undefined) return refused;
  }
  return undefined;
}

/**
 * Reads a WAL and opens it for appending.
 * @param from the snapshot that the state was restored from, or index 0 if none
 * @param scans the disk's segments, if they have been scanned already
 */
export function openWal(
  disk: Disk,
  from: SnapshotMark,
  segmentBytesMax: number,
  scans = finish(scanWal(disk)),
): OpenedWal | WalFailure {
  const incomplete = scans.slice(-1).find(isIncomplete);
  if (incomplete !== undefined) {
    disk.remove(incomplete.segment.name);
    disk.flush();
  }
  const all = scans.filter((scan) => scan !== incomplete);
  const first = all.findLastIndex(({ segment }) => segment.index <= from.index);
  const last = all.at(-1);
  if (last === undefined || first < 0) return failure('file-not-found', 'wal: file not found');
  const seen: Progress = {
    metadata: undefined,
    state: EMPTY_HARD_STATE,
    entries: [],
    lastIndex: 0,
    snapshotSeen: false,
  };
  let crc: number | undefined;
  for (const scan of all.slice(first)) {
    const refused =
      checkStart(scan, crc) ?? applyRecords(seen, scan, from) ?? checkEnd(scan, scan === last);
    if (refused !== undefined) return refused;
    crc = scan.crc ?? crc;
  }
  const tornFile = last.end.type === 'torn' ? last.segment.name : undefined;
  const tornBytes = tornFile === undefined ? (incomplete?.bytes ?? 0) : last.bytes - last.offset;
  if (tornFile !== undefined) {
    disk.truncate(tornFile, last.offset);
    disk.flush();
  }
  if (seen.metadata === undefined) return failure('metadata-not-found', 'wal: metadata not found');
  if (!seen.snapshotSeen) return failure('snapshot-not-found', 'wal: snapshot not found');
  const position = {
    segment: last.segment,
    segmentBytes: last.offset,
    crc: crc ?? 0,
    lastIndex: seen.lastIndex,
    state: seen.state,
  };
  const wal = Wal.resume(disk, seen.metadata, segmentBytesMax, position);
  return {
    type: 'opened',
    wal,
    metadata: seen.metadata,
    state: seen.state,
    entries: seen.entries,
    tornBytes,
    tornFile,
  };
}
