/**
 * Packs a browser's stored files into one file, for the recordings of released versions in
 * `e2e/released`.
 */

import { deflateSync, inflateSync } from 'fflate';
import { decodePlain, encodePlain } from '#base/serializable.ts';
import { FakeRecords, FakeStorage } from '#runtime/testing/test-tab.ts';

/** File contents by path in the origin private file system. */
export type StoredFiles = ReadonlyMap<string, Uint8Array<ArrayBuffer>>;

export const pack = (files: StoredFiles): Uint8Array =>
  deflateSync(encodePlain(Object.fromEntries(files)), { level: 9 });

export const unpack = (packed: Uint8Array): StoredFiles =>
  new Map(
    Object.entries(decodePlain(inflateSync(packed)) as Record<string, Uint8Array<ArrayBuffer>>),
  ); // Written by `pack`.

/** Unpacks a list of runs and their records, whose paths start with `list` or a run's ID. */
export function unpackStorage(packed: Uint8Array): FakeStorage {
  const storage = new FakeStorage();
  for (const [path, bytes] of unpack(packed)) {
    const [id = '', name = ''] = path.split('/');
    if (id !== 'list' && !storage.runs.has(id)) storage.runs.set(id, new FakeRecords());
    (storage.runs.get(id) ?? storage.list).records.set(name, bytes);
  }
  return storage;
}
