/** A failed verification is a bug in the replay, and must not be mistaken for a crash. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { isBugReport } from '#protocol/bug-report.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';

const SECOND = 1_000_000;

/** Opens a page whose first verification waits until the returned function makes it fail. */
async function whileVerifying(): Promise<{ page: Page; fail: () => Promise<void> }> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  let reject: ((error: Error) => void) | undefined;
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its receiver below.
  const { inspect } = WorkerMemberHost.prototype;
  const spy = vi.spyOn(WorkerMemberHost.prototype, 'inspect');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: WorkerMemberHost, actor, question) {
    if (question.type !== 'digest' || reject !== undefined)
      return inspect.call(this, actor, question);
    return new Promise((_, fail) => (reject = fail));
  });
  await page.until(() => reject !== undefined, 10 * SECOND);
  const fail = async (): Promise<void> => {
    reject?.(new Error('no digest'));
    await page.tab.passExactly(SECOND / 10);
  };
  return { page, fail };
}

it('reports a mismatch, and keeps running', async () => {
  const { page, fail } = await whileVerifying();
  await fail();
  expect(page.notices.filter(isBugReport)).toMatchObject([{ type: 'replay-differs' }]);
  expect(page.frame.playing).toBe(true);
});

it('reports a mismatch during a pause', async () => {
  const { page, fail } = await whileVerifying();
  await page.controller.pause();
  await fail();
  expect(page.notices.filter(isBugReport)).toMatchObject([{ type: 'replay-differs' }]);
});

it('ignores a mismatch that is found after its run was replaced', async () => {
  const { page, fail } = await whileVerifying();
  const { generation } = page.frame.run;
  await page.run('play new');
  await page.until(() => page.frame.run.generation !== generation, SECOND);
  await fail();
  expect(page.notices.filter(isBugReport)).toEqual([]);
});
