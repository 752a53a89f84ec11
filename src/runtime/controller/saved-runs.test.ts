import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import type { RunSummary } from '#runtime/run/retention.ts';
import { BOOKMARKS_MAX, type BranchState } from '#runtime/run/branches.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeRecords, FakeStorage } from '#runtime/testing/test-tab.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';

const SECOND = 1_000_000;
const EXAMPLE = `lesson: Keys
play new --nodes 3 --seed 7
see: The members elect a leader.
pace: 1/10
play until "leader" --within 10s
etcdctl put taught 1`;
/** Starts like the scenario that copies a real cluster's keys. */
const COPY = `play new --nodes 3 --seed 3
play until "leader"
curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[{"request_put":{"key":"cmVhbA==","value":"MQ=="}}]}'`;

const keysOf = async (page: Page) => (await page.keys('etcd-1')).map(({ key }) => key);
const storedRuns = async (page: Page) =>
  (await page.controller.listRuns()).filter(({ isStored }) => isStored);
const storedBytes = ({ runs }: FakeStorage) =>
  Buffer.concat([...runs.values()].flatMap(({ records }) => [...records.values()]));

async function put(page: Page, key: string): Promise<Page> {
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run(`etcdctl put ${key} 1`);
  await page.run('play run 200ms');
  await page.controller.pause();
  return page;
}

const withKey = async (key: string, storage = new FakeStorage()) =>
  put(await new Page(storage).boot(), key);

async function sharedRun() {
  const sender = await withKey('sent');
  const at = String(Math.floor(sender.frame.now));
  const { fragment = '', file } = await sender.controller.share({ at, time: 'stands' });
  return { fragment, file, at };
}

