/**
 * Tests for the actions on an in-flight message. Each button runs an equivalent `play message`
 * command.
 */
import type { Locator, Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { expect, FULL_MOTION, test, type Playground } from '../support/playground.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';

test.use(FULL_MOTION);

/** A put is sent at 1.5 s. The page opens paused while the leader's appends are in flight. */
const OPENS_AT = 1_508_000;
const LINK = pausedLink(
  {
    ...newRunSpec(7, { ...defaultRunOptions(), nodes: 3 }),
    commands: [etcdctlAt(1_500_000, 'put', 'a', '1')],
  },
  OPENS_AT,
  { panels: 'why' },
);

const inspector = (page: Page): Locator => page.getByRole('region', { name: 'Selected message' });
const appends = (page: Page): Locator =>
  page.locator('[data-hit="message"]').filter({ hasText: /^AppendEntries from/ });

/** A step may leave the clock as it is, so each caller waits for its own result. */
const step = ({ page }: Playground): Promise<void> =>
  page
    .getByRole('region', { name: 'Time' })
    .getByRole('button', { name: 'Step', exact: true })
    .click();

/** Returns the arrival time of the selected message, in virtual seconds. */
async function arrival(page: Page): Promise<number> {
  const text = (await inspector(page).locator('p').first().textContent()) ?? '';
  return Number(/arrives at ([\d.]+) s/.exec(text)?.[1]);
}

/** Selects an in-flight MsgApp. */
async function chooseAppend(playground: Playground): Promise<void> {
  const { page } = playground;
  await page.goto(`./#${LINK}`);
  await expect.poll(async () => playground.seconds(), { timeout: 30_000 }).toBe(OPENS_AT / 1e6);
  await playground.setStepSize('message');
  await appends(page).first().click({ force: true });
  await expect(inspector(page)).toBeVisible();
}

/** Returns the selected message's field values, keyed by label. */
async function fields(page: Page): Promise<Readonly<Record<string, string>>> {
  const rows = await inspector(page).locator('dl > div').all();
  return Object.fromEntries(
    await Promise.all(
      rows.map(
        async (row) =>
          [await row.locator('dt').innerText(), await row.locator('dd').innerText()] as const,
      ),
    ),
  );
}

const press = async (page: Page, name: string): Promise<void> =>
  page.getByRole('group', { name: 'Message actions' }).getByRole('button', { name }).click();

test('labels a message with its Raft name and lists all of its fields', async ({
  playground,
  page,
}) => {
  await chooseAppend(playground);
  await expect(page.locator('.message-label').last()).toHaveText('AppendEntries');
  await expect(appends(page).locator('.entry-label').first()).toHaveText('a=1');
  const said = await fields(page);
  const [, sender, receiver] =
    /^AppendEntries from (\S+) to (etcd-\d)/.exec(
      (await appends(page).first().textContent()) ?? '',
    ) ?? [];
  expect(said).toEqual({
    'message type': 'MsgApp',
    sender,
    receiver,
    'sender’s term': '2',
    'term of the preceding or last entry': '2',
    'log index': '8',
    'log entries': '1 (9..9)',
    'sender’s commit index': '8',
  });
});

test('a delayed message arrives 50 ms later', async ({ playground, page }) => {
  await chooseAppend(playground);
  const before = await arrival(page);
  await press(page, 'Delay by 50 ms');
  await expect(playground.lastLine).toHaveText(/^play message \d+ --delay 50ms$/);
  await step(playground);
  await expect.poll(async () => arrival(page)).toBeCloseTo(before + 0.05, 3);
});

test('duplicating a message puts a second copy in flight', async ({ playground, page }) => {
  await chooseAppend(playground);
  const title = (await appends(page).first().locator('title').textContent()) ?? '';
  const same = page.locator('[data-hit="message"]').filter({ hasText: title });
  const before = await same.count();
  await press(page, 'Duplicate');
  await expect(playground.lastLine).toHaveText(/^play message \d+ --duplicate$/);
  await playground.setStepSize('event');
  await step(playground);
  await expect(same).toHaveCount(before + 1);
});

test('"Deliver now" delivers a message before its scheduled arrival', async ({
  playground,
  page,
}) => {
  await chooseAppend(playground);
  const before = await arrival(page);
  await press(page, 'Deliver now');
  await expect(playground.lastLine).toHaveText(/^play message \d+ --deliver$/);
  await step(playground);
  await expect(inspector(page)).toBeHidden();
  expect(await playground.seconds()).toBeLessThan(before);
});

test('a dropped message is never delivered', async ({ playground, page }) => {
  await chooseAppend(playground);
  const { receiver } = await fields(page);
  await press(page, 'Drop');
  await expect(playground.lastLine).toHaveText(/^play message \d+ --drop$/);
  await step(playground);
  // A dropped message has no actions.
  await expect(page.getByRole('group', { name: 'Message actions' })).toBeHidden();
  // The buttons also disappear when a message is delivered, so check that it was lost.
  await page.getByRole('button', { name: 'Space-time' }).click();
  await expect(page.locator('.flight-lost')).toHaveCount(1);
  await expect(page.locator('.flight-lost')).toContainText(new RegExp(`to ${receiver}`));
});
