/** Checks what the cluster's card shows on a phone without scrolling. */
import type { Locator, Page } from '@playwright/test';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { tapOnScreen } from '../support/touch.ts';

const SIDEWAYS = { width: 740, height: 340 };
const SIZES = [{ width: 360, height: 640 }, { width: 390, height: 664 }, SIDEWAYS];

/** Isolates etcd-3, which is the leader with this seed, while a watch is open. */
const PARTITION: readonly TimedCommand[] = [
  etcdctlAt(800_000, 'watch', 'fruit'),
  { at: 1_000_000, command: { type: 'isolate', nodes: ['etcd-3'] } },
];
const WRITES = [
  ['majority', etcdctlAt(4_000_000, '--endpoints=127.0.0.1:2379', 'put', 'fruit', 'fig'), 4_100],
  ['minority', etcdctlAt(1_100_000, '--endpoints=127.0.0.1:2579', 'put', 'fruit', 'fig'), 1_300],
] as const;

async function open(page: Page, commands: readonly TimedCommand[], millis: number): Promise<void> {
  const spec = { ...newRunSpec(7, defaultRunOptions()), commands };
  await page.goto(`./#${pausedLink(spec, millis * 1000, {})}`);
  await expect(page.locator('.timeline-slider')).toHaveAttribute('aria-valuenow', String(millis));
}

async function expectOnScreen(parts: Locator): Promise<void> {
  await expect(parts.first()).toBeAttached();
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
}

const killLeader = (page: Page): Locator => page.locator('.cluster-view-tools > button').first();

