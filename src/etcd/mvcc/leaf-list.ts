/**
 * The leaves of the bbolt model, in revision order. Together they hold exactly the stored changes.
 * They are kept in groups, so that commits and snapshots skip the groups that have not changed.
 * The grouping never affects a result.
 *
 * Invariants, which tests verify through `THRESHOLDS.checksInvariants`:
 * - Neither a group nor a leaf is empty, and no group is over its maximum length.
 * - A group has one positive size for each change in its leaves, and a leaf knows their sum.
 * - A group with a dirty leaf is dirty.
 * - Only a clean group has a cached encoding, which is that of its leaves as they are now.
 */

import { assert, elementAt } from '#base/assert.ts';
import { equalBytes } from '#base/bytes.ts';
import { DecodeError, encodeWith, type Reader, type Writer } from '#base/codec.ts';
import {
  concatDeferred,
  encodeDeferred,
  encodeNow,
  type DeferredBytes,
} from '#base/deferred-bytes.ts';
import { COST, repeatWork, type Work } from '#base/work.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import { leafBytes, newLeaf, PAGE_BYTES, splitLeaf, type Leaf } from '#etcd/mvcc/leaf.ts';
import type { PageRun } from '#etcd/mvcc/page-space.ts';

const MERGE_BELOW_BYTES = PAGE_BYTES / 4;

/** Consecutive leaves. */
interface Group {
  leaves: Leaf[];
  /** The element size of each change in the leaves. */
  sizes: number[];
  /** False only if none of the leaves is dirty. */
  dirty: boolean;
  /** Cached only while the group is clean. */
  encoded: DeferredBytes | undefined;
}

/** A change's leaf, and its index in the sizes of the group. */
interface Place {
  readonly group: Group;
  readonly leaf: Leaf;
  readonly at: number;
}

function groupsOf(all: readonly Leaf[], allSizes: readonly number[]): Group[] {
  let from = 0;
  const groups: Group[] = [];
  for (let at = 0; at < all.length; at += THRESHOLDS.groupLeaves) {
    const leaves = all.slice(at, at + THRESHOLDS.groupLeaves);
    const sizes = allSizes.slice(
      from,
      leaves.reduce((end, { length }) => end + length, from),
    );
    from += sizes.length;
    groups.push({ leaves, sizes, dirty: leaves.some(({ dirty }) => dirty), encoded: undefined });
  }
  return groups;
}

function checkGroup({ leaves, sizes, dirty, encoded }: Group): void {
  assert(
    leaves.length > 0 && leaves.length <= THRESHOLDS.groupLeaves,
    () => `leaf list: a group has ${leaves.length} leaves`,
  );
  let at = 0;
  for (const leaf of leaves) {
    const { elementBytes } = newLeaf(sizes, at, at + leaf.length);
    assert(
      leaf.length > 0 && leaf.elementBytes === elementBytes,
      () =>
        `leaf list: ${leaf.length} changes of ${elementBytes} bytes count as ${leaf.elementBytes}`,
    );
    assert(dirty || !leaf.dirty, 'leaf list: a clean group has a dirty leaf');
    at += leaf.length;
  }
  assert(
    at === sizes.length && sizes.every((size) => size > 0),
    () => `leaf list: ${at} changes have the sizes ${sizes.join(', ')}`,
  );
  assert(
    encoded === undefined ||
      (!dirty && equalBytes(encodeDeferred(encoded), encodeWith(writeLeaves, leaves))),
    'leaf list: the cached encoding of a group is stale',
  );
}

function markDirty(group: Group, leaf: Leaf): void {
  leaf.dirty = true;
  group.dirty = true;
  group.encoded = undefined;
}

function growLastLeaf(group: Group, changes: number, bytes: number): void {
  const leaf = elementAt(group.leaves, group.leaves.length - 1);
  leaf.length += changes;
  leaf.elementBytes += bytes;
  markDirty(group, leaf);
}