describe('a stored run', () => {
  it('returns with its breakpoints and viewed moment, which other runs do not get', async () => {
    const page = await withKey('mine');
    await page.controller.addBreakpoint('leader changes');
    await page.controller.seek(1000);
    await page.controller.openLesson('example', EXAMPLE, 0);
    expect(page.frame.pace).toEqual({ type: 'fixed', rate: 0.1 });
    expect(await page.controller.breakpoints()).toEqual([]);
    const again = await page.reload();
    expect(again.opened).toEqual({ at: '1000', time: 'stands' });
    expect(await again.controller.breakpoints()).toMatchObject([{ condition: 'leader changes' }]);
  });

  it('keeps its speed through one example after another', async () => {
    const page = await withKey('mine');
    await page.controller.setSpeed({ type: 'fixed', rate: 4 });
    await page.controller.openLesson('one', EXAMPLE, 0);
    await page.controller.openLesson('two', EXAMPLE, 0);
    await page.controller.leaveLesson();
    expect(page.frame.pace).toEqual({ type: 'fixed', rate: 4 });
  });

  it('can be restored with Undo after a reload', async () => {
    const page = await withKey('mine');
    await page.controller.openFile('a.play', utf8('play new --seed 21'), 'main');
    const again = await page.reload();
    expect(again.frame.run.seed).toBe(21);
    await again.controller.undo();
    expect(await keysOf(again)).toEqual(['mine']);
  });

  it('is listed without being read', async () => {
    const page = await withKey('mine');
    await page.controller.newRun({ nodes: 5 });
    page.storage.read = () => Promise.reject(new Error('the run was read'));
    expect(await page.controller.listRuns()).toMatchObject([
      { members: 5, openIn: 'this-tab' },
      { members: 3, openIn: undefined, origin: { type: 'new' } },
    ]);
  });

  it('is neither opened nor deleted while another tab has it', async () => {
    const first = await withKey('first');
    const second = await new Page(first.storage).boot();
    const id = first.address?.id ?? '';
    await second.controller.openSavedRun(id);
    await second.controller.deleteRun(id);
    await second.controller.deleteStored();
    const types = ['second-tab', 'run-elsewhere', 'run-in-use', 'run-in-use'];
    expect(second.notices.map(({ type }) => type)).toEqual(types);
    expect(await keysOf(await first.reload())).toEqual(['first']);
  });

  it('stays the last own run, and nothing hides the notice, if its database hangs', async () => {
    const page = await withKey('mine');
    const { storage } = page;
    const accessFor = storage.accessFor.bind(storage);
    storage.accessFor = (tab, refuses) => {
      const access = accessFor(tab, refuses);
      const hang = () => Promise.reject(new Error('the database is not responding'));
      return { ...access, openRun: (id) => (id === FIRST_RUN ? hang() : access.openRun(id)) };
    };
    const without = await page.reload();
    expect(without.notices).toMatchObject([{ type: 'no-storage' }]);
    // The page drops that notice as soon as its run is stored.
    expect(without.frame.run.storage).toBe('memory');
    storage.accessFor = accessFor;
    expect(await keysOf(await without.reload())).toEqual(['mine']);
  });

  it('returns after an example, although another tab has opened the site meanwhile', async () => {
    const page = await withKey('mine');
    await page.controller.openLesson('example', EXAMPLE, 0);
    const other = await new Page(page.storage).boot();
    const listed = await page.controller.listRuns();
    expect(listed.find(({ id }) => id === page.address?.id)?.openIn).toBeUndefined();
    await page.controller.leaveLesson();
    expect(page.notices).toEqual([]);
    expect(await keysOf(page)).toEqual(['mine']);
    expect(other.notices).toEqual([{ type: 'second-tab' }]);
  });

  it('is free for other tabs once an example has replaced it', async () => {
    const page = await withKey('mine');
    await page.controller.openLesson('example', EXAMPLE, 0);
    await page.controller.openFile('a.play', utf8('play new'), 'main');
    expect(await keysOf(await new Page(page.storage).boot())).toEqual(['mine']);
  });

  it('can be deleted during an example', async () => {
    const page = await withKey('mine');
    await page.controller.openLesson('example', EXAMPLE, 0);
    await page.controller.deleteRun(page.address?.id ?? '');
    expect(await storedRuns(page)).toEqual([]);
  });

  it.each(['run', 'list'])('says why it does not open if its %s cannot be read', async (part) => {
    const storage = new FakeStorage();
    let isHanging = false;
    const hang = () => Promise.reject(new Error('the database is not responding'));
    const accessFor = storage.accessFor.bind(storage);
    storage.accessFor = (tab, refuses) => {
      const access = accessFor(tab, refuses);
      return { ...access, openRun: (id) => (isHanging ? hang() : access.openRun(id)) };
    };
    const page = await withKey('mine', storage);
    await page.controller.newRun({});
    if (part === 'run') isHanging = true;
    else storage.list.read = hang;
    await page.controller.openSavedRun(FIRST_RUN);
    expect(page.notices.at(-1)).toEqual({ type: 'run-unavailable' });
    expect(page.frame.run.storage).toBe('browser');
  });

  it('stops counting as stored when the browser refuses a write to the list', async () => {
    const page = await withKey('mine');
    page.storage.list.refusal = new DOMException('', 'QuotaExceededError');
    await page.controller.bookmark(0, 'start');
    await put(page, 'late');
    expect(page.notices).toEqual([{ type: 'storage-full' }]);
    expect(page.frame.run.storage).toBe('memory');
  });

  it('has updated its row when a change returns, because closing the tab aborts a write', async () => {
    const page = await withKey('mine');
    const { list } = page.storage;
    const [write, before] = [list.write.bind(list), list.writes];
    list.write = (...args) =>
      new Promise((resolve) => setTimeout(resolve)).then(() => write(...args));
    await page.controller.bookmark(0, 'start');
    expect(list.writes).toBeGreaterThan(before);
  });

  it('is left untouched if one of its branches cannot be read', async () => {
    const page = await put(await withKey('kept'), 'undone');
    await page.controller.undo();
    page.tab.close();
    const { records } = page.records;
    const state = decodeAs<BranchState>(records.get('branches') ?? new Uint8Array());
    const commands = [{ at: 1, command: { type: 'of-a-newer-release' } }];
    const branches = state.branches.map((each) => (each.id === 1 ? { ...each, commands } : each));
    records.set('branches', encodePlain(asSerializable({ ...state, branches })));
    const before = new Map(records);
    expect((await page.reload()).notices).toMatchObject([{ type: 'stored-run-broken' }]);
    expect(records).toEqual(before);
  });

  it('cannot be renamed once another tab has deleted it', async () => {
    const page = await withKey('mine');
    await page.controller.newRun({});
    await (await new Page(page.storage).boot()).controller.deleteRun(FIRST_RUN);
    expect(await page.controller.renameRun(FIRST_RUN, 'Demo')).toBe(false);
    expect(page.storage.list.records.has(`name-${FIRST_RUN}`)).toBe(false);
  });

  it('opens on a full disk, and is listed as stored without its changes', async () => {
    const page = await withKey('mine');
    await page.controller.renameRun(FIRST_RUN, 'Demo');
    page.storage.refusal = page.storage.list.refusal = new DOMException('', 'QuotaExceededError');
    const again = await page.reload();
    expect(await keysOf(again)).toEqual(['mine']);
    expect(again.address?.name).toBe('Demo');
    expect(await again.controller.listRuns()).toMatchObject([
      { name: 'Demo', isStored: true, refusal: 'storage-full' },
    ]);
  });

  it('is reported if the list cannot be read while all runs are deleted', async () => {
    const page = await withKey('mine');
    await page.controller.newRun({});
    await put(page, 'more');
    const { list } = page.storage;
    const read = list.read.bind(list);
    list.read = () => {
      list.read = read;
      return Promise.reject(new Error('the database is not responding'));
    };
    await page.controller.deleteStored();
    expect(page.notices.at(-1)).toEqual({ type: 'runs-not-deleted' });
    await page.controller.deleteStored();
    expect(storedBytes(page.storage).includes('more')).toBe(false);
  });

  it('reloads without reading the rest of the list', async () => {
    const page = await withKey('old');
    await page.controller.newRun({});
    const { list } = page.storage;
    const read = list.read.bind(list);
    list.read = (prefix) => (prefix ? read(prefix) : Promise.reject(new Error('too much')));
    expect(await keysOf(await (await put(page, 'new')).reload())).toEqual(['new']);
  });

  it('reports blocked storage once, and not for each new cluster', async () => {
    const page = await new Page(new FakeStorage(), { refuses: 'denied' }).boot();
    await page.controller.bookmark(0, 'start');
    await page.controller.newRun({});
    expect(page.notices.map(({ type }) => type)).toEqual(['no-storage', 'replaced']);
  });

  it('refuses a bookmark beyond the limit, and keeps the oldest', async () => {
    const page = await new Page(new FakeStorage()).boot();
    for (let n = 0; n <= BOOKMARKS_MAX; n++) await page.controller.bookmark(0, `mark ${n}`);
    expect(page.notices).toEqual([{ type: 'bookmarks-full' }]);
    const { bookmarks } = await page.reload();
    expect(bookmarks).toHaveLength(BOOKMARKS_MAX);
    expect(bookmarks?.[0]).toMatchObject({ name: 'mark 0' });
  });

  it('is written whole once there is room again', async () => {
    const page = await withKey('old');
    const old = page.address?.id ?? '';
    await page.controller.newRun({});
    const { records } = page;
    records.refusal = new DOMException('', 'QuotaExceededError');
    await put(page, 'late');
    expect(page.notices.at(-1)).toEqual({ type: 'storage-full' });
    records.refusal = undefined;
    await page.controller.deleteRun(old);
    expect(page.frame.run.storage).toBe('browser');
    const again = await page.reload();
    expect(await keysOf(again)).toEqual(['late']);
    expect(await storedRuns(again)).toHaveLength(1);
  });
});

