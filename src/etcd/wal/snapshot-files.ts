/**
 * Snapshot files, one per snapshot, each prefixed with a checksum and named by term and index as in
 * etcd. The newest valid file recorded in the WAL is loaded. As in etcd, a corrupted file is
 * renamed to `.broken` and an older one is tried.
 */

import { assertDefined } from '#base/assert.ts';
import { logIndex, term } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { asDeferred, copyDeferred, type DeferredBytes } from '#base/deferred-bytes.ts';
import { COST, PIECE_BYTES, piecesOf, workThrough, type Work } from '#base/work.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import type { SnapshotMark } from '#etcd/wal/record.ts';
import { parseSnapshotName, snapshotName } from '#etcd/wal/segment-name.ts';

/** Number of snapshots retained (`--max-snapshots`). */
export const SNAPSHOTS_KEPT = 5;
const CRC_BYTES = 4;

/** A stored snapshot. `data` uses the member's own encoding. */
export interface SnapshotFile {
  readonly mark: SnapshotMark;
  readonly data: Bytes;
}

/**
 * Writes a snapshot file. It is durable only after the disk is flushed. The data must not change
 * afterward, because it is encoded only when the file is read.
 * @returns the number of bytes written
 */
export function saveSnapshotFile(
  disk: Disk,
  { mark, data }: { readonly mark: SnapshotMark; readonly data: Bytes | DeferredBytes },
): number {
  const content = 'chunks' in data ? data : asDeferred(data);
  const length = CRC_BYTES + content.length;
  disk.replace(snapshotName(mark.term, mark.index), {
    length,
    *chunks() {
      const chunks: Bytes[] = [];
      let [crc, unpaused] = [0, 0];
      // The checksum comes first, so the reader gets empty chunks at which it can pause.
      for (const chunk of content.chunks())
        for (const piece of piecesOf(chunk)) {
          chunks.push(piece);
          crc = crc32c(piece, crc);
          for (unpaused += piece.length; unpaused >= PIECE_BYTES; unpaused -= PIECE_BYTES)
            yield EMPTY_BYTES;
        }
      yield new Writer(CRC_BYTES).u32(crc).finish();
      yield* chunks;
    },
  });
  return length;
}

function* readVerified(disk: Disk, name: string): Work<Bytes | undefined> {
  const bytes = yield* copyDeferred(disk.capture(name));
  if (bytes.length < CRC_BYTES) return undefined;
  const data = bytes.subarray(CRC_BYTES);
  let crc = 0;
  yield* workThrough(piecesOf(data), (piece) => {
    crc = crc32c(piece, crc);
    return piece.length * COST.checksumByte;
  });
  return crc === new Reader(bytes).u32() ? data : undefined;
}

/** Result of loading a snapshot. `broken` lists the corrupted files that were skipped. */
export interface LoadedSnapshot {
  readonly file: SnapshotFile | undefined;
  readonly broken: readonly string[];
}

/**
 * Loads the newest valid snapshot recorded in the WAL, without changing the disk.
 * @param known the WAL's snapshot marks; a file without a mark is incomplete and is ignored
 */
export function* loadNewestSnapshot(
  disk: Disk,
  known: readonly SnapshotMark[],
): Work<LoadedSnapshot> {
  const broken: string[] = [];
  const candidates = disk
    .list()
    .flatMap((name) => {
      const parsed = parseSnapshotName(name);
      return parsed === undefined ? [] : [{ name, ...parsed }];
    })
    .filter((c) => known.some((m) => m.index === c.index && m.term === c.term))
    .toSorted((a, b) => b.index - a.index);
  for (const { name, index, term: t } of candidates) {
    const data = yield* readVerified(disk, name);
    if (data !== undefined)
      return { file: { mark: { index: logIndex(index), term: term(t) }, data }, broken };
    broken.push(name);
  }
  return { file: undefined, broken };
}

/** Renames a corrupted file, so that it is not tried again. */
export function markSnapshotBroken(disk: Disk, name: string): void {
  disk.replace(`${name}.broken`, disk.capture(name));
  disk.remove(name);
}

/**
 * Deletes all but the newest `keep` snapshots.
 * @returns the deleted names
 */
export function purgeSnapshots(disk: Disk, keep = SNAPSHOTS_KEPT): readonly string[] {
  const names = disk.list().filter((name) => parseSnapshotName(name) !== undefined);
  const indexOf = (name: string): number => assertDefined(parseSnapshotName(name), name).index;
  const old = names.toSorted((a, b) => indexOf(b) - indexOf(a)).slice(keep);
  for (const name of old) disk.remove(name);
  return old;
}
