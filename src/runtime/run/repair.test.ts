/** Damages the records of real sessions, and compares what opens with what the session showed. */

import { beforeEach, describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { overrideThresholds } from '#base/testing/tiny-thresholds.ts';
import { sealCheckpoint, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import { RunStore } from '#runtime/run/store.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';

const SECOND = 1_000_000;
const IS_REPLACEABLE = /^(?:checkpoint|standing|present|pack)/;
type Records = Map<string, Bytes>;

async function put(page: Page, key: string): Promise<void> {
  await page.controller.play();
  await page.run(`etcdctl put ${key} 1`);
  await page.controller.pause();
  await page.tab.passExactly(2 * SECOND);
}

/** Plays a demo with two branches. Also returns the storage after each of its writes. */
async function playDemo() {
  const storage = new FakeStorage();
  const page = await new Page(storage).boot();
  await page.controller.renameRun(FIRST_RUN, 'Demo');
  await page.controller.addBreakpoint('term > 50');
  await put(page, 'shared');
  await page.controller.bookmark(page.frame.now, 'Fork');
  const saves = [storage.copy()];
  storage.onWrite = () => saves.push(storage.copy());
  await put(page, 'undone');
  await page.controller.undo();
  await page.controller.renameBranch(1, 'First');
  for (const key of ['second', 'third']) await put(page, key);
  await page.controller.switchBranch(1);
  await page.controller.switchBranch(2);
  await put(page, 'fourth');
  page.tab.close();
  return { storage: storage.copy(), saves };
}

function damaged(storage: FakeStorage, damage: (records: Records) => unknown): FakeStorage {
  const copy = storage.copy();
  damage(copy.records);
  return copy;
}

async function read(storage: FakeStorage): Promise<StoredRun> {
  const result = await new RunStore(storage.copy(), () => undefined).load();
  if (result.type !== 'run') throw new Error(JSON.stringify(result));
  return result.run;
}

/** Returns a run file's contents, without the idle time after a branch's last step. */
function contentOf(file: string) {
  const parsed = parseSharedRun(file);
  if (parsed.type === 'error') throw new Error(parsed.message);
  const { spec, head, name, bookmarks, breakpoints, branches } = parsed.run;
  const tree = branches?.branches.map(({ head: _, ...branch }) => branch);
  return { spec, trace: head?.trace, name, bookmarks, breakpoints, tree };
}

async function shown(page: Page) {
  const keys = (await page.keys('etcd-1')).map(({ key }) => key);
  return { keys, ...contentOf((await page.controller.share()).file) };
}

const noticesOf = (page: Page) => page.notices.map(({ type }) => type);

function flipByte(records: Records, name: string): void {
  const bytes = assertDefined(records.get(name), name).slice();
  records.set(name, bytes.with(-1, ~(bytes.at(-1) ?? 0)));
}

/** Leaves a state that passes its checksum, but that no member can load. */
function garbleState(records: Records): void {
  const kept = unsealCheckpoint(assertDefined(records.get('checkpoint'), 'it'), 'checkpoint');
  const members = kept.checkpoint.members.map((member) => ({ ...member, state: utf8('garbled') }));
  records.set(
    'checkpoint',
    sealCheckpoint({ ...kept, checkpoint: { ...kept.checkpoint, members } }),
  );
}

describe.each([
  { kind: 'whole', wholeCheckpointBytesMax: 2 ** 21 },
  { kind: 'packed', wholeCheckpointBytesMax: 0 },
])('a run with $kind checkpoints', ({ kind, wholeCheckpointBytesMax }) => {
  beforeEach(() => overrideThresholds({ wholeCheckpointBytesMax }));

  it('opens whole, and is stored whole again, if any record that a replay can replace is damaged', async () => {
    const { storage } = await playDemo();
    const expected = await shown(await new Page(storage.copy()).boot());
    expect(expected.keys).toEqual(['fourth', 'second', 'shared', 'third']);
    const names = [...storage.records.keys()].filter((name) => IS_REPLACEABLE.test(name));
    expect(names.some((name) => name.startsWith('pack-'))).toBe(kind === 'packed');
    const cases = names.flatMap((name) => [
      [`${name} is altered`, damaged(storage, (records) => flipByte(records, name))] as const,
      [`${name} is cut`, damaged(storage, (records) => records.set(name, utf8('0')))] as const,
      [`${name} is missing`, damaged(storage, (records) => records.delete(name))] as const,
    ]);
    for (const [title, broken] of sampleEvery(4, cases)) {
      const page = await new Page(broken).boot();
      await page.controller.pause();
      expect(await shown(page), title).toEqual(expected);
      const again = await page.reload();
      expect(noticesOf(again), title).toEqual(['restored']);
      expect(await shown(again), title).toEqual(expected);
      again.tab.close();
    }
  });

  it('keeps all stored commands, and shows their result, after any part of a write', async () => {
    const { saves } = await playDemo();
    const cases = new Map<string, FakeStorage>();
    for (const [i, after] of saves.entries()) {
      const before = saves[i - 1] ?? after;
      const changed = [...new Set([...before.records.keys(), ...after.records.keys()])].filter(
        (name) => before.records.get(name) !== after.records.get(name),
      );
      const count = 2 ** changed.length - 1;
      // An odd stride varies every record of a write that has too many subsets.
      for (
        let subset = 1;
        subset < count;
        subset += count < 64 ? 1 : 2 * Math.floor(count / 64) + 1
      ) {
        const names = changed.filter((_, bit) => (subset >> bit) & 1);
        const torn = damaged(before, (records) => {
          for (const name of names) {
            const bytes = after.records.get(name);
            if (bytes === undefined) records.delete(name);
            else records.set(name, bytes);
          }
        });
        cases.set(`write ${i} with only ${names.join()} of ${changed.join()}`, torn);
      }
    }
    expect(cases.size).toBeGreaterThan(30);
    const listsOf = ({ spec, branches }: StoredRun): (readonly TimedCommand[])[] => [
      spec.commands,
      ...(branches?.branches ?? []).map(({ commands }) => commands),
    ];
    for (const [title, torn] of sampleEvery(16, [...cases])) {
      const only = (name: RegExp) =>
        read(
          damaged(torn, (records) =>
            [...records.keys()]
              .filter((each) => name.test(each))
              .map((each) => records.delete(each)),
          ),
        );
      const written = [
        ...listsOf(await only(/^(?:checkpoint|standing|pack|branches)/)),
        ...listsOf(await only(/^(?:checkpoint|standing|pack|commands)/)),
      ];
      const page = await new Page(torn).boot();
      expect(page.address?.name, title).toBe('Demo');
      expect(await page.isReproducible(), title).toBe(true);
      expect(page.bookmarks, title).toMatchObject([{ name: 'Fork' }]);
      page.tab.close();
      const healed = await read(torn);
      expect(healed.isRepaired, title).toBeUndefined();
      for (const list of written)
        expect(
          listsOf(healed).map((each) => each.slice(0, list.length)),
          title,
        ).toContainEqual(list);
    }
  });
});

describe.each([
  ['a wrong checksum', (records: Records) => flipByte(records, 'checkpoint')],
  ['a state that cannot be loaded', garbleState],
])('a checkpoint with %s', (_, damage) => {
  it('is rebuilt for a backup, a lecture and the list of runs', async () => {
    const { storage } = await playDemo();
    const other = await new Page(storage).boot();
    const expected = await shown(other);
    await other.controller.newRun({});
    const backup = await other.controller.exportNamedRuns();
    damage(storage.records);
    const rebuilt = await other.controller.exportNamedRuns();
    expect(rebuilt).toMatchObject({ count: 1, skipped: [] });
    expect(/"trace": ?"\w+"/.exec(rebuilt.file)?.[0]).toBe(
      /"trace": ?"\w+"/.exec(backup.file)?.[0] ?? '',
    );
    await other.controller.openLesson(lessonNameOfRun('Demo'), '', 0);
    expect(other.lesson?.run).toMatchObject({ problem: undefined });
    await other.controller.leaveLesson();
    await other.controller.openSavedRun(FIRST_RUN);
    expect(noticesOf(other)).toContain('run-rebuilt');
    expect(await shown(other)).toEqual(expected);
    expect(noticesOf(await other.reload())).toEqual(['restored']);
  });
});

describe('a run that cannot be rebuilt', () => {
  it.each<[string, (records: Records) => unknown]>([
    [
      'its commands are gone',
      (records) => ['commands-0', 'branches'].map((name) => records.delete(name)),
    ],
    ['its commands are unreadable', (records) => records.set('commands-0', utf8('0'))],
    [
      'the disks that it started from are unreadable',
      (records) => records.set('origin', utf8('0')),
    ],
  ])('is reported and left untouched if %s', async (_, damage) => {
    const storage = damaged((await playDemo()).storage, damage);
    const before = new Map(storage.records);
    const page = await new Page(storage).boot();
    expect(noticesOf(page)).toEqual(['stored-run-broken']);
    expect((await page.controller.exportNamedRuns()).skipped).toEqual([
      { name: 'Demo', reason: 'unreadable' },
    ]);
    expect(storage.records).toEqual(before);
  });
});
