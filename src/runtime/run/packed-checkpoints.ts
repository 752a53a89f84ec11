/**
 * Stores large checkpoints incrementally. Under traffic they grow by megabytes per second, but
 * share nearly all of their blocks with the one before.
 *
 * The blocks that are new in a checkpoint go into a record `pack-N`. The record `packed-NAME` holds
 * the rest of the checkpoint, and the pack and position of each block.
 */

import { assertDefined } from '#base/assert.ts';
import { readBlocks } from '#base/blocks.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { seal, sealBlocks, unseal } from '#runtime/run/checksummed.ts';
import { intact } from '#runtime/run/repair.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { joinView, splitView } from '#runtime/run/view-parts.ts';
import { decodeCheckpoint, encodeCheckpoint } from '#sim/simulator/checkpoint.ts';

/** Records to write, or to delete if undefined. */
type Changes = Map<string, Bytes | undefined>;

interface Pack {
  readonly number: number;
  readonly size: number;
}

const PACK = 'pack-';
const PACKED = 'packed-';
/** If less than this share of a pack is still needed, that part moves so that the pack can go. */
const USED_SHARE_MIN = 1 / 4;

const sizeOf = (blocks: readonly Bytes[]): number =>
  blocks.reduce((sum, { length }) => sum + length, 0);

/** Mutable. Owned by the run's store, which writes each set of changes atomically. */
export class PackedCheckpoints {
  readonly #places = new WeakMap<Bytes, { readonly pack: Pack; readonly index: number }>();
  /** The numbers of all stored packs, and of those that each checkpoint needs. */
  readonly #stored = new Set<number>();
  readonly #needed = new Map<string, ReadonlySet<number>>();
  #next = 0;

  /** @param names the stored records. Even unreadable ones must be deleted with their run. */
  constructor(names: Iterable<string> = []) {
    for (const name of names) {
      if (name.startsWith(PACKED)) this.#needed.set(name.slice(PACKED.length), new Set());
      if (!name.startsWith(PACK)) continue;
      const number = Number(name.slice(PACK.length));
      this.#stored.add(number);
      if (number >= this.#next) this.#next = number + 1;
    }
  }

  write(name: string, { at, view, checkpoint }: StoredCheckpoint, changes: Changes): void {
    const { world, members } = checkpoint;
    const lists = [
      splitView(view),
      ...members.flatMap((each) => [each.stateBlocks, each.diskBlocks]),
    ];
    this.#pack([...new Set(lists.flat())], changes);
    const bare = members.map((member) => ({ ...member, stateBlocks: [], diskBlocks: [] }));
    const w = new Writer().varint(at).bytes(encodeCheckpoint({ world, members: bare }));
    const needed = new Set<number>();
    for (const blocks of lists) {
      w.varint(blocks.length);
      for (const block of blocks) {
        const { pack, index } = assertDefined(this.#places.get(block), 'a packed block');
        w.varint(pack.number).varint(index);
        needed.add(pack.number);
      }
    }
    changes.set(PACKED + name, seal(w.view()));
    this.#needed.set(name, needed);
    this.#deleteUnneeded(changes);
  }

  delete(name: string, changes: Changes): void {
    // A tab that opened a link replaces the stored run without having read it.
    this.#needed.delete(name);
    changes.set(PACKED + name, undefined);
    this.#deleteUnneeded(changes);
  }

  clear(changes: Changes): void {
    for (const name of this.#needed.keys()) this.delete(name, changes);
    this.#deleteUnneeded(changes);
  }

  /** Returns all packed checkpoints by name, with undefined for a damaged one. */
  read(records: ReadonlyMap<string, Bytes>): ReadonlyMap<string, StoredCheckpoint | undefined> {
    const open = (name: string): Reader =>
      new Reader(unseal(records.get(name) ?? EMPTY_BYTES, name));
    const packs = new Map(
      [...this.#stored].map((number) => [
        number,
        intact(() => readBlocks(open(`${PACK}${number}`))) ?? [],
      ]),
    );
    for (const [number, blocks] of packs) this.#place(number, blocks);
    const readOne = (name: string): StoredCheckpoint => {
      const r = open(PACKED + name);
      const needed = new Set<number>();
      const readList = (): readonly Bytes[] =>
        Array.from({ length: r.varint() }, () => {
          const [number, index] = [r.varint(), r.varint()];
          const block = packs.get(number)?.[index];
          if (block === undefined)
            throw new DecodeError(`${name}: block ${index} of ${PACK}${number} is missing`);
          needed.add(number);
          return block;
        });
      const [at, bare, view] = [r.varint(), decodeCheckpoint(r.bytes()), joinView(readList())];
      const members = bare.members.map((member) => ({
        ...member,
        stateBlocks: readList(),
        diskBlocks: readList(),
      }));
      this.#needed.set(name, needed);
      return { at, view, checkpoint: { world: bare.world, members } };
    };
    return new Map([...this.#needed.keys()].map((name) => [name, intact(() => readOne(name))]));
  }

  /** Writes a pack of those blocks that are not stored yet, or only in a mostly unused pack. */
  #pack(blocks: readonly Bytes[], changes: Changes): void {
    const used = new Map<Pack, number>();
    for (const block of blocks) {
      const pack = this.#places.get(block)?.pack;
      if (pack !== undefined) used.set(pack, (used.get(pack) ?? 0) + block.length);
    }
    const isKept = (pack: Pack | undefined): boolean =>
      pack !== undefined &&
      this.#stored.has(pack.number) &&
      (used.get(pack) ?? 0) >= pack.size * USED_SHARE_MIN;
    const fresh = blocks.filter((block) => !isKept(this.#places.get(block)?.pack));
    if (fresh.length === 0) return;
    changes.set(`${PACK}${this.#next}`, sealBlocks(fresh));
    this.#place(this.#next++, fresh);
  }

  #place(number: number, blocks: readonly Bytes[]): void {
    const pack = { number, size: sizeOf(blocks) };
    for (const [index, block] of blocks.entries()) this.#places.set(block, { pack, index });
    this.#stored.add(number);
  }

  #deleteUnneeded(changes: Changes): void {
    for (const number of this.#stored) {
      if ([...this.#needed.values()].some((packs) => packs.has(number))) continue;
      this.#stored.delete(number);
      changes.set(`${PACK}${number}`, undefined);
    }
  }
}
