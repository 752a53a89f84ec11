/** The dock shows Send and the start of each result on every upright phone, and hides no rest. */
import type { Locator, Page } from '@playwright/test';
import { sampleEvery } from '#base/testing/sampling.ts';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { tapOnScreen } from '../support/touch.ts';

const PHONES = [
  [320, 568],
  [328, 650],
  [344, 640],
  [360, 640],
  [375, 553],
  [384, 640],
  [390, 664],
  [412, 700],
  [430, 740],
] as const;
const METHODS = ['put', 'get', 'watch', 'del'] as const;
/** From this width on, the preset clearly has room. Below it, browsers' text widths decide. */
const ROOMY_WIDTH = 390;
const KEYS = ['app/a', 'app/b', 'app/c', 'app/d'];

const LANGUAGES = {
  'en-US': {
    more: 'Show more',
    less: 'Show less',
    earlier: '7 earlier',
    keys: '4 keys',
    deleted: 'Deleted 1 key',
    unknown: 'may still be applied later',
    stop: 'Stop',
    again: 'Watch again',
  },
  'zh-CN': {
    more: '展开',
    less: '收起',
    earlier: '之前 7 条',
    keys: '4 个键',
    deleted: '已删除 1 个键',
    unknown: '生效',
    stop: '停止',
    again: '重新监听',
  },
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const response = (page: Page) => page.locator('.client-responses li > div').first();
const watch = (page: Page) => page.locator('.client-watches .client-item > div');
const dockHeight = async (page: Page) => (await page.locator('.client-dock').boundingBox())?.height;

/** Returns an element's lines of text, and whether every character of each can be seen. */
const linesOf = (part: Locator) =>
  part.evaluate((element) => {
    const lines: { y: number; text: string; isSeen: boolean }[] = [];
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode())
      for (let at = 0; at < node.length; at++) {
        range.setStart(node, at);
        range.setEnd(node, at + 1);
        const { left, top, width, height } = range.getBoundingClientRect();
        if (width === 0) continue;
        const y = top + height / 2;
        const isSeen = [y - 4, y + 4].every((each) =>
          element.contains(document.elementFromPoint(left + width / 2, each)),
        );
        const line = lines.find((each) => Math.abs(each.y - y) < 8);
        if (line === undefined) lines.push({ y, text: node.data.charAt(at), isSeen });
        else
          Object.assign(line, { text: line.text + node.data[at], isSeen: line.isSeen && isSeen });
      }
    return lines;
  });

const hiddenLines = async (part: Locator, count?: number) =>
  (await linesOf(part)).slice(0, count).flatMap(({ text, isSeen }) => (isSeen ? [] : text));

/** Opens the dock of a cluster that has four keys, and whose leader is etcd-3. */
async function openPausedDock(page: Page): Promise<void> {
  const commands = KEYS.map((key, at) => etcdctlAt(1_000_000 + at * 100_000, 'put', key, 'v'));
  const spec = { ...newRunSpec(7, defaultRunOptions()), commands };
  await page.setViewportSize({ width: 320, height: 568 });
  await page.goto(`./#${pausedLink(spec, 2_000_000, {})}`);
  await expect(page.locator('.timeline-slider')).toHaveAttribute('aria-valuenow', '2000');
  await tapOnScreen(page.locator('.client-dock-button'));
  await page.locator('.transport select').selectOption('2');
}

const play = (page: Page) => tapOnScreen(page.locator('.transport-buttons button').nth(1));

async function openDock(page: Page): Promise<void> {
  await openPausedDock(page);
  await play(page);
}

async function send(page: Page, method: (typeof METHODS)[number], key: string): Promise<void> {
  const form = page.locator('.request-form');
  await tapOnScreen(form.locator('.segmented button').nth(METHODS.indexOf(method)));
  await form.locator('[name="key"]').fill(key);
  if (method !== 'put') await form.getByRole('checkbox').setChecked(key.endsWith('/'));
  await expect(form.locator('[type="submit"]')).toBeInViewport({ ratio: 0.99 });
  await tapOnScreen(form.locator('[type="submit"]'));
}

