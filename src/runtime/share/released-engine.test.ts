import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';

const SECOND = 1_000_000;
/** The releases that those engines modeled. */
const PROFILES = ['3.5', '3.4.23', '3.6'] as const;
const RECORDINGS = ['16', '15'].flatMap((engine) =>
  PROFILES.map((profile) => ({ engine, profile })),
);
/** The time at which each run was recorded. */
const RECORDED_AT = { '3.4.23': 4_141_000, '3.5': 4_144_000, '3.6': 4_146_000 };

/** Runs a command in a second terminal, because a watch occupies the first. */
async function answer(page: Page, line: string): Promise<string> {
  const before = page.output('second').length;
  const ended = page.exits('second').length;
  await page.controller.execute('second', line);
  await page.until(() => page.exits('second').length > ended, 60 * SECOND);
  return page.output('second').slice(before);
}

describe.each(RECORDINGS)('a run of etcd $profile from engine $engine', ({ engine, profile }) => {
  const folder = new URL(`../../../e2e/released/version-engine-${engine}/`, import.meta.url);
  const read = (suffix: string): Buffer => readFileSync(new URL(profile + suffix, folder));
  const now = RECORDED_AT[profile];

  /** Checks everything that tools/testing/record-engine.ts left in the run. */
  async function expectWhole(page: Page): Promise<void> {
    expect(page.frame).toMatchObject({ now, playing: false });
    await page.controller.play();
    expect(await answer(page, 'etcdctl get key/ --prefix --print-value-only')).toBe(
      'changed\nvalue-3\nvalue-4\nvalue-5\nvalue-6\nlate\n',
    );
    expect(await answer(page, 'etcdctl get key/1 --rev 3')).toContain('has been compacted');
    expect(
      await answer(page, 'etcdctl lease timetolive $(etcdctl lease list | tail -1) --keys'),
    ).toContain('keys([session])');
    expect(await answer(page, 'etcdctl user list')).toBe('ann\n');
    const tool = profile === '3.4.23' ? 'etcdctl' : 'etcdutl';
    expect(await answer(page, `${tool} snapshot status backup.db -w json`)).toContain(
      '"revision":10,',
    );
    await answer(
      page,
      'play kill etcd-2; play restart etcd-2; play run 4s; etcdctl put key/8 seen',
    );
    await page.until(() => page.output().includes('key/8\nseen'), 10 * SECOND);
    await page.tab.passUntil(() => false, SECOND);
    expect(await page.keys('etcd-2', 'key/')).toHaveLength(7);
  }

  it('resumes from its stored checkpoint', async () => {
    const page = await new Page(new FakeStorage(unpack(read('.storage')))).boot();
    expect(page.notices).toEqual([{ type: 'restored', now, older: 'goes-on' }]);
    await expectWhole(page);
  });

  it('resumes from the state in its run file', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openRun(read('.run.json').toString());
    expect(page.notices).toEqual([
      { type: 'other-engine', made: engine, present: ENGINE_VERSION, isWhole: true },
    ]);
    await expectWhole(page);
  });

  it('is replayed from its link', async () => {
    const page = await new Page(new FakeStorage()).boot(read('.link.txt').toString());
    expect(page.notices[0]).toEqual({
      type: 'other-engine',
      made: engine,
      present: ENGINE_VERSION,
    });
    await page.controller.seek(now);
    await expectWhole(page);
  });
});
