/** Checks which part gives way when room is short. */
import type { Page } from '@playwright/test';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { findLayoutDefects } from '../support/geometry.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { smallestType } from '../support/screen-size.ts';

const SECOND = 1_000_000;

function link(nodes: number, commands: readonly TimedCommand[] = [], panels?: string): string {
  const spec = { ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands };
  return `#${pausedLink(spec, 7 * SECOND, panels === undefined ? {} : { panels })}`;
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(`./${address}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="7.000"]')).toBeAttached();
}

const boxOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate((element) => {
    const { width, height } = element.getBoundingClientRect();
    return { width, height, hiddenWidth: element.scrollWidth - element.clientWidth };
  });

/** Lists the members' labels that a link passes through. */
const labelsOnLinks = (page: Page) =>
  page.evaluate(() => {
    const points = [...document.querySelectorAll<SVGLineElement>('line.link')].flatMap((line) =>
      Array.from({ length: 50 }, (_, at) =>
        DOMPoint.fromPoint(
          line.getPointAtLength((line.getTotalLength() * at) / 49),
        ).matrixTransform(line.getScreenCTM() ?? undefined),
      ),
    );
    return [...document.querySelectorAll('.member-label text')]
      .filter((text) => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        return points.some(({ x, y }) => x > left && x < right && y > top && y < bottom);
      })
      .map((text) => text.textContent);
  });

test('a failed write takes room from Events only if the Client needs it @ci', async ({
  page,
  playground,
}) => {
  await open(page, link(5, [etcdctlAt(2 * SECOND, 'put', 'fruit', 'fig')]));
  const { leader } = await playground.waitForLeader();
  const eventsHeight = async () => (await boxOf(page, '[data-panel="details"]')).height;
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate the leader' }).click();
  const before = await eventsHeight();
  const put = await playground.request('put', 'fruit', { value: 'pear', through: leader });
  await playground.setSpeed('as fast as possible');
  await playground.resume();
  await expect(put).toContainText('Error');
  await playground.pause();
  expect(await eventsHeight()).toBeCloseTo(before, 0);

  await page.setViewportSize({ width: 1280, height: 720 });
  for (const part of [playground.requestForm, page.locator('.key-table')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});

for (const [key, old, value] of [
  ['fruit', 'cherry', 'banana'],
  ['greeting', 'hello world', 'good morning'],
] as const)
  test(`the key table shows five members when one has a stale ${key}`, async ({
    page,
    playground,
  }) => {
    await open(
      page,
      link(5, [
        etcdctlAt(2 * SECOND, 'put', key, old),
        { at: 3 * SECOND, command: { type: 'kill', nodes: ['etcd-4'], powerLoss: false } },
        etcdctlAt(6 * SECOND, 'put', key, value),
        etcdctlAt(6.5 * SECOND, 'put', 'shelf', 'oak'),
      ]),
    );
    await expect(page.locator('.key-outdated')).toHaveCount(2);
    for (const width of [820, 834, 1093, 1180, 1241, 1280, 1440]) {
      await page.setViewportSize({ width, height: 900 });
      await playground.drawn();
      expect((await boxOf(page, '.key-table-scroll')).hiddenWidth, `at ${width} px`).toBe(0);
    }
  });

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'with touch' : 'with a mouse', () => {
    test.use({ hasTouch });

    test('Present keeps its links clear and its timeline wide on a 4:3 screen', async ({
      page,
      playground,
    }) => {
      await open(page, link(3, [etcdctlAt(6 * SECOND, 'put', 'x', 'fig')]));
      await page.getByRole('button', { name: 'Present', exact: true }).click();
      await expect(page.locator('.presenter-row')).toBeVisible();
      for (const [width, height] of [
        [1024, 768],
        [834, 1112],
        [1180, 820],
        [1280, 1024],
      ] as const) {
        await page.setViewportSize({ width, height });
        await playground.drawn();
        await expect(page.locator('line.link')).toHaveCount(3);
        await expect
          .poll(async () => (await boxOf(page, '.timeline-place')).width)
          .toBeGreaterThan(160);
        await expect.poll(() => labelsOnLinks(page)).toEqual([]);
        await expect.poll(() => findLayoutDefects(page)).toEqual([]);
      }
    });
  });

for (const [nodes, panels] of [
  [3, undefined],
  [5, undefined],
  [5, 'log.client'],
] as const)
  test(`a small embed of ${nodes} members with ${panels ?? 'no'} panels is readable`, async ({
    page,
    playground,
  }) => {
    await open(page, `?embed${link(nodes, [etcdctlAt(6 * SECOND, 'put', 'x', 'fig')], panels)}`);
    for (const [width, height] of [
      [480, 320],
      [640, 400],
    ] as const) {
      await page.setViewportSize({ width, height });
      await playground.drawn();
      await expect(page.locator('.term-number')).toHaveCount(nodes);
      await expect
        .poll(() => smallestType(page, '.term-number, .member-name'))
        .toBeGreaterThanOrEqual(12);
      for (const part of [page.locator('.member .crown'), playground.timeline])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      await expect.poll(() => findLayoutDefects(page)).toEqual([]);
    }
  });
