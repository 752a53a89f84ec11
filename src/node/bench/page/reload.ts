/** Measures the time from a reload to the first usable frame of a stored run. */
import type { Page } from '@playwright/test';
import { CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import type { Sample } from '#node/bench/measure/bench-row.ts';
import {
  CONTEXT,
  showTerminal,
  typeCommand,
  watchFor,
  type Site,
} from '#node/bench/page/driver.ts';
import { UNNAMED_RUNS_MAX } from '#protocol/saved-runs.ts';

/** The members are shown, and the paused run can be continued. */
const USABLE = 'body:has(.member-button[aria-label$=", up"]) button[aria-label="Run"]:enabled';
/** Wall time in ms for the page to finish loading. */
const SETTLE_MILLIS = 1000;
/** Wall time in ms for a paused run to reach the disk. */
const WRITE_MILLIS = 15_000;

interface Profile {
  readonly page: Page;
  readonly address: string;
  readonly usableAt: () => Promise<number>;
  readonly samples: Sample[];
}

/** Uses a profile on disk, because other contexts keep their databases in memory. */
async function openProfile({ browser, address }: Site): Promise<Profile> {
  const context = await browser
    .browserType()
    .launchPersistentContext('', { ...CHROMIUM, ...CONTEXT, reducedMotion: 'reduce' });
  context.setDefaultTimeout(180_000);
  const page = await context.newPage();
  return { page, address, usableAt: await watchFor(page, USABLE), samples: [] };
}

/** Starts a cluster, and enters a command line. */
async function start(page: Page, seed: number, line: string): Promise<void> {
  await showTerminal(page);
  await typeCommand(page, `play new --nodes 3 --seed ${seed}`);
  await page.getByText(`seed ${seed} ·`).waitFor();
  await typeCommand(page, line);
}

async function addSmallRuns(page: Page, count: number): Promise<void> {
  await page.getByRole('combobox', { name: /^Speed/ }).selectOption({ label: '2×' });
  for (let seed = 101; seed <= 100 + count; seed++) {
    await start(page, seed, `etcdctl put key-${seed} 1`);
    await page
      .locator('.log-card')
      .filter({ hasText: `key-${seed}` })
      .waitFor();
  }
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
}

/** Writes until the page pauses with its warning about memory. */
async function addLargeRun(page: Page): Promise<void> {
  await start(page, 7, 'play traffic start --rate 100 --mix put --keys 1000 --size 65536');
  await page.getByRole('combobox', { name: /^Speed/ }).selectOption('fastest');
  await page.getByText('this tab may run out of memory').waitFor();
}

const RUNS = [
  { name: 'small run', add: addSmallRuns },
  { name: 'run at the size limit', add: addLargeRun },
];

/** Leaves the site afterward, so that its background work cannot slow down the other build. */
async function reload({ page, address, usableAt }: Profile, name: string): Promise<Sample> {
  await page.goto(address);
  await usableAt();
  await page.waitForTimeout(SETTLE_MILLIS);
  await page.reload();
  const value = await usableAt();
  const time = await page.locator('.timeline-slider').getAttribute('aria-valuetext');
  await page.goto('about:blank');
  return { name, unit: 'ms', value, note: `paused at ${time}` };
}

/** Returns the samples of the site with a full list of runs, and of the baseline with one run. */
export async function reloadsInTurns(
  site: Site,
  baseline: Site | undefined,
  rounds: number,
): Promise<readonly (readonly Sample[])[]> {
  const ours = await openProfile(site);
  const profiles = baseline === undefined ? [ours] : [ours, await openProfile(baseline)];
  try {
    for (const { name, add } of RUNS) {
      for (const { page, address } of profiles) {
        await page.goto(address);
        await add(page, page === ours.page ? UNNAMED_RUNS_MAX : 1);
        await page.waitForTimeout(WRITE_MILLIS);
        await page.goto('about:blank');
      }
      for (let round = 0; round < rounds; round++)
        for (const profile of round % 2 === 0 ? profiles : profiles.toReversed())
          profile.samples.push(await reload(profile, name));
    }
    return profiles.map(({ samples }) => samples);
  } finally {
    for (const { page } of profiles) await page.context().close();
  }
}
