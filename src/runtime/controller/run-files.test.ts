import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { runsToFile, runToFile } from '#runtime/share/export-run.ts';
import { parseRuns, parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const COPY = `play new --nodes 3 --seed 3
play until "leader"
curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[{"request_put":{"key":"cmVhbA==","value":"MQ=="}}]}'`;

const fresh = (storage = new FakeStorage()) => new Page(storage).boot();
const keysOf = async (page: Page) => (await page.keys('etcd-1')).map(({ key }) => key);
const idOf = (page: Page): string => assertDefined(page.address, 'the address').id;
const name = (page: Page, text: string) => page.controller.renameRun(idOf(page), text);
const fromFiles = async (page: Page) =>
  (await page.controller.listRuns()).filter((run) => run.isStored && run.origin.type === 'file');
const share = (page: Page) =>
  page.controller.share({ at: String(Math.floor(page.frame.now)), time: 'stands' });

/** Seeks to the opened view, as the page does. */
async function arrive(page: Page): Promise<Page> {
  await page.controller.seek(Number(page.opened?.['at'] ?? page.frame.now));
  return page;
}

async function open(page: Page, file: string) {
  const result = await page.controller.openFile('demo.json', utf8(file), 'main');
  if (result.type === 'ok') await arrive(page);
  return result;
}

async function act(page: Page, line: string): Promise<void> {
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run(line);
  await page.run('play run 200ms');
  await page.controller.pause();
}

const put = (page: Page, key: string) => act(page, `etcdctl put ${key} 1`);

/** Branch 1 has the keys `both` and `left`. Branch 2, which is current, has `both` and `right`. */
async function forked(left = 'etcdctl put left 1'): Promise<Page> {
  const page = await fresh();
  await put(page, 'both');
  const fork = page.frame.now;
  await act(page, left);
  await page.controller.seek(fork);
  await put(page, 'right');
  return page;
}

async function demo(): Promise<Page> {
  const page = await forked();
  await page.controller.bookmark(page.frame.now, 'on the right');
  await page.controller.switchBranch(1);
  await page.controller.bookmark(page.frame.now, 'on the left');
  await page.controller.bookmark(SECOND / 2, 'shared');
  await page.controller.renameBranch(1, '左边');
  await page.controller.switchBranch(2);
  await page.controller.addBreakpoint('term > 7');
  await page.controller.enableBreakpoint(1, false);
  await name(page, 'Demo');
  return page;
}

async function expectDemo(page: Page): Promise<void> {
  expect(page.address?.name).toBe('Demo');
  expect(page.branches).toMatchObject([
    { id: 1, name: '左边', current: false },
    { id: 2, parent: 1, current: true },
  ]);
  expect(Object.fromEntries(page.bookmarks?.map((b) => [b.name, b.branch]) ?? [])).toEqual({
    shared: 1,
    'on the left': 1,
    'on the right': 2,
  });
  expect(await page.controller.breakpoints()).toMatchObject([
    { condition: 'term > 7', enabled: false },
  ]);
  expect(await keysOf(page)).toEqual(['both', 'right']);
  await page.controller.switchBranch(1);
  expect(await keysOf(page)).toEqual(['both', 'left']);
  expect(page.notices.filter(({ type }) => /failed|compared|broken/.test(type))).toEqual([]);
}

describe('a run file', () => {
  it('restores the name, branches, bookmarks and breakpoints, also after a reload', async () => {
    const { file, contents } = await share(await demo());
    expect(contents).toMatchObject({ name: 'Demo', branches: 2, sensitive: [] });
    expect(file.match(/"both"/g)).toHaveLength(1);
    const [page, other] = [await fresh(), await fresh()];
    await page.controller.addBreakpoint('term > 9');
    await open(page, file);
    await expectDemo(page);
    await open(other, file);
    await expectDemo(await arrive(await other.reload()));
  });

  it('leaves the other branches out of the link', async () => {
    const { fragment = '' } = await share(await demo());
    const page = await fresh();
    await page.controller.openRun(fragment);
    expect(page.branches).toHaveLength(1);
    expect(page.bookmarks?.map((each) => each.name)).toEqual(['shared', 'on the right']);
  });

  it('reports credentials that only another branch has', async () => {
    const { contents } = await share(await forked('etcdctl --user root:secret get a'));
    expect(contents.sensitive).toEqual(['credentials']);
  });

  it('keeps real keys off the disk if only another branch has them', async () => {
    const sender = await fresh();
    await sender.controller.openCopy(COPY);
    await sender.controller.seek(1000);
    await put(sender, 'harmless');
    const { file, contents } = await share(sender);
    expect(contents).toMatchObject({ branches: 2, sensitive: ['real-data'] });
    const page = await fresh();
    expect(await page.controller.addRuns('a.json', utf8(file))).toMatchObject({
      failed: [{ name: 'a.json', reason: 'real-data' }],
    });
    await open(page, file);
    expect(await fromFiles(page)).toEqual([]);
    await name(sender, 'Real');
    await open(page, (await share(sender)).file);
    expect(await fromFiles(page)).toMatchObject([{ name: 'Real', hasRealData: true }]);
  });

  it('keeps all branches of a changed run with real keys across a reload', async () => {
    const sender = await fresh();
    await sender.controller.openCopy(COPY);
    await put(sender, 'sent');
    const page = await fresh();
    await open(page, (await share(sender)).file);
    await put(page, 'undone');
    await page.controller.undo();
    await put(page, 'kept');
    const reloaded = await page.reload();
    expect(reloaded.branches).toMatchObject([{ current: false }, { current: true }]);
    await reloaded.controller.switchBranch(1);
    expect(await keysOf(reloaded)).toEqual(['real', 'sent', 'undone']);
    expect((await reloaded.reload()).branches).toMatchObject([{ current: true }, {}]);
  });
});

describe('a branch that Undo left behind', () => {
  async function undone(before: (page: Page) => Promise<unknown> = async () => undefined) {
    const page = await fresh();
    await put(page, 'first');
    await put(page, 'typo');
    await before(page);
    await page.controller.undo();
    await put(page, 'second');
    return page;
  }

  it('is left out', async () => {
    const { file, contents } = await share(await (await undone()).reload());
    expect(contents.branches).toBe(1);
    expect(file).not.toContain('"branches"');
    expect(file).not.toContain('typo');
  });

  it('passes on a bookmark from before the undone action', async () => {
    const { file } = await share(
      await undone((page) => page.controller.bookmark(SECOND / 2, 'early')),
    );
    expect(file).not.toContain('typo');
    expect(parseSharedRun(file)).toMatchObject({ run: { bookmarks: [{ name: 'early' }] } });
  });

  it('is kept if the user names it', async () => {
    const page = await undone();
    await page.controller.renameBranch(1, 'Mistake');
    expect((await share(page)).contents.branches).toBe(2);
  });

  it('is kept if it has a bookmark', async () => {
    const page = await undone((each) => each.controller.bookmark(each.frame.now, 'oops'));
    expect((await share(page)).contents.branches).toBe(2);
  });

  it('passes on the actions that were not undone, even if the user then switches away', async () => {
    const page = await forked();
    await put(page, 'mistake');
    await page.controller.undo();
    await page.controller.switchBranch(1);
    const { file, contents } = await share(page);
    expect(contents.branches).toBe(2);
    expect(file).toContain('"right"');
    expect(file).not.toContain('mistake');
  });

  it('is kept if the user has returned to it', async () => {
    const page = await undone();
    await page.controller.switchBranch(1);
    await put(page, 'more');
    await page.controller.switchBranch(2);
    expect((await share(page)).file).toContain('more');
  });

  it('is kept if it has later actions than the undone one', async () => {
    const page = await fresh();
    await put(page, 'first');
    const between = page.frame.now;
    await put(page, 'later');
    await page.controller.seek(between);
    await page.controller.undo();
    expect((await share(page)).file).toContain('later');
  });
});

describe('opening a file again', () => {
  it('shows the file’s branch and moment in the stored run', async () => {
    const sender = await demo();
    const { file } = await share(sender);
    const page = await fresh();
    await open(page, file);
    const id = idOf(page);
    await page.controller.switchBranch(1);
    await page.controller.newRun({});
    await open(page, file);
    await open(page, file);
    expect(await fromFiles(page)).toMatchObject([{ id, openIn: 'this-tab' }]);
    expect(page.frame.now).toBe(Math.floor(sender.frame.now));
    await expectDemo(page);
  });

  it('adds an earlier version if the run has changed, and leaves that as it is', async () => {
    const { file } = await share(await demo());
    const page = await fresh();
    await open(page, file);
    const changed = idOf(page);
    await put(page, 'mine');
    await open(page, file);
    expect(await keysOf(page)).toEqual(['both', 'right']);
    await page.controller.openSavedRun(changed);
    expect(await keysOf(page)).toEqual(['both', 'mine', 'right']);
    expect(await fromFiles(page)).toMatchObject([{ id: changed, earlier: [{}] }]);
  });

  it('adds a version if the file has a note that the stored run lacks', async () => {
    const [teacher, page] = [await demo(), await fresh()];
    const restore = async () =>
      page.controller.addRuns('all.json', utf8((await teacher.controller.exportNamedRuns()).file));
    await restore();
    await teacher.controller.setNote('Who wins?');
    expect(await restore()).toMatchObject({ added: 0, versions: 1, known: 0 });
    expect(await restore()).toMatchObject({ added: 0, known: 1 });
  });

  it('does not show the user’s own run as a sender’s', async () => {
    const page = await demo();
    await page.controller.setNote('Who wins?');
    const view = { at: '1000', time: 'stands' };
    await open(
      page,
      (await page.controller.share({ ...view, note: 'Who wins?', stage: 'time' })).file,
    );
    expect(page.opened).toEqual(view);
  });

  it('recognizes a plain file after its note was dismissed', async () => {
    const sender = await fresh();
    await put(sender, 'a');
    const { file } = await sender.controller.share({ at: '5', time: 'stands', note: 'Look' });
    const page = await fresh();
    await page.controller.addBreakpoint('term > 9');
    await open(page, file);
    await page.controller.dismissNote();
    await open(page, file);
    expect(await fromFiles(page)).toHaveLength(1);
    expect(page.opened?.['note']).toBe('Look');
  });

  it.each(globSync('e2e/released/*/*.run.json'))('recognizes the released %s', async (path) => {
    const page = await fresh();
    const add = () => page.controller.addRuns('a.json', readFileSync(path));
    expect(await add()).toEqual({ added: 1, known: 0, failed: [] });
    expect(await add()).toEqual({ added: 0, known: 1, failed: [] });
  });

  it('stores no copy of a run that another tab has, until it changes', async () => {
    const { file } = await share(await demo());
    const first = await fresh();
    await open(first, file);
    const second = await fresh(first.storage);
    await open(second, file);
    expect(await fromFiles(second)).toMatchObject([{ openIn: 'other-tab' }]);
    await put(second, 'mine');
    expect(await fromFiles(second)).toHaveLength(2);
  });

  it('replaces the unchanged run of a scenario, but not a changed one', async () => {
    const page = await fresh();
    const play = () =>
      page.controller.openFile('a.play', utf8('play new --seed 5\nplay kill etcd-3\n'), 'main');
    await play();
    await play();
    expect(page.notices.filter(({ type }) => type === 'replaced')).toEqual([]);
    await page.controller.newRun({});
    await play();
    expect(await fromFiles(page)).toHaveLength(1);
    await put(page, 'mine');
    await play();
    expect(await fromFiles(page)).toHaveLength(2);
  });
});

describe('the file of all named runs', () => {
  async function backup() {
    const page = await demo();
    await page.controller.seek(page.frame.now - 1000);
    const moment = Math.floor(page.frame.now);
    await page.controller.newRun({});
    await put(page, 'unnamed');
    await page.controller.newRun({});
    await name(page, 'Open');
    await put(page, 'typo');
    await page.controller.undo();
    await put(page, 'latest');
    return { page, moment, named: await page.controller.exportNamedRuns() };
  }

  async function openNamed(page: Page, wanted: string): Promise<Page> {
    const run = (await page.controller.listRuns()).find((each) => each.name === wanted);
    await page.controller.openSavedRun(assertDefined(run, wanted).id);
    return arrive(page);
  }

  it('restores each run at its saved moment', async () => {
    const { named, moment } = await backup();
    expect(named).toMatchObject({ count: 2, skipped: [], sensitive: [] });
    const page = await fresh();
    const id = idOf(page);
    expect(await open(page, named.file)).toEqual({
      type: 'runs',
      runs: { added: 2, known: 0, failed: [] },
    });
    expect(idOf(page)).toBe(id);
    expect(await keysOf(await openNamed(page, 'Open'))).toEqual(['latest']);
    expect((await openNamed(page, 'Demo')).frame.now).toBe(moment);
    await expectDemo(page);
    expect(await open(page, named.file)).toMatchObject({ runs: { added: 0, known: 2 } });
  });

  it('has the changes that a full disk has refused, also after the run was left', async () => {
    const page = await demo();
    const full = new DOMException('', 'QuotaExceededError');
    page.records.refusal = full;
    await put(page, 'refused');
    await page.controller.newRun({});
    expect((await page.controller.exportNamedRuns()).file).toContain('"refused"');
  });

  it('has a named file that a full disk has never stored', async () => {
    const page = await fresh();
    page.storage.list.refusal = new DOMException('', 'QuotaExceededError');
    await open(page, (await share(await demo())).file);
    expect(await page.controller.exportNamedRuns()).toMatchObject({ count: 1, skipped: [] });
  });

  it('adds nothing in the browser that saved it', async () => {
    const { page, named } = await backup();
    expect(await open(page, named.file)).toMatchObject({ runs: { added: 0, known: 2 } });
  });

  it('has a state and a correct trace hash, also for runs that were never opened', async () => {
    const page = await fresh();
    await open(page, (await backup()).named.file);
    const read = parseRuns((await page.controller.exportNamedRuns()).file);
    const runs = read.type === 'runs' ? read.runs : [];
    expect(runs).toHaveLength(2);
    for (const each of runs) {
      const run = assertDefined(each.type === 'ok' ? each.run : undefined, each.name);
      expect(run.state).toBeDefined();
      const other = await fresh();
      await open(other, runToFile(run.spec, run));
      await other.controller.seek(Infinity);
      expect(parseSharedRun((await share(other)).file)).toMatchObject({ run: { head: run.head } });
      expect(await other.isReproducible()).toBe(true);
    }
  });

  it('continues from the saved state if another engine version wrote it', async () => {
    const file = (await backup()).named.file.replaceAll(/"engine": "\d+"/g, '"engine": "0"');
    const page = await fresh();
    await open(page, file);
    await expectDemo(await openNamed(page, 'Demo'));
    expect(await page.controller.exportNamedRuns()).toMatchObject({ count: 2, skipped: [] });
  });

  it('includes a run of another tab, and names the sensitive and unreadable ones', async () => {
    const other = await forked('etcdctl --user root:secret get a');
    await name(other, 'Login');
    const page = await fresh(other.storage);
    await name(page, 'Newer');
    const { records } = page;
    await page.controller.newRun({});
    records.records.set('form', utf8('99'));
    expect(await page.controller.exportNamedRuns()).toMatchObject({
      count: 1,
      sensitive: [{ name: 'Login', kinds: ['credentials'] }],
      skipped: [{ name: 'Newer', reason: 'unreadable' }],
    });
  });

  it('adds the good runs once each, and names a damaged one', async () => {
    const { file } = await share(await demo());
    const damaged = file.replace('"parent":1', '"parent":2');
    expect(await open(await fresh(), runsToFile([damaged, file, file]))).toMatchObject({
      runs: {
        added: 1,
        known: 1,
        failed: [{ name: 'demo.json (Demo)', reason: { where: 'runs.0.branches.1.parent' } }],
      },
    });
  });

  it.each([
    ['a BOM and CRLF', (text: string) => utf8(`\uFEFF${text.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', (text: string) => new Uint8Array(Buffer.from(`\uFEFF${text}`, 'utf16le'))],
    ['other indentation', (text: string) => utf8(JSON.stringify(JSON.parse(text), null, '\t'))],
  ])('opens with %s, as does a single run', async (_, save) => {
    const { file } = await share(await demo());
    const page = await fresh();
    const add = (text: string) => page.controller.addRuns('a.json', save(text));
    expect(await add(runsToFile([file]))).toEqual({ added: 1, known: 0, failed: [] });
    expect(await add(file)).toEqual({ added: 0, known: 1, failed: [] });
    await expectDemo(await openNamed(page, 'Demo'));
  });
});
