/**
 * An in-memory disk that tracks unflushed writes to simulate power loss. `losePower` reverts every
 * change since the last flush, except the first `keepBytes` appended (a torn write) and files
 * replaced before them. It also supports injected faults.
 */

import { assertDefined } from '#base/assert.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { BlockSource } from '#base/blocks.ts';
import { Reader, Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import type { DeferredBytes } from '#base/deferred-bytes.ts';
import { DiskError, type Disk } from '#etcd/wal/disk.ts';
import { NO_DISK_FAULTS, type DiskFaults } from '#etcd/wal/disk-faults.ts';
import { MemoryFile } from '#etcd/wal/memory-file.ts';

/** An unflushed write: an append of `bytes` bytes or a whole-file replacement. */
interface PendingWrite {
  readonly type: 'append' | 'replace';
  readonly name: string;
  readonly bytes: number;
}

const textLess = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export class MemoryDisk implements Disk {
  readonly #files = new Map<string, MemoryFile>();
  /** Last flushed state of each file changed since then, or undefined if it did not exist. */
  readonly #flushed = new Map<
    string,
    { readonly length: number; readonly content: MemoryFile | undefined } | undefined
  >();
  #pending: PendingWrite[] = [];
  #rewrites = 0;
  /** Active faults: `full` fails writes and `failFsync` fails flushes. Saved in the image. */
  faults: DiskFaults = NO_DISK_FAULTS;

  get rewrites(): number {
    return this.#rewrites;
  }

  list(): readonly string[] {
    return [...this.#files.keys()].toSorted(textLess);
  }

  size(name: string): number | undefined {
    return this.#files.get(name)?.length;
  }

  read(name: string, from = 0, length = Number.MAX_SAFE_INTEGER): Bytes | undefined {
    return this.#files.get(name)?.read(from, length);
  }

  capture(name: string): DeferredBytes {
    return assertDefined(this.#files.get(name), name).capture();
  }

  append(name: string, bytes: Bytes): void {
    this.#throwIfFull(name);
    this.#remember(name, false);
    this.#openOrCreate(name).append(bytes);
    this.#pending.push({ type: 'append', name, bytes: bytes.length });
  }

  #openOrCreate(name: string): MemoryFile {
    let file = this.#files.get(name);
    if (file === undefined) this.#files.set(name, (file = new MemoryFile()));
    return file;
  }

  replace(name: string, bytes: Bytes | DeferredBytes): void {
    this.#throwIfFull(name);
    this.#remember(name, true);
    this.#rewrites++;
    this.#files.set(name, 'chunks' in bytes ? MemoryFile.deferred(bytes) : new MemoryFile(bytes));
    this.#pending.push({ type: 'replace', name, bytes: 0 });
  }

  truncate(name: string, size: number): void {
    const file = this.#files.get(name);
    if (file === undefined || file.length <= size) return;
    this.#remember(name, true);
    this.#rewrites++;
    this.#files.set(name, file.prefix(size));
  }

  remove(name: string): void {
    if (!this.#files.has(name)) return;
    this.#remember(name, true);
    this.#rewrites++;
    this.#files.delete(name);
  }

  flush(): void {
    const { failFsync } = this.faults;
    if (failFsync && this.#flushed.size > 0) {
      const name = this.#pending.at(-1)?.name ?? '';
      throw new DiskError('fsync', `sync ${name}: input/output error`, name);
    }
    this.#flushed.clear();
    this.#pending = [];
  }

  /**
   * Simulates a process exit without power loss: the OS writes back pending data unless fsync is
   * failing.
   */
  settle(): void {
    if (this.faults.failFsync) return;
    this.#flushed.clear();
    this.#pending = [];
  }

  /** Number of appended but unflushed bytes, part of which a torn write can keep. */
  get unflushedBytes(): number {
    return this.#pending.reduce((sum, a) => sum + a.bytes, 0);
  }

  /**
   * Simulates power loss by reverting every change since the last flush. Keeps the first
   * `keepBytes` appended bytes, in write order, and any files replaced before the last kept byte.
   */
  losePower(keepBytes = 0): void {
    this.#rewrites++;
    const kept = new Map<string, Bytes[]>();
    const replaced = new Set<string>();
    const mixed = new Set<string>();
    let left = keepBytes;
    const at = new Map<string, number>();
    for (const { type, name, bytes } of this.#pending) {
      if (left <= 0) break;
      if (type === 'replace') {
        replaced.add(name);
        continue;
      }
      // A file that was replaced and then appended to loses both changes.
      if (replaced.delete(name)) mixed.add(name);
      if (mixed.has(name)) continue;
      const from = at.get(name) ?? this.#flushed.get(name)?.length ?? 0;
      const part = this.read(name, from, Math.min(bytes, left)) ?? EMPTY_BYTES;
      at.set(name, from + bytes);
      left -= part.length;
      kept.set(name, [...(kept.get(name) ?? []), part]);
    }
    if (left < keepBytes) for (const name of replaced) this.#flushed.delete(name);
    for (const [name, before] of this.#flushed) {
      const file = this.#files.get(name);
      if (before === undefined) this.#files.delete(name);
      else if (before.content !== undefined) this.#files.set(name, before.content);
      else if (file !== undefined) this.#files.set(name, file.prefix(before.length));
    }
    this.#flushed.clear();
    this.#pending = [];
    for (const [name, parts] of kept)
      for (const part of parts) this.#openOrCreate(name).append(part);
  }

  /**
   * Flips one bit of a stored byte to simulate media failure.
   * @param bit 0 to 7
   * @returns whether that byte exists
   */
  corrupt(name: string, offset: number, bit = 0): boolean {
    const file = this.#files.get(name);
    if (file === undefined || offset < 0 || offset >= file.length) return false;
    this.#rewrites++;
    file.flipBit(offset, bit);
    return true;
  }

  /** Returns the name, size and checksum of every file, for comparing disks. */
  digest(): readonly { readonly name: string; readonly size: number; readonly crc: number }[] {
    return this.list().map((name) => {
      const content = this.read(name) ?? EMPTY_BYTES;
      return { name, size: content.length, crc: crc32c(content) };
    });
  }

  /** Does a little of the work of the next {@link save}. See {@link MemoryFile.encodeAhead}. */
  encodeAhead(): readonly Bytes[] | undefined {
    for (const file of this.#files.values()) {
      const blocks = file.encodeAhead();
      if (blocks !== undefined) return blocks;
    }
    return undefined;
  }

  /**
   * Serializes the disk, including unflushed state.
   * @param blocks receives most file content as blocks whose identity is stable across saves; if
   * omitted, everything is in the result
   */
  save(blocks?: Bytes[]): Bytes {
    const w = new Writer(1024);
    w.bool(this.faults.full).bool(this.faults.failFsync);
    const names = this.list();
    w.varint(names.length);
    for (const name of names) {
      w.text(name);
      if (blocks === undefined) w.bytes(this.read(name) ?? EMPTY_BYTES);
      else {
        const { blocks: own, rest } = assertDefined(this.#files.get(name), name).parts();
        for (const block of own) blocks.push(block);
        w.varint(own.length).bytes(rest);
      }
    }
    w.varint(this.#flushed.size);
    for (const [name, before] of this.#flushed) {
      w.text(name).bool(before !== undefined);
      if (before !== undefined)
        w.varint(before.length)
          .bool(before.content !== undefined)
          .bytes(before.content?.read() ?? EMPTY_BYTES);
    }
    w.varint(this.#pending.length);
    for (const { type, name, bytes } of this.#pending)
      w.bool(type === 'replace')
        .text(name)
        .varint(bytes);
    return w.finish();
  }

  /**
   * @param blocks the blocks produced by {@link save}
   * @throws DecodeError
   */
  static restore(image: Bytes, blocks?: readonly Bytes[]): MemoryDisk {
    const disk = new MemoryDisk();
    const r = new Reader(image);
    disk.faults = { full: r.bool(), failFsync: r.bool() };
    const source = blocks === undefined ? undefined : new BlockSource(blocks);
    for (let n = r.varint(); n > 0; n--) {
      const name = r.text();
      const own = source?.take(r.varint()) ?? [];
      disk.#files.set(name, new MemoryFile(r.bytes(), own));
    }
    for (let n = r.varint(); n > 0; n--) {
      const name = r.text();
      if (!r.bool()) {
        disk.#flushed.set(name, undefined);
        continue;
      }
      const length = r.varint();
      const hasContent = r.bool();
      const content = new MemoryFile(r.bytes());
      disk.#flushed.set(name, { length, content: hasContent ? content : undefined });
    }
    for (let n = r.varint(); n > 0; n--)
      disk.#pending.push({
        type: r.bool() ? 'replace' : 'append',
        name: r.text(),
        bytes: r.varint(),
      });
    return disk;
  }

  reserve(): void {
    this.#throwIfFull('');
  }

  #throwIfFull(name: string): void {
    if (this.faults.full)
      throw new DiskError(
        'full',
        `write ${name === '' ? 'db' : name}: no space left on device`,
        name,
      );
  }

  /**
   * Records a file's flushed state before its first change, and its content before the first
   * rewrite.
   */
  #remember(name: string, rewrites: boolean): void {
    const file = this.#files.get(name);
    if (!this.#flushed.has(name)) {
      this.#flushed.set(
        name,
        file === undefined
          ? undefined
          : {
              length: file.length,
              content: rewrites ? file.prefix(file.length) : undefined,
            },
      );
      return;
    }
    const before = this.#flushed.get(name);
    if (rewrites) {
      // Pending writes to a rewritten file can no longer survive power loss.
      this.#pending = this.#pending.filter((p) => p.name !== name);
      if (before !== undefined && before.content === undefined && file !== undefined) {
        this.#flushed.set(name, {
          length: before.length,
          content: file.prefix(before.length),
        });
      }
    }
  }
}
