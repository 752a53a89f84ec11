/**
 * Resizes a paused page through many window sizes. `SWEEP_STEP=20` tries every twentieth width
 * instead of a sample.
 */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { findLayoutDefects } from '../support/geometry.ts';
import { collectLayoutDefects } from '../support/layout-defects.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { resize } from '../support/screen-size.ts';

const STEP = Number(process.env['SWEEP_STEP'] ?? 0);
const WIDTHS =
  STEP > 0
    ? Array.from({ length: Math.floor((1920 - 360) / STEP) + 1 }, (_, at) => 360 + at * STEP)
    : [360, 390, 720, 768, 820, 940, 980, 1280, 1440, 1920];
const HEIGHTS = STEP > 0 ? [650, 800, 900, 1180] : [650, 1180];
const FRUITS = ['fig', 'pear', 'kiwi', 'mango', 'melon', 'plum'];
const SECOND = 1_000_000;

/** Opens a run with six default puts, of which etcd-2 has only the first. */
async function open(page: Page, nodes: number, language: string): Promise<void> {
  const commands = FRUITS.map((fruit, at) =>
    etcdctlAt((at + 1) * SECOND, 'put', 'fruit', fruit),
  ).toSpliced(1, 0, { at: 1.5 * SECOND, command: { type: 'isolate', nodes: ['etcd-2'] } });
  const spec = { ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands };
  await page.goto(`./#${pausedLink(spec, 7 * SECOND, {})}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="7.000"]')).toBeVisible({
    timeout: 60_000,
  });
  if (language !== 'en') await page.locator('.page-tools [lang]').click();
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** Returns the labels of the whole entries in the fullest row, and the rows that show nothing. */
const logInView = (page: Page): Promise<{ labels: string[]; blank: string[] }> =>
  page.locator('.log-scroller').evaluate((scroller) => {
    const view = scroller.getBoundingClientRect();
    const isWhole = (part: Element): boolean => {
      const { left, right } = part.getBoundingClientRect();
      return left >= view.left - 2 && right <= view.right + 2;
    };
    const rows = [...scroller.querySelectorAll('[role="row"]')];
    const texts = [...scroller.querySelectorAll('text')]
      .filter(isWhole)
      .map((text) => text.getBoundingClientRect());
    const [labels = []] = rows
      .map((row) =>
        [...row.querySelectorAll('.entry-chip')].filter(isWhole).map((chip) => chip.textContent),
      )
      .toSorted((a, b) => b.length - a.length);
    const blank = rows.filter((row) => {
      const { top, bottom } = row.getBoundingClientRect();
      return !texts.some(({ y, height }) => y + height / 2 > top && y + height / 2 < bottom);
    });
    return { labels, blank: blank.map((row) => `the log of ${row.ariaLabel} looks empty`) };
  });

/** A full sweep lists all defects, so it cannot wait long for each to go away. */
const expectNone = (what: string, find: () => Promise<readonly string[]>): Promise<void> =>
  expect
    .configure(STEP > 0 ? { soft: true, timeout: 1_000 } : {})
    .poll(find, what)
    .toEqual([]);

for (const [nodes, language] of [
  [3, 'en'],
  [5, 'zh-CN'],
  ...(STEP > 0
    ? ([
        [5, 'en'],
        [3, 'zh-CN'],
      ] as const)
    : []),
] as const)
  test.describe(`${nodes} members in ${language}`, () => {
    if (STEP > 0) test.setTimeout(0);
    test.beforeEach(({ page }) => open(page, nodes, language));

    test('nothing is clipped, and the log shows enough of every member', async ({
      page,
      playground,
    }) => {
      for (const width of WIDTHS) {
        // A common laptop has exactly enough room for all six.
        let least = width === 1280 ? FRUITS.length : width >= 720 ? 3 : 2;
        for (const height of HEIGHTS) {
          await resize(playground, width, height);
          await expectNone(`${width} × ${height}`, async () => {
            const { labels, blank } = await logInView(page);
            const distinct = new Set(labels).size;
            const few = distinct < least ? [`the log shows ${distinct} entries, not ${least}`] : [];
            return [...(await findLayoutDefects(page)), ...blank, ...few];
          });
          least = Math.max(least, (await logInView(page)).labels.length);
        }
      }
    });

    test('Table breaks no word, and menus stay in the window', async ({ page, playground }) => {
      for (const width of WIDTHS.filter((each) => each <= (STEP > 0 ? 800 : 390))) {
        await resize(playground, width, 800);
        for (const opener of ['.link-group', '.member-button']) {
          const corner = { clientX: width - 20, clientY: 780, bubbles: true };
          await page
            .locator(opener)
            .first()
            .evaluate(
              (target, at) => target.dispatchEvent(new MouseEvent('contextmenu', at)),
              corner,
            );
          await expect(page.getByRole('menuitem').first()).toBeFocused();
          await expectNone(`${opener} at ${width}`, () =>
            page.evaluate(collectLayoutDefects, { fits: true, menu: '.context-menu' }),
          );
          await page.keyboard.press('Escape');
        }
      }
      await page.keyboard.press('a');
      await expect(page.locator('.ring-table')).toBeVisible();
      for (const width of WIDTHS) {
        await resize(playground, width, 800);
        await expectNone(`Table at ${width}`, async () => {
          const excess = await page
            .locator('.ring-table')
            .evaluate((table) => table.scrollWidth - table.clientWidth);
          return [
            ...(await findLayoutDefects(page)),
            ...(excess > 0 ? [`Table is ${excess} px too wide`] : []),
          ];
        });
      }
    });
  });

test('a log that is scrolled back still says where a lagging member ends', async ({
  page,
  playground,
}) => {
  await open(page, 3, 'en');
  await resize(playground, 390, 844);
  const end = page.getByText('← ends at index 9');
  await page.locator('.log-scroller').scrollIntoViewIfNeeded();
  for (const left of [430, 300, 0]) {
    await page.locator('.log-scroller').evaluate((log, x) => log.scrollTo(x, 0), left);
    await (left > 0 ? expect(end).toBeInViewport({ ratio: 0.99 }) : expect(end).toBeHidden());
  }
});