for (const [locale, indexes] of [
  ['en-US', /log \d+.*commit \d+/],
  ['zh-CN', /日志 \d+.*提交 \d+/],
] as const) {
  test.describe(locale, () => {
    test.use({ locale, hasTouch: true, isMobile: true });

    for (const size of SIZES)
      for (const [side, write, millis] of WRITES)
        test(`every member shows its indexes after a write to the ${side} at ${size.width} × ${size.height}`, async ({
          page,
        }) => {
          await page.setViewportSize(size);
          await open(page, [...PARTITION, write], millis);
          await expect(page.locator('.cluster-view-drawing .client')).toContainText('fruit');
          await expect(page.locator('.member-label')).toHaveText([indexes, indexes, indexes]);
          await expectOnScreen(page.locator('.member-button :is(.disc, text)'));
          await expectOnScreen(killLeader(page));
        });

    for (const size of [{ width: 667, height: 320 }, SIDEWAYS, { width: 844, height: 390 }])
      for (const [state, commands, millis] of [
        ['a healthy cluster', [], 3_000],
        ['a partition', [...PARTITION, WRITES[1][1]], 6_500],
      ] as const)
        test(`the caption of ${state} is beside the toolbar at ${size.width} × ${size.height}`, async ({
          page,
        }) => {
          await page.setViewportSize(size);
          await open(page, commands, millis);
          const caption = page.locator('.what-happened');
          await expect(caption).toHaveText([/etcd-\d/]);
          // Nothing is suggested until the link's run continues.
          await tapOnScreen(page.locator('.transport-buttons button').nth(1));
          await expect(page.locator('.suggested-action')).toBeVisible();
          await expectOnScreen(page.locator('.what-happened, .suggested-action'));
          await expect(killLeader(page)).toBeInViewport({ ratio: size.height < 340 ? 0.5 : 0.99 });
          await expectOnScreen(page.locator('.request-form'));
          await page.locator('.introduction a').first().scrollIntoViewIfNeeded();
          await expectOnScreen(page.locator('.introduction a').first());
          await caption.scrollIntoViewIfNeeded();
          await tapOnScreen(caption.getByRole('button'));
          await expect(page.locator('.why-explanation')).toBeInViewport();
        });

    test("a notice takes the caption's place instead of the form's", async ({ page }) => {
      await page.setViewportSize(SIDEWAYS);
      await open(page, [], 3_000);
      const send = page.locator('.request-form [type="submit"]');
      await tapOnScreen(send);
      await expectOnScreen(page.locator('.notice'));
      await expectOnScreen(send);
      await tapOnScreen(page.locator('.notice button').last());
      await expectOnScreen(page.locator('.what-happened'));
    });

    test('scrolling the panel leaves its tabs in place', async ({ page }) => {
      await page.setViewportSize(SIDEWAYS);
      await open(page, [], 3_000);
      const tabs = page.locator('.side-panel > .tabs');
      const before = await tabs.boundingBox();
      for (const tab of ['client', 'terminal']) {
        await tapOnScreen(page.locator(`[data-tab="${tab}"]`));
        // A swipe continues in the column when the panel reaches its end.
        await page.locator('.side').evaluate((column) => column.scrollBy(0, 100));
        expect(await tabs.boundingBox()).toEqual(before);
      }
    });

    test('a long notice leaves the form whole', async ({ page }) => {
      await page.setViewportSize({ width: 844, height: 390 });
      await open(page, [], 3_000);
      await tapOnScreen(page.locator('.request-form [type="submit"]'));
      await page.locator('.notice > :first-child').evaluate((text) => (text.style.height = '9em'));
      await expectOnScreen(page.locator('.request-form'));
      await page.setViewportSize({ width: 667, height: 320 });
      await expectOnScreen(page.locator('.request-form'));
      await page.setViewportSize({ width: 844, height: 390 });
      await page.locator('.introduction > button').tap();
      await expectOnScreen(page.locator('.request-form'));
    });

    test('the tabs stay in place when the terminal takes the room of the caption', async ({
      page,
    }) => {
      await page.setViewportSize(SIDEWAYS);
      await open(page, [], 3_000);
      const tab = page.locator('[data-tab="terminal"]');
      const top = (await tab.boundingBox())?.y;
      await tapOnScreen(tab);
      await expectOnScreen(page.locator('.terminal-line'));
      await expectOnScreen(page.locator('.side-panel-body button').last());
      expect((await tab.boundingBox())?.y).toBe(top);
    });

    test('a taller phone keeps its caption beside a notice or the terminal', async ({ page }) => {
      await page.setViewportSize({ width: 844, height: 390 });
      await open(page, [], 3_000);
      const send = page.locator('.request-form [type="submit"]');
      await tapOnScreen(send);
      await expectOnScreen(page.locator('.notice'));
      for (const part of [send, page.locator('.what-happened')]) await expectOnScreen(part);
      await tapOnScreen(page.locator('[data-tab="terminal"]'));
      await expectOnScreen(page.locator('.terminal-line'));
      await expectOnScreen(page.locator('.side-panel-body button').last());
      await tapOnScreen(page.locator('.notice button').last());
      await expectOnScreen(page.locator('.side-panel-body button').last());
      await expectOnScreen(page.locator('.what-happened'));
    });

    test('a tap kills the leader from the first screen of a phone on its side', async ({
      page,
    }) => {
      await page.setViewportSize(SIDEWAYS);
      await open(page, [], 3_000);
      await expectOnScreen(page.locator('.member-button :is(.disc, text)'));
      await expectOnScreen(killLeader(page));
      // A locator's tap would scroll.
      const box = await killLeader(page).boundingBox();
      await page.touchscreen.tap((box?.x ?? NaN) + 20, (box?.y ?? NaN) + 20);
      await expect(page.locator('.member.life-dead')).toHaveCount(1);
    });
  });
}

test('a laptop at 200% zoom keeps its caption and the full titles of a partition', async ({
  page,
}) => {
  await page.setViewportSize({ width: 683, height: 384 });
  await open(page, [], 3_000);
  await expectOnScreen(page.locator('.what-happened'));
  await open(page, PARTITION, 4_000);
  await expect(page.locator('.cluster-view-drawing')).toContainText('cannot commit');
});