for (const [locale, words] of Object.entries(LANGUAGES))
  test.describe(locale, () => {
    test.use({ locale, hasTouch: true, isMobile: true });

    /** Checks the first two lines, and that at most one tap shows the others. */
    async function expectReadable(part: Locator, text: string): Promise<void> {
      const page = part.page();
      await expect(part).toContainText(text);
      await expect.poll(() => hiddenLines(part, 2)).toEqual([]);
      if ((await hiddenLines(part)).length === 0) return;
      const height = await dockHeight(page);
      await tapOnScreen(button(page, words.more));
      await expect.poll(() => hiddenLines(part)).toEqual([]);
      await tapOnScreen(button(page, words.less));
      await expect.poll(() => dockHeight(page)).toBe(height);
    }

    test('every kind of request can be sent and read from 320 to 430 px', async ({ page }) => {
      await openDock(page);
      for (const [width, height] of sampleEvery(4, PHONES))
        await test.step(`${width} × ${height}`, async () => {
          await page.setViewportSize({ width, height });
          const key = `k${width}`;
          await send(page, 'put', key);
          await expectReadable(response(page), 'OK');
          const before = await dockHeight(page);
          await send(page, 'get', 'app/');
          await expectReadable(response(page), 'app/d');
          const [first, second] = await linesOf(response(page));
          expect(first?.text).toContain(words.keys);
          expect(second).toMatchObject({ text: 'app/a', isSeen: true });
          await send(page, 'watch', key);
          await expectReadable(watch(page), key);
          await expect(page.locator('.client-watches p')).toBeAttached();
          await send(page, 'put', key);
          await expectReadable(watch(page), 'PUT');
          await tapOnScreen(button(page, words.stop));
          await expect(watch(page)).toBeHidden();
          await send(page, 'del', key);
          await expectReadable(response(page), words.deleted);
          expect(await dockHeight(page)).toBe(before);
          const preset = page.locator('.preset-switch');
          if (width >= ROOMY_WIDTH) await expect(preset).toBeVisible();
          if (await preset.isVisible()) {
            const tools = await page.locator('.cluster-view-tools').boundingBox();
            expect((await preset.boundingBox())?.y).toBe(tools?.y);
          }
        });
    });

    test('one tap shows the keys after a put', async ({ page }) => {
      await openDock(page);
      await page.setViewportSize({ width: 390, height: 750 });
      await send(page, 'put', 'fruit');
      await expect(response(page)).toContainText('OK');
      await tapOnScreen(button(page, words.more));
      await expect(page.locator('.key-table table')).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator('.dock-overflow button')).toHaveText([words.less]);
    });

    test('one tap shows the keys after a put while a watch is open', async ({ page }) => {
      await openDock(page);
      await page.setViewportSize({ width: 390, height: 750 });
      await send(page, 'watch', 'fruit');
      await expect(page.locator('.client-watches p')).toBeAttached();
      await send(page, 'put', 'fruit');
      await expect(watch(page)).toContainText('PUT');
      await expect(button(page, words.more)).toBeVisible();
      await tapOnScreen(button(page, words.more));
      await expect(page.locator('.key-table table')).toBeInViewport({ ratio: 0.99 });
    });

    test('the preset gives way to a toolbar with wider text', async ({ page }) => {
      await openDock(page);
      await page.setViewportSize({ width: ROOMY_WIDTH, height: 553 });
      await expect(page.locator('.preset-switch')).toBeVisible();
      const bar = page.locator('.cluster-bar');
      const before = await bar.boundingBox();
      const tools = page.locator('.cluster-view-tools');
      const spare = await tools.evaluate((all) => {
        const right = (element?: Element | null) => element?.getBoundingClientRect().right ?? NaN;
        const last = [...all.children].findLast((each) => each.checkVisibility());
        return right(all.parentElement) - right(last);
      });
      await tools.evaluate((all, px) => (all.style.paddingInlineStart = `${px}px`), spare - 30);
      await expect(page.locator('.preset-switch')).toBeHidden();
      expect(await bar.boundingBox()).toEqual(before);
    });

    test('one tap shows the explanation of a timeout at every width', async ({ page }) => {
      // The put must reach the isolated leader before it steps down.
      await openPausedDock(page);
      await tapOnScreen(page.locator('.cluster-view-tools > button').nth(1));
      await tapOnScreen(page.getByRole('menuitem').first());
      await page.locator('.request-form select').selectOption('etcd-3');
      await send(page, 'put', 'fruit');
      await play(page);
      for (const [width, height] of PHONES) {
        await page.setViewportSize({ width, height });
        await expectReadable(response(page), words.unknown);
      }
      await tapOnScreen(button(page, words.more));
      expect(await axeViolationsInBothThemes(page)).toEqual([]);
    });

    test('an ended watch keeps its newest event, and one tap shows the rest', async ({ page }) => {
      await openDock(page);
      await send(page, 'watch', 'fruit');
      await expect(page.locator('.client-watches p')).toBeAttached();
      for (const value of ['fig', 'pear', 'kiwi']) {
        await send(page, 'put', 'fruit');
        await expect(watch(page)).toContainText(value);
      }
      for (const name of ['etcd-3', 'etcd-2'])
        await page.locator('.kill-button').and(page.getByLabel(name)).dispatchEvent('click');
      await expect(button(page, words.again)).toBeAttached();
      await expect.poll(() => hiddenLines(watch(page))).toEqual([]);
      await tapOnScreen(button(page, words.more));
      const events = page.locator('.client-watches ol');
      await expect(events).toContainText(/pear.*fig/);
      await expect.poll(() => hiddenLines(events)).toEqual([]);
      await expect(page.locator('.client-earlier')).toContainText(/pear.*fig/);
      await tapOnScreen(button(page, words.less));
      await expect.poll(() => hiddenLines(watch(page))).toEqual([]);
      await tapOnScreen(button(page, words.more));
      await tapOnScreen(button(page, words.again));
      await expect(events).toBeHidden();
    });

    test('the step after a whole result is labeled with the earlier responses', async ({
      page,
    }) => {
      await openDock(page);
      for (let at = 0; at < 7; at++) {
        await send(page, 'put', `app/k${at}`);
        await expect(response(page)).toContainText(new RegExp(`k${at}.*OK`));
      }
      await send(page, 'get', 'app/');
      await expect(response(page)).toContainText('app/d');
      await tapOnScreen(button(page, words.more));
      await expect.poll(() => hiddenLines(response(page))).toEqual([]);
      const steps = page.locator('.dock-overflow button');
      await expect(steps).toHaveText([words.earlier, words.less]);
      const oldest = page.locator('.client-earlier li > div').last();
      await expect(async () => {
        await tapOnScreen(button(page, words.earlier));
        expect(await hiddenLines(oldest)).toEqual([]);
      }).toPass({ timeout: 30_000 });
    });

    test('a result that the enlarged dock cuts off still offers more', async ({ page }) => {
      await openDock(page);
      await send(page, 'put', 'fruit');
      await expect(response(page)).toContainText('OK');
      await send(page, 'get', 'app/');
      await expect(response(page)).toContainText('app/d');
      await response(page).evaluate((element) => (element.style.minHeight = '600px'));
      await tapOnScreen(button(page, words.more));
      await expect(page.locator('.dock-overflow button')).toHaveText([words.more, words.less]);
    });

    test('a new cluster returns the dock to its normal height', async ({ page }) => {
      await openDock(page);
      const normal = await dockHeight(page);
      await send(page, 'get', 'app/');
      await expect(response(page)).toContainText('app/d');
      await tapOnScreen(button(page, words.more));
      await expect.poll(() => dockHeight(page)).not.toBe(normal);
      await page.keyboard.press('Control+k');
      await page.locator('#palette-newCluster').tap();
      await page.locator('dialog [type="submit"]').tap();
      await expect(response(page)).toBeHidden();
      await expect(button(page, words.less)).toBeHidden();
      await expect.poll(() => dockHeight(page)).toBe(normal);
    });

    test('the dock fits a form that larger text has wrapped', async ({ page }) => {
      await openDock(page);
      const form = page.locator('.request-form');
      await form.evaluate((element) => element.style.setProperty('--t13', '24px'));
      await send(page, 'get', 'app/');
      expect((await form.boundingBox())?.height).toBeGreaterThan(130);
      await expect(response(page)).toContainText('app/d');
      await expect.poll(() => hiddenLines(response(page), 2)).toEqual([]);
    });
  });