describe('a history entry whose run is not stored', () => {
  const goBack = (page: Page, address: Page['address']) => {
    page.tab.close();
    return new Page(page.storage).boot('', undefined, address);
  };

  it('opens the last own run without a notice if the run was untouched', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const { address } = page;
    await page.controller.newRun({});
    const again = await goBack(await put(page, 'mine'), address);
    expect(again.notices.map(({ type }) => type)).toEqual(['restored']);
    expect(await keysOf(again)).toEqual(['mine']);
  });

  it('reports a changed run', async () => {
    const page = await withKey('mine');
    const { address } = page;
    await page.controller.deleteRun(FIRST_RUN);
    expect((await goBack(page, address)).notices).toContainEqual({ type: 'run-missing' });
  });

  it('does not report an untouched run whose first save was refused', async () => {
    const storage = new FakeStorage();
    storage.refusal = new DOMException('', 'QuotaExceededError');
    const again = await (await new Page(storage).boot()).reload();
    expect(again.notices).not.toContainEqual({ type: 'run-missing' });
  });
});

describe('the plain address', () => {
  it('keeps opening the last own run until a second tab changes its own', async () => {
    const first = await withKey('first');
    const second = await (await new Page(first.storage).boot()).reload();
    second.tab.close();
    const again = await first.revisit();
    expect(await keysOf(again)).toEqual(['first']);
    (await withKey('second', first.storage)).tab.close();
    expect(await keysOf(await again.revisit())).toEqual(['second']);
  });

  it('keeps an untouched cluster when a file takes its place, as the notice says', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.addRuns('run.json', utf8((await sharedRun()).file));
    await page.controller.openSavedRun((await storedRuns(page))[1]?.id ?? '');
    expect(page.notices.at(-1)).toMatchObject({ left: FIRST_RUN, isStored: true });
    expect((await page.revisit()).address?.id).toBe(FIRST_RUN);
  });

  it('opens the run of a release without a list, even after a link was changed', async () => {
    const { records } = (await withKey('released')).storage;
    const page = await new Page(new FakeStorage(records)).boot((await sharedRun()).fragment);
    await page.controller.bookmark(0, 'start');
    expect(await storedRuns(page)).toHaveLength(2);
    expect(await keysOf(await page.revisit())).toEqual(['released']);
  });
});

