/** Reads a snapshot file of a real etcd: one of some hundred MiB takes seconds, and the cluster goes on meanwhile. */

import { unpack } from '#files/unpack.ts';
import { readRealSnapshot } from '#host/share/real-snapshot.ts';
import { utf8, type Bytes } from '#kernel/bytes.ts';
import { SNAPSHOT_BYTES_MAX, type SnapshotAnswer, type SnapshotProblem } from '#view/data/snapshot.ts';

export interface SnapshotQuestion {
  readonly file: File;
  /** Only keys that begin so; empty: all. */
  readonly prefix: string;
}

/** Returns the content of a file, decompressed if necessary. `DecompressionStream` would reject multi-member gzip. */
async function contentOf(file: File): Promise<Bytes | SnapshotProblem> {
  if (file.size > SNAPSHOT_BYTES_MAX) return 'too-large';
  const unpacked = unpack(new Uint8Array(await file.arrayBuffer()), SNAPSHOT_BYTES_MAX);
  if (unpacked.type === 'ok') return unpacked.bytes;
  const { type } = unpacked.problem;
  return type === 'too-large' || type === 'damaged-gzip' ? type : 'no-snapshot';
}

async function answer({ file, prefix }: SnapshotQuestion): Promise<SnapshotAnswer> {
  const content = await contentOf(file).catch((): SnapshotProblem => 'unreadable');
  return typeof content === 'string' ? { type: 'error', problem: content, detail: '' } : readRealSnapshot(content, utf8(prefix));
}

onmessage = ({ data }: MessageEvent<SnapshotQuestion>) => void answer(data).then((found) => postMessage(found));
