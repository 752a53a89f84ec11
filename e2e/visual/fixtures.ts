/**
 * Compares a paused page and its components with their baselines, as text and, for some, as pixels.
 * See docs/internals/testing.md.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expect, test as base } from '../support/playground.ts';
import { containerSizes, pinningStyles, setStyles, SIZE_SLACK } from './containers.ts';
import { outlines } from './outline.ts';
import { adoptPlatform, chooseComparison, currentPlatform, type Comparison } from './platform.ts';
import { SCREENSHOTS } from './screenshots.ts';

const BASELINES = fileURLToPath(new URL('baselines', import.meta.url));

const DETAILS = '[data-panel~="details"]';
const COMPONENTS = {
  cluster: '.cluster-view-card',
  'space-time': '.cluster-view-card',
  log: '.log-card',
  timeline: '.timeline-card',
  why: DETAILS,
  member: DETAILS,
  data: DETAILS,
  safety: DETAILS,
  terminal: '.terminal',
  request: '.client-panel',
  board: '.manual-board',
  picture: '.lesson-picture',
} as const;

export type Component = keyof typeof COMPONENTS;

/**
 * Repeated runs give identical pixels. The threshold allows for rounding: 2 of 255 levels in a
 * color channel.
 */
const STRICT = { threshold: 0.01, maxDiffPixels: 0 } as const;
/** Allows for other fonts and line breaks. */
const LOOSE = { threshold: 0.3, maxDiffPixelRatio: 0.12 } as const;

/**
 * How long the page must stay unchanged to be recorded. Panels refresh at most 350 ms after a
 * change.
 */
const QUIET_TO_RECORD_MILLIS = 1_500;
/** How long a page that differs from its baseline gets to catch up, on a busy machine. */
const CATCH_UP_MILLIS = 20_000;

/** Returns whether the run was started with `--update-snapshots`. */
export const isUpdating = (): boolean =>
  ['all', 'changed'].includes(base.info().config.updateSnapshots);

type Texts = Readonly<Record<string, string>>;

function recordedText(name: string, part: string): string {
  const path = join(BASELINES, 'text', name, `${part}.txt`);
  return existsSync(path) ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : '';
}

/** Reads the page until it matches the baselines or, when recording, until it stops changing. */
async function settledTexts(
  page: Page,
  name: string,
  selectors: Texts,
  isLoose: boolean,
): Promise<Texts> {
  const start = performance.now();
  let last = { json: '', since: start };
  for (;;) {
    if (isLoose)
      await setStyles(
        page,
        0,
        pinningStyles(recordedText(name, 'page'), await containerSizes(page)),
      );
    const texts = await page.evaluate(outlines, selectors);
    texts['page'] = `${await containerSizes(page)}\n${texts['page']}`;
    const [json, now] = [JSON.stringify(texts), performance.now()];
    if (json !== last.json) last = { json, since: now };
    const isSettled = isUpdating()
      ? now - last.since > QUIET_TO_RECORD_MILLIS
      : Object.entries(texts).every(([part, text]) => text === recordedText(name, part));
    if (isSettled || now - start > CATCH_UP_MILLIS) return texts;
    await sleep(100);
  }
}

async function expectPixels(
  page: Page,
  selector: string,
  path: string[],
  isLoose: boolean,
): Promise<void> {
  const { box, viewport } = await page.locator(selector).evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return {
      box: {
        x: Math.round(x),
        y: Math.round(y),
        width: Math.round(width),
        height: Math.round(height),
      },
      viewport: { width: innerWidth, height: innerHeight },
    };
  });
  if (!isLoose) return expect.soft(page).toHaveScreenshot(path, { ...STRICT, clip: box });

  // Playwright would write this platform's pixels into the baselines, both on an update and where
  // one is missing.
  if (isUpdating()) return undefined;
  const file = join(BASELINES, ...path);
  if (!existsSync(file)) throw new Error(`${file} is missing. Record it with --update-snapshots.`);

  // Playwright rejects any difference in size, so capture an area as large as the baseline.
  const png = readFileSync(file);
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  // A baseline holds only the part of the element that was inside the window.
  const seen = {
    width: Math.min(box.x + box.width, viewport.width) - Math.max(box.x, 0),
    height: Math.min(box.y + box.height, viewport.height) - Math.max(box.y, 0),
  };
  const sizeError = Math.max(Math.abs(seen.width - width), Math.abs(seen.height - height));
  expect
    .soft(sizeError, `${path.join('/')} is ${width}×${height}, got ${seen.width}×${seen.height}`)
    .toBeLessThanOrEqual(SIZE_SLACK);
  const clip = {
    x: Math.min(box.x, viewport.width - width),
    y: Math.min(box.y, viewport.height - height),
    width,
    height,
  };
  return expect.soft(page).toHaveScreenshot(path, { ...LOOSE, clip });
}

interface Fixtures {
  /** Compares pixels loosely even on the baselines' platform. */
  readonly forceLoose: boolean;
  readonly comparison: Comparison;
  /** Checks the whole page and each of the components against the baselines called `name`. */
  readonly expectVisuals: (name: string, components: readonly Component[]) => Promise<void>;
}

export const test: ReturnType<typeof base.extend<Fixtures>> = base.extend<Fixtures>({
  forceLoose: [process.env['VISUAL_LOOSE'] === '1', { option: true }],
  comparison: async ({ browser, launchOptions, forceLoose }, use) => {
    const platform = currentPlatform(launchOptions.executablePath, browser.version());
    await use(
      isUpdating() && !forceLoose
        ? await adoptPlatform(BASELINES, platform)
        : chooseComparison(BASELINES, platform, forceLoose),
    );
  },
  expectVisuals: async (
    { playground: { page }, comparison: { folder, notice } },
    use,
    { annotations },
  ) => {
    const isLoose = notice !== undefined;
    if (isLoose) annotations.push({ type: 'notice', description: notice });
    await use(async (name, components) => {
      const selectors = {
        page: '.page',
        ...Object.fromEntries(components.map((each) => [each, COMPONENTS[each]])),
      };
      await page.mouse.move(0, 0);
      // Soft assertions let a failure report every text and screenshot that differs.
      for (const [part, text] of Object.entries(await settledTexts(page, name, selectors, isLoose)))
        expect.soft(text).toMatchSnapshot(['text', name, `${part}.txt`]);
      for (const [part, selector] of Object.entries(selectors))
        if (SCREENSHOTS.includes(`${name}/${part}`))
          await expectPixels(page, selector, ['screenshots', folder, name, `${part}.png`], isLoose);
      if (isLoose) await setStyles(page, 0, '');
    });
    // The next test may reuse this page.
    await page.evaluate(() => {
      document.adoptedStyleSheets = [];
    });
  },
});
