/** An embed below the fold of an article on another origin. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { sampleEvery } from '#base/testing/sampling.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const SECOND = 1_000_000;
const EMBED_TOP = 2000;

/** The name of its process makes a request appear in the Client panel. */
function sentAt(seconds: number, ...words: string[]) {
  const { at, command } = etcdctlAt(seconds * SECOND, '--endpoints=127.0.0.1:2379', ...words);
  return { at, command: { ...command, process: `request-${seconds}/${seconds}` } };
}

const RUN = {
  ...newRunSpec(7, defaultRunOptions()),
  commands: [sentAt(2, 'watch', 'x', '-w', 'json'), sentAt(3, 'put', 'x', 'fig')],
};
const runWith = (panels: string) => `#${pausedLink(RUN, 4 * SECOND, { panels })}`;

async function openArticle(page: Page, link: string, width = 1000, height = 600) {
  const source = `${test.info().project.use.baseURL}?embed${link}`;
  const server = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(
      `<!doctype html><body style="margin: 0; padding: ${EMBED_TOP}px 0">
       <iframe src="${source}" width="${width}" height="${height}"></iframe>`,
    ),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  server.close();
  return page.frameLocator('iframe');
}

const scrollTo = (page: Page, top: number) =>
  page.evaluate(async (y) => {
    window.scrollTo(0, y);
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  }, top);

async function hostState(page: Page) {
  // An unwanted effect has no event to wait for.
  await page.waitForTimeout(500);
  return page.evaluate(() => ({ top: scrollY, focus: document.activeElement?.localName }));
}

/** Each link, with the last part of it that loads. */
const EMBEDS = [
  ['a write and a watch', runWith('client.why.log'), '.client-responses li'],
  ['the terminal', runWith('terminal'), '.terminal-line input'],
  ['the rules', runWith('client.rules'), '[data-rule]'],
  ['the member panel', runWith('client.member'), '.client-responses li'],
  ['the data panel', runWith('client.data'), '.data-tabs'],
  ['the safety panel', runWith('client.safety'), '.client-responses li'],
  ['a lesson', '&lesson=replicating-a-write&beat=2', '.lesson-text'],
  ['a task', '&lesson=what-is-etcd&beat=2', '.lesson-help'],
  ['a written answer', '&lesson=quiz-elections&beat=6', '.lesson-own-words'],
  ['a puzzle', '&page=course/puzzles/two-leaders', '.manual-board'],
] as const;

const SECTIONS = [
  ['docs/reference/links&section=shared-runs', '[data-section="shared-runs"]'],
  ['docs/guide/diagnose-a-cluster&section=causes', '[data-section="causes"]'],
  ['course/rules&section=learner', '[data-rule="learner"] summary'],
  ['examples&section=experiments', '.example-section:last-of-type h2'],
] as const;

test('an embed in its own tab focuses the terminal', FRESH_BROWSER, async ({ page }) => {
  await page.goto(`./?embed${runWith('terminal')}`);
  const prompt = page.locator('.terminal-line input');
  await expect(prompt).toBeVisible();
  await page.keyboard.type('etcdctl put k v');
  await expect(prompt).toHaveValue('etcdctl put k v');
});

test.describe('an embed in an article', FRESH_BROWSER, () => {
  for (const width of [1000, 375])
    for (const [name, link, part] of sampleEvery(width === 1000 ? 3 : 10, EMBEDS))
      test(`opens ${name} at ${width} px without moving anything @ci`, async ({ page }) => {
        const embed = await openArticle(page, link, width);
        await expect(embed.locator(part).first()).toBeAttached();
        expect(await hostState(page)).toEqual({ top: 0, focus: 'body' });
        // Browsers hold back a frame's animations until some of it is on the screen.
        await scrollTo(page, EMBED_TOP - 800);
        expect(await hostState(page)).toEqual({ top: EMBED_TOP - 800, focus: 'body' });
        const scrolled = await embed
          .locator('html, main, .column')
          .evaluateAll((all) => all.filter(({ scrollTop }) => scrollTop > 0).length);
        expect(scrolled).toBe(0);
      });

  for (const [link, section] of sampleEvery(2, SECTIONS))
    test(`opens ${link} without moving the article`, async ({ page }) => {
      const heading = (await openArticle(page, `&page=${link}`)).locator(section);
      await expect(heading).toBeAttached();
      expect(await hostState(page)).toEqual({ top: 0, focus: 'body' });
      await scrollTo(page, EMBED_TOP - 100);
      await expect(heading).toBeInViewport();
      expect(await hostState(page)).toEqual({ top: EMBED_TOP - 100, focus: 'body' });
    });

  test('reveals the response to Send, and focuses the terminal when it is opened @ci', async ({
    page,
  }) => {
    const embed = await openArticle(
      page,
      runWith('client.why.log').replace('stands', 'runs'),
      720,
      540,
    );
    await scrollTo(page, EMBED_TOP - 100);
    const response = embed.locator('.client-responses li').first();
    await expect(response).toContainText('fig');
    const send = embed.getByRole('button', { name: 'Send', exact: true });
    await send.evaluate((button) => button.scrollIntoView({ block: 'nearest' }));
    await expect(response).not.toBeInViewport({ ratio: 0.95 });
    await send.click();
    await expect(response).toContainText(/fruit.*OK/);
    await expect(response).toBeInViewport({ ratio: 0.95 });
    await page.keyboard.press('t');
    await expect(embed.locator('.terminal-line input')).toBeFocused();
  });

  test('drops the caret while the prompt is off the screen, but loses no keys', async ({
    page,
  }) => {
    const prompt = (await openArticle(page, runWith('terminal'))).locator('.terminal-line input');
    await scrollTo(page, EMBED_TOP - 100);
    await prompt.click();
    await page.keyboard.type('etcdctl');
    await scrollTo(page, EMBED_TOP + 1000);
    await expect(prompt).not.toBeFocused();
    await scrollTo(page, EMBED_TOP - 100);
    await expect(prompt).toBeFocused();
    await page.keyboard.type(' get x');
    await expect(prompt).toHaveValue('etcdctl get x');
  });

  test('does not pull back a reader who has scrolled on', async ({ page }) => {
    const embed = await openArticle(page, runWith('client'));
    await scrollTo(page, EMBED_TOP - 100);
    const response = embed.locator('.client-responses li').first();
    await expect(response).toContainText('fig');
    await embed.getByRole('button', { name: 'Send', exact: true }).click();
    await expect(response).toContainText('fruit');
    await expect(response).not.toContainText('OK');
    await scrollTo(page, EMBED_TOP + 1000);
    await page.keyboard.press('Space');
    await scrollTo(page, EMBED_TOP + 500);
    await expect(response).toContainText('OK');
    expect(await hostState(page)).toMatchObject({ top: EMBED_TOP + 500 });
  });
});
