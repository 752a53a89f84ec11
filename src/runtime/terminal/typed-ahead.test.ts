import { describe, expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

async function withLeader(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  return page;
}

describe('input typed while a command runs', () => {
  it.each([
    ['etcdctl put a 1', 'OK\nafter\n'],
    ['curl -s http://127.0.0.1:2379/health', '{"health":"true"}after\n'],
    ['sleep 1', 'after\n'],
    ['sleep 1; etcdctl get nothing', 'after\n'],
  ])('runs as the next command after %s', async (line, said) => {
    const page = await withLeader();
    await page.controller.execute('main', line);
    await page.controller.input('main', 'echo after\n', false);
    await page.until(() => page.exits().length === 2, 10 * SECOND);
    expect(page.output().replace(/,"reason":""/, '')).toBe(said);
  });

  it.each([1, 2, 3])(
    'keeps its order when %i lines are typed during each command',
    async (count) => {
      const page = await withLeader();
      await page.controller.execute('main', 'sleep 1');
      const typed: number[] = [];
      for (let ended = 1; ended <= 3; ended++) {
        for (let line = 0; line < count; line++) {
          await page.controller.input('main', `echo ${typed.length}; sleep 1\n`, false);
          typed.push(typed.length);
        }
        await page.until(() => page.exits().length >= ended, 10 * SECOND);
      }
      await page.until(() => page.exits().length > typed.length, 60 * SECOND);
      expect(page.output()).toBe(`${typed.join('\n')}\n`);
    },
  );

  it('follows a line that was entered before the UI saw the command start', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'sleep 1');
    await page.controller.execute('main', 'echo first');
    await page.controller.input('main', 'echo second\n', false);
    await page.until(() => page.exits().length === 3, 10 * SECOND);
    expect(page.output()).toBe('first\nsecond\n');
  });

  it('stays ahead of such a line when more is typed', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'sleep 1');
    await page.controller.input('main', 'echo first\n', false);
    await page.controller.execute('main', 'echo second');
    await page.controller.input('main', '', true);
    await page.until(() => page.exits().length === 3, 10 * SECOND);
    expect(page.output()).toBe('first\nsecond\n');
  });

  it('goes to a program that reads stdin, and the rest runs as the next command', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'etcdctl user add anna');
    for (const text of ['secret\n', 'secret\n', 'echo after\n'])
      await page.controller.input('main', text, false);
    await page.until(() => page.exits().length === 2, 10 * SECOND);
    expect(page.output()).toMatch(/User anna created\nafter\n$/);
    await page.controller.execute('main', 'etcdctl put b');
    await page.controller.input('main', 'typed', false);
    await page.controller.input('main', '', true);
    await page.controller.input('main', 'etcdctl get b --print-value-only\n', false);
    await page.until(() => page.exits().length === 4, 10 * SECOND);
    expect(page.output()).toMatch(/OK\ntyped\n$/);
    expect(await page.isReproducible()).toBe(true);
  });

  it('runs as a command if the UI wrongly assumes that one from an earlier run is still active', async () => {
    const page = await withLeader();
    await page.controller.input('main', 'echo after\n', false);
    await page.until(() => page.exits().length === 1, SECOND);
    expect(page.output()).toBe('after\n');
  });

  it('runs in the new cluster after `play new`', async () => {
    const page = await withLeader();
    await page.controller.execute('main', 'sleep 1; play new --nodes 1 --seed 5');
    await page.controller.input('main', 'echo after\n', false);
    await page.until(() => page.frame.run.seed === 5 && page.exits().length >= 2, 10 * SECOND);
    expect(page.output()).toBe('after\n');
  });
});