/** Whether a leaf ends where it does can depend on this many leaves after it. */
const UNSETTLED_LEAVES = 2;

/** The first groups of a list, packed into full leaves. */
interface Packing {
  groupsRead: number;
  readonly packed: Group[];
  /** The element sizes that were read but not packed. */
  rest: readonly number[];
}

export class LeafList {
  #groups: Group[];
  /** Discarded when the groups change. */
  #packing: Packing | undefined;

  /** @param sizes the element size of every change, in order */
  constructor(leaves: readonly Leaf[], sizes: readonly number[]) {
    this.#groups = groupsOf(leaves, sizes);
  }

  get length(): number {
    return this.#groups.reduce((sum, { leaves }) => sum + leaves.length, 0);
  }

  /** Does the work of {@link repacked} for at least this many more changes. */
  packAhead(changes: number): Packing {
    const packing = (this.#packing ??= { groupsRead: 0, packed: [], rest: [] });
    for (let left = changes; left > 0 && packing.groupsRead < this.#groups.length;) {
      const group = elementAt(this.#groups, packing.groupsRead++);
      const sizes = packing.rest.concat(group.sizes);
      const leaves = splitLeaf(sizes).slice(0, -UNSETTLED_LEAVES);
      packing.packed.push(...groupsOf(leaves, sizes));
      packing.rest = sizes.slice(leaves.reduce((sum, { length }) => sum + length, 0));
      left -= group.sizes.length;
    }
    return packing;
  }

  /** Returns a list with the same changes in full, dirty leaves. */
  repacked(): LeafList {
    const { packed, rest } = this.packAhead(Infinity);
    this.#packing = undefined;
    const list = new LeafList(splitLeaf(rest), rest);
    list.#groups = packed.concat(list.#groups);
    return list;
  }

  markAllDirty(): void {
    for (const group of this.#groups) for (const leaf of group.leaves) markDirty(group, leaf);
  }

  append(size: number): void {
    this.#packing = undefined;
    const last = this.#groups.at(-1);
    if (last === undefined) this.#groups = groupsOf([newLeaf([size], 0, 1)], [size]);
    else {
      last.sizes.push(size);
      growLastLeaf(last, 1, size);
    }
  }

  /** Resizes the change at a position in the log, without making its leaf dirty. */
  resize(position: number, size: number): void {
    this.#packing = undefined;
    for (const { group, leaf, at } of this.#locate([position])) {
      leaf.elementBytes += size - elementAt(group.sizes, at);
      group.sizes[at] = size;
    }
  }

  /** Removes the changes at ascending positions, and returns the leaves that became empty. */
  remove(positions: readonly number[]): readonly Leaf[] {
    this.#packing = undefined;
    const touched = new Set<Group>();
    const emptied: Leaf[] = [];
    for (const { group, leaf, at } of this.#locate(positions)) {
      leaf.elementBytes -= elementAt(group.sizes, at);
      group.sizes[at] = 0;
      if (--leaf.length === 0) emptied.push(leaf);
      markDirty(group, leaf);
      touched.add(group);
    }
    for (const group of touched) {
      group.sizes = group.sizes.filter((size) => size > 0);
      group.leaves = group.leaves.filter(({ length }) => length > 0);
    }
    this.#groups = this.#groups.filter(({ leaves }) => leaves.length > 0);
    if (THRESHOLDS.checksInvariants) this.#groups.forEach(checkGroup);
    return emptied;
  }

  #locate(positions: readonly number[]): readonly Place[] {
    const places: Place[] = [];
    const next = (): number => positions[places.length] ?? Infinity;
    let start = 0;
    for (const group of this.#groups) {
      let end = start;
      for (const leaf of next() < start + group.sizes.length ? group.leaves : []) {
        end += leaf.length;
        while (next() < end) places.push({ group, leaf, at: next() - start });
      }
      start += group.sizes.length;
    }
    return places;
  }

  /** Merges dirty leaves that became too small into their left neighbors, and returns them. */
  mergeSmall(): readonly Leaf[] {
    this.#packing = undefined;
    const merged: Leaf[] = [];
    const kept: Group[] = [];
    for (const group of this.#groups) {
      for (const leaf of group.dirty ? group.leaves.splice(0) : []) {
        const left = group.leaves.length > 0 ? group : kept.at(-1);
        if (leaf.dirty && left !== undefined && leafBytes(leaf) < MERGE_BELOW_BYTES) {
          if (left !== group) left.sizes.push(...group.sizes.splice(0, leaf.length));
          growLastLeaf(left, leaf.length, leaf.elementBytes);
          merged.push(leaf);
        } else group.leaves.push(leaf);
      }
      if (group.leaves.length > 0) kept.push(group);
    }
    this.#groups = kept;
    return merged;
  }

  /**
   * Splits dirty leaves that outgrew a page.
   * @param visit receives every dirty leaf before it is split, with its new position in the list
   */
  splitLarge(visit: (leaf: Leaf, position: number) => void): void {
    this.#packing = undefined;
    const groups: Group[] = [];
    let position = 0;
    for (const group of this.#groups) {
      if (!group.dirty) {
        groups.push(group);
        position += group.leaves.length;
        continue;
      }
      const leaves: Leaf[] = [];
      let at = 0;
      for (const leaf of group.leaves) {
        if (leaf.dirty) visit(leaf, position + leaves.length);
        if (!leaf.dirty || leafBytes(leaf) < PAGE_BYTES) leaves.push(leaf);
        else
          for (const piece of splitLeaf(group.sizes.slice(at, at + leaf.length)))
            leaves.push(piece);
        at += leaf.length;
      }
      groups.push(...groupsOf(leaves, group.sizes));
      position += leaves.length;
    }
    this.#groups = groups;
  }

  /** Gives each dirty leaf new pages, in order, which makes it clean. */
  writeDirty(allocate: (leaf: Leaf) => PageRun): void {
    for (const group of this.#groups) {
      if (!group.dirty) continue;
      for (const leaf of group.leaves) {
        if (!leaf.dirty) continue;
        const { start, count } = allocate(leaf);
        leaf.firstPage = start;
        leaf.pageCount = count;
        leaf.dirty = false;
      }
      group.dirty = false;
    }
    if (THRESHOLDS.checksInvariants) this.#groups.forEach(checkGroup);
  }

  /** Returns the current encoding. The store holds the changes, so a leaf records their number. */
  capture(): DeferredBytes {
    if (THRESHOLDS.checksInvariants) this.#groups.forEach(checkGroup);
    const parts = [encodeNow((w) => w.varint(this.length))];
    for (const group of this.#groups) {
      const encoded = group.encoded ?? encodeNow((w) => writeLeaves(w, group.leaves));
      if (!group.dirty) group.encoded = encoded;
      parts.push(encoded);
    }
    return concatDeferred(parts);
  }

  /** @param sizes the element size of every change, in order */
  static *decode(r: Reader, sizes: readonly number[]): Work<LeafList> {
    const leaves: Leaf[] = [];
    let at = 0;
    yield* repeatWork(r.varint(), COST.record, () => {
      const end = at + r.varint();
      if (end > sizes.length)
        throw new DecodeError(`leaves hold ${end} of ${sizes.length} changes`);
      const leaf = newLeaf(sizes, at, end);
      leaf.firstPage = r.varint();
      leaf.pageCount = r.varint();
      leaf.dirty = r.bool();
      leaves.push(leaf);
      at = end;
    });
    return new LeafList(leaves, sizes);
  }
}

function writeLeaves(w: Writer, leaves: readonly Leaf[]): void {
  for (const { length, firstPage, pageCount, dirty } of leaves)
    w.varint(length).varint(firstPage).varint(pageCount).bool(dirty);
}
