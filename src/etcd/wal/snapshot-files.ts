/**
 * Snapshot files, one per snapshot, each prefixed with a checksum and named by term and index as in
 * etcd. The newest valid file recorded in the WAL is loaded. As in etcd, a corrupted file is
 * renamed to `.broken` and an older one is tried.
 */

import { assertDefined } from '#base/assert.ts';
import { logIndex, term } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { asDeferred, type DeferredBytes } from '#base/deferred-bytes.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import type { SnapshotMark } from '#etcd/wal/record.ts';
import { parseSnapshotName, snapshotName } from '#etcd/wal/segment-name.ts';

/** Number of snapshots retained (`--max-snapshots`). */
export const SNAPSHOTS_KEPT = 5;
const CRC_BYTES = 4;
/** The checksum comes first, so the reader gets an empty chunk for this many checksummed bytes. */
const PAUSE_BYTES = 64 * 1024;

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
      for (const chunk of content.chunks()) {
        chunks.push(chunk);
        crc = crc32c(chunk, crc);
        for (unpaused += chunk.length; unpaused >= PAUSE_BYTES; unpaused -= PAUSE_BYTES)
          yield EMPTY_BYTES;
      }
      yield new Writer(CRC_BYTES).u32(crc).finish();
      yield* chunks;
    },
  });
  return length;
}

function readVerified(disk: Disk, name: string): Bytes | undefined {
  const bytes = disk.read(name);
  if (bytes === undefined) return undefined;
  try {
    const r = new Reader(bytes);
    const crc = r.u32();
    const data = r.raw(bytes.length - r.offset);
    return crc32c(data) === crc ? data : undefined;
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/** Result of loading a snapshot. `broken` lists the corrupted files that were renamed. */
export interface LoadedSnapshot {
  readonly file: SnapshotFile | undefined;
  readonly broken: readonly string[];
}

/**
 * Loads the newest valid snapshot recorded in the WAL.
 * @param known the WAL's snapshot marks; a file without a mark is incomplete and is ignored
 */
export function loadNewestSnapshot(disk: Disk, known: readonly SnapshotMark[]): LoadedSnapshot {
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
    const data = readVerified(disk, name);
    if (data !== undefined)
      return { file: { mark: { index: logIndex(index), term: term(t) }, data }, broken };
    disk.replace(`${name}.broken`, disk.read(name) ?? new Uint8Array(0));
    disk.remove(name);
    broken.push(name);
  }
  return { file: undefined, broken };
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
