/**
 * Compact binary encoding of entries, states and snapshots. Variable-size data is prefixed with a
 * length or count. Every `read…` function throws DecodeError on malformed input.
 */

import { logIndex, nodeId, term, type LogIndex, type NodeId, type Term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, type Writer } from '#base/codec.ts';
import type { Entry, EntryType } from '#etcd/raft/log/entry.ts';
import type { ConfState, HardState, Snapshot } from '#etcd/raft/state.ts';

const ENTRY_TYPES: readonly EntryType[] = ['EntryNormal', 'EntryConfChange', 'EntryConfChangeV2'];

/** Reads an enum value encoded as its index in `words`. */
export function readEnumValue<T>(r: Reader, words: readonly T[], what: string): T {
  const at = r.u8();
  const word = words[at];
  if (word === undefined) throw new DecodeError(`unknown ${what} ${at} at offset ${r.offset - 1}`);
  return word;
}

export const readTerm = (r: Reader): Term => term(r.varint());
export const readIndex = (r: Reader): LogIndex => logIndex(r.varint());
export const readId = (r: Reader): NodeId => nodeId(r.u64());

/** Writes a list: its length, then each item. */
export function writeList<T>(
  w: Writer,
  items: readonly T[],
  write: (w: Writer, item: T) => void,
): void {
  w.varint(items.length);
  for (const item of items) write(w, item);
}

/**
 * Reads a list written by {@link writeList}. An oversized length fails at the first item that
 * cannot be read.
 */
export function readList<T>(r: Reader, read: (r: Reader) => T): T[] {
  const items: T[] = [];
  const n = r.varint();
  for (let i = 0; i < n; i++) items.push(read(r));
  return items;
}

export function writeOptional<T>(
  w: Writer,
  value: T | undefined,
  write: (w: Writer, value: T) => void,
): void {
  w.bool(value !== undefined);
  if (value !== undefined) write(w, value);
}

export const readOptional = <T>(r: Reader, read: (r: Reader) => T): T | undefined =>
  r.bool() ? read(r) : undefined;

export const writeIds = (w: Writer, ids: readonly NodeId[]): void =>
  writeList(w, ids, (out, id) => out.u64(id));
export const readIds = (r: Reader): NodeId[] => readList(r, readId);

export const writeEntryType = (w: Writer, type: EntryType): Writer =>
  w.u8(ENTRY_TYPES.indexOf(type));
export const readEntryType = (r: Reader): EntryType => readEnumValue(r, ENTRY_TYPES, 'entry type');

/** The types of logged entries. The last one is a normal entry with `replacesChange`. */
const STORED_TYPES = [...ENTRY_TYPES, 'replacement'] as const;

export function writeEntry(w: Writer, entry: Entry): void {
  w.u8(STORED_TYPES.indexOf(entry.replacesChange === true ? 'replacement' : entry.type));
  w.varint(entry.term).varint(entry.index).bytes(entry.data);
}

function readEntryWith(r: Reader, copiesData: boolean): Entry {
  const type = readEnumValue(r, STORED_TYPES, 'entry type');
  const entry: Entry = {
    type: type === 'replacement' ? 'EntryNormal' : type,
    term: readTerm(r),
    index: readIndex(r),
    data: copiesData ? r.copy() : r.bytes(),
  };
  return type === 'replacement' ? { ...entry, replacesChange: true } : entry;
}

/** Copies the data, because entries outlive the input buffer. */
export const readEntry = (r: Reader): Entry => readEntryWith(r, true);

/** Reads an entry without copying its data, for callers that retain the buffer. */
export const readEntryInPlace = (r: Reader): Entry => readEntryWith(r, false);

/** In a longer message, a single item also shares the buffer, which saves a copy. */
const COPIED_BYTES_MAX = 64 * 1024;

/**
 * Reads a list whose items' data shares one buffer, which costs less than one for each.
 * @param varints the number of varints that precede each item's data
 */
export function readListWithData<T>(
  r: Reader,
  varints: number,
  read: (r: Reader, copiesData: boolean) => T,
): T[] {
  const start = r.offset;
  const count = r.varint();
  if (count === 0) return [];
  if (count === 1 && r.source.length <= COPIED_BYTES_MAX) return [read(r, true)];
  for (let i = 0; i < count; i++) {
    r.skipVarints(varints);
    r.skip(r.varint());
  }
  return readList(new Reader(r.keepSince(start)), (copy) => read(copy, false));
}

export const readEntries = (r: Reader): Entry[] => readListWithData(r, 3, readEntryWith);

export function writeHardState(w: Writer, state: HardState): void {
  w.varint(state.term).u64(state.vote).varint(state.commit);
}
export const readHardState = (r: Reader): HardState => ({
  term: readTerm(r),
  vote: readId(r),
  commit: readIndex(r),
});

export function writeConfState(w: Writer, state: ConfState): void {
  writeIds(w, state.voters);
  writeIds(w, state.votersOutgoing);
  writeIds(w, state.learners);
  writeIds(w, state.learnersNext);
  w.bool(state.autoLeave);
}
export const readConfState = (r: Reader): ConfState => ({
  voters: readIds(r),
  votersOutgoing: readIds(r),
  learners: readIds(r),
  learnersNext: readIds(r),
  autoLeave: r.bool(),
});

export function writeSnapshot(w: Writer, snapshot: Snapshot): void {
  w.varint(snapshot.index).varint(snapshot.term);
  writeConfState(w, snapshot.confState);
  w.bytes(snapshot.data);
}
export const readSnapshot = (r: Reader): Snapshot => ({
  index: readIndex(r),
  term: readTerm(r),
  confState: readConfState(r),
  data: r.keep(),
});

/**
 * Decodes exactly one value.
 * @throws DecodeError, including for trailing bytes
 */
export function decodeWith<T>(read: (r: Reader) => T, bytes: Bytes): T {
  const r = new Reader(bytes);
  const value = read(r);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after the value`);
  return value;
}
