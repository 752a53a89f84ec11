/** Drives the page for benchmarks. */
import type { EventEmitter } from 'node:events';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import * as v from 'valibot';
import { frameTimes, type FrameTimes } from '#node/bench/measure/frame-times.ts';

/** A built site that is being served, and the browser that visits it. */
export interface Site {
  readonly browser: Browser;
  readonly address: string;
  readonly folder: string;
  /** The HTTP server, which emits `request` for the requests of every thread. */
  readonly server: EventEmitter;
}

/** Wall time in ms for the log, the feed and the JIT compiler to reach a steady state. */
const SETTLE_MILLIS = 2000;

/** Records when the headline first names a leader, in ms since the start of the navigation. */
const WATCH_HEADLINE = `new MutationObserver((_, observer) => {
  if (!/is leader in term/.test(document.querySelector('.headline')?.textContent)) return;
  window.leaderAt = performance.now();
  observer.disconnect();
}).observe(document, { subtree: true, childList: true, characterData: true })`;

/** The page's CSP would block evaluated strings. */
export const CONTEXT = { viewport: { width: 1440, height: 900 }, locale: 'en-US', bypassCSP: true };

/** Opens a tab with an empty cache and no stored data. */
export async function newPage(
  browser: Browser,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const context = await browser.newContext({ ...CONTEXT, ...options });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  await page.addInitScript(WATCH_HEADLINE);
  return page;
}

/** Returns the ms from the start of the navigation to the first leader. */
export async function waitForLeader(page: Page): Promise<number> {
  const found = await page.waitForFunction('window.leaderAt', undefined, { polling: 250 });
  return v.parse(v.number(), await found.jsonValue());
}

/**
 * Watches for an element in every document that the page loads from now on.
 * @returns a function that returns the ms from the start of the navigation until it exists
 */
export async function watchFor(page: Page, selector: string): Promise<() => Promise<number>> {
  await page.addInitScript(`new MutationObserver((_, observer) => {
    if (document.querySelector(${JSON.stringify(selector)}) === null) return;
    window.shownAt = performance.now();
    observer.disconnect();
  }).observe(document, { subtree: true, childList: true, attributeFilter: ['disabled', 'aria-label'] })`);
  return async () => {
    const found = await page.waitForFunction('window.shownAt', undefined, { polling: 250 });
    return v.parse(v.number(), await found.jsonValue());
  };
}

/** Opens an address in a new tab, and returns the ms until an element exists. */
export async function timeToElement(
  browser: Browser,
  address: string,
  selector: string,
): Promise<number> {
  const page = await newPage(browser);
  const shownAt = await watchFor(page, selector);
  await page.goto(address);
  const millis = await shownAt();
  await page.context().close();
  return millis;
}

const showTab = (page: Page, name: string): Promise<void> =>
  page.getByRole('tab', { name, exact: true }).click();

export const showTerminal = (page: Page): Promise<void> => showTab(page, 'Terminal');

export async function typeCommand(page: Page, line: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Command line' }).fill(line);
  await page.keyboard.press('Enter');
}

/** Runs a command in the terminal, and then hides the terminal again. */
async function run(page: Page, line: string): Promise<void> {
  await showTerminal(page);
  await typeCommand(page, line);
  await showTab(page, 'Client');
}

/** Opens the first screen with an idle cluster at 1× speed. */
export async function openCluster({ browser, address }: Site, members: number): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(address);
  await run(page, `play new --nodes ${members} --seed 7`);
  await page.getByText(`${members} members`).first().waitFor();
  await page.getByRole('combobox', { name: /^Speed/ }).selectOption({ label: '1×' });
  await page.getByRole('status', { name: /is leader in term/ }).waitFor();
  await page.waitForTimeout(SETTLE_MILLIS);
  return page;
}

/** Starts 1,000 puts per second. */
export async function startLoad(page: Page): Promise<void> {
  await run(page, 'play traffic start --clients 16 --rate 1000 --mix put --keys 1000 --size 128');
  await page.waitForTimeout(SETTLE_MILLIS);
}

/** Measures the frames of the next `millis` of wall time. */
export async function traceFrames(
  browser: Browser,
  page: Page,
  millis: number,
): Promise<FrameTimes> {
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline', '__metadata'] });
  await page.waitForTimeout(millis);
  return frameTimes((await browser.stopTracing()).toString('utf8'));
}

/** Records the headline's commit index with the wall and virtual ms, whenever it changes. */
const WATCH_COMMITS = `(() => {
  const headline = document.querySelector('.headline');
  const slider = document.querySelector('.timeline-slider');
  window.commits = [];
  new MutationObserver(() => {
    const index = /Commit\\D+([\\d,]+)/.exec(headline.textContent)?.[1].replaceAll(',', '');
    const now = Number(slider?.getAttribute('aria-valuenow') ?? 0);
    if (index !== undefined) window.commits.push({ at: performance.now(), now, index: Number(index) });
  }).observe(headline, { subtree: true, childList: true, characterData: true });
})()`;
const Commits = v.array(v.object({ at: v.number(), now: v.number(), index: v.number() }));

/** Amounts per wall second. */
export interface Progress {
  readonly entries: number;
  readonly virtualSeconds: number;
  /** How often the page showed a new commit index. */
  readonly updates: number;
}

/**
 * Starts to count committed entries. A slow machine cannot simulate the traffic in real time.
 * @returns a function that reports the progress since its previous call
 */
export async function countCommits(page: Page): Promise<() => Promise<Progress>> {
  await page.evaluate(WATCH_COMMITS);
  return async () => {
    // The last record stays, so that no time passes unmeasured between two calls.
    const taken = await page.evaluate(
      'window.commits.splice(0, Infinity, ...window.commits.slice(-1))',
    );
    const [first, ...later] = v.parse(Commits, taken);
    const last = later.at(-1);
    if (first === undefined || last === undefined) throw new Error('the commit index did not rise');
    const seconds = (last.at - first.at) / 1000;
    return {
      entries: (last.index - first.index) / seconds,
      virtualSeconds: (last.now - first.now) / 1000 / seconds,
      updates: later.length / seconds,
    };
  };
}
