/** A click must not change what a shortcut does. `focus()` or `blur()` would hide that fault. */
import type { Locator, Page } from '@playwright/test';
import { sampleEvery } from '#base/testing/sampling.ts';
import { findControls } from '../support/clickable-controls.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE, openInPlace } from '../support/shared-tab.ts';

const RUN = {
  ...newRunSpec(1, defaultRunOptions()),
  commands: [etcdctlAt(3_000_000, 'put', 'foo', 'bar')],
};
const link = (panels: string) => `#${pausedLink(RUN, 4_000_000, { panels })}`;

const playButton = (page: Page) => page.locator('[aria-keyshortcuts="Space"]:visible');

test('Space pauses after Kill the leader, and Tab goes on from there', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  const { term } = await playground.waitForLeader();
  await page.getByRole('button', { name: 'Kill the leader' }).last().click();
  const { leader } = await playground.waitForLeader({ after: term });
  await page.keyboard.press('Space');
  await expect(playButton(page)).toHaveAccessibleName('Run');
  await expect(playground.member(leader)).toHaveAccessibleName(/leader/);

  for (const key of ['Tab', 'Shift+Tab', 'Space']) await page.keyboard.press(key);
  await expect(playground.lastLine).toHaveText(new RegExp(`play kill (leader|${leader})`));
  await expect(playground.member(leader)).not.toHaveAccessibleName(/leader/);
});

test('a screen reader keeps Space for the control that it pressed @ci', async ({
  playground,
  page,
}) => {
  await playground.open(link('why').slice(1));
  const member = playground.member('etcd-2');
  await member.focus();
  for (const type of ['pointerdown', 'mousedown', 'click']) await member.dispatchEvent(type);
  await expect(member).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Space');
  await expect(member).toHaveAttribute('aria-pressed', 'false');
  await expect(playButton(page)).toHaveAccessibleName('Run');
});

test('a screen reader in Firefox keeps Space, and a tap does not @ci', async ({
  playground,
  page,
}) => {
  await playground.open(link('why').slice(1));
  const member = playground.member('etcd-2');
  await member.focus();
  // Firefox's accessibility service sends this event with source 0. A touch screen is source 5.
  const press = (source: number) =>
    member.evaluate((element, mozInputSource) => {
      const event = new MouseEvent('mousedown', { bubbles: true, detail: 1, buttons: 0 });
      element.dispatchEvent(Object.assign(event, { mozInputSource }));
    }, source);
  await press(0);
  await page.keyboard.press('Space');
  await expect(member).toHaveAttribute('aria-pressed', 'true');
  await press(5);
  await page.keyboard.press('Space');
  await expect(playButton(page)).toHaveAccessibleName('Pause');
});

test('a blank line in the terminal leaves Space to the page', async ({ playground, page }) => {
  await playground.open(link('terminal.why').slice(1));
  await page.getByRole('textbox', { name: 'Command line' }).click();
  await page.keyboard.press('Space');
  await page.getByRole('tab', { name: 'Rules' }).click();
  await page.keyboard.press('Space');
  await expect(playButton(page)).toHaveAccessibleName('Pause');
});

interface Scene {
  readonly address: string;
  readonly prepare?: (page: Page) => Promise<unknown>;
}

const LESSON = '?lesson=replicating-a-write&beat=2';
const finishStep = (page: Page) => new LessonCard(page).finishStep();

const SCENES: Record<string, Scene> = {
  'the playground': { address: link('log.client.why') },
  'the playground with its terminal': {
    address: link('terminal.why'),
    prepare: (page) => page.getByRole('textbox', { name: 'Command line' }).click(),
  },
  'an embed': { address: `?embed${link('log')}` },
  'Present mode': {
    address: link('log'),
    prepare: async (page) => {
      await page.keyboard.press('w');
      await expect(page.locator('.presenter-row')).toBeVisible();
    },
  },
  'a lesson': { address: LESSON, prepare: finishStep },
  'a lecture': { address: `${LESSON}&lecture=replicating-a-write`, prepare: finishStep },
};

/** Returns the controls once they have stopped appearing. */
async function controlsOf(page: Page) {
  let before = '';
  for (;;) {
    const controls = await page.evaluate(findControls);
    const kinds = controls.map(({ kind }) => kind).join();
    if (kinds === before) return controls;
    before = kinds;
    await page.waitForTimeout(150);
  }
}

