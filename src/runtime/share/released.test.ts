import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { unpack } from '#runtime/testing/packed-files.ts';
import { resetEngine, setEngine } from '#runtime/testing/other-engine.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const FOLDER = new URL('../../../e2e/released/version-1/', import.meta.url);

afterEach(resetEngine);

/** Returns browser storage as left by a session with the released version. */
function browserWith(session: string): FakeStorage {
  const files = unpack(readFileSync(new URL(`${session}.storage`, FOLDER)));
  const run = 'etcd-playground/main/run/';
  return new FakeStorage(
    new Map(),
    new Map(
      [...files].flatMap(([path, bytes]) =>
        path.startsWith(run) ? [[path.slice(run.length), bytes] as const] : [],
      ),
    ),
  );
}

/** The engine version that recorded the sessions. */
const RELEASED = '8';

/**
 * Engines that open the stored data: a later version, the same one, and a later one that replays
 * commands differently.
 */
const ENGINES = [
  { engine: 'a later version', version: 'later', isOther: false },
  { engine: 'the engine that played it', version: RELEASED, isOther: false },
  { engine: 'a later version that plays otherwise', version: 'later', isOther: true },
];

const ROOT = 'etcdctl --user root:secret';

/** Runs a command and returns its output. */
async function answer(page: Page, line: string): Promise<string> {
  const before = page.output('second').length;
  const ended = page.exits('second').length;
  await page.controller.execute('second', line);
  await page.until(() => page.exits('second').length > ended, 60 * SECOND);
  return page.output('second').slice(before);
}

describe.each(ENGINES)(
  'data stored by the first release, opened by $engine',
  ({ version, isOther }) => {
    const reopen = async (session: string): Promise<Page> => {
      setEngine(version, { isOther });
      const page = await new Page(browserWith(session)).boot();
      const older = version === RELEASED ? {} : { older: 'goes-on' };
      expect(page.notices).toEqual([{ type: 'restored', now: page.frame.now, ...older }]);
      return page;
    };

    it('keeps the time, keys, leases, users, members, branches, bookmarks, files and running commands', async () => {
      const page = await reopen('everything');
      expect(page.frame).toMatchObject({ now: 460_105_000, playing: false });
      expect(page.branches).toMatchObject([
        { head: 379_610_000 },
        { forkedAt: 366_501_000, current: true },
      ]);
      expect(page.bookmarks).toMatchObject([{ name: 'Bookmark 1', at: 334_100_000, here: true }]);
      await page.controller.play();
      const keys = (await answer(page, `${ROOT} get "" --prefix --keys-only | grep .`))
        .trim()
        .split('\n');
      // key/1 to key/30 minus the deleted one, plus after, branch and session.
      expect(keys).toHaveLength(32);
      expect(await answer(page, `${ROOT} get key/7 --print-value-only`)).toBe('changed\n');
      expect(await answer(page, `${ROOT} lease timetolive $(cat lease.txt) --keys`)).toMatch(
        /remaining\([23]\d{3}s\), attached keys\(\[session\]\)/,
      );
      expect(await answer(page, `${ROOT} user list`)).toBe('ann\nroot\n');
      expect(await answer(page, 'etcdctl --user ann:pass put key/1 x')).toContain(
        'permission denied',
      );
      expect(await answer(page, `${ROOT} member list`)).toMatch(/etcd-4, .*, true\n/);
      // The watch that was running when the tab closed is still running.
      await answer(page, `${ROOT} put key/1 seen`);
      await page.until(() => page.output().includes('seen'), 10 * SECOND);
    });

    it("keeps a loop's writes when the tab was closed mid-loop at the fastest speed", async () => {
      const page = await reopen('loop');
      expect(
        Number(await answer(page, 'etcdctl get loop/ --prefix --keys-only | grep -c loop')),
      ).toBeGreaterThan(40);
    });

    it('keeps a partition, a stopped member, a slow disk and a fast clock', async () => {
      const page = await reopen('divided');
      expect(page.frame.now).toBe(161_300_000);
      expect(page.frame.members.map(({ name, life }) => [name, life]).at(-1)).toEqual([
        'etcd-5',
        'dead',
      ]);
      await page.controller.play();
      const status = await answer(page, 'play status');
      for (const fault of ['partition', 'disk', 'clock']) expect(status).toContain(fault);
      await answer(page, 'play heal --all; play restart etcd-5; play until "leader" --within 30s');
      expect(await answer(page, 'etcdctl put after 1; etcdctl get before --print-value-only')).toBe(
        'OK\n1\n',
      );
    });
  },
);

it('migrates data from the first release even if the tab closes during the migration', async () => {
  setEngine(RELEASED);
  const storage = browserWith('everything');
  const moments = [storage.copy()];
  storage.onWrite = () => void moments.push(storage.copy());
  const page = await new Page(storage).boot();
  expect(
    moments.map(({ records, firstForm }) => [records.has('form'), firstForm.size > 0]).slice(0, 4),
  ).toEqual([
    [false, true],
    // The tab has become the run's owner.
    [false, true],
    [true, true],
    [true, false],
  ]);
  const { members } = page.frame;
  for (const moment of moments) {
    const again = await new Page(moment).boot();
    expect(again.notices).toEqual([{ type: 'restored', now: 460_105_000 }]);
    expect(again.frame.members).toEqual(members);
    expect(again.branches).toEqual(page.branches);
    expect(again.bookmarks).toEqual(page.bookmarks);
  }
});

it("reads the same run from the first release's run file and links", () => {
  const text = (name: string): string => readFileSync(new URL(name, FOLDER), 'utf8');
  const { stands, runs } = JSON.parse(text('everything.links.json')) as Record<
    'stands' | 'runs',
    string
  >; // The shape of the recorded fixture.
  const [file, ...links] = [text('everything.run.json'), `#${stands}`, `#${runs}`].map(
    parseSharedRun,
  );
  expect(file).toMatchObject({
    type: 'ok',
    run: { head: { at: 460_105_000 }, spec: { engine: '8', seed: 42 } },
  });
  for (const link of links)
    expect(link).toMatchObject({
      type: 'ok',
      run: file?.type === 'ok' ? { spec: file.run.spec, head: file.run.head } : {},
    });
});

it('opens released scenario links before the end of their run', () => {
  const links = JSON.parse(
    readFileSync(new URL('scenarios.links.json', FOLDER), 'utf8'),
  ) as Readonly<Record<string, string>>; // The shape of the recorded fixture.
  expect(Object.keys(links)).toHaveLength(9);
  for (const link of Object.values(links)) {
    const read = parseSharedRun(`#${link}`);
    if (read.type === 'error') throw new Error(read.message);
    const { view, head } = read.run;
    expect(Number(view?.['at'])).toBeLessThan(head?.at ?? 0);
  }
});
