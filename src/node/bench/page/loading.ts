/** Measures how quickly the page loads. Each visit starts with an empty cache. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as v from 'valibot';
import { ratioRow, type Row, type Sample } from '#node/bench/measure/bench-row.ts';
import { newPage, timeToElement, waitForLeader, type Site } from '#node/bench/page/driver.ts';

const THREE_LIVE = `document.querySelectorAll('[role="button"][aria-label$=", up"]').length >= 3 && performance.now()`;

export async function liveMembers({ browser, address }: Site): Promise<Sample[]> {
  const page = await newPage(browser);
  // Let the browser settle after opening a window, since a real user already has one open.
  await page.waitForTimeout(1000);
  await page.goto(address, { waitUntil: 'commit' });
  const handle = await page.waitForFunction(THREE_LIVE, undefined, { polling: 'raf' });
  const value = Number(await handle.jsonValue());
  await page.context().close();
  const note = 'fresh profile, built site';
  return [{ name: 'navigation to three live members', unit: 'ms', value, note }];
}

/** Collects the browser's own paint timings and input-to-frame latencies. */
const OBSERVE = `(() => {
  window.measured = { first: 0, largest: 0, events: [] };
  new PerformanceObserver((list) => { for (const e of list.getEntries()) if (e.name === 'first-contentful-paint') window.measured.first = e.startTime; })
    .observe({ type: 'paint', buffered: true });
  new PerformanceObserver((list) => { for (const e of list.getEntries()) window.measured.largest = e.startTime; })
    .observe({ type: 'largest-contentful-paint', buffered: true });
  new PerformanceObserver((list) => { for (const e of list.getEntries()) if (e.interactionId > 0 && e.name === 'pointerup') window.measured.events.push(e.duration); })
    .observe({ type: 'event', durationThreshold: 16 });
})()`;
const MEASURED = v.object({ first: v.number(), largest: v.number(), events: v.array(v.number()) });
/** The tabs that are hidden at first, and then those that are shown at first. */
const TABS = ['Terminal', 'Member', 'Data', 'Safety', 'Client', 'Events'] as const;

export const PAINT_VISITS = 7;

export async function paintsAndClicks({ browser, address }: Site): Promise<Sample[]> {
  const page = await newPage(browser);
  await page.addInitScript(OBSERVE);
  await page.goto(address);
  await waitForLeader(page);
  for (const name of TABS) {
    await page.getByRole('tab', { name }).click();
    await page.waitForTimeout(300);
  }
  const { first, largest, events } = v.parse(MEASURED, await page.evaluate('window.measured'));
  await page.context().close();
  const note = `${PAINT_VISITS} visits with an empty cache, from the start of the navigation`;
  return [
    { name: 'first contentful paint', unit: 'ms', value: first, note },
    { name: 'largest contentful paint', unit: 'ms', value: largest, note },
    {
      name: 'from a click to the frame that shows it, worst of a visit',
      unit: 'ms',
      value: Math.max(0, ...events),
      note: 'opens each tab, including code loading; browsers round to 8 ms',
    },
  ];
}

/** Scripts are counted at the server, because the page cannot see the requests of its workers. */
export async function firstLeader({ browser, address, folder, server }: Site): Promise<Sample[]> {
  const page = await newPage(browser);
  const requestedAt = new Map<string, number>();
  const record = ({ url = '', headers }: IncomingMessage): void => {
    const isForOfflineCopy = headers.referer?.endsWith('/sw.js') === true;
    if (url.endsWith('.js') && !isForOfflineCopy && !requestedAt.has(url))
      requestedAt.set(url, Date.now());
  };
  server.prependListener('request', record);
  await page.goto(address);
  const leaderAt = await waitForLeader(page);
  server.off('request', record);
  const startedAt = v.parse(v.number(), await page.evaluate('performance.timeOrigin'));
  let bytes = 0;
  for (const [path, at] of requestedAt)
    if (at <= startedAt + leaderAt)
      bytes += gzipSync(readFileSync(join(folder, path)), { level: 9 }).length;
  await page.context().close();
  return [
    { name: 'first leader', unit: 'ms', value: leaderAt },
    { name: 'JavaScript of all threads until then, gzipped', unit: 'KiB', value: bytes / 1024 },
  ];
}

/** The first lesson, and a late step that needs most of a long lesson to be simulated. */
const LESSON_LINKS = ['what-is-etcd', 'figure-8&beat=8'];
const WHOLE_STEP = '.guided:has(.step-card) .lesson-picture';
const FIRST_FRAME = 'lesson-link, playground for comparison';

export async function lessonLinks({ browser, address }: Site): Promise<Sample[]> {
  const value = await timeToElement(browser, address, '.member-button');
  const samples = [{ name: FIRST_FRAME, unit: 'ms', value }];
  for (const link of LESSON_LINKS) {
    const shownAt = await timeToElement(browser, `${address}?lesson=${link}`, WHOLE_STEP);
    samples.push({ name: `lesson-link, ${link}`, unit: 'ms', value: shownAt });
  }
  return samples;
}

/** Returns the ratio of a lesson link's time to the playground's first frame, if it is one. */
export function compareLink(row: Row, all: readonly Row[]): readonly Row[] {
  const firstFrame = all.find(({ name }) => name.endsWith(FIRST_FRAME));
  return firstFrame !== undefined && LESSON_LINKS.some((link) => row.name.endsWith(link))
    ? [ratioRow(`${row.name}: ratio to playground`, row, firstFrame)]
    : [];
}
