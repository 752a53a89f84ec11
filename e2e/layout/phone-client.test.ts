/** Sends requests on an upright phone while watching the cluster, without any scrolling. */
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { tapOnScreen } from '../support/touch.ts';

test.use({ hasTouch: true, isMobile: true });

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];

const button = (page: Page | Locator, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

const expectWhole = (part: Locator) => expect(part).toBeInViewport({ ratio: 0.99 });

/** Checks that a text is in the results, and has not scrolled under the form. */
async function expectResult({ page, requestForm }: Playground, text: string | RegExp) {
  const result = page.locator('.client-panel :is(code, strong)').filter({ hasText: text }).first();
  await expect(async () => {
    await expect(result).toBeInViewport({ ratio: 0.9, timeout: 1_000 });
    const [form, box] = [await requestForm.boundingBox(), await result.boundingBox()];
    expect(box?.y).toBeGreaterThanOrEqual(form === null ? Infinity : form.y + form.height - 1);
  }).toPass({ timeout: 30_000 });
}

async function expectOneScreen(playground: Playground, { hasLog = true } = {}) {
  const { page } = playground;
  for (const name of MEMBERS)
    for (const part of ['.disc', `text:has-text("${name}")`])
      await expectWhole(playground.member(name).locator(part).first());
  for (const name of ['Kill the leader', 'Send', 'Pause']) await expectWhole(button(page, name));
  await expectWhole(page.locator('.what-happened'));
  if (hasLog) await expectWhole(page.locator('.log-card').getByText('etcd-3', { exact: true }));
  expect(await page.locator('main').evaluate((main) => main.scrollTop)).toBe(0);
}

async function send(playground: Playground, method: string, member?: string) {
  const form = playground.requestForm;
  await tapOnScreen(button(form, method));
  if (member !== undefined)
    await form.getByRole('combobox', { name: 'Member' }).selectOption(member);
  await tapOnScreen(button(form, 'Send'));
}

async function openForm(playground: Playground, nodes = 3) {
  await playground.openCluster(1, { nodes });
  await tapOnScreen(button(playground.page, 'Client'));
  await expectWhole(playground.requestForm);
}

for (const viewport of [
  { width: 360, height: 640 },
  { width: 390, height: 664 },
])
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });

    test('puts, gets, watches and kills the leader on one screen', async ({ playground, page }) => {
      await openForm(playground);
      await send(playground, 'Put');
      await expectResult(playground, /^OK$/);
      await expectOneScreen(playground);
      await send(playground, 'Get');
      await expectResult(playground, /^fig$/);
      await expectOneScreen(playground);
      await send(playground, 'Watch');
      await expectResult(playground, 'Watching');
      await expect(playground.watches).toContainText('No events yet');
      await expectOneScreen(playground);
      await send(playground, 'Put');
      await expectResult(playground, 'PUT pear');
      await expectOneScreen(playground);
      await tapOnScreen(button(playground.watches, 'Stop'));
      await expect(playground.watches).toBeHidden();
      const { term } = await playground.waitForLeader();
      await tapOnScreen(button(page, 'Kill the leader'));
      await playground.waitForLeader({ after: term });
      await send(playground, 'Delete');
      await expectResult(playground, /Deleted/i);
      await expectOneScreen(playground);
    });

    test('writes on both sides of a partition and heals it', async ({ playground, page }) => {
      await openForm(playground);
      const old = await playground.waitForLeader();
      // The put must reach the leader before it steps down, or it never enters the log.
      await playground.pause();
      await tapOnScreen(button(page, 'Partition the network'));
      await tapOnScreen(page.getByRole('menuitem', { name: 'Isolate the leader' }));
      await send(playground, 'Put', old.leader);
      await playground.resume();
      await expectResult(playground, /Error/);
      await expectOneScreen(playground, { hasLog: false });
      const { leader } = await playground.waitForLeader({ after: old.term });
      await send(playground, 'Put', leader);
      await expectResult(playground, /^OK$/);
      await expectOneScreen(playground, { hasLog: false });
      await tapOnScreen(button(page, /^Repair everything/));
      await expect(page.locator('.log-card')).toContainText('overwritten');
      await expectOneScreen(playground);
    });
  });

