/** Tests for touch input in the cluster view. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test('a long press on a member opens its menu, and tapping an item runs it', async ({
  playground,
  page,
}) => {
  await playground.open();
  const member = playground.member('etcd-2');
  const box = (await member.locator('.disc').boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const finger = await page.context().newCDPSession(page);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  const menu = page.getByRole('menu', { name: 'etcd-2' });
  await expect(menu).toBeVisible();
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  // Lifting the finger must not close the menu or activate the item under it.
  await page.waitForTimeout(300);
  await expect(menu).toBeVisible();
  await expect(playground.lastLine).toBeHidden();
  const freeze = menu.getByRole('menuitem', { name: 'Freeze' });
  expect((await freeze.boundingBox())?.height).toBeGreaterThanOrEqual(44);
  await freeze.tap();
  await expect(menu).toBeHidden();
  await expect(member).toHaveAccessibleName(/frozen/);
});

test('a touch that moves does not open the menu', async ({ playground, page }) => {
  await playground.open();
  const box = (await playground.member('etcd-2').locator('.disc').boundingBox()) ?? {
    x: 0,
    y: 0,
    width: 0,
    height: 0,
  };
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const finger = await page.context().newCDPSession(page);
  // Send all events at once. A delay before the first move would count as a long press.
  await Promise.all([
    finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] }),
    ...[1, 2, 3, 4, 5].map((step) =>
      finger.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [{ x: x - 10 * step, y }],
      }),
    ),
  ]);
  // Wait longer than the long-press threshold.
  await page.waitForTimeout(700);
  await expect(page.getByRole('menu')).toBeHidden();
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
});

test('a finger draws a partition while choosing sides, which ends that mode', async ({
  playground,
  page,
}) => {
  await playground.open();
  const drawing = page.locator('.cluster-view-drawing');
  await expect(drawing).toHaveCSS('touch-action', 'auto');
  await page.getByRole('button', { name: /^Partition/ }).tap();
  await page.getByRole('menuitem', { name: /^Draw a line/ }).tap();
  const kill = page.getByRole('button', { name: 'Kill etcd-1' });
  await expect(kill).toBeHidden();
  const box = await playground.member('etcd-1').locator('.disc').boundingBox();
  if (box === null) throw new Error('etcd-1 is not drawn');
  const y = box.y + box.height + 35;
  const finger = await page.context().newCDPSession(page);
  for (const x of [50, 120, 190, 260, 330])
    await finger.send('Input.dispatchTouchEvent', {
      type: x === 50 ? 'touchStart' : 'touchMove',
      touchPoints: [{ x, y }],
    });
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(playground.lastLine).toHaveText('play partition etcd-1 / etcd-2,etcd-3');
  await expect(kill).toBeVisible();
});

/**
 * Lists visible controls that are less than 44 px high or wide, counting their label as part of the
 * target.
 */
const tooSmall = async (page: Page): Promise<readonly string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, select, input, summary, [role="tab"]')].flatMap(
      (control) => {
        const own = control.getBoundingClientRect();
        const label = control.closest('label')?.getBoundingClientRect() ?? own;
        const [width, height] = [
          Math.max(own.width, label.width),
          Math.max(own.height, label.height),
        ];
        // Allow half a pixel for rounding.
        return own.width === 0 || (width >= 43.5 && height >= 43.5)
          ? []
          : [
              `${control.tagName} ${control.getAttribute('aria-label') ?? control.textContent} ${Math.round(width)} × ${Math.round(height)}`,
            ];
      },
    ),
  );

test('all controls in the side panel tabs are large enough to tap', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.openPanel('Details');
  for (const tab of ['Events', 'Rules', 'Member', 'Data', 'Safety']) {
    await page.getByRole('tab', { name: tab, exact: true }).click();
    await expect(page.getByRole('tab', { name: tab, exact: true })).toHaveAttribute(
      'aria-selected',
      'true',
    );
    await expect.poll(async () => tooSmall(page), { message: tab }).toEqual([]);
  }
});

test('all controls in dialogs are large enough to tap', async ({ playground, page }) => {
  await playground.open();
  for (const open of [
    async () => {
      await page.getByRole('button', { name: 'Views and cluster options' }).click();
      await page.getByRole('menuitem', { name: 'New cluster' }).click();
    },
    async () => {
      await page.getByRole('banner').getByRole('button', { name: 'Menu' }).click();
      await page.getByRole('button', { name: 'Share' }).click();
    },
    async () => page.keyboard.press('Shift+B'),
    async () => page.keyboard.press('?'),
    async () => page.keyboard.press('Control+k'),
  ]) {
    await open();
    await expect(page.getByRole('dialog')).toBeVisible();
    await expect.poll(async () => tooSmall(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
});
