/** Tests for the pictures and clips of the Export dialog, on the downloaded files. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';

const RUN = {
  ...newRunSpec(7, defaultRunOptions()),
  commands: [etcdctlAt(2_000_000, 'put', 'a', '<&>')],
};
/** The link is paused 0.2 s after the write, and plays in real time once that speed is chosen. */
const LINK = pausedLink(RUN, 2_200_000, {});

const dialog = (page: Page): Locator => page.getByRole('dialog', { name: 'Export for slides' });
const click = (page: Page, name: string): Promise<void> =>
  dialog(page).getByRole('button', { name, exact: true }).click();

/** Returns the path of the downloaded file. */
async function download(page: Page, format: string): Promise<string> {
  await click(page, format);
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, 'Download')]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Returns the text in an SVG file, or the parser's error. */
const textOf = (page: Page, svg: string): Promise<string> =>
  page.evaluate(
    (source) =>
      new DOMParser().parseFromString(source, 'image/svg+xml').documentElement.textContent,
    // The page's content security policy also applies to a parsed document.
    svg.slice(0, svg.indexOf('<style>')) + svg.slice(svg.indexOf('</style>') + '</style>'.length),
  );

const probe = (path: string, entries: string): string =>
  execFileSync('ffprobe', ['-v', 'error', '-show_entries', entries, '-of', 'csv=p=0', path], {
    encoding: 'utf8',
  }).trim();

/** Decodes one frame into small grayscale pixels. */
const pixelsOf = (path: string, index: number): Buffer =>
  execFileSync('ffmpeg', [
    '-v',
    'error',
    '-i',
    path,
    '-vf',
    `select=eq(n\\,${index}),scale=320:180,format=gray`,
    '-frames:v',
    '1',
    '-f',
    'rawvideo',
    '-',
  ]);

const differingPixels = (a: Buffer, b: Buffer): number =>
  a.filter((value, at) => Math.abs(value - b.readUInt8(at)) > 48).length;

test('an SVG has the page’s labels and fonts, and canceling leaves the run alone', async ({
  playground,
  page,
}) => {
  await playground.open(LINK);
  await expect.poll(() => playground.seconds()).toBe(2.2);
  const labels = await page.locator('.cluster-drawing .member-place text').allTextContents();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Export for slides' }).click();
  await click(page, 'Dark');
  const svg = readFileSync(await download(page, 'SVG'), 'utf8');
  expect(svg).toContain('data:font/woff2;base64,');
  expect(svg).toContain('fill="rgb(27, 31, 37)"');
  expect(svg).not.toMatch(/foreignObject|class=|var\(--/);
  const text = await textOf(page, svg);
  expect(labels.length).toBeGreaterThan(3);
  for (const label of [...labels, 'a=<&>']) expect(text).toContain(label);

  const files: string[] = [];
  page.on('download', (file) => void files.push(file.suggestedFilename()));
  await click(page, 'GIF');
  await dialog(page).getByLabel('From').fill('9');
  await expect(dialog(page).getByRole('status')).toContainText('between 0 and 2.2 seconds');
  expect(await axeViolations(page, { part: 'dialog' })).toEqual([]);
  await dialog(page).getByLabel('From').fill('0');
  await click(page, 'Half speed');
  await click(page, 'Download');
  await expect(dialog(page).getByRole('progressbar')).not.toHaveAttribute('value', '0');
  await click(page, 'Cancel');
  await download(page, 'PNG');
  expect(files).toEqual(['etcd-playground.png']);
  await page.keyboard.press('Escape');
  await expect(page.locator('iframe')).toHaveCount(0);
  expect(await playground.seconds()).toBe(2.2);
});

test('a GIF and a video have the right length and end with the current picture @ci', async ({
  playground,
  page,
}) => {
  test.skip(spawnSync('ffprobe', ['-version']).status !== 0, 'FFmpeg is not installed');
  await playground.open(LINK);
  await expect.poll(() => playground.seconds()).toBe(2.2);
  await page.getByLabel('Speed').selectOption('1');
  await page.keyboard.press('x');
  const png = await download(page, 'PNG');
  expect(probe(png, 'stream=width,height')).toBe('1920,1080');
  const still = pixelsOf(png, 0);
  await click(page, 'GIF');
  await dialog(page).getByLabel('From').fill('1.95');
  await expect(dialog(page).getByRole('status')).toContainText('Length: 2.25 s');
  const first = readFileSync(await download(page, 'GIF'));
  const [video, gif] = [await download(page, 'Video'), await download(page, 'GIF')];
  expect(readFileSync(gif).equals(first)).toBe(true);
  expect(probe(video, 'stream=codec_name')).toMatch(video.endsWith('.mp4') ? /h264/ : /vp[89]/);
  for (const clip of [gif, video]) {
    expect(Number(probe(clip, 'format=duration'))).toBeCloseTo(2.25, 2);
    expect(differingPixels(still, pixelsOf(clip, 5))).toBeLessThan(10);
    expect(differingPixels(still, pixelsOf(clip, 0))).toBeGreaterThan(100);
  }
});

test('a lesson step without a cluster exports its table and commands', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('keys-and-revisions', 3);
  await page.keyboard.press('x');
  await click(page, 'GIF');
  await expect(dialog(page).getByRole('status')).toContainText('Length');
  const preview = dialog(page).locator('img[aria-busy=false]');
  const svg = decodeURIComponent((await preview.getAttribute('src'))?.split(',')[1] ?? '');
  await page.keyboard.press('Escape');
  await lesson.isAt(3);
  await expect(page.locator('.lesson-body[aria-busy=false]')).toBeVisible();
  await expect(page.locator('.picture-cluster')).toHaveCount(0);
  const text = await textOf(page, svg);
  await expect(page.locator('.picture-panel tbody th').first()).toBeVisible();
  for (const each of await page
    .locator('.picture-panel tbody th, .transcript-line')
    .allTextContents())
    expect(text).toContain(each);
});

test('a picture of the playground includes its locks', async ({ playground, page }) => {
  const commands = [etcdctlAt(2_000_000, 'lock', 'door')];
  await playground.open(pausedLink({ ...RUN, commands }, 3_000_000, {}));
  await expect.poll(() => playground.seconds()).toBe(3);
  await page.keyboard.press('x');
  expect(await textOf(page, readFileSync(await download(page, 'SVG'), 'utf8'))).toContain(
    'door · ',
  );
});
