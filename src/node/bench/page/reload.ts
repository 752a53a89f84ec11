/** Measures how the number of stored runs affects a reload and the Runs dialog. */
import type { Page } from '@playwright/test';
import * as v from 'valibot';
import { CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import type { Sample } from '#node/bench/measure/bench-row.ts';
import {
  CONTEXT,
  showTerminal,
  typeCommand,
  watchFor,
  type Site,
} from '#node/bench/page/driver.ts';
import { multiplyRun } from '#node/bench/page/multiply-run.ts';

export const MANY_RUNS = 500;
/** The members are shown, and the paused run can be continued. */
const USABLE = 'body:has(.member-button[aria-label$=", up"]) button[aria-label="Run"]:enabled';
/** Wall time in ms for the page to finish loading. */
const SETTLE_MILLIS = 1000;
/** Wall time in ms for a paused run to reach the disk. */
const WRITE_MILLIS = 15_000;

/** Resolves to the ms from the next click until the dialog's rows have been painted. */
const WATCH_DIALOG = `void (window.dialogMillis = new Promise((resolve) => {
  addEventListener('click', ({ timeStamp }) => {
    new MutationObserver((_, observer) => {
      if (document.querySelector('dialog[open] li') === null) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
    }).observe(document, { subtree: true, childList: true, attributeFilter: ['open'] });
  }, { once: true, capture: true });
}))`;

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

async function addSmallRun(page: Page): Promise<void> {
  await page.getByRole('combobox', { name: /^Speed/ }).selectOption({ label: '2×' });
  await start(page, 101, 'etcdctl put small 1');
  await page.locator('.log-card').filter({ hasText: 'small' }).waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
}

/** Writes until the page pauses with its warning about memory. */
async function addLargeRun(page: Page): Promise<void> {
  await start(page, 7, 'play traffic start --rate 100 --mix put --keys 1000 --size 65536');
  await page.getByRole('combobox', { name: /^Speed/ }).selectOption('fastest');
  await page.getByText('this tab may run out of memory').waitFor();
}

async function store(
  { page, address }: Profile,
  add: (page: Page) => Promise<void>,
): Promise<void> {
  await page.goto(address);
  await add(page);
  await page.waitForTimeout(WRITE_MILLIS);
  await page.goto('about:blank');
}

async function openDialog(page: Page): Promise<Sample> {
  await page.waitForTimeout(SETTLE_MILLIS);
  await page.evaluate(WATCH_DIALOG);
  await page.getByRole('button', { name: 'Runs', exact: true }).click();
  const value = v.parse(v.number(), await page.evaluate('window.dialogMillis'));
  const note = `${await page.locator('dialog[open] li').count()} rows`;
  return { name: 'Runs dialog', unit: 'ms', value, note };
}

async function reload({ page, address, usableAt }: Profile, name: string): Promise<Sample> {
  await page.goto(address);
  await usableAt();
  await page.waitForTimeout(SETTLE_MILLIS);
  await page.reload();
  const value = await usableAt();
  const time = await page.locator('.timeline-slider').getAttribute('aria-valuetext');
  return { name, unit: 'ms', value, note: `paused at ${time}` };
}

/**
 * Returns the samples of a profile with many runs, and of one with a single run. They take turns,
 * so that a busy machine affects both alike. `ONLY=small` leaves out the large run.
 */
export async function reloadsInTurns(
  site: Site,
  rounds: number,
): Promise<{ readonly many: readonly Sample[]; readonly one: readonly Sample[] }> {
  const [many, one] = [await openProfile(site), await openProfile(site)];
  const profiles = [many, one];
  const inTurns = async (measure: (profile: Profile) => Promise<Sample[]>): Promise<void> => {
    for (let round = 0; round < rounds; round++)
      for (const profile of round % 2 === 0 ? profiles : profiles.toReversed()) {
        profile.samples.push(...(await measure(profile)));
        // The site's background work would slow down the other profile.
        await profile.page.goto('about:blank');
      }
  };
  try {
    for (const profile of profiles) await store(profile, addSmallRun);
    await multiplyRun(many.page, site.address, MANY_RUNS);
    await inTurns(async (each) => [await reload(each, 'small run'), await openDialog(each.page)]);
    if (process.env['ONLY'] !== 'small') {
      for (const profile of profiles) await store(profile, addLargeRun);
      await inTurns(async (each) => [await reload(each, 'run at the memory limit')]);
    }
    return { many: many.samples, one: one.samples };
  } finally {
    for (const { page } of profiles) await page.context().close();
  }
}
