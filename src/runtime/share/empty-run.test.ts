/** A run that starts without members, as the cluster of a configuration file does. */

import { describe, expect, it } from 'vitest';

import { isBugReport } from '#protocol/bug-report.ts';
import { utf8 } from '#base/bytes.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const SOLO = 'etcd --name solo 2> solo.log &\nsleep 2\n';

async function open(text: string): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  const opened = await page.controller.openFile('a.play', utf8(text), 'main', true, 'Look here.');
  expect(opened).toEqual({ type: 'ok' });
  await page.controller.pause();
  await page.until(() => page.notices.some(({ type }) => type === 'look-for'), SECOND);
  return page;
}

const names = (page: Page): readonly string[] => page.frame.members.map(({ name }) => name);

describe('a run that starts empty', () => {
  it('has only the members that it starts, and no kill or lost disk in its events', async () => {
    const page = await open(`play new --empty\n${SOLO}`);
    expect(names(page)).toEqual(['solo']);
    expect(page.leader).toBe('solo');
    expect(page.frame.run.nodes).toBe(1);
    expect(page.feed.length).toBeGreaterThan(0);
    expect(
      JSON.stringify(page.feed, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value)),
    ).not.toMatch(/kill|wipe/);
  });

  it.each([
    ['with members', SOLO, ['solo']],
    ['that stays empty', '', []],
  ])('survives a reload, a link and a script %s', async (_, lines, members) => {
    const page = await open(`play new --empty\n${lines}`);
    expect(await page.isReproducible()).toBe(true);
    const { fragment } = await page.controller.share();
    const linked = await new Page(new FakeStorage()).boot(fragment);
    await linked.until(() => linked.frame.now >= page.frame.now, 60 * SECOND);
    expect(names(linked)).toEqual(members);
    const reloaded = await page.reload();
    expect(reloaded.notices.map(({ type }) => type)).not.toContain('stored-run-broken');
    expect(names(reloaded)).toEqual(members);
    await reloaded.run('play script');
    expect(reloaded.output()).toContain('play new --empty ');
    expect(names(await open(reloaded.output()))).toEqual(members);
  });

  it('can be rewound to its start, and played again', async () => {
    const page = await open(`play new --empty\n${SOLO}`);
    await page.controller.seek(0);
    await page.until(() => page.frame.now === 0, SECOND);
    expect(page.frame).toMatchObject({ members: [], headline: { isEmpty: true } });
    await page.controller.play();
    await page.until(() => page.leader === 'solo', 60 * SECOND);
  });

  it('runs commands before any member has started', async () => {
    const page = await open('play new --empty');
    await page.controller.play();
    await page.run('play status; play kill all; play traffic start; etcdctl get a', 60 * SECOND);
    expect(page.output()).toContain('context deadline exceeded');
    expect(page.notices.filter(isBugReport)).toEqual([]);
  });
});

it('still opens the scenario of a release, which stopped a placeholder member', async () => {
  const page = await open(`play new --nodes 1\nplay kill all\nplay wipe all\n${SOLO}`);
  expect(names(page)).toEqual(['default', 'solo']);
  expect(await page.isReproducible()).toBe(true);
});
