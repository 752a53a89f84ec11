/** Tests for exporting a run as files, images and text for other tools. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { axeViolations } from '../support/accessibility.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';

/** Clicks a button and reads the downloaded file. */
async function savedBy(
  page: Page,
  button: string,
): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

const copied = (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText());

test.describe('sharing', () => {
  let instant = 0;
  test.beforeEach(async ({ playground, page }) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await playground.open();
    await playground.request('put', 'foo', { value: 'bar' });
    await expect(playground.answers).toContainText('OK');
    await playground.pause();
    instant = await playground.seconds();
    await page.getByRole('button', { name: 'Share' }).click();
  });

  test('exports the space-time diagram as a standalone image', async ({ page }) => {
    const svg = await savedBy(page, 'Space-time diagram (SVG)');
    const text = svg.bytes.toString('utf8');
    expect(svg.name).toBe('space-time.svg');
    expect(text).toMatch(/^<svg /);
    expect(text).toContain('etcd-2');
    // The SVG must not depend on the page's stylesheet.
    expect(text).not.toContain('class=');
    expect(text).not.toContain('var(--');
    const png = await savedBy(page, 'Space-time diagram (PNG)');
    expect([...png.bytes.subarray(1, 4)].map((byte) => String.fromCharCode(byte)).join('')).toBe(
      'PNG',
    );
    expect(png.bytes.length).toBeGreaterThan(10_000);
  });

  test('exports to Mermaid, ShiViz and JSON @ci', async ({ page }) => {
    await page.getByRole('button', { name: 'Copy as Mermaid' }).click();
    await expect(page.getByText('Copied.')).toBeVisible();
    expect(await copied(page)).toMatch(
      /^sequenceDiagram\n +participant p0 as you\n[^]*->>[^]*put foo bar/,
    );
    const shiviz = await savedBy(page, 'Save for ShiViz');
    expect(shiviz.bytes.toString('utf8')).toMatch(/\netcd-1 \{[^}]*"etcd-1":\d+/);
    const trace = await savedBy(page, 'Save trace (JSON)');
    const file = JSON.parse(trace.bytes.toString('utf8')) as {
      events: { type: string }[];
      run: { commands: unknown[] };
    }; // The page just exported this file.
    expect(file.events.some((event) => event.type === 'applied')).toBe(true);
    expect(file.run.commands.length).toBeGreaterThan(0);
  });

  test('shows the link as a QR code without accessibility violations', async ({ page }) => {
    await page.getByRole('button', { name: 'QR code' }).click();
    await expect(page.getByRole('img', { name: 'QR code for this run' })).toBeVisible();
    expect(await axeViolations(page)).toEqual([]);
  });

  test('opens a saved trace at its end, and reports an invalid file', async ({
    page,
    playground,
  }) => {
    const trace = await savedBy(page, 'Save trace (JSON)');
    const open = async (name: string, buffer: Buffer): Promise<void> => {
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('button', { name: 'Open a file…' }).click(),
      ]);
      await chooser.setFiles({ name, mimeType: 'application/json', buffer });
    };
    await open('broken.json', Buffer.from('{"etcd-playground run": 1,\n"seed": "x"}'));
    await expect(page.getByRole('alert')).toContainText('broken.json was not opened');
    await expect(page.getByRole('alert')).toContainText('The current cluster is unchanged.');
    await open(trace.name, trace.bytes);
    await expect(page.getByRole('dialog')).toBeHidden();
    // The previous run was at the same time, so this line confirms that the trace has loaded.
    await expect(page.getByText('End of the recording. Run to continue.')).toBeVisible();
    expect(await playground.seconds()).toBe(instant);
    await expect(page.getByRole('button', { name: 'Return to present' })).toBeHidden();
    await playground.resume();
    await expect(await playground.request('get', 'foo')).toContainText('bar');
  });

  test('creates a link that opens paused at the same time with the same panel @ci', async ({
    page,
    browser,
    baseURL,
  }) => {
    await page.getByRole('button', { name: 'Close' }).click();
    await page.getByRole('tab', { name: 'Safety' }).click();
    const instant = await new Playground(page).seconds();
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Copy link' }).click();
    await expect(page.getByText('Copied.')).toBeVisible();
    const context = await browser.newContext(baseURL === undefined ? {} : { baseURL });
    const other = new Playground(await context.newPage());
    await other.page.goto(await copied(page));
    await expect.poll(async () => other.seconds()).toBeCloseTo(instant, 2);
    await expect(other.page.getByRole('tab', { name: 'Safety' })).toHaveAttribute(
      'aria-selected',
      'true',
    );
    await other.page.waitForTimeout(300);
    expect(await other.seconds()).toBeCloseTo(instant, 2);
    await context.close();
  });
});

test('changing the URL opens a link without a reload, and Back restores the stored cluster', async ({
  page,
  playground,
}) => {
  await playground.open();
  await expect(await playground.request('put', 'foo', { value: 'mine' })).toContainText('OK');
  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  const link = pausedLink(newRunSpec(7, { ...defaultRunOptions(), nodes: 5 }), 2_000_000, {});
  await page.goto(`${page.url()}#${link}`);
  await expect(playground.runLine).toContainText('5 members · seed 7 ');
  await expect.poll(() => playground.seconds()).toBe(2);
  await playground.bookmark();
  await expect(page.getByRole('button', { name: /1 bookmark/ })).toBeVisible();

  await page.goBack();
  await expect(page.getByText('Your run was restored')).toBeVisible();
  await expect(await playground.request('get', 'foo')).toContainText('mine');
  await page.goForward();
  await expect(page.getByRole('button', { name: /1 bookmark/ })).toBeVisible();
  // Only the simulation worker and five member workers remain; the stored cluster's are gone.
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(6);
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);
});

test('a reload keeps a linked run with its bookmarks, and an opened scenario', async ({
  page,
  playground,
}) => {
  const marks = page.getByRole('button', { name: /1 bookmark/ });
  await page.goto(`./#${pausedLink(newRunSpec(7, defaultRunOptions()), 2_000_000, {})}`);
  await expect.poll(async () => playground.seconds(), { timeout: 60_000 }).toBeCloseTo(2, 2);
  await playground.bookmark();
  await expect(marks).toBeVisible();
  await page.reload();
  await expect(marks).toBeVisible({ timeout: 60_000 });
  await expect.poll(async () => playground.seconds()).toBeCloseTo(2, 2);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('link', { name: 'Examples: scenarios and experiments' }).click();
  await page.getByRole('link', { name: 'Leader failure' }).click();
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('The leader, etcd-1, fails.', { timeout: 60_000 });
  await page.reload();
  await expect(panel).toContainText('The leader, etcd-1, fails.', { timeout: 60_000 });
});

for (const [line, warnings] of [
  ['put a 1', []],
  ['user add alice:pw', [/This run contains credentials/]],
] as const) {
  test(`the Share dialog shows ${warnings.length} warnings after etcdctl ${line}`, async ({
    playground,
    page,
  }) => {
    const spec = {
      ...newRunSpec(1, defaultRunOptions()),
      commands: [etcdctlAt(4_000_000, ...line.split(' '))],
    };
    await playground.open(pausedLink(spec, 5_000_000, {}));
    await page.getByRole('button', { name: 'Share' }).click();
    await expect(page.getByRole('button', { name: 'Copy link' })).toBeVisible();
    await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(warnings);
    expect(await axeViolations(page)).toEqual([]);
  });
}
