/** Measures how fast search results follow a key, and the download that precedes any search. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as v from 'valibot';
import { elementAt } from '#base/assert.ts';
import type { Sample } from '#node/bench/measure/bench-row.ts';
import { newPage, waitForLeader, type Site } from '#node/bench/page/driver.ts';

const QUERIES = [
  'split vote',
  'prevote',
  'leader election',
  'snapshto',
  'kill the leader',
  '网络分区',
];
const THROTTLING = 4;
/** Wall time in ms between the keys of a fast typist. */
const KEY_MILLIS = 120;

/** Records the ms from each edit until React has rendered its results and they are laid out. */
const WATCH_KEYS = `window.delays = [];
addEventListener('beforeinput', () => (window.editedAt = performance.now()), true);
addEventListener('input', () => queueMicrotask(() => {
  document.querySelector('#palette-list').getBoundingClientRect();
  window.delays.push(performance.now() - window.editedAt);
}))`;

/** Returns the gzipped size of the scripts and styles in `index.html`. */
export function firstDownload({ folder }: Site): Sample {
  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  const files = [...new Set(html.match(/assets\/[\w.-]+\.(?:js|css)/g))];
  const sizes = files.map((file) => gzipSync(readFileSync(join(folder, file))).length);
  return { name: 'first download, gzipped', unit: 'bytes', value: sizes.reduce((a, b) => a + b) };
}

const Trace = v.object({
  traceEvents: v.array(
    v.object({ name: v.string(), tdur: v.optional(v.number()), args: v.optional(v.unknown()) }),
  ),
});
const InputEvent = v.object({ data: v.object({ type: v.literal('input') }) });

/** Returns the main thread's CPU time in ms for each edit of a trace. */
const cpuTimes = (trace: string): readonly number[] =>
  v
    .parse(Trace, JSON.parse(trace))
    .traceEvents.flatMap(({ name, tdur, args }) =>
      name === 'EventDispatch' && tdur !== undefined && v.is(InputEvent, args) ? tdur / 1000 : [],
    );

function quantiles(name: string, millis: readonly number[]): readonly Sample[] {
  const sorted = millis.toSorted((a, b) => a - b);
  return Object.entries({ median: 0.5, p95: 0.95, slowest: 1 }).map(([label, share]) => ({
    name: `${name}, ${label}`,
    unit: 'ms',
    value: elementAt(sorted, Math.ceil(share * sorted.length) - 1),
    note: `${sorted.length} keys`,
  }));
}

/**
 * Types each query into the playground's palette, and returns the time from a key to its results.
 * @param isThrottled whether to measure wall time with throttling, or CPU time without it
 */
export async function keysToResults(
  { browser, address }: Site,
  isThrottled: boolean,
): Promise<readonly Sample[]> {
  const page = await newPage(browser, { serviceWorkers: 'block' });
  await page.goto(address);
  await waitForLeader(page);
  const session = await page.context().newCDPSession(page);
  if (isThrottled) await session.send('Emulation.setCPUThrottlingRate', { rate: THROTTLING });
  else await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.evaluate(WATCH_KEYS);
  for (const query of QUERIES) {
    await page.keyboard.press('Control+k');
    await page.locator('#palette-list[aria-busy="false"]').waitFor();
    for (const key of query) {
      await page.waitForTimeout(KEY_MILLIS);
      await page.keyboard.type(key);
    }
    await page.keyboard.press('Escape');
  }
  const samples = isThrottled
    ? quantiles(
        `key to results, throttled ${THROTTLING}×`,
        v.parse(v.array(v.number()), await page.evaluate('window.delays')),
      )
    : quantiles('CPU per key', cpuTimes((await browser.stopTracing()).toString('utf8')));
  await page.context().close();
  return samples;
}