test.describe('the form', () => {
  test.use({ viewport: { width: 360, height: 640 } });

  test('opens from "you" without a keyboard, and keeps its text', async ({ playground, page }) => {
    await playground.openCluster(1);
    await tapOnScreen(page.locator('.client-button .client-name'));
    await expectWhole(playground.requestForm);
    await expect(page.locator('input:focus, textarea:focus')).toHaveCount(0);
    await expect(page.locator('.request-form')).toHaveCount(1);
    expect(await axeViolationsInBothThemes(page)).toEqual([]);
    const value = playground.requestForm.getByLabel('Value');
    await tapOnScreen(value);
    await page.setViewportSize({ width: 360, height: 340 });
    await value.fill('mine');
    await expectWhole(value);
    await expectWhole(button(page, 'Send'));
    await page.setViewportSize({ width: 360, height: 640 });
    await tapOnScreen(button(page, 'Client'));
    for (const part of ['.site-header', '.introduction', '.timeline-place'])
      await expectWhole(page.locator(part));
    await expect(page.locator('.request-form')).toHaveCount(1);
    await tapOnScreen(button(page, 'Client'));
    await expect(value).toHaveValue('mine');
  });

  test('shows earlier responses on request, beside a watch', async ({ playground }) => {
    await openForm(playground);
    for (const value of ['fig', 'pear']) {
      await send(playground, 'Put');
      await expect(playground.answers).toContainText(`${value} → OK`);
    }
    await send(playground, 'Watch');
    await expectResult(playground, 'Watching');
    await playground.page.locator('.client-panel').evaluate((panel) => panel.scrollTo(0, 0));
    // The keys come first.
    await tapOnScreen(button(playground.page, 'Show more'));
    await tapOnScreen(button(playground.page, /^1 earlier/));
    await expectResult(playground, 'put fruit fig');
  });

  test('shows the start of a long error after the results have scrolled', async ({
    playground,
    page,
  }) => {
    await openForm(playground);
    const { leader } = await playground.waitForLeader();
    await tapOnScreen(button(page, 'Partition the network'));
    await tapOnScreen(page.getByRole('menuitem', { name: 'Isolate the leader' }));
    await playground.pause();
    await send(playground, 'Put', leader);
    await expect(playground.answers).toContainText('put fruit fig');
    await page.locator('.client-panel').evaluate((panel) => panel.scrollBy(0, 20));
    await playground.resume();
    await expectResult(playground, /Error/);
  });

  test('stays in place while five members scroll', async ({ playground, page }) => {
    await openForm(playground, 5);
    const before = await playground.requestForm.boundingBox();
    await page.locator('.log-card').scrollIntoViewIfNeeded();
    expect(await page.locator('main').evaluate((main) => main.scrollTop)).toBeGreaterThan(0);
    expect(await playground.requestForm.boundingBox()).toEqual(before);
  });

  test('gives way to a field in Data while the keyboard is open', async ({ playground, page }) => {
    await openForm(playground);
    await page.getByRole('tab', { name: 'Data' }).tap();
    await page.getByRole('textbox', { name: 'Search' }).tap();
    await page.setViewportSize({ width: 360, height: 340 });
    await expect(playground.requestForm).toBeHidden();
    await page.setViewportSize({ width: 360, height: 640 });
    await expectWhole(playground.requestForm);
  });

  test('gives way to the terminal', async ({ playground, page }) => {
    await openForm(playground);
    await page.getByRole('tab', { name: 'Terminal' }).tap();
    await expect(playground.requestForm).toBeHidden();
    await expect(page.getByRole('textbox', { name: 'Command line' })).toBeInViewport();
  });
});
