import { afterEach, expect, it, vi } from 'vitest';
import { createController } from '#runtime/controller.ts';
import { Terminals } from '#runtime/terminal/terminals.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const fail = (): never => {
  throw new Error('no update');
};

afterEach(() => vi.restoreAllMocks());

it('tells the page that time has stopped if one update of a playing run fails', async () => {
  const page = await new Page(new FakeStorage()).boot();
  vi.spyOn(Terminals.prototype, 'take').mockImplementationOnce(fail);
  await page.until(() => !page.frame.playing, SECOND);
  expect(page.notices).toMatchObject([{ type: 'engine-failed' }]);
});

it('reports the engine as lost if no update can be built any more', async () => {
  const [tab, onLost] = [new TestTab(new FakeStorage(), {}), vi.fn<(error: unknown) => void>()];
  const controller = createController(tab.environment, onLost);
  await controller.boot({ fragment: '', scope: '' }, () => undefined);
  vi.spyOn(Terminals.prototype, 'take').mockImplementation(fail);
  await tab.passUntil(() => onLost.mock.calls.length > 0, SECOND);
  expect(onLost).toHaveBeenCalledExactlyOnceWith(new Error('no update'));
});
