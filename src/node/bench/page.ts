/**
 * Measures the built site (dist, built if missing) in Chromium. The name by which the benchmark is
 * run selects its rows: `page`, `browser`, `first-screen`, `reload`, `search` or `slow-device`.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium } from '@playwright/test';
import { build } from 'vite';
import { addressOf, CHROMIUM, openHarness, serve } from '#node/bench/measure/bench-harness.ts';
import {
  ratioRow,
  repeat,
  summarize,
  type Row,
  type Sample,
} from '#node/bench/measure/bench-row.ts';
import type { Site } from '#node/bench/page/driver.ts';
import {
  cpuPerFrame,
  framesAndScrubs,
  framesWhileTyping,
  minuteUnderLoad,
} from '#node/bench/page/frames.ts';
import {
  compareLink,
  firstLeader,
  lessonLinks,
  liveMembers,
  PAINT_VISITS,
  paintsAndClicks,
} from '#node/bench/page/loading.ts';
import { MANY_RUNS, reloadsInTurns } from '#node/bench/page/reload.ts';
import { firstDownload, keysToResults } from '#node/bench/page/search.ts';
import { slowLine, slowVisits } from '#node/bench/page/slow-device.ts';

const REPETITIONS = 5;
const WRITERS = { clients: 100, valueBytes: 256, wallMillis: 2000 };
const ROUNDS = 3;
/** Each visit has a random seed, so the first leader needs more samples than the frames. */
const VISITS_PER_ROUND = 3;

/** Measures puts per second with each member in its own worker. */
async function workerThroughput(): Promise<Sample[]> {
  const harness = await openHarness();
  const name = `${WRITERS.clients} writers of ${WRITERS.valueBytes} bytes, 3 members`;
  const note = 'full trace hash, page not drawing';
  try {
    return await repeat(REPETITIONS, async () => [
      { name, unit: 'puts/s', value: await harness.load(true, WRITERS), note },
    ]);
  } finally {
    await harness.close();
  }
}

const browserRows = async (site: Site): Promise<Row[]> => [
  ...summarize('workers', await workerThroughput()),
  ...summarize('page', await repeat(REPETITIONS, () => liveMembers(site))),
  ...summarize('page', await framesWhileTyping(site)),
];

const pageRows = async (site: Site): Promise<Row[]> => [
  ...summarize('page', await repeat(PAINT_VISITS, () => paintsAndClicks(site))),
  ...summarize('page', await framesAndScrubs(site)),
];

/** Returns a baseline's row for the same measurement and the ratio to it, if it has one. */
function compare(row: Row, baseline: readonly Row[], label = 'baseline'): readonly Row[] {
  const other = baseline.find(({ name }) => name === row.name);
  if (other === undefined) return [];
  return [
    { ...other, name: `${row.name}: ${label}` },
    ratioRow(`${row.name}: ratio to ${label}`, row, other),
  ];
}

interface Turns {
  readonly rounds: number;
  readonly baseline: Site | undefined;
}

/**
 * `BASELINE=DIR` also measures the built site in DIR and reports ratios. The builds take turns, so
 * that a busy machine affects both alike. `ROUNDS=N` sets the number of turns.
 */
async function readTurns(openSite: (folder: string) => Promise<Site>): Promise<Turns> {
  const { BASELINE: folder, ROUNDS: wanted } = process.env;
  const rounds = Number(wanted ?? ROUNDS);
  if (!Number.isInteger(rounds) || rounds < 1)
    throw new Error(`ROUNDS=${wanted} must be a positive whole number`);
  if (folder !== undefined && !existsSync(join(folder, 'sw.js')))
    throw new Error(`BASELINE=${folder} is not a built site; name the dist folder of a build`);
  return { rounds, baseline: folder === undefined ? undefined : await openSite(folder) };
}

async function slowDeviceRows(site: Site, { rounds, baseline }: Turns): Promise<Row[]> {
  const ours: Sample[] = [];
  const theirs: Sample[] = [];
  for (let round = 0; round < rounds; round++) {
    ours.push(...(await slowVisits(site)));
    if (baseline !== undefined) theirs.push(...(await slowVisits(baseline)));
  }
  return summarize('slow device', ours).flatMap((row) => [
    row,
    ...compare(row, summarize('slow device', theirs)),
  ]);
}

async function reloadRows(site: Site, { rounds }: Turns): Promise<Row[]> {
  const { many, one } = await reloadsInTurns(site, rounds);
  return summarize('reload', many).flatMap((row) => [
    { ...row, name: `${row.name}: ${MANY_RUNS} runs` },
    ...compare(row, summarize('reload', one), 'one run'),
  ]);
}

async function searchRows(site: Site, { baseline }: Turns): Promise<Row[]> {
  const theirs = baseline === undefined ? [] : summarize('search', [firstDownload(baseline)]);
  return summarize('search', [
    firstDownload(site),
    ...(await keysToResults(site, true)),
    ...(await keysToResults(site, false)),
  ]).flatMap((row) => [row, ...compare(row, theirs)]);
}

async function firstScreenRows(site: Site, { rounds, baseline }: Turns): Promise<Row[]> {
  const ours: Sample[] = [];
  const theirs: Sample[] = [];
  for (let round = 0; round < rounds; round++) {
    for (let visit = 0; visit < VISITS_PER_ROUND; visit++) {
      ours.push(...(await firstLeader(site)), ...(await lessonLinks(site)));
      if (baseline !== undefined) theirs.push(...(await firstLeader(baseline)));
    }
    ours.push(...(await cpuPerFrame(site)));
    if (baseline !== undefined) theirs.push(...(await cpuPerFrame(baseline)));
  }
  ours.push(...(await minuteUnderLoad(site)));
  if (baseline !== undefined) theirs.push(...(await minuteUnderLoad(baseline)));
  return summarize('first screen', ours).flatMap((row, _, all) => [
    row,
    ...compareLink(row, all),
    ...compare(row, summarize('first screen', theirs)),
  ]);
}

/** Rows for `npm run bench`. */
export async function rows(name: string): Promise<readonly Row[]> {
  if (!existsSync('dist/index.html'))
    await build({ configFile: 'vite.config.ts', logLevel: 'warn' });
  const browser = await chromium.launch(CHROMIUM);
  const resources: { close(): Promise<void> }[] = [browser];
  const openSite = async (folder: string): Promise<Site> => {
    const plugins = name === 'slow-device' ? [slowLine(folder)] : [];
    const server = await serve({ configFile: false, plugins, build: { outDir: resolve(folder) } });
    resources.push(server);
    return { browser, folder, address: addressOf(server), server: server.httpServer };
  };
  try {
    const site = await openSite('dist');
    if (name === 'browser') return await browserRows(site);
    if (name === 'first-screen') return await firstScreenRows(site, await readTurns(openSite));
    if (name === 'reload') return await reloadRows(site, await readTurns(openSite));
    if (name === 'search') return await searchRows(site, await readTurns(openSite));
    if (name === 'slow-device') return await slowDeviceRows(site, await readTurns(openSite));
    return await pageRows(site);
  } finally {
    for (const resource of resources) await resource.close();
  }
}
