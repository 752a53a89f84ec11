/** Reads the keys of a real etcd snapshot. */

import { isGzip } from '#base/files/is-gzip.ts';
import { readRealSnapshot } from '#runtime/share/real-snapshot.ts';
import { concatBytes, utf8, type Bytes } from '#base/bytes.ts';
import {
  SNAPSHOT_BYTES_MAX,
  type SnapshotImportResult,
  type SnapshotErrorKind,
} from '#protocol/data/snapshot.ts';

/** Reads a file's contents, decompressing them if gzipped. */
async function contentOf(file: File): Promise<Bytes | SnapshotErrorKind> {
  if (file.size > SNAPSHOT_BYTES_MAX) return 'too-large';
  const mark = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (!isGzip(mark)) return new Uint8Array(await file.arrayBuffer());
  const parts: Bytes[] = [];
  let size = 0;
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      size += part.value.length;
      if (size > SNAPSHOT_BYTES_MAX) {
        void reader.cancel();
        return 'too-large';
      }
      parts.push(part.value);
    }
  } catch {
    // The browser verifies the CRC-32 and the length, but does not say which check failed.
    return 'damaged-gzip';
  }
  return concatBytes(parts);
}

/** @param prefix key prefix to copy, or empty for all keys */
export async function readSnapshot(file: File, prefix: string): Promise<SnapshotImportResult> {
  const content = await contentOf(file).catch((): SnapshotErrorKind => 'unreadable');
  return typeof content === 'string'
    ? { type: 'error', problem: content, detail: '' }
    : readRealSnapshot(content, utf8(prefix));
}