describe('a shared run', () => {
  it('is stored only once it changes or gets a name', async () => {
    const page = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    await page.controller.play();
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.controller.openLesson('example', EXAMPLE, 0);
    await page.controller.leaveLesson();
    expect(await storedRuns(page)).toEqual([]);
    await page.controller.renameRun(page.address?.id ?? '', ' Demo ');
    expect(page.address?.source).toBeUndefined();
    expect(await storedRuns(await page.reload())).toMatchObject([{ name: 'Demo' }]);
  });

  it('returns to the moment of its file if the page reloads at once', async () => {
    const { file, at } = await sharedRun();
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openFile('run.json', utf8(file), 'main');
    const again = await page.reload();
    expect(again.opened).toMatchObject({ at });
    await again.controller.seek(Number(at));
    expect(await keysOf(again)).toEqual(['sent']);
  });

  it('survives a reload with its changes if the browser refuses its first save', async () => {
    const page = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    const records = new FakeRecords();
    records.refusal = new DOMException('', 'QuotaExceededError');
    page.storage.runs.set(page.address?.id ?? '', records);
    await page.controller.bookmark(0, 'start');
    await page.controller.pause();
    expect(page.notices).toContainEqual({ type: 'storage-full' });
    const again = await page.reload();
    expect(again.bookmarks).toMatchObject([{ name: 'start' }]);
    expect(again.notices).not.toContainEqual({ type: 'run-missing' });
  });

  it('stores its refused changes when Undo returns to it and there is room again', async () => {
    const page = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    await page.controller.bookmark(0, 'stored');
    const { records, address } = page;
    records.refusal = new DOMException('', 'QuotaExceededError');
    await page.controller.bookmark(1, 'refused');
    await page.controller.newRun({});
    records.refusal = undefined;
    await page.controller.undo();
    const again = await page.revisit();
    await again.controller.openSavedRun(address?.id ?? '');
    expect(again.bookmarks).toMatchObject([{ name: 'stored' }, { name: 'refused' }]);
  });

  it('reloads from its link while a duplicate of its tab has a changed version', async () => {
    const first = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    const second = await new Page(first.storage).boot('', undefined, first.address);
    await first.controller.bookmark(0, 'first');
    const again = await second.reload();
    expect(again.address?.source).toBe(second.address?.source);
    first.tab.close();
    await again.controller.bookmark(0, 'second');
    expect((await first.reload()).bookmarks).toMatchObject([{ name: 'first' }]);
  });

  it('is copied with its changes into a duplicate of its tab', async () => {
    const { fragment, at } = await sharedRun();
    const first = await new Page(new FakeStorage()).boot(fragment);
    await first.controller.seek(Number(at));
    await put(first, 'added');
    const second = await new Page(first.storage).boot('', undefined, first.address);
    expect(second.notices).toEqual([{ type: 'second-tab' }]);
    expect(await keysOf(second)).toEqual(['added', 'sent']);
    await put(second, 'copy');
    expect(await keysOf(await first.reload())).toEqual(['added', 'sent']);
    expect(await keysOf(await second.reload())).toEqual(['added', 'copy', 'sent']);
  });

  it('does not overwrite the version that a duplicate of its tab has named', async () => {
    const first = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    const second = await new Page(first.storage).boot('', undefined, first.address);
    await first.controller.renameRun(first.address?.id ?? '', 'Demo');
    first.tab.close();
    await second.controller.bookmark(0, 'second');
    expect(await storedRuns(second)).toMatchObject([{ name: '' }, { name: 'Demo' }]);
    expect((await first.reload()).bookmarks).toEqual([]);
  });

  it('is listed apart from that version, which deleting it spares', async () => {
    const first = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    const second = await new Page(first.storage).boot('', undefined, first.address);
    await first.controller.renameRun(first.address?.id ?? '', 'Demo');
    first.tab.close();
    const [own, named] = await second.controller.listRuns();
    expect([own, named]).toMatchObject([{ name: '', isStored: false }, { name: 'Demo' }]);
    await second.controller.deleteRun(own?.id ?? '');
    expect(await storedRuns(second)).toContainEqual(named);
  });

  it('survives a reload with the changes that the browser refused after its first save', async () => {
    const page = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    await page.controller.bookmark(0, 'stored');
    page.records.refusal = new DOMException('', 'QuotaExceededError');
    await page.controller.bookmark(1, 'refused');
    await page.controller.pause();
    expect((await page.reload()).bookmarks).toMatchObject([
      { name: 'stored' },
      { name: 'refused' },
    ]);
  });

  it('gets two IDs if it changes in a tab and in its duplicate', async () => {
    const first = await new Page(new FakeStorage()).boot((await sharedRun()).fragment);
    const second = await new Page(first.storage).boot('', undefined, first.address);
    await first.controller.bookmark(0, 'first');
    first.tab.close();
    await second.controller.bookmark(0, 'second');
    expect((await first.reload()).bookmarks).toMatchObject([{ name: 'first' }]);
    expect((await second.reload()).bookmarks).toMatchObject([{ name: 'second' }]);
  });
});

