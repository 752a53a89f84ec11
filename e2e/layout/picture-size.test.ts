/** From 480 × 320 up, the controls and panels give way before the cluster view does. */
import type { Page } from '@playwright/test';
import { sampleEvery } from '#base/testing/sampling.ts';
import { BREAKPOINTS } from '#web/shared/styles/breakpoints.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { resize, smallestType } from '../support/screen-size.ts';

const SECOND = 1_000_000;
const bothSides = (limits: Readonly<Record<string, number>>): number[] =>
  Object.values(limits).flatMap((limit) => [limit, limit + 1]);
// The narrowest breakpoint is the only one that excludes its own width.
const WIDTHS = [480, BREAKPOINTS.width.upright - 1, ...bothSides(BREAKPOINTS.width)];
const HEIGHTS = [320, ...bothSides(BREAKPOINTS.height)];
const GRID = WIDTHS.flatMap((width) => HEIGHTS.map((height) => [width, height] as const));
/** Typical frames in a blog or a course page. */
const FRAMES = [
  [720, 540],
  [600, 640],
  [800, 450],
  [960, 470],
] as const;

const LAYOUTS = [
  { name: 'the default embed', search: '?embed', panels: ['client', 'why', 'log'] },
  { name: 'the page', search: '', panels: [] },
  { name: 'a bare embed', search: '?embed', panels: [] },
  { name: 'an embed with the log', search: '?embed', panels: ['log'] },
  { name: 'a full embed', search: '?embed', panels: ['client', 'terminal', 'data', 'log'] },
];
const CASES = [
  { nodes: 5, leastPx: 10 },
  { nodes: 3, leastPx: 12 },
].flatMap((cluster) =>
  [false, true].flatMap((hasTouch) => LAYOUTS.map((each) => ({ ...each, ...cluster, hasTouch }))),
);
/** Every sample includes the embed that Share offers, at both cluster sizes. */
const DEFAULT_EMBEDS = CASES.filter(
  ({ name, hasTouch }) => name === 'the default embed' && !hasTouch,
);
const PANELS = '.side-panel-body, .log-card';

/** Lists the terms that are out of view, and the panels that scrolling does not reveal. */
const hiddenParts = (page: Page, needsTerms: boolean): Promise<string[]> =>
  page.locator(PANELS).evaluateAll((panels, checksTerms) => {
    const isSeen = (part: Element, owner: Element | null): boolean => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return owner?.contains(document.elementFromPoint(x + width / 2, y + height / 2)) === true;
    };
    const scrollers = [...document.querySelectorAll('html, .work, .column')];
    const rewind = (all: readonly Element[]): void => all.forEach((each) => each.scrollTo(0, 0));
    const unreachable = panels.filter((panel) => {
      panel.scrollIntoView({ block: 'center' });
      // A script can scroll these, but the user cannot.
      rewind(scrollers.filter((each) => getComputedStyle(each).overflowY === 'hidden'));
      return panel.clientHeight < 60 || !isSeen(panel, panel);
    });
    rewind(scrollers);
    const terms = [...document.querySelectorAll('.term-number')].filter(
      (term) => checksTerms && !isSeen(term, term.closest('.cluster-view-area')),
    );
    return [...terms, ...unreachable].map((part) => `${part.classList.value} is hidden`);
  }, needsTerms);

for (const { name, search, panels, nodes, leastPx, hasTouch } of new Set([
  ...sampleEvery(16, CASES),
  ...DEFAULT_EMBEDS,
]))
  test.describe(hasTouch ? 'with touch' : 'with a mouse', () => {
    test.use({ hasTouch });

    test(`${name} keeps ${nodes} members readable and its panels reachable @ci`, async ({
      page,
      playground,
    }) => {
      test.slow();
      const isEmbed = search !== '';
      const commands = [etcdctlAt(2 * SECOND, 'put', 'x', 'fig')];
      const spec = { ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands };
      const view = panels.length === 0 ? {} : { panels: panels.join('.') };
      await page.goto(`./${search}#${pausedLink(spec, 3 * SECOND, view)}`);
      await expect(page.locator('.timeline-slider[aria-valuetext^="3.000"]')).toBeAttached();
      await expect(page.locator('.term-number')).toHaveCount(nodes);

      for (const [width, height] of [...FRAMES, ...sampleEvery(38, GRID)]) {
        await resize(playground, width, height);
        const findDefects = async (): Promise<string[]> => {
          const px = Number((await smallestType(page, '.term-number')).toFixed(1));
          // The page may scroll to its members, but an embed must open on them.
          const hidden = await hiddenParts(page, isEmbed);
          return px >= leastPx ? hidden : [`the term is ${px} px`, ...hidden];
        };
        await expect.poll(findDefects, `${width} × ${height}`).toEqual([]);
        if (isEmbed) await expect(page.locator(PANELS)).toHaveCount(panels.length);
      }
    });
  });
