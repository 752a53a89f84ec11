/** Measures how smoothly the page draws a running cluster. */
import type { Page } from '@playwright/test';
import * as v from 'valibot';
import { repeat, type Sample } from '#node/bench/measure/bench-row.ts';
import type { FrameTimes } from '#node/bench/measure/frame-times.ts';
import {
  countCommits,
  openCluster,
  showTerminal,
  startLoad,
  traceFrames,
  typeCommand,
  type Progress,
  type Site,
} from '#node/bench/page/driver.ts';

const WINDOWS = 5;
const WINDOW_MILLIS = 3000;
const EACH_WINDOW = `each of ${WINDOWS} windows of ${WINDOW_MILLIS / 1000} s`;
const SCRUBS = 20;
const MINUTE_WINDOWS = 6;

const workAndGap = (load: string, { work, gap }: FrameTimes, note: string): Sample[] => [
  { name: `main-thread work per frame, ${load}`, unit: 'ms', value: work, note },
  { name: `gap between frames, ${load}`, unit: 'ms', value: gap, note },
];

/** Measures five members while a user writes keys in the terminal. */
export async function framesWhileTyping(site: Site): Promise<Sample[]> {
  const page = await openCluster(site, 5);
  await showTerminal(page);
  const samples = await repeat(WINDOWS, async (index) => {
    await typeCommand(page, `etcdctl put key-${index} value`);
    const times = await traceFrames(site.browser, page, WINDOW_MILLIS);
    return workAndGap('5 members at 1×', times, `p95 of ${EACH_WINDOW}`);
  });
  await page.context().close();
  return samples;
}

/** Records the delay from a keydown on the timeline until it shows the new time. */
const WATCH = `(() => {
  const slider = document.querySelector('.timeline-slider');
  window.scrubs = [];
  let since = 0;
  slider.addEventListener('keydown', () => { since = performance.now(); }, true);
  new MutationObserver(() => { if (since > 0) { window.scrubs.push(performance.now() - since); since = 0; } })
    .observe(slider, { attributes: true, attributeFilter: ['aria-valuenow'] });
})()`;

async function scrubs(page: Page): Promise<Sample[]> {
  await page
    .getByRole('region', { name: 'Time' })
    .getByRole('button', { name: 'Pause', exact: true })
    .click();
  await page.evaluate(WATCH);
  await page.getByRole('slider', { name: 'Timeline position' }).focus();
  for (let i = 0; i < SCRUBS; i++) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(400);
  }
  const delays = v.parse(
    v.pipe(v.array(v.number()), v.minLength(1)),
    await page.evaluate('window.scrubs'),
  );
  return delays.map((value) => ({
    name: 'from a key press on the timeline to the next frame, 7 members',
    unit: 'ms',
    value,
    note: 'one second back per key press, idle cluster',
  }));
}

/** Measures seven members in wall time: idle, while the user rewinds, and under load. */
export async function framesAndScrubs(site: Site): Promise<Sample[]> {
  const windows = (page: Page, load: string): Promise<Sample[]> =>
    repeat(WINDOWS, async () => {
      const times = await traceFrames(site.browser, page, WINDOW_MILLIS);
      const note = `mean of ${EACH_WINDOW}`;
      return [
        ...workAndGap(load, times, `p95 of ${EACH_WINDOW}, first screen`),
        { name: `frames, ${load}`, unit: 'frames/s', value: times.perSecond, note },
      ];
    });
  const idle = await openCluster(site, 7);
  const samples = [...(await windows(idle, '7 members at 1×')), ...(await scrubs(idle))];
  await idle.context().close();
  const busy = await openCluster(site, 7);
  await startLoad(busy);
  samples.push(...(await windows(busy, '7 members at 1× under 1,000 puts/s')));
  await busy.context().close();
  return samples;
}

const cpuSamples = (load: string, { cpu, perSecond }: FrameTimes): Sample[] => [
  { name: `${load}, CPU per frame, p50`, unit: 'ms', value: cpu.p50 },
  { name: `${load}, CPU per frame, p95`, unit: 'ms', value: cpu.p95 },
  { name: `${load}, CPU per second`, unit: 'ms', value: cpu.perSecond },
  { name: `${load}, frame rate`, unit: 'frames/s', value: perSecond },
];

const progressSamples = (load: string, progress: Progress): Sample[] => [
  { name: `${load}, committed`, unit: 'puts/s', value: progress.entries },
  { name: `${load}, speed`, unit: 'virtual s / s', value: progress.virtualSeconds },
  { name: `${load}, new states shown`, unit: 'updates/s', value: progress.updates },
];

/** Measures whether seven members keep real time in each part of a minute, and then the frames. */
export async function minuteUnderLoad(site: Site): Promise<Sample[]> {
  const page = await openCluster(site, 7);
  // A first visit downloads the whole site for offline use, which is not part of the load.
  await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  await startLoad(page);
  const progress = await countCommits(page);
  const samples = await repeat(MINUTE_WINDOWS, async () => {
    await page.waitForTimeout(60_000 / MINUTE_WINDOWS);
    return progressSamples('a minute of 1,000 puts/s', await progress());
  });
  const frames = await traceFrames(site.browser, page, WINDOW_MILLIS);
  await page.context().close();
  return [...samples, ...cpuSamples('after a minute of 1,000 puts/s', frames)];
}

/** Measures seven members in CPU time, which a busy machine affects less. */
export async function cpuPerFrame(site: Site): Promise<Sample[]> {
  const page = await openCluster(site, 7);
  const idle = await traceFrames(site.browser, page, WINDOW_MILLIS);
  await startLoad(page);
  const progress = await countCommits(page);
  const loaded = await traceFrames(site.browser, page, WINDOW_MILLIS);
  const committed = progressSamples('1,000 puts/s', await progress());
  await page.context().close();
  return [...cpuSamples('7 members', idle), ...cpuSamples('1,000 puts/s', loaded), ...committed];
}