describe('keys from a real cluster', () => {
  async function withCopy(): Promise<Page> {
    const page = await new Page(new FakeStorage()).boot();
    expect(await page.controller.openCopy(COPY)).toBeUndefined();
    const again = await page.revisit();
    expect(await keysOf(again)).toEqual(['real']);
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(true);
    return again;
  }

  it.each([
    ['a new cluster', (page: Page) => page.controller.newRun({})],
    ['a scenario', (page: Page) => page.controller.openFile('a.play', utf8('play new'), 'main')],
  ])('leave the disk when %s replaces them, and Undo still works', async (_, replace) => {
    const page = await withCopy();
    await replace(page);
    expect(page.notices.at(-1)).toMatchObject({ type: 'replaced', isStored: false });
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
    await page.controller.undo();
    expect(await keysOf(await page.reload())).toEqual(['real']);
  });

  it('leave the disk when the user opens another stored run', async () => {
    const page = await withKey('mine');
    const id = page.address?.id ?? '';
    await page.controller.openCopy(COPY);
    await page.controller.openSavedRun(id);
    await page.tab.passExactly(1000);
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
    await page.controller.openSavedRun(
      page.notices.findLast((n) => n.type === 'replaced')?.left ?? '',
    );
    expect(await keysOf(page)).toEqual(['real']);
  });

  it('leave the disk when the user opens their own run from an example', async () => {
    const page = await withKey('mine');
    const id = page.address?.id ?? '';
    await page.controller.openCopy(COPY);
    await page.controller.openLesson('example', EXAMPLE, 0);
    await page.controller.openSavedRun(id);
    await page.tab.passExactly(1000);
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
  });

  it('leave the disk when their name is cleared, and Undo does not bring the name back', async () => {
    const page = await withCopy();
    const id = page.address?.id ?? '';
    await page.controller.renameRun(id, 'Production');
    await page.controller.newRun({});
    await page.controller.renameRun(id, '');
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
    await page.controller.undo();
    expect(await storedRuns(page)).toMatchObject([{ name: '', hasRealData: true }]);
  });

  it('leave the disk when another tab goes on with its own run', async () => {
    const page = await withKey('mine');
    const other = await new Page(page.storage).boot();
    await other.controller.openCopy(COPY);
    other.tab.close();
    await put(page, 'more');
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
  });

  it('stay out of the list', async () => {
    const page = await withCopy();
    await put(page, 'secret');
    expect(Buffer.concat([...page.storage.list.records.values()]).includes('secret')).toBe(false);
  });

  it('stay in a named run', async () => {
    const page = await withCopy();
    const id = page.address?.id ?? '';
    await page.controller.renameRun(id, 'Production');
    await page.controller.newRun({});
    const again = await page.reload();
    await again.controller.openSavedRun(id);
    expect(await keysOf(again)).toEqual(['real']);
  });

  it('are not stored from a run file, whose changes still survive a reload', async () => {
    const { file } = await (await withCopy()).controller.share();
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openFile('run.json', utf8(file), 'main');
    await page.controller.bookmark(0, 'start');
    expect(storedBytes(page.storage).includes('cmVhbA==')).toBe(false);
    expect((await page.reload()).bookmarks).toMatchObject([{ name: 'start' }]);
  });
});

