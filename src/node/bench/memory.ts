/**
 * Measures post-GC memory of the page and its workers in Chromium, over one virtual hour with five
 * members at full speed. Runs three scenarios:
 * - Idle.
 * - Light load.
 * - Light load with compaction and snapshots, which keeps the cluster's own data constant so that
 *   any other growth is visible.
 *
 * Set `MEMORY_MINUTES` for a shorter run.
 */
import { loadavg } from 'node:os';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { HeapUsage, heapBytes, type HeapPart } from '#node/bench/measure/heap-usage.ts';

const MINUTES = Number(process.env['MEMORY_MINUTES'] ?? '60');
const SAMPLES = 12;
const READINGS = 3;
const MEBIBYTE = 1024 * 1024;

interface Sample {
  /** Virtual time in ms. */
  readonly at: number;
  readonly parts: readonly HeapPart[];
}

async function type(page: Page, line: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Command line' }).fill(line);
  await page.keyboard.press('Enter');
}

/** Reads the current virtual time in ms from the timeline slider. */
const NOW = `Number(document.querySelector('[role="slider"][aria-valuetext]')?.getAttribute('aria-valuenow') ?? 0)`;

function describe({ at, parts }: Sample): string {
  const held = parts.map(
    ({ name, objects, embedder, buffers }) =>
      `${name} ${[objects, embedder, buffers].map((b) => (b / MEBIBYTE).toFixed(1)).join('+')}`,
  );
  return `${(at / 60_000).toFixed(1)} min: ${(heapBytes(parts) / MEBIBYTE).toFixed(1)} MiB (${held.join(', ')})`;
}

interface MemoryScenario {
  readonly what: string;
  /** Flags for `play new`. */
  readonly flags: string;
  /** Commands to enter in order. The last one may keep running. */
  readonly lines: readonly string[];
}

const LOAD = 'play traffic start --rate 2';
const SCENARIOS: readonly MemoryScenario[] = [
  { what: 'idle', flags: '', lines: [] },
  { what: '2 puts/s', flags: '', lines: [LOAD] },
  {
    what: '2 puts/s, compacted',
    flags: '--snapshot-count 100 --catch-up-entries 50',
    lines: [
      LOAD,
      "while sleep 60; do etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision'); done",
    ],
  },
];

/**
 * Returns the smallest of several readings. The simulation keeps running, so each one includes
 * transient allocations.
 */
async function leastOf(heap: HeapUsage): Promise<readonly HeapPart[]> {
  const readings: (readonly HeapPart[])[] = [];
  for (let i = 0; i < READINGS; i++) readings.push(await heap.read());
  return readings.reduce((least, reading) =>
    heapBytes(reading) < heapBytes(least) ? reading : least,
  );
}

async function hour(
  browser: Browser,
  address: string,
  { what, flags, lines }: MemoryScenario,
): Promise<readonly Row[]> {
  // The page's CSP would block strings evaluated by Playwright.
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    bypassCSP: true,
  });
  const page = await context.newPage();
  await page.goto(address);
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
  await type(page, `play new --nodes 5 --seed 7 ${flags}`);
  await page.getByRole('status', { name: /is leader in term/ }).waitFor({ timeout: 60_000 });
  for (const line of lines) await type(page, line);
  const heap = await HeapUsage.of(browser, address);
  const samples: Sample[] = [];
  await page.getByLabel('Speed').selectOption('fastest');
  const [began, load1] = [performance.now(), loadavg()[0] ?? 0];
  for (let i = 1; i <= SAMPLES; i++) {
    const until = (i * MINUTES * 60_000) / SAMPLES;
    await page.waitForFunction(`${NOW} >= ${until}`, undefined, { polling: 100, timeout: 0 });
    const sample = { at: Number(await page.evaluate(NOW)), parts: await leastOf(heap) };
    samples.push(sample);
    console.error(describe(sample));
  }
  const speed = (MINUTES * 60) / ((performance.now() - began) / 1000);
  await context.close();
  const held = samples.map(({ parts }) => heapBytes(parts) / MEBIBYTE);
  const half = held.slice(SAMPLES / 2);
  const name = `memory: ${MINUTES} virtual min, 5 members, ${what}`;
  return [
    rowOf(`${name}: page and workers`, 'MiB', held, `${SAMPLES} times, after collection`),
    rowOf(`${name}: growth of the second half`, 'MiB', [
      (half.at(-1) ?? 0) - (held[SAMPLES / 2 - 1] ?? 0),
    ]),
    rowOf(`${name}: speed`, 'virtual s/s', [speed], `system load ${load1.toFixed(0)} at the start`),
  ];
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  await build({ configFile: 'vite.config.ts', logLevel: 'warn' });
  const server = await preview({
    configFile: 'vite.config.ts',
    preview: { port: 4320, strictPort: false },
  });
  const browser = await chromium.launch(CHROMIUM);
  const address = server.resolvedUrls?.local[0] ?? '';
  try {
    const rows: Row[] = [];
    const only = process.env['MEMORY_ONLY'];
    for (const situation of SCENARIOS)
      if (only === undefined || situation.what === only)
        rows.push(...(await hour(browser, address, situation)));
    return rows;
  } finally {
    await browser.close();
    await server.close();
  }
}
