/** Measures a first visit on a slow network, and the frame rate on a slow processor. */
import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import * as v from 'valibot';
import type { Plugin } from 'vite';
import type { Sample } from '#node/bench/measure/bench-row.ts';
import { newPage, timeToElement, waitForLeader, type Site } from '#node/bench/page/driver.ts';

/** 1.6 Mbit/s. */
const BYTES_PER_MILLI = 200;
const ROUND_TRIP_MILLIS = 150;
const COMPRESSED_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
};

const CPU_SLOWDOWN = 4;
/** Lets the downloads that follow the first leader finish. */
const SETTLE_MILLIS = 6000;
const ACTION_MILLIS = 4000;
/** The buttons and menu items to click for each action. */
const ACTIONS = [
  [/^Send/],
  [/^Kill the leader/],
  [/^Repair everything/],
  [/^Partition the network/, /^Isolate the leader/],
  [/^Send/],
];

/** Serves a build over one slow line. The server sets the limit, so that workers share it too. */
export const slowLine = (folder: string): Plugin => ({
  name: 'slow-line',
  configurePreviewServer({ middlewares }) {
    let freeAt = 0;
    middlewares.use(({ url = '/' }, response, next) => {
      const { pathname } = new URL(url, 'http://localhost');
      const isNewVisit = pathname === '/';
      const file = join(folder, isNewVisit ? 'index.html' : pathname);
      if (!existsSync(file)) {
        next();
        return;
      }
      // Downloads that the previous visit abandoned no longer occupy the line.
      if (isNewVisit) freeAt = 0;
      const type = COMPRESSED_TYPES[extname(file)];
      const body = type === undefined ? readFileSync(file) : gzipSync(readFileSync(file));
      freeAt = Math.max(freeAt, Date.now() + ROUND_TRIP_MILLIS) + body.length / BYTES_PER_MILLI;
      const headers = {
        'cache-control': 'max-age=600',
        ...(type === undefined ? {} : { 'content-type': type, 'content-encoding': 'gzip' }),
      };
      setTimeout(() => response.writeHead(200, headers).end(body), freeAt - Date.now());
    });
  },
});

const RECORD_FRAMES = `window.frameTimes = [];
requestAnimationFrame(function frame(now) {
  window.frameTimes.push(now);
  requestAnimationFrame(frame);
})`;
const FRAME_RATE = '1000 * (frameTimes.length - 1) / (frameTimes.at(-1) - frameTimes[0])';

async function frameRateDuringActions(page: Page): Promise<number> {
  await page.evaluate(RECORD_FRAMES);
  for (const names of ACTIONS) {
    for (const name of names)
      await page
        .getByRole('button', { name })
        .or(page.getByRole('menuitem', { name }))
        .first()
        .click();
    await page.waitForTimeout(ACTION_MILLIS);
  }
  return v.parse(v.number(), await page.evaluate(FRAME_RATE));
}

async function visit(
  { browser, address }: Site,
  slowdown: number,
): Promise<{ leaderAt: number; frameRate: number }> {
  const page = await newPage(browser, {
    viewport: { width: 1366, height: 768 },
    serviceWorkers: 'block',
  });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  await page.goto(address);
  const leaderAt = await waitForLeader(page);
  await page.waitForTimeout(SETTLE_MILLIS);
  const frameRate = await frameRateDuringActions(page);
  await page.context().close();
  return { leaderAt, frameRate };
}

/** @param site must be served through {@link slowLine} */
export async function slowVisits(site: Site): Promise<Sample[]> {
  const placeholderAt = await timeToElement(site.browser, site.address, 'svg .member');
  const normal = await visit(site, 1);
  const throttled = await visit(site, CPU_SLOWDOWN);
  return [
    { name: 'placeholder', unit: 'ms', value: placeholderAt },
    { name: 'first leader', unit: 'ms', value: normal.leaderAt },
    { name: 'frame rate', unit: 'frames/s', value: normal.frameRate },
    {
      name: `frame rate, main thread throttled ${CPU_SLOWDOWN}×`,
      unit: 'frames/s',
      value: throttled.frameRate,
    },
  ];
}