async function open(page: Page, { address, prepare }: Scene) {
  await page.locator('.page').evaluate((old) => old.setAttribute('data-old', ''));
  await openInPlace(page, new URL(`./${address}`, page.url()));
  await expect(page.locator('[data-old]')).toHaveCount(0);
  await expect(page.locator('.member-button, .lesson-picture').first()).toBeVisible();
  await prepare?.(page);
  await expect(playButton(page)).toBeEnabled();
}

/** Returns false if a control is gone, as one that depends on the running cluster can be. */
async function clickEach(page: Page, path: readonly string[]) {
  for (const kind of path) {
    const control = (await controlsOf(page)).find((each) => each.kind === kind);
    if (control === undefined) return false;
    await page.mouse.click(control.x, control.y);
  }
  return true;
}

/** These keep keys until Escape closes them, however they were opened. */
const POPUP = 'dialog[open], [role="menu"], select:open, .spotlight';
const FIELD = ':is(input:not([type="checkbox"], [type="radio"], [type="range"]), textarea):focus';
const has = async (page: Page, selector: string) => (await page.locator(selector).count()) > 0;
const attributes = (locator: Locator, name: string) =>
  locator.evaluateAll((all, key) => all.map((one) => one.getAttribute(key)).join(), name);

/** Presses a key until it changes what `read` returns. The click's effect may undo one press. */
async function expectChange(page: Page, key: string, read: () => Promise<string>) {
  await expect(async () => {
    if (await has(page, POPUP)) await page.keyboard.press('Escape');
    const before = await read();
    // The key has nothing to act on, or the click has led to a text field.
    if (before === '' || (await has(page, FIELD))) return;
    await page.keyboard.press(key);
    await expect.poll(read, { message: `"${key}" had no effect`, timeout: 3_000 }).not.toBe(before);
  }).toPass({ timeout: 30_000 });
}

/** Tries a key of each sort that a control could keep: Space, a character and a navigation key. */
async function expectShortcuts(page: Page) {
  const clicks = await page.evaluateHandle((popup) => {
    const seen = { count: 0 };
    // A pop-up whose code was still loading may open just before a key, and rightly take it.
    const note = ({ target }: Event) => {
      if (target instanceof Element && target.closest(popup) === null) seen.count++;
    };
    addEventListener('click', note, true);
    return seen;
  }, POPUP);
  await expectChange(page, 'Space', () => attributes(playButton(page), 'aria-label'));
  await expectChange(page, '?', async () =>
    (await has(page, '.page-content')) ? '' : `${await has(page, 'dialog[open]')}`,
  );
  if (await has(page, '.step-card'))
    await expectChange(page, 'ArrowLeft', () =>
      page.evaluate(() => /beat=[2-9]/.exec(location.search)?.[0] ?? ''),
    );
  else
    await expectChange(page, 'Home', async () =>
      Number(await attributes(page.locator('.timeline-slider'), 'aria-valuenow')) > 1_000
        ? 'later'
        : '',
    );
  expect(await clicks.jsonValue(), 'a key pressed a control').toEqual({ count: 0 });
}

/** How many of the controls that a click reveals, such as a menu's entries, to try too. */
const REVEALED_MAX = process.env['ALL_CONTROLS'] === '1' ? Infinity : 1;

test.describe('shortcuts work after a click on any control', () => {
  test.use(LOADS_PAGE);

  for (const [name, scene] of Object.entries(SCENES))
    test(`in ${name}`, async ({ playground, page }) => {
      test.setTimeout(900_000);
      page.on('popup', (popup) => void popup.close());
      // A link replaces the run in place only once the page has started.
      await playground.open(link('log').slice(1));
      await open(page, scene);
      const kinds = new Set((await controlsOf(page)).map(({ kind }) => kind));
      expect(kinds.size).toBeGreaterThan(5);
      const paths = sampleEvery(20, [...kinds].toReversed()).map((kind) => [kind]);
      let tried = 0;
      for (const path of paths) {
        await open(page, scene);
        if (!(await clickEach(page, path))) continue;
        const shown = await controlsOf(page);
        if (path.length === 1 && !(await has(page, 'dialog[open], .page-content')))
          for (const { kind } of shown
            .filter((each) => !kinds.has(each.kind))
            .slice(-REVEALED_MAX)) {
            kinds.add(kind);
            paths.push([...path, kind]);
          }
        await expect.soft(expectShortcuts(page), path.join(' → ')).resolves.toBeUndefined();
        tried++;
      }
      expect(tried).toBeGreaterThanOrEqual(paths.length / 2);
    });
});
