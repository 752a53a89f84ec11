/** Runs the same interactions in the desktop, presentation, phone and embed layouts. */
import type { Locator, Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { pausedLink } from '../support/paused-link.ts';

const SECOND = 1_000_000;
const LINK = pausedLink(newRunSpec(7, defaultRunOptions()), 4.5 * SECOND, {});

interface Spot {
  readonly x: number;
  readonly y: number;
}

async function middleOf(locator: Locator): Promise<Spot> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('it is not on the page');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

const discOf = (playground: Playground, name: string): Locator =>
  playground.member(name).locator('.disc');

/** Right-clicks a point and returns its context menu. */
async function menuAt(page: Page, { x, y }: Spot): Promise<Locator> {
  await page.mouse.click(x, y, { button: 'right' });
  const menu = page.getByRole('menu');
  await expect(menu).toBeInViewport({ ratio: 0.9 });
  return menu;
}

/** Returns an empty point in the top right corner of the drawing. */
async function emptySpot({ page }: Playground): Promise<Spot> {
  const box = await page.locator('.cluster-view-drawing').boundingBox();
  if (box === null) throw new Error('the drawing is not on the page');
  return { x: box.x + box.width - 8, y: box.y + 8 };
}

/** Draws a line between the top member and the other two. */
async function cutTopOff(playground: Playground): Promise<void> {
  const [top, right, left] = await Promise.all(
    ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => middleOf(discOf(playground, name))),
  );
  if (top === undefined || right === undefined || left === undefined)
    throw new Error('a member is missing');
  const { mouse } = playground.page;
  const y = top.y + (right.y - top.y) * 0.55;
  await mouse.move(left.x - 50, y);
  await mouse.down();
  await mouse.move(right.x + 50, y + 4, { steps: 12 });
  await mouse.up();
}

const SIZES = [
  {
    name: 'the page',
    viewport: { width: 1280, height: 800 },
    address: './',
    present: false,
    phone: false,
  },
  {
    name: 'the room',
    viewport: { width: 1280, height: 800 },
    address: './',
    present: true,
    phone: false,
  },
  {
    name: 'a phone',
    viewport: { width: 390, height: 844 },
    address: './',
    present: false,
    phone: true,
  },
  {
    name: 'a page inside another one',
    viewport: { width: 800, height: 520 },
    address: './?embed',
    present: false,
    phone: false,
  },
] as const;

for (const { name, viewport, address, present, phone } of SIZES) {
  test.describe(`in ${name}`, () => {
    test.use({ viewport, hasTouch: phone, isMobile: phone });

    test.beforeEach(async ({ page, playground }) => {
      await page.goto(`${address}#${LINK}`);
      await expect.poll(async () => playground.seconds(), { timeout: 60_000 }).toBeCloseTo(4.5, 2);
      if (present) await page.getByRole('button', { name: 'Present', exact: true }).click();
    });

    test('the user can step from a clicked time, share the run and read an explanation', async ({
      page,
      playground,
    }) => {
      const label = await middleOf(playground.timeline.getByText('2 s', { exact: true }));
      const line = await playground.timeline.boundingBox();
      await page.mouse.click(label.x, ((line?.y ?? 0) + label.y) / 2);
      await expect.poll(async () => playground.seconds()).toBeCloseTo(2, 1);
      const step = page
        .getByRole('region', { name: 'Time' })
        .getByRole('button', { name: 'Step', exact: true });
      await playground.stepUntilLater(() => step.click());
      expect(await playground.seconds()).toBeLessThan(4.5);

      await (
        await menuAt(page, await emptySpot(playground))
      )
        .getByRole('menuitem', { name: 'Share' })
        .click();
      await expect(
        page.getByRole('dialog').getByRole('textbox', { name: 'Link', exact: true }),
      ).toHaveValue(/#run=/);
      await page.getByRole('dialog').getByRole('button', { name: 'QR code' }).click();
      const code = await page.getByRole('img', { name: 'QR code for this run' }).boundingBox();
      expect(Math.min(code?.width ?? 0, code?.height ?? 0)).toBeGreaterThanOrEqual(
        Math.min(viewport.width, viewport.height),
      );
      await expect(async () => {
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden({ timeout: 1_000 });
      }).toPass();

      const menu = await menuAt(page, await middleOf(discOf(playground, 'etcd-2')));
      await menu.getByRole('menuitem', { name: /^Why/ }).first().click();
      await expect(page.getByRole('tab', { name: 'Events', selected: true })).toBeInViewport({
        ratio: 0.9,
      });
      await expect(page.getByRole('heading', { name: /^Why .*etcd-2/ })).toBeInViewport({
        ratio: 0.9,
      });
    });

    test('a drawn line partitions the right members, and no card hides the election after a kill', async ({
      page,
      playground,
    }) => {
      await cutTopOff(playground);
      await expect(playground.headline).toHaveAccessibleName(/etcd-1 is partitioned/);
      await (
        await menuAt(page, await emptySpot(playground))
      )
        .getByRole('menuitem', { name: 'Repair everything' })
        .click();
      await expect(playground.headline).not.toHaveAccessibleName(/partitioned/);
      const { leader, term } = await playground.waitForLeader();
      await playground.clickMemberAction(leader, 'Kill');
      await expect(playground.member(leader)).toHaveAccessibleName(/down/);
      await playground.resume();
      await playground.waitForLeader({ after: term });
      const discs = playground.page.getByRole('region', { name: 'Cluster view' }).locator('.disc');
      await expect(discs).toHaveCount(3);
      for (const disc of await discs.all()) {
        const { x, y } = await middleOf(disc);
        expect(
          await page.evaluate(
            (spot) => document.elementFromPoint(spot.x, spot.y)?.closest('.member-card') === null,
            { x, y },
          ),
        ).toBe(true);
      }
    });

    test('a put sent from the menu succeeds', async ({ page, playground }) => {
      const form = async (): Promise<void> => {
        if (await playground.requestForm.isVisible()) return;
        await (
          await menuAt(page, await emptySpot(playground))
        )
          .getByRole('menuitem', { name: 'Send a request' })
          .click();
        await expect(playground.requestForm).toBeInViewport({ ratio: 0.9 });
      };
      await form();
      await playground.requestForm.getByLabel('Value').fill('from here');
      await playground.requestForm.getByRole('button', { name: 'Send' }).click();
      await page.keyboard.press('Escape');
      const run = page
        .getByRole('region', { name: 'Time' })
        .getByRole('button', { name: 'Run', exact: true });
      await run.click();
      await form();
      await expect(playground.answers.getByRole('listitem').first()).toContainText('OK', {
        timeout: 30_000,
      });
    });
  });
}
