import { describe, expect, it } from 'vitest';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { BranchTree } from '#runtime/run/branches.ts';
import { RunStore } from '#runtime/run/store.ts';
import type { StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import { sealCheckpoint } from '#runtime/run/checksummed.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import { encodePlain } from '#base/serializable.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const spec = newRunSpec(7, { ...defaultRunOptions(), nodes: 5 });
const heals = (count: number, from = 10): readonly TimedCommand[] =>
  Array.from({ length: count }, (_, i) => ({ at: from + i, command: { type: 'heal' } }));
const checkpoint = {
  world: Uint8Array.of(1, 2),
  members: [
    { actor: 1, state: undefined, stateBlocks: [], diskBlocks: [], disk: Uint8Array.of(3) },
  ],
};

const refused = (error: unknown): never => {
  throw error;
};

async function stored(): Promise<{ readonly storage: FakeStorage; readonly store: RunStore }> {
  const storage = new FakeStorage();
  const store = new RunStore(storage, refused);
  expect(await store.load()).toEqual({ type: 'none' });
  store.begin(spec);
  store.present({ now: 50, played: 50, paused: false });
  return { storage, store };
}

async function reload(storage: FakeStorage): Promise<StoredRun> {
  const result = await new RunStore(storage, refused).load();
  if (result.type !== 'run') throw new Error(JSON.stringify(result));
  return result.run;
}

describe('RunStore', () => {
  it('waits for each write, because closing the tab would abort it', async () => {
    const order: string[] = [];
    const write = () =>
      new Promise((resolve) => setTimeout(resolve)).then(() => void order.push('written'));
    const store = new RunStore(Object.assign(new FakeStorage(), { write }), refused);
    for (const now of [1, 2]) {
      store.present({ now, played: now, paused: false });
      await store.save();
      order.push('saved');
    }
    expect(order).toEqual(['written', 'saved', 'written', 'saved']);
  });

  it('restores the commands, checkpoints and current position', async () => {
    const { storage, store } = await stored();
    store.commands(heals(2), false);
    for (const at of [10, 60]) store.checkpoint({ at, checkpoint, view: { seq: at } });
    store.standing({ at: 99, checkpoint, view: undefined });
    store.present({ now: 100, played: 99, paused: true });
    await store.save();
    expect(await reload(storage)).toEqual({
      spec: { ...spec, commands: heals(2) },
      present: { now: 100, played: 99, paused: true },
      checkpoint: { at: 60, checkpoint, view: { seq: 60 } },
      newest: { at: 99, checkpoint, view: undefined },
    });
  });

  it('does not save a checkpoint that is later than the position', async () => {
    const { store } = await stored();
    store.checkpoint({ at: 51, checkpoint, view: undefined });
    await expect(store.save()).rejects.toThrow('the checkpoint at 51 is after the position 50');
  });

  it('opens a run at its checkpoint if an earlier release stored a position before it', async () => {
    const { storage, store } = await stored();
    store.checkpoint({ at: 40, checkpoint, view: undefined });
    await store.save();
    storage.records.set('present', encodePlain({ now: 8, played: 7, paused: true }));
    expect((await reload(storage)).present).toEqual({ now: 40, played: 40, paused: true });
  });

  it('writes atomically, and only when something changed', async () => {
    const { storage, store } = await stored();
    let writings = 0;
    storage.onWrite = () => {
      writings++;
    };
    await store.save();
    await store.save();
    expect(writings).toBe(1);
  });

  it('stores any number of commands and replaces them when the branch changes', async () => {
    const { storage, store } = await stored();
    for (const count of [1, 99, 100, 101, 350]) {
      store.commands(heals(count), false);
      await store.save();
      expect((await reload(storage)).spec.commands).toEqual(heals(count));
    }
    for (const other of [heals(350, 11), heals(120, 12), heals(0)]) {
      store.commands(other, true);
      await store.save();
      expect((await reload(storage)).spec.commands).toEqual(other);
    }
    const next = new RunStore(storage, refused);
    await next.load();
    next.commands(heals(3), false);
    await next.save();
    const later = new RunStore(storage, refused);
    await later.load();
    later.present({ now: 9, played: 9, paused: false });
    await later.save();
    expect((await reload(storage)).spec.commands).toEqual(heals(3));
  });

  it('reports unreadable records and leaves them unchanged', async () => {
    for (const [name, detail] of [
      ['spec', 'stored run'],
      ['form', 'a newer version'],
      ['origin', 'bytes'],
      ['commands-0', 'broken'],
    ] as const) {
      const { storage, store } = await stored();
      store.checkpoint({ at: 1, checkpoint, view: undefined });
      await store.save();
      storage.records.set(name, utf8('0123456789'));
      const before = storage.copy().records;
      const result = await new RunStore(storage, refused).load();
      expect(result, name).toMatchObject({ type: 'broken' });
      expect(JSON.stringify(result)).toContain(detail);
      expect(storage.records).toEqual(before);
    }
  });

  it('drops the commands of a replaced run that it has not read', async () => {
    const { storage, store } = await stored();
    store.commands(heals(350, 1000), false);
    await store.save();
    const next = new RunStore(storage, refused);
    next.begin(spec);
    for (const count of [0, 1, 101]) {
      next.commands(heals(count), false);
      await next.save();
      expect((await reload(storage)).spec.commands).toHaveLength(count);
    }
  });

  it('keeps the branches until a new run starts', async () => {
    const { storage, store } = await stored();
    const state = {
      current: 2,
      bookmarks: [],
      branches: [
        { id: 1, name: 'a', parent: undefined, forkedAt: 0, commands: heals(2), head: 9 },
        { id: 2, name: '', parent: 1, forkedAt: 5, commands: [], head: 7 },
      ],
    };
    store.branches(state);
    await store.save();
    expect((await reload(storage)).branches).toEqual(state);
    store.begin(spec);
    await store.save();
    expect((await reload(storage)).branches).toBeUndefined();
  });
});

describe('RunStore with large checkpoints', () => {
  const MIB = 1 << 20;
  const blocks = Array.from({ length: 10 }, (_, i) => new Uint8Array(MIB / 2).fill(i));
  const large = (at: number, from: number, to: number): StoredCheckpoint => ({
    at,
    view: { seq: at, feed: [{ at }] },
    checkpoint: {
      ...checkpoint,
      members: checkpoint.members.map((member) => ({
        ...member,
        stateBlocks: blocks.slice(from, to),
        diskBlocks: blocks.slice(from, to).toReversed(),
      })),
    },
  });
  /** Comparing megabytes element by element would be slow. */
  const crcOf = (kept: StoredCheckpoint | undefined) => kept && crc32c(sealCheckpoint(kept));
  const blocksIn = (records: Iterable<Bytes>): number =>
    Math.round([...records].reduce((sum, { length }) => sum + length, 0) / (MIB / 2));

  it('writes only new blocks, and restores both checkpoints', async () => {
    const { storage, store } = await stored();
    store.checkpoint(large(1, 0, 3));
    await store.save();
    const before = new Set(storage.records.values());
    store.checkpoint(large(2, 0, 4));
    store.standing(large(3, 1, 5));
    await store.save();
    expect(blocksIn([...storage.records.values()].filter((each) => !before.has(each)))).toBe(2);
    expect(storage.records.has('packed-checkpoint')).toBe(true);
    const run = await reload(storage);
    expect([run.checkpoint, run.newest].map(crcOf)).toEqual(
      [large(2, 0, 4), large(3, 1, 5)].map(crcOf),
    );
  });

  it('frees unused blocks, and stores them again after a rewind', async () => {
    const { storage, store } = await stored();
    for (const [from, to] of [
      [0, 6],
      [5, 8],
      [0, 3],
      [0, 0],
    ] as const) {
      store.checkpoint(large(1, from, to));
      await store.save();
      expect(blocksIn(storage.records.values())).toBe(to - from);
      expect(crcOf((await reload(storage)).checkpoint)).toBe(crcOf(large(1, from, to)));
    }
  });

  it('keeps the blocks of a checkpoint from before a reload', async () => {
    const { storage, store } = await stored();
    store.checkpoint(large(1, 0, 3));
    await store.save();
    const next = new RunStore(storage, refused);
    await next.load();
    next.standing(large(2, 3, 6));
    await next.save();
    expect(crcOf((await reload(storage)).checkpoint)).toBe(crcOf(large(1, 0, 3)));
  });

  it('replaces a run that it has not loaded', async () => {
    const { storage, store } = await stored();
    store.checkpoint(large(1, 0, 3));
    await store.save();
    const next = new RunStore(storage, refused);
    next.begin(spec);
    await next.save();
    expect((await reload(storage)).checkpoint?.at).toBeUndefined();
  });

  it('keeps the stored run if a pack is refused while the next checkpoint is saved', async () => {
    const storage = Object.assign(new FakeStorage(), { refusedWrite: 1 });
    const store = new RunStore(storage, () => undefined);
    store.begin(spec);
    store.present({ now: 3, played: 3, paused: true });
    store.checkpoint(large(1, 0, 3));
    await store.save();
    store.checkpoint(large(2, 0, 6));
    await store.save();
    store.standing(large(3, 0, 6));
    await store.save();
    expect(crcOf((await reload(storage)).newest)).toBe(crcOf(large(1, 0, 3)));
    expect(store.works).toBe(false);
  });

  it.each(['2', '3'])('moves a run from format %s to 4 with its next checkpoint', async (form) => {
    const { storage, store } = await stored();
    await store.save();
    storage.records.set('form', utf8(form));
    const next = new RunStore(storage, refused);
    await next.load();
    await next.save();
    expect(storage.records.get('form')).toEqual(utf8(form));
    next.checkpoint(large(1, 0, 0));
    await next.save();
    expect(storage.records.get('form')).toEqual(utf8('4'));
    expect((await reload(storage)).newest?.at).toBe(1);
  });

  it('discards the checkpoints of a run that an earlier release replaced', async () => {
    const { storage, store } = await stored();
    store.standing(large(9, 0, 3));
    await store.save();
    storage.records.set('form', utf8('2'));
    expect((await reload(storage)).newest?.at).toBeUndefined();
    const next = new RunStore(storage, refused);
    await next.load();
    next.checkpoint(large(1, 3, 6));
    await next.save();
    expect((await reload(storage)).newest?.at).toBe(1);
  });

  it('drops a checkpoint with a missing pack, and deletes the others when a new run starts', async () => {
    const { storage, store } = await stored();
    for (const to of [3, 4]) store.checkpoint(large(to, 0, to));
    await store.save();
    storage.records.delete('pack-0');
    const next = new RunStore(storage, refused);
    expect(await next.load()).toMatchObject({ run: { checkpoint: undefined, isRepaired: true } });
    next.begin(spec);
    await next.save();
    expect([...storage.records.keys()].toSorted()).toEqual(['form', 'present', 'spec']);
  });
});

it.each([
  [{ name: 'a'.repeat(60) }, '4'],
  [{ name: 'a'.repeat(61) }, '5'],
  [{ name: 'a', question: 'Why?' }, '5'],
  [{ name: 'a', picture: 'log' }, '5'],
])('stores the bookmark %j in format %s, also after a reload', async (slide, form) => {
  const { storage, store } = await stored();
  const tree = new BranchTree();
  tree.bookmark(5, slide);
  store.branches(tree.save());
  await store.save();
  const again = new RunStore(storage, refused);
  await again.load();
  again.checkpoint({ at: 20, checkpoint, view: undefined });
  await again.save();
  expect(storage.records.get('form')).toEqual(utf8(form));
  expect((await reload(storage)).branches?.bookmarks).toMatchObject([slide]);
});
