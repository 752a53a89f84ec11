// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { Terminal } from '#web/features/terminal/Terminal.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';

it('warns of a dead endpoint only if the running command depends on it', async () => {
  const page = await openLivePage(<Terminal />);
  await page.type('play kill etcd-1');
  await page.shows('will time out');
  page.actions.openInTerminal('etcdctl --endpoints=127.0.0.1:2479,127.0.0.1:2379 watch all');
  await page.shows('watch all');
  expect(page.element.textContent).not.toContain('will time out');
  page.actions.openInTerminal('etcdctl --endpoints=127.0.0.1:2379 watch one');
  await page.shows('watch one');
  await page.shows('will time out');
});
