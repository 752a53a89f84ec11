import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

it('calls a response a watch event only if it reports a change', async () => {
  const page = await new Page(new FakeStorage()).boot();
  const kindsDuring = async (command: string): Promise<readonly string[]> => {
    const kinds = new Set<string>();
    await page.run(`${command} &`);
    for (let step = 0; step < 8; step++) {
      await page.run('play run 100ms');
      for (const { kind } of page.frame.messages) kinds.add(kind);
    }
    return [...kinds];
  };
  await page.controller.openCopy(
    'play new --nodes 1 --seed 7 --client-latency 200ms\netcdctl get x',
  );
  expect(await kindsDuring('etcdctl watch x')).toEqual(['call', 'reply']);
  expect(await kindsDuring('etcdctl put x fig')).toContain('watch-event');
});