describe('without Web Locks, a tab that was frozen', () => {
  async function withTakenRun() {
    const frozen = await withKey('both', Object.assign(new FakeStorage(), { hasLocks: false }));
    await frozen.controller.renameRun(FIRST_RUN, 'Demo');
    frozen.storage.frozen.add(frozen.tab);
    const taker = await put(await new Page(frozen.storage).boot(), 'taker');
    return { frozen, taker };
  }

  it('continues with a copy of the run that another tab has taken', async () => {
    const { frozen, taker } = await withTakenRun();
    await put(frozen, 'thawed');
    expect(frozen.notices).toEqual([{ type: 'run-taken' }]);
    expect(await keysOf(await taker.reload())).toEqual(['both', 'taker']);
    const again = await frozen.reload();
    expect(await keysOf(again)).toEqual(['both', 'thawed']);
    expect(await storedRuns(again)).toMatchObject([{ name: '' }, { name: 'Demo' }]);
  });

  it('says that its copy has no name, also if storage had refused its changes', async () => {
    const frozen = await withKey('both', Object.assign(new FakeStorage(), { hasLocks: false }));
    await frozen.controller.renameRun(FIRST_RUN, 'Demo');
    frozen.storage.refusal = new Error('no room');
    await put(frozen, 'refused');
    frozen.storage.refusal = undefined;
    frozen.storage.frozen.add(frozen.tab);
    await put(await new Page(frozen.storage).boot(), 'taker');
    await frozen.controller.deleteUnnamedRuns([]);
    expect(frozen.notices).toContainEqual({ type: 'run-taken' });
  });

  it('continues with a copy of the run that another tab has deleted', async () => {
    const { frozen, taker } = await withTakenRun();
    await taker.controller.deleteRun(FIRST_RUN);
    await put(frozen, 'thawed');
    expect((await storedRuns(frozen)).map(({ id }) => id)).not.toContain(FIRST_RUN);
    expect(await keysOf(await frozen.reload())).toEqual(['both', 'thawed']);
  });
});

