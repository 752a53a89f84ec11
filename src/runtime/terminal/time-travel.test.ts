import { describe, expect, it } from 'vitest';
import { TerminalUser } from '#runtime/testing/terminal-user.ts';
import type { Page } from '#runtime/testing/test-page.ts';

const isBusy = ({ terminal: events }: Page): boolean =>
  events.findLast(({ type, terminal }) => terminal === 'main' && ['running', 'exit'].includes(type))
    ?.type === 'running';

async function running(line: string) {
  const user = await TerminalUser.open();
  const { page } = user;
  const before = page.frame.now - 1000;
  await user.paste(line, { seconds: 1 });
  await page.controller.pause();
  return { user, page, controller: page.controller, before, during: page.frame.now - 200_000 };
}

describe('a terminal after time travel', () => {
  it.each([
    'etcdctl watch a',
    'etcdctl lock a',
    'etcdctl elect a b',
    'etcdctl lease keep-alive $(etcdctl lease grant 60 | cut -d" " -f2)',
  ])('is busy exactly while %j runs', async (line) => {
    const { user, page, controller, before, during } = await running(line);
    for (const moment of [during, before]) {
      await controller.seek(moment);
      await controller.play();
      await user.wait(1);
      expect(isBusy(page)).toBe(true);
    }
    await user.interrupt();
    expect(isBusy(page)).toBe(false);
    await controller.undo();
    expect(isBusy(page)).toBe(true);
    const undone = page.notices.find((notice) => notice.type === 'undone');
    await controller.switchBranch(undone?.left ?? -1);
    expect(isBusy(page)).toBe(false);
    await controller.undo();
    expect(isBusy(await page.reload())).toBe(true);
  });

  it('runs a line typed at a prompt in the past, then returns to the watch', async () => {
    const { user, page, controller, during } = await running('etcdctl watch a');
    await controller.play();
    await user.interrupt();
    await controller.seek(during);
    await controller.execute('main', 'etcdctl put a 1');
    await controller.play();
    await user.wait(1);
    expect(page.output()).toContain('PUT\na\n1\n');
    expect(isBusy(page)).toBe(true);
  });

  it.each([
    ['while true; do sleep 1; done', 1],
    ['while true; do sleep 1; done &', 1],
    ['etcdctl watch a &', 0],
    ['etcdctl watch "a;b && c" &', 0],
    ['etcdctl put a 1; etcdctl put b 1 && sleep 9', 0],
    ['sleep 9; etcdctl put a 1', 1],
    ['sleep 9 || etcdctl put a 1', 1],
    ['seq 9 | while read n; do sleep 1; done', 1],
    ['A=1 bash -c "sleep 9; etcdctl put a 1"', 1],
  ])('frees the prompt after rewinding past %j, with %i notes', async (line, count) => {
    const { user, page, controller, before } = await running(line);
    await controller.seek(before);
    await controller.play();
    await user.wait(1);
    expect(
      page.terminal.filter((one) => one.type === 'note' && one.note.id === 'script-ended'),
    ).toHaveLength(count);
    expect(isBusy(page)).toBe(false);
  });
});
