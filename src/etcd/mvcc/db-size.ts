/**
 * Models the size of etcd's backend file. bbolt is copy-on-write with 4096-byte pages: a commit
 * writes each changed node to new pages and frees the old ones for later commits. The file
 * therefore grows in steps and shrinks only on defragmentation.
 *
 * The model covers the leaves of the `key` bucket with bbolt's split rules, one level of branch
 * pages, and the root leaf that holds the other, small buckets. db-size.test.ts compares page
 * counts with 3.4.23.
 */

import type { Reader } from '#base/codec.ts';
import { concatDeferred, encodeNow, type DeferredBytes } from '#base/deferred-bytes.ts';
import type { Work } from '#base/work.ts';
import {
  elementSize,
  leafBytes,
  LEAVES_PER_BRANCH,
  NO_PAGES,
  PAGE_BYTES,
  pagesOf,
} from '#etcd/mvcc/leaf.ts';
import { LeafList } from '#etcd/mvcc/leaf-list.ts';
import { decodeRuns, encodeRuns, PageSpace, type PageRun } from '#etcd/mvcc/page-space.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';

/** A single-leaf bucket up to this size is stored inline in its parent's page. */
const INLINE_BYTES_MAX = PAGE_BYTES / 4;
/**
 * Pages in a new member's file: two meta pages, the root leaf, a free page and one freed by the
 * last commit.
 */
const FRESH_PAGES = 5;

/** The number of changes that {@link DbSize.prepareDefragment} covers at a time. */
export const PREPARED_CHANGES = 65_536;

const pagesFor = (bytes: number): number => Math.ceil(bytes / PAGE_BYTES);

/**
 * Tracks the file's pages. `added` and `removed` record changes, and `commit` applies them. As in
 * etcd, reported sizes reflect the last commit.
 */
export class DbSize {
  #space = new PageSpace(FRESH_PAGES, [{ start: 3, count: 1 }], [{ start: 4, count: 1 }]);
  #root: PageRun = { start: 2, count: 1 };
  #branches: PageRun[] = [];
  #leaves = new LeafList([], []);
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
    this.#leaves.append(elementSize(change));
    this.#touch(1);
  }

  /** Records an in-place modification, which only an injected fault makes. */
  replaced(position: number, change: StoredRevision): void {
    this.#leaves.resize(position, elementSize(change));
  }

  /** @param gone ascending positions in the log */
  removed(gone: readonly number[]): void {
    if (gone.length === 0) return;
    for (const leaf of this.#leaves.remove(gone)) this.#emptiedPages.push(pagesOf(leaf));
    this.#touch(gone.length);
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
    for (const leaf of this.#leaves.mergeSmall()) this.#space.release(pagesOf(leaf));
    const branchesTouched = new Set<number>();
    this.#leaves.splitLarge((leaf, position) => {
      this.#space.release(pagesOf(leaf));
      branchesTouched.add(Math.floor(position / LEAVES_PER_BRANCH));
    });
    this.#writeLeaves();
    this.#writeBranches(branchesTouched);
    this.#space.release(this.#root);
    this.#root = this.#space.allocate(1);
    return this.#space.takenPages * PAGE_BYTES;
  }

  /** Rewrites the file without free space. */
  defragment(): void {
    this.#changed = false;
    this.#uncommitted = 0;
    this.#emptiedPages = [];
    this.#leaves = this.#leaves.repacked();
    this.#rewrite();
  }

  /** Does some of the next defragmentation's work, which never affects its result. */
  prepareDefragment(): void {
    this.#leaves.packAhead(PREPARED_CHANGES);
  }

  /**
   * Lays out the added changes as a file that was read from disk, with the rest of it free.
   * @param liveBytes the size in use, if the file's leaves were not full
   */
  rebuild(fileBytes: number, liveBytes = 0): void {
    this.defragment();
    const slack = pagesFor(liveBytes - this.bytesInUse);
    // Spread the slack over the leaves, so that it is freed as they are rewritten.
    if (slack > 0) this.#rewrite(slack);
    this.#space.growTo(pagesFor(fileBytes));
  }

  /** Writes the leaves to a new file. */
  #rewrite(slack = 0): void {
    this.#space = new PageSpace(FRESH_PAGES, [{ start: 3, count: 2 }]);
    this.#root = { start: 2, count: 1 };
    this.#branches = [];
    this.#leaves.markAllDirty();
    this.#writeLeaves(slack);
    this.#writeBranches(new Set());
  }

  #touch(changes: number): void {
    this.#changed = true;
    this.#uncommitted += changes;
  }

  /**
   * Allocates pages for dirty leaves.
   * @param slack extra pages to divide among them
   */
  #writeLeaves(slack = 0): void {
    const count = this.#leaves.length;
    let at = 0;
    this.#leaves.writeDirty((leaf) => {
      const bytes = leafBytes(leaf);
      const isInline = count === 1 && bytes <= INLINE_BYTES_MAX;
      const pages = (isInline ? 0 : pagesFor(bytes)) + Math.floor((slack + at++) / count);
      return pages === 0 ? NO_PAGES : this.#space.allocate(pages);
    });
  }

  #writeBranches(touched: ReadonlySet<number>): void {
    const { length } = this.#leaves;
    const wanted = length > 1 ? Math.ceil(length / LEAVES_PER_BRANCH) : 0;
    for (let i = 0; i < Math.max(wanted, this.#branches.length); i++) {
      const old = this.#branches[i];
      if (old !== undefined && i < wanted && !touched.has(i)) continue;
      if (old !== undefined) this.#space.release(old);
      if (i < wanted) this.#branches[i] = this.#space.allocate(1);
    }
    this.#branches.length = wanted;
  }

  /** Returns the encoding of the current layout. */
  capture(): DeferredBytes {
    const head = encodeNow((w) => {
      this.#space.encode(w);
      w.varint(this.#root.start).bool(this.#changed).varint(this.#uncommitted);
      w.varint(this.#branches.length);
      for (const page of this.#branches) w.varint(page.start);
      encodeRuns(w, this.#emptiedPages);
    });
    return concatDeferred([head, this.#leaves.capture()]);
  }

  /** @param sizes the element size of every change, in order */
  static *decode(r: Reader, sizes: readonly number[]): Work<DbSize> {
    const size = new DbSize();
    size.#space = PageSpace.decode(r);
    size.#root = { start: r.varint(), count: 1 };
    size.#changed = r.bool();
    size.#uncommitted = r.varint();
    const branches = r.varint();
    for (let i = 0; i < branches; i++) size.#branches.push({ start: r.varint(), count: 1 });
    size.#emptiedPages = decodeRuns(r);
    size.#leaves = yield* LeafList.decode(r, sizes);
    return size;
  }
}
