/**
 * Models the size of etcd's backend file. bbolt is copy-on-write with 4096-byte pages: a commit
 * writes each changed node to new pages and frees the old ones for later commits. The file
 * therefore grows in steps and shrinks only on defragmentation.
 *
 * The model covers the leaves of the `key` bucket with bbolt's split rules, one level of branch
 * pages, and the root leaf that holds the other, small buckets. db-size.test.ts compares page
 * counts with 3.4.23.
 */

import { assertDefined } from '#base/assert.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { keyValueSize, REVISION_BYTES } from '#etcd/mvcc/keys/key-value-codec.ts';
import { decodeRuns, encodeRuns, PageSpace, type PageRun } from '#etcd/mvcc/page-space.ts';
import { isEarlier, type StoredRevision } from '#etcd/mvcc/keys/record.ts';

export const PAGE_BYTES = 4096;
const PAGE_HEADER_BYTES = 16;
const ELEMENT_BYTES = 16;
/** A node splits if it has more elements than this and exceeds one page. */
const UNSPLIT_ELEMENTS_MAX = 4;
const ELEMENTS_MIN = 2;
/** etcd appends in key order, so it fills pages to 90%. */
const FILL_BYTES = PAGE_BYTES * 0.9;
const MERGE_BELOW_BYTES = PAGE_BYTES / 4;
/** A single-leaf bucket up to this size is stored inline in its parent's page. */
const INLINE_BYTES_MAX = PAGE_BYTES / 4;
const LEAVES_PER_BRANCH = Math.floor(
  (FILL_BYTES - PAGE_HEADER_BYTES) / (ELEMENT_BYTES + REVISION_BYTES),
);
/**
 * Pages in a new member's file: two meta pages, the root leaf, a free page and one freed by the
 * last commit.
 */
const FRESH_PAGES = 5;
const NO_PAGES: PageRun = { start: 0, count: 0 };

interface Leaf {
  changes: StoredRevision[];
  pages: PageRun;
  dirty: boolean;
  /**
   * Cached size of the leaf with its first `counted` changes. Most commits only append a few to the
   * last leaf.
   */
  bytes: number;
  counted: number;
}

const newLeaf = (changes: StoredRevision[], pages = NO_PAGES, dirty = true): Leaf => ({
  changes,
  pages,
  dirty,
  bytes: PAGE_HEADER_BYTES,
  counted: 0,
});

const elementSize = (c: StoredRevision): number =>
  ELEMENT_BYTES + REVISION_BYTES + (c.tombstone ? 1 : 0) + keyValueSize(c);
const pagesFor = (bytes: number): number => Math.ceil(bytes / PAGE_BYTES);

function invalidateSize(leaf: Leaf): void {
  leaf.bytes = PAGE_HEADER_BYTES;
  leaf.counted = 0;
}

function leafBytes(leaf: Leaf): number {
  while (leaf.counted < leaf.changes.length)
    leaf.bytes += elementSize(assertDefined(leaf.changes[leaf.counted++], 'change'));
  return leaf.bytes;
}

/**
 * Tracks the file's pages. `added` and `removed` record changes, and `commit` applies them. As in
 * etcd, reported sizes reflect the last commit.
 */
export class DbSize {
  #space = new PageSpace(FRESH_PAGES, [{ start: 3, count: 1 }], [{ start: 4, count: 1 }]);
  #root: PageRun = { start: 2, count: 1 };
  #branches: PageRun[] = [];
  /** Nonempty leaves in revision order. Together they hold exactly the stored changes. */
  #leaves: Leaf[] = [];
  /** Pages of leaves that were emptied since the last commit. */
  #emptiedPages: PageRun[] = [];
  #changed = false;
  #uncommitted = 0;

  /** File size (dbSize). */
  get bytes(): number {
    return this.#space.highWater * PAGE_BYTES;
  }

