import type { Locator } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';

const linkAfter = (...words: readonly string[]): string => {
  const commands = [etcdctlAt(8_000_000, ...words)];
  return `./#${pausedLink({ ...newRunSpec(7, defaultRunOptions()), commands }, 9_000_000, {})}`;
};

const overflowOf = (code: Locator): Promise<number> =>
  code.evaluate((element) => {
    const edge = element.closest('p, li, h2')?.getBoundingClientRect().right ?? 0;
    return element.getBoundingClientRect().right - edge;
  });

for (const [line, shown = line] of [
  ['put `quorum` **<b>term</b>**'],
  [`put ${'k'.repeat(52)} v`],
  ['member add etcd-4 --peer-urls=http://127.0.0.1:2680 --learner', 'member add etcd-4 --learner'],
] as readonly (readonly [string, string?])[])
  test(`the caption, Events and Why? show ${shown} as code`, async ({ page, playground }) => {
    const expectCode = async (sentence: Locator): Promise<void> => {
      const code = sentence.locator('code');
      await expect(code).toHaveText(shown);
      await expect(code).toHaveAttribute('translate', 'no');
      await expect(code.locator('dfn, strong, b')).toHaveCount(0);
      expect(await overflowOf(code)).toBeLessThan(1);
    };
    await page.goto(linkAfter(...line.split(' ')));
    const caption = page.locator('.what-happened');
    await expect(caption).toContainText(`Your ${shown} succeeded.`, { timeout: 60_000 });
    await expectCode(caption);
    await playground.openPanel('Details');
    const event = page
      .getByRole('list', { name: 'Events' })
      .getByRole('button', { name: `Your ${shown} succeeded.` });
    await expectCode(event);
    await event.click();
    await expectCode(page.getByRole('heading', { name: `Why did ${shown} succeed?` }));
  });
