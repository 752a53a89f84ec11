/** In presentation mode, the log shows at most eight columns regardless of screen width. */
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { expect, test } from '../support/playground.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';

const COLUMNS_MAX = 8;
const WRITES = 24;
const END = 4_500_000;

const commands = Array.from({ length: WRITES }, (_, i) =>
  etcdctlAt(1_000_000 + i * 100_000, 'put', `k${i}`, 'v'),
);
const LONG_LOG = pausedLink(
  { ...newRunSpec(7, { ...defaultRunOptions(), nodes: 3 }), commands },
  END,
  { panels: 'log' },
);

for (const [width, height] of [
  [1024, 768],
  [1440, 900],
  [1920, 1080],
  [3840, 2160],
] as const) {
  test(`presentation mode at ${width} × ${height} shows at most ${COLUMNS_MAX} columns of a long log`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./#${LONG_LOG}`);
    await expect(page.getByRole('slider', { name: 'Timeline position' })).toHaveAttribute(
      'aria-valuetext',
      /^4\.500 s/,
      {
        timeout: 30_000,
      },
    );
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    const scroller = page.locator('.log-scroller');
    await expect(scroller).toBeInViewport({ ratio: 0.99 });
    /** Returns the indexes of the columns that are more than half visible. */
    const seen = async (): Promise<readonly string[]> =>
      scroller.evaluate((element) => {
        const box = element.getBoundingClientRect();
        return [...element.querySelectorAll('.log-header text')].flatMap((text) => {
          const own = text.getBoundingClientRect();
          const middle = own.left + own.width / 2;
          return middle > box.left && middle < box.right ? [text.textContent] : [];
        });
      });
    await expect.poll(async () => (await seen()).length).toBeLessThanOrEqual(COLUMNS_MAX);
    // Several columns are visible, including the newest.
    await expect.poll(async () => (await seen()).length).toBeGreaterThan(1);
    await expect.poll(async () => Number((await seen()).at(-1))).toBeGreaterThanOrEqual(WRITES);
    expect((await seen()).length).toBeLessThanOrEqual(COLUMNS_MAX);
  });
}
