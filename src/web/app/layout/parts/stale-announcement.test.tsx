// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { LiveAnnouncer } from '#web/app/layout/parts/LiveAnnouncer.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';

it('drops the last announcement when a lesson replaces its run', async () => {
  const page = await openLivePage(<LiveAnnouncer />);
  await page.shows('leader');
  flushSync(() => page.store.setState({ lessonOpening: 'partitions' }));
  expect(page.element.textContent).toBe('');
});
