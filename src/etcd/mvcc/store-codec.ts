/**
 * Serializes the store for Raft snapshots and checkpoints, including pending compactions and the
 * page layout, so that a decoded store behaves identically. Lease links are not included.
 */

import type { BlockSource } from '#base/blocks.ts';
import { DecodeError, Reader, type Writer } from '#base/codec.ts';
import type { Bytes } from '#base/bytes.ts';
import {
  concatDeferred,
  encodeDeferred,
  encodeNow,
  type DeferredBytes,
} from '#base/deferred-bytes.ts';
import { COST, repeatWork, type Work } from '#base/work.ts';
import { DbSize } from '#etcd/mvcc/db-size.ts';
import { KeyIndex } from '#etcd/mvcc/keys/key-index.ts';
import type { LeaseLinks } from '#etcd/mvcc/keys/record.ts';
import { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';
import { RevisionLog } from '#etcd/mvcc/keys/revision-log.ts';
import type { MvccStore } from '#etcd/mvcc/store.ts';
import {
  NO_LEASES,
  type MvccProfile,
  type PendingCompaction,
  type StoreState,
} from '#etcd/mvcc/store-state.ts';
import { elementSize } from '#etcd/mvcc/leaf.ts';

const FORMAT = 1;
/** Checkpoint-only format that stores most changes in separate blocks. */
const FORMAT_BLOCKS = 2;
const PROFILES: readonly MvccProfile[] = ['3.4.23', '3.5'];

/**
 * Returns the store's current encoding, without its watchers and lease links. The changes are
 * shared with the store. No write transaction may be open.
 * @param blocks receives most of the changes, as block objects that are reused across calls; if
 * undefined, the result holds everything
 */
export function captureStore(store: MvccStore, blocks?: Bytes[]): DeferredBytes {
  const s = store.state();
  const head = encodeNow((w) => {
    writeHeader(w.u8(blocks === undefined ? FORMAT : FORMAT_BLOCKS), s);
    if (blocks !== undefined) s.log.writeInBlocks(w, blocks);
  });
  const changes = blocks === undefined ? [s.log.capture()] : [];
  return concatDeferred([head, ...changes, s.size.capture()]);
}

export const encodeStore = (store: MvccStore): Bytes => encodeDeferred(captureStore(store));

function writeHeader(w: Writer, s: StoreState): void {
  w.u8(PROFILES.indexOf(s.profile));
  w.varint(s.currentRevision)
    .varint(s.compactRevision + 1)
    .varint(s.finishedCompactRevision + 1)
    .varint(s.compactionCursor);
  w.varint(s.pendingCompactions.length);
  for (const { revision, follows } of s.pendingCompactions) w.varint(revision).bool(follows);
  w.u32(s.compactionHash.kept).u32(s.compactionHash.all).bool(s.compactionHash.keeps);
}

/**
 * Decodes a store's state for `new MvccStore(options, state)`, `new WatchableStore(options, state)`
 * or `replaceState`.
 * @param blocks the blocks produced by {@link captureStore}
 * @param leases notified of future attachments; use `leasedKeys()` for existing ones
 * @throws DecodeError
 */
export function* decodeStore(
  bytes: Bytes,
  leases: LeaseLinks = NO_LEASES,
  blocks?: BlockSource,
): Work<StoreState> {
  const r = new Reader(bytes);
  const format = r.u8();
  if (format !== (blocks === undefined ? FORMAT : FORMAT_BLOCKS))
    throw new DecodeError(`store: format ${format}, expected ${FORMAT}`);
  const profileNumber = r.u8();
  const profile = PROFILES[profileNumber];
  if (profile === undefined) throw new DecodeError(`store: unknown profile ${profileNumber}`);
  const currentRevision = r.varint();
  const compactRevision = r.varint() - 1;
  const finishedCompactRevision = r.varint() - 1;
  const compactionCursor = r.varint();
  const pendingCompactions: PendingCompaction[] = [];
  for (let n = r.varint(); n > 0; n--)
    pendingCompactions.push({ revision: r.varint(), follows: r.bool() });
  const compactionHash = { kept: r.u32(), all: r.u32(), keeps: r.bool() };
  const log = new RevisionLog();
  const index = new KeyIndex();
  const sizes: number[] = [];
  const add = ({ change, key, bytes: elementBytes }: Decoded): void => {
    index.append(key, log.append(change), index.history(key));
    sizes.push(elementBytes);
  };
  for (const block of blocks?.take(r.varint()) ?? []) {
    for (const decoded of readBlock(block)) add(decoded);
    log.keepBlock(block);
  }
  yield* repeatWork(r.varint(), COST.indexKey, () => add(readChange(r)));
  const size = yield* DbSize.decode(r, sizes);
  if (!r.done) throw new DecodeError(`store: ${bytes.length - r.offset} bytes after its end`);
  return {
    profile,
    leases,
    index,
    log,
    size,
    currentRevision,
    compactRevision,
    pendingCompactions,
    compactionCursor,
    compactionHash,
    finishedCompactRevision,
    writing: false,
  };
}

/** A change with its index key and its size in a leaf. */
interface Decoded {
  readonly change: StoredRevision;
  readonly key: string;
  readonly bytes: number;
}

function readChange(r: Reader): Decoded {
  const change = new StoredRevision(r);
  return { change, key: change.indexKey, bytes: elementSize(change) };
}

/** A block is decoded only once, however many members and checkpoints share it. */
const DECODED = new WeakMap<Bytes, readonly Decoded[]>();

function readBlock(block: Bytes): readonly Decoded[] {
  const known = DECODED.get(block);
  if (known !== undefined) return known;
  const r = new Reader(block);
  const changes = Array.from({ length: r.varint() }, () => readChange(r));
  if (!r.done) throw new DecodeError(`${block.length - r.offset} bytes after a block`);
  DECODED.set(block, changes);
  return changes;
}
