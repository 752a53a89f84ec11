/**
 * Measures user-visible performance in Chromium: write throughput with members in workers, the time
 * until three members are up, and main-thread work per frame. Serves the built site (dist, built if
 * missing) and the browser test harness.
 */
import { chromium, type Browser, type Page } from '@playwright/test';
import { CHROMIUM, addressOf, openHarness, serve } from '#node/bench/measure/bench-harness.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { frameTimes } from '#node/bench/measure/frame-times.ts';

const REPETITIONS = 5;
const LANES = 100;
const VALUE_BYTES = 256;
const PUTS_MILLIS = 2000;
const WINDOWS = 5;
const WINDOW_MILLIS = 3000;

/** Measures puts per second with each member in its own worker. */
async function puts(): Promise<Row> {
  const harness = await openHarness();
  const options = { clients: LANES, valueBytes: VALUE_BYTES, wallMillis: PUTS_MILLIS };
  const samples: number[] = [];
  for (let i = 0; i < REPETITIONS; i++) samples.push(await harness.load(true, options));
  await harness.close();
  return rowOf(
    `workers: ${LANES} writers of 256 bytes, 3 members`,
    'puts/s',
    samples,
    'full trace hash, page not drawing',
  );
}

const THREE_LIVE = `document.querySelectorAll('[role="button"][aria-label$=", up"]').length >= 3 && performance.now()`;

/** Measures the time from navigation until three members are up, in a new context each time. */
async function untilLive(browser: Browser, address: string): Promise<Row> {
  const samples: number[] = [];
  for (let i = 0; i < REPETITIONS; i++) {
    // The page's CSP would block the condition, which Playwright evaluates from a string.
    const context = await browser.newContext({
      viewport: { width: 1440, height: 900 },
      bypassCSP: true,
    });
    const page = await context.newPage();
    // Let the browser settle after opening a window, since a real user already has one open.
    await page.waitForTimeout(1000);
    await page.goto(address, { waitUntil: 'commit' });
    const handle = await page.waitForFunction(THREE_LIVE, undefined, { polling: 'raf' });
    samples.push(Number(await handle.jsonValue()));
    await context.close();
  }
  return rowOf(
    'page: navigation to three live members',
    'ms',
    samples,
    'fresh profile, built site',
  );
}

/** Traces one measurement window. See {@link frameTimes}. */
async function traceFrames(
  browser: Browser,
  page: Page,
): Promise<{ readonly work: number; readonly gap: number }> {
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline', '__metadata'] });
  await page.waitForTimeout(WINDOW_MILLIS);
  return frameTimes((await browser.stopTracing()).toString('utf8'));
}

/**
 * Measures work per frame and gaps between frames, with five members at 1× speed while a user
 * writes keys.
 */
async function frames(browser: Browser, address: string): Promise<readonly Row[]> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
  });
  const page = await context.newPage();
  await page.goto(address);
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
  await page.getByRole('textbox', { name: 'Command line' }).fill('play new --nodes 5 --seed 7');
  await page.keyboard.press('Enter');
  await page.getByLabel('Speed').selectOption({ label: '1×' });
  await page.getByRole('status', { name: /is leader in term/ }).waitFor({ timeout: 60_000 });
  const windows: { readonly work: number; readonly gap: number }[] = [];
  for (let i = 0; i < WINDOWS; i++) {
    await page.getByRole('textbox', { name: 'Command line' }).fill(`etcdctl put key-${i} value`);
    await page.keyboard.press('Enter');
    windows.push(await traceFrames(browser, page));
  }
  await context.close();
  const note = `p95 of each of ${WINDOWS} windows of ${WINDOW_MILLIS / 1000} s`;
  return [
    rowOf(
      'page: main-thread work per frame, 5 members at 1×',
      'ms',
      windows.map(({ work }) => work),
      note,
    ),
    rowOf(
      'page: gap between frames, 5 members at 1×',
      'ms',
      windows.map(({ gap }) => gap),
      note,
    ),
  ];
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const workers = [await puts()];
  const server = await serve('vite.config.ts', 'dist/index.html');
  const browser = await chromium.launch(CHROMIUM);
  try {
    return [
      ...workers,
      await untilLive(browser, addressOf(server)),
      ...(await frames(browser, addressOf(server))),
    ];
  } finally {
    await browser.close();
    await server.close();
  }
}