  /** File size excluding free pages (dbSizeInUse). */
  get bytesInUse(): number {
    return (this.#space.highWater - this.#space.freePages) * PAGE_BYTES;
  }

  /** Size in use once the file is reopened, which frees the pages of the last commit too. */
  get liveBytes(): number {
    return this.bytesInUse - this.#space.pendingPages * PAGE_BYTES;
  }

  /** Changes since the last commit. etcd commits after 10,000 changes or 100 ms. */
  get uncommitted(): number {
    return this.#uncommitted;
  }

  added(change: StoredRevision): void {
    let leaf = this.#leaves[this.#leaves.length - 1];
    if (leaf === undefined) this.#leaves.push((leaf = newLeaf([])));
    leaf.changes.push(change);
    leaf.dirty = true;
    this.#touch(1);
  }

  /** Records an in-place modification, which only an injected fault makes. */
  altered(change: StoredRevision): void {
    invalidateSize(this.#leafOf(change));
  }

  removed(gone: ReadonlySet<StoredRevision>): void {
    if (gone.size === 0) return;
    const touched = new Set<Leaf>();
    for (const change of gone) touched.add(this.#leafOf(change));
    for (const leaf of touched) {
      leaf.changes = leaf.changes.filter((c) => !gone.has(c));
      invalidateSize(leaf);
      leaf.dirty = true;
      if (leaf.changes.length === 0) this.#emptiedPages.push(leaf.pages);
    }
    this.#leaves = this.#leaves.filter((leaf) => leaf.changes.length > 0);
    this.#touch(gone.size);
  }

  /**
   * Writes the changes to new pages.
   * @returns the number of bytes written
   */
  commit(): number {
    if (!this.#changed) return 0;
    this.#changed = false;
    this.#uncommitted = 0;
    this.#space.releasePending();
    for (const run of this.#emptiedPages) this.#space.release(run);
    this.#emptiedPages = [];
    this.#mergeSmall();
    const branchesTouched = new Set<number>();
    const next: Leaf[] = [];
    for (const leaf of this.#leaves) {
      if (!leaf.dirty) {
        next.push(leaf);
        continue;
      }
      this.#space.release(leaf.pages);
      branchesTouched.add(Math.floor(next.length / LEAVES_PER_BRANCH));
      if (leafBytes(leaf) < PAGE_BYTES) next.push(leaf);
      else for (const changes of splitLeaf(leaf.changes)) next.push(newLeaf(changes));
    }
    this.#leaves = next;
    this.#writeLeaves();
    this.#writeBranches(branchesTouched);
    this.#space.release(this.#root);
    this.#root = this.#space.allocate(1);
    return this.#space.takenPages * PAGE_BYTES;
  }

  /** Rewrites the file without free space. */
  defragment(): void {
    this.commit();
    this.#resetPages();
    const all = this.#leaves.flatMap((leaf) => leaf.changes);
    this.#leaves = splitLeaf(all).map((changes) => newLeaf(changes));
    this.#writeLeaves();
    this.#writeBranches(new Set());
  }

  /**
   * Lays out the added changes as a file that was read from disk, with the rest of it free.
   * @param liveBytes the size in use, if the file's leaves were not full
   */
  rebuild(fileBytes: number, liveBytes = 0): void {
    this.defragment();
    const slack = pagesFor(liveBytes - this.bytesInUse);
    if (slack > 0) {
      // Spread the slack over the leaves, so that it is freed as they are rewritten.
      this.#resetPages();
      this.#writeLeaves(slack);
      this.#writeBranches(new Set());
    }
    this.#space.growTo(pagesFor(fileBytes));
  }

  #resetPages(): void {
    this.#space = new PageSpace(FRESH_PAGES, [{ start: 3, count: 2 }]);
    this.#root = { start: 2, count: 1 };
    this.#branches = [];
    for (const leaf of this.#leaves) leaf.dirty = true;
  }

  #touch(changes: number): void {
    this.#changed = true;
    this.#uncommitted += changes;
  }

  #leafOf(change: StoredRevision): Leaf {
    let low = 0;
    let high = this.#leaves.length - 1;
    while (low < high) {
      const mid = (low + high + 1) >> 1;
      const first = assertDefined(this.#leaves[mid]?.changes[0], 'first change of a leaf');
      if (isEarlier(change, first)) high = mid - 1;
      else low = mid;
    }
    return assertDefined(this.#leaves[low], 'leaf');
  }

  /** Merges leaves that became too small into their left neighbors. */
  #mergeSmall(): void {
    const kept: Leaf[] = [];
    for (const leaf of this.#leaves) {
      const left = kept.at(-1);
      if (leaf.dirty && left !== undefined && leafBytes(leaf) < MERGE_BELOW_BYTES) {
        for (const c of leaf.changes) left.changes.push(c);
        left.dirty = true;
        this.#space.release(leaf.pages);
      } else kept.push(leaf);
    }
    this.#leaves = kept;
  }

  /**
   * Allocates pages for dirty leaves.
   * @param slack extra pages to divide among them
   */
  #writeLeaves(slack = 0): void {
    const count = this.#leaves.length;
    let at = 0;
    for (const leaf of this.#leaves) {
      if (!leaf.dirty) continue;
      const bytes = leafBytes(leaf);
      const isInline = count === 1 && bytes <= INLINE_BYTES_MAX;
      const pages = (isInline ? 0 : pagesFor(bytes)) + Math.floor((slack + at++) / count);
      leaf.pages = pages === 0 ? NO_PAGES : this.#space.allocate(pages);
      leaf.dirty = false;
    }
  }

  #writeBranches(touched: ReadonlySet<number>): void {
    const wanted = this.#leaves.length > 1 ? Math.ceil(this.#leaves.length / LEAVES_PER_BRANCH) : 0;
    for (let i = 0; i < Math.max(wanted, this.#branches.length); i++) {
      const old = this.#branches[i];
      if (old !== undefined && i < wanted && !touched.has(i)) continue;
      if (old !== undefined) this.#space.release(old);
      if (i < wanted) this.#branches[i] = this.#space.allocate(1);
    }
    this.#branches.length = wanted;
  }

  /** Encodes the layout. The store holds the changes, so each leaf records only its length. */
  encode(w: Writer): void {
    this.#space.encode(w);
    w.varint(this.#root.start).bool(this.#changed).varint(this.#uncommitted);
    w.varint(this.#branches.length);
    for (const page of this.#branches) w.varint(page.start);
    encodeRuns(w, this.#emptiedPages);
    w.varint(this.#leaves.length);
    for (const leaf of this.#leaves)
      w.varint(leaf.changes.length)
        .varint(leaf.pages.start)
        .varint(leaf.pages.count)
        .bool(leaf.dirty);
  }

  /** @param changes all stored changes in order, to distribute among the leaves */
  static decode(r: Reader, changes: readonly StoredRevision[]): DbSize {
    const size = new DbSize();
    size.#space = PageSpace.decode(r);
    size.#root = { start: r.varint(), count: 1 };
    size.#changed = r.bool();
    size.#uncommitted = r.varint();
    const branches = r.varint();
    for (let i = 0; i < branches; i++) size.#branches.push({ start: r.varint(), count: 1 });
    size.#emptiedPages = decodeRuns(r);
    const leaves = r.varint();
    let at = 0;
    for (let i = 0; i < leaves; i++) {
      const end = at + r.varint();
      size.#leaves.push(
        newLeaf(changes.slice(at, end), { start: r.varint(), count: r.varint() }, r.bool()),
      );
      at = end;
    }
    return size;
  }
}

/**
 * Splits a leaf like bbolt's node.split, into parts near the fill level with at least two elements
 * each. Four or fewer elements are never split, regardless of size.
 */
function splitLeaf(changes: readonly StoredRevision[]): StoredRevision[][] {
  const pieces: StoredRevision[][] = [];
  let at = 0;
  while (changes.length - at > UNSPLIT_ELEMENTS_MAX && !fitsPage(changes, at)) {
    let bytes = PAGE_HEADER_BYTES;
    let end = at;
    // Like bbolt's splitIndex, stop just before the last position examined.
    for (let i = at; i < changes.length - ELEMENTS_MIN; i++) {
      end = i;
      const size = elementSize(assertDefined(changes[i], 'change'));
      if (i - at >= ELEMENTS_MIN && bytes + size > FILL_BYTES) break;
      bytes += size;
    }
    pieces.push(changes.slice(at, end));
    at = end;
  }
  if (at < changes.length) pieces.push(changes.slice(at));
  return pieces;
}

function fitsPage(changes: readonly StoredRevision[], from: number): boolean {
  let bytes = PAGE_HEADER_BYTES;
  for (let i = from; i < changes.length; i++) {
    bytes += elementSize(assertDefined(changes[i], 'change'));
    if (bytes >= PAGE_BYTES) return false;
  }
  return true;
}
