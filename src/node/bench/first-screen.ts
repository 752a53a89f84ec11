/**
 * Measures the first screen of the built site (dist, built if missing) in Chromium: the time to the
 * first leader, the JavaScript that it loads, and the main thread's CPU time per frame. Also
 * measures the time that a lesson link takes to show its picture.
 *
 * `BASELINE=DIR` also measures the built site in DIR and reports ratios. The builds take turns, so
 * that a busy machine affects both alike. `ROUNDS=N` sets the number of turns.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { chromium, type Browser } from '@playwright/test';
import * as v from 'valibot';
import { build, preview, type PreviewServer } from 'vite';
import { addressOf, CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import { ratioRow, rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import type { FrameTimes } from '#node/bench/measure/frame-times.ts';
import {
  countCommits,
  newPage,
  openHiddenPanels,
  openSevenMembers,
  startLoad,
  timeToElement,
  traceFrames,
  waitForLeader,
} from '#node/bench/measure/page-driver.ts';

const ROUNDS = 3;
/** Each visit has a random seed, so the first leader needs more samples than the frames. */
const VISITS_PER_ROUND = 3;
const WINDOW_MILLIS = 3000;

/** The first lesson, and a late step that needs most of a long lesson to be simulated. */
const LESSON_LINKS = ['what-is-etcd', 'figure-8&beat=8'];
const FIRST_FRAME = 'lesson-link, playground for comparison';

interface Site {
  readonly folder: string;
  readonly server: PreviewServer;
}

interface Sample {
  readonly name: string;
  readonly unit: string;
  readonly value: number;
}

async function serveFolder(folder: string): Promise<Site> {
  const server = await preview({
    configFile: false,
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 4310, strictPort: false },
  });
  // The process must still exit if the benchmark fails.
  server.httpServer.unref();
  return { folder, server };
}

/** Lists the scripts that the page has loaded, including lazy chunks but not its workers. */
const SCRIPTS = `performance.getEntriesByType('resource')
  .map(({ name }) => new URL(name).pathname)
  .filter((path) => path.endsWith('.js') && !/-(worker|thread)-/.test(path))`;

async function firstVisit(browser: Browser, { folder, server }: Site): Promise<readonly Sample[]> {
  const page = await newPage(browser);
  await page.goto(addressOf(server));
  const leaderAt = await waitForLeader(page);
  let bytes = 0;
  for (const path of new Set(v.parse(v.array(v.string()), await page.evaluate(SCRIPTS))))
    bytes += gzipSync(readFileSync(join(folder, path)), { level: 9 }).length;
  await page.context().close();
  return [
    { name: 'first leader', unit: 'ms', value: leaderAt },
    { name: 'JavaScript until then, gzipped', unit: 'KiB', value: bytes / 1024 },
  ];
}

async function lessonLinks(browser: Browser, { server }: Site): Promise<readonly Sample[]> {
  const address = addressOf(server);
  const value = await timeToElement(browser, address, '.member-button');
  const samples = [{ name: FIRST_FRAME, unit: 'ms', value }];
  for (const link of LESSON_LINKS) {
    const shownAt = await timeToElement(browser, `${address}?lesson=${link}`, '.lesson-picture');
    samples.push({ name: `lesson-link, ${link}`, unit: 'ms', value: shownAt });
  }
  return samples;
}

const frameSamples = (load: string, { cpu, perSecond }: FrameTimes): readonly Sample[] => [
  { name: `${load}, CPU per frame, p50`, unit: 'ms', value: cpu.p50 },
  { name: `${load}, CPU per frame, p95`, unit: 'ms', value: cpu.p95 },
  { name: `${load}, CPU per second`, unit: 'ms', value: cpu.perSecond },
  { name: `${load}, frame rate`, unit: 'frames/s', value: perSecond },
];

async function frames(browser: Browser, site: Site, allPanels = false): Promise<readonly Sample[]> {
  const page = await openSevenMembers(browser, addressOf(site.server));
  if (allPanels) await openHiddenPanels(page);
  const idle = await traceFrames(browser, page, WINDOW_MILLIS);
  await startLoad(page);
  const commitRate = await countCommits(page);
  const loaded = await traceFrames(browser, page, WINDOW_MILLIS);
  const committed = { name: '1,000 puts/s, committed', unit: 'puts/s', value: await commitRate() };
  await page.context().close();
  return [...frameSamples('7 members', idle), ...frameSamples('1,000 puts/s', loaded), committed];
}

/** Returns one row for each name among the samples. */
function summarize(samples: readonly Sample[]): readonly Row[] {
  const units = new Map(samples.map(({ name, unit }) => [name, unit]));
  return [...units].map(([name, unit]) =>
    rowOf(
      `first screen: ${name}`,
      unit,
      samples.filter((sample) => sample.name === name).map(({ value }) => value),
    ),
  );
}

/** Returns a baseline's row for the same measurement and the ratio to it, if it has one. */
function compare(row: Row, label: string, baseline: readonly Sample[]): readonly Row[] {
  const other = summarize(baseline).find(({ name }) => name === row.name);
  if (other === undefined) return [];
  return [
    { ...other, name: `${row.name}: ${label}` },
    ratioRow(`${row.name}: ratio to ${label}`, row, other),
  ];
}

/** Returns the ratio of a lesson link's time to the playground's first frame, if it is one. */
function compareLink(row: Row, all: readonly Row[]): readonly Row[] {
  const firstFrame = all.find(({ name }) => name.endsWith(FIRST_FRAME));
  return firstFrame !== undefined && LESSON_LINKS.some((link) => row.name.endsWith(link))
    ? [ratioRow(`${row.name}: ratio to playground`, row, firstFrame)]
    : [];
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const { BASELINE: folder, ROUNDS: wanted } = process.env;
  const rounds = Number(wanted ?? ROUNDS);
  if (!Number.isInteger(rounds) || rounds < 1)
    throw new Error(`ROUNDS=${wanted} must be a positive whole number`);
  if (folder !== undefined && !existsSync(join(folder, 'sw.js')))
    throw new Error(`BASELINE=${folder} is not a built site; name the dist folder of a build`);
  if (!existsSync('dist/index.html'))
    await build({ configFile: 'vite.config.ts', logLevel: 'warn' });
  const site = await serveFolder(resolve('dist'));
  const baseline = folder === undefined ? undefined : await serveFolder(resolve(folder));
  const browser = await chromium.launch(CHROMIUM);
  const ours: Sample[] = [];
  const theirs: Sample[] = [];
  const theirsWithPanels: Sample[] = [];
  try {
    for (let round = 0; round < rounds; round++) {
      for (let visit = 0; visit < VISITS_PER_ROUND; visit++) {
        ours.push(...(await firstVisit(browser, site)), ...(await lessonLinks(browser, site)));
        if (baseline !== undefined) theirs.push(...(await firstVisit(browser, baseline)));
      }
      ours.push(...(await frames(browser, site)));
      if (baseline === undefined) continue;
      theirs.push(...(await frames(browser, baseline)));
      theirsWithPanels.push(...(await frames(browser, baseline, true)));
    }
  } finally {
    await browser.close();
    await site.server.close();
    await baseline?.server.close();
  }
  return summarize(ours).flatMap((row, _, all) => [
    row,
    ...compareLink(row, all),
    ...compare(row, 'baseline', theirs),
    ...compare(row, 'baseline with panels', theirsWithPanels),
  ]);
}
