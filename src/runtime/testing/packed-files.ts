/**
 * Packs a browser's stored files into one file, for the recordings of released versions in
 * `e2e/released`.
 */

import { deflateSync, inflateSync } from 'fflate';
import { decodePlain, encodePlain } from '#base/serializable.ts';

/** File contents by path in the origin private file system. */
export type StoredFiles = ReadonlyMap<string, Uint8Array<ArrayBuffer>>;

export const pack = (files: StoredFiles): Uint8Array =>
  deflateSync(encodePlain(Object.fromEntries(files)), { level: 9 });

export const unpack = (packed: Uint8Array): StoredFiles =>
  new Map(
    Object.entries(decodePlain(inflateSync(packed)) as Record<string, Uint8Array<ArrayBuffer>>),
  ); // Written by `pack`.