describe('retention', () => {
  const onDisk = ({ runs }: FakeStorage) =>
    [...runs.values()].filter(({ records }) => records.size > 0);

  it('keeps every changed run, and no cluster that was only started', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const ids: string[] = [];
    for (let i = 0; i < 25; i++) {
      await page.controller.bookmark(0, `run ${i}`);
      ids.push(page.address?.id ?? '');
      await page.controller.newRun({ nodes: 1 });
      await page.controller.newRun({ nodes: 1 });
    }
    await page.tab.passExactly(1000);
    expect(onDisk(page.storage)).toHaveLength(ids.length + 1);
    const [, ...others] = await page.controller.listRuns();
    expect(others.map(({ id }) => id).toReversed()).toEqual(ids);
    await page.controller.deleteStored();
    expect(await page.controller.listRuns()).toHaveLength(1);
    expect(storedBytes(page.storage).includes('run 5')).toBe(false);
  });

  it('keeps an unchanged run whose name is cleared', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.renameRun(FIRST_RUN, 'Demo');
    await page.controller.newRun({});
    await page.controller.renameRun(FIRST_RUN, '');
    expect(await storedRuns(await page.reload())).toMatchObject([{}, { id: FIRST_RUN, name: '' }]);
  });

  it('deletes the unnamed runs on request, except those that are open', async () => {
    const page = await withKey('named');
    await page.controller.renameRun(FIRST_RUN, 'Demo');
    for (const key of ['gone', 'open']) {
      await page.controller.newRun({});
      await put(page, key);
    }
    const other = await withKey('other', page.storage);
    const ids = (await other.controller.listRuns()).map(({ id }) => id);
    expect(await other.controller.deleteUnnamedRuns([FIRST_RUN])).toBe(0);
    expect(await other.controller.deleteUnnamedRuns(ids)).toBe(1);
    expect(storedBytes(page.storage).includes('gone')).toBe(false);
    expect(onDisk(page.storage)).toHaveLength(3);
  });

  it('deletes a name that an earlier release left without its run', async () => {
    const page = await withKey('mine');
    page.storage.list.records.set('name-5', utf8('Orphan'));
    await (await page.reload()).tab.passExactly(1000);
    expect(page.storage.list.records.has('name-5')).toBe(false);
  });
});

describe('the details of a listed run', () => {
  async function withLeftRun() {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.newRun({ preset: 'paper', seed: 4 });
    await put(await put(page, 'kept'), 'undone');
    await page.controller.undo();
    const length = Math.floor(page.frame.now);
    await page.controller.newRun({});
    const details = {
      seed: 4,
      preset: 'paper',
      length,
      branches: 2,
      lastAction: 'put kept 1',
    };
    return { page, details };
  }

  it('are those of its current branch', async () => {
    const { page, details } = await withLeftRun();
    expect((await storedRuns(page))[1]?.details).toEqual(details);
  });

  it('are added if an earlier release has listed it', async () => {
    const { page, details } = await withLeftRun();
    const { records } = page.storage.list;
    for (const [key, bytes] of records) {
      const { details: _, ...released } = decodeAs<RunSummary>(bytes);
      records.set(key, encodePlain(asSerializable(released)));
    }
    expect((await storedRuns(page))[1]?.details).toEqual(details);
  });

  it.each([
    ['etcdctl user add alice:hunter2', 'user add alice'],
    ['ETCDCTL_USER=root:hunter2 etcdctl get a', 'get a'],
    ['etcdctl --endpoints=127.0.0.1:2579 --user root:hunter2 put a b', 'put a b'],
  ])('leave out the passwords and global flags in %s', async (line, shown) => {
    const page = await withKey('a');
    await page.controller.play();
    await page.run(line);
    await page.controller.pause();
    expect((await storedRuns(page))[0]?.details?.lastAction).toBe(shown);
  });

  it('have only the start of a long request', async () => {
    const page = await withKey('a');
    await page.controller.play();
    await page.run(`etcdctl put big ${'x'.repeat(10_000)}`);
    await page.controller.pause();
    expect((await storedRuns(page))[0]?.details?.lastAction).toMatch(/^put big x{1,200}…$/);
  });
});

it('lists a run with its current number of members', async () => {
  const page = await withKey('a');
  const sizeAfter = async (line: string) => {
    await page.controller.play();
    await page.run(line);
    await page.run('play run 1s');
    return (await storedRuns(page))[0]?.members;
  };
  const id = '$(etcdctl member list | grep etcd-3 | cut -d, -f1)';
  expect(await sizeAfter(`sleep 6; etcdctl member remove ${id}`)).toBe(2);
  expect(
    await sizeAfter(
      'sleep 6; etcdctl member add etcd-4 --learner --peer-urls http://127.0.0.1:2680',
    ),
  ).toBe(3);
});
