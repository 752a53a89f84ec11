/** Browser tests for the Break Raft puzzles. */
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const PUZZLE = '?page=course/puzzles/two-leaders';
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const headline = (page: Page): Locator =>
  page.getByRole('group', { name: 'Cluster' }).getByRole('status');

test('a win is replayed against the restored rule, and saved', async ({ page }) => {
  await page.goto(PUZZLE);
  for (const name of ['S1', 'S2']) {
    await button(page, `${name}, follower`).click();
    await button(page, 'Fire election timer').click();
    await expect(headline(page)).toContainText(`${name} is a candidate`);
  }
  await button(page, 'Start over').click();
  await expect(page.getByText('Your moves: 0')).toBeVisible();
  await button(page, 'Undo').click();
  await button(page, 'RequestVote from S1 to S2').click();
  await expect(page.getByRole('dialog')).toContainText('S2 voted for itself in term 1.');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await button(page, 'Deliver all').click();
  await expect(headline(page)).toContainText('You broke Raft!');
  await button(page, 'Replay with the rule restored').click();
  for (let move = 0; move < 3; move++) await button(page, 'Next move').press('Enter');
  await expect(page.getByRole('link', { name: 'Next puzzle' })).toBeVisible();
  await expect(button(page, 'Back to the attack')).toBeVisible();
  await page.goto('?page=course/puzzles');
  await expect(page.getByText('Solved in 3 moves')).toBeVisible();
});

test("the focus follows the moves, and links leave the learner's attempt alone", async ({
  page,
}) => {
  await page.goto(PUZZLE);
  await button(page, 'S3, follower').focus();
  for (const name of [
    'Fire election timer',
    'RequestVote from S3 to S1',
    /^Deliver$/,
    'Vote granted from S1',
  ]) {
    await page.keyboard.press('Enter');
    await expect(button(page, name)).toBeFocused();
  }
  for (const [key, name] of [
    ['2', 'S2, follower'],
    ['m', 'RequestVote from S3 to S2'],
    ['m', 'Vote granted from S1'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog', { name }).getByRole('button').first()).toBeFocused();
  }
  await page.keyboard.press('a');
  await expect(button(page, 'S3, leader')).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(button(page, 'S3, candidate')).toBeVisible();
  await page.goto(`${PUZZLE}#moves=timeout_S1,timeout_S2,deliver-all`);
  for (let move = 0; move < 3; move++) await button(page, 'Next move').press('Enter');
  await expect(page.getByText('Solved in 3 moves')).toBeVisible();
  await page.goto(`${PUZZLE}#moves=timeout_S1,timeo`);
  await expect(page.getByRole('alert')).toContainText('damaged or cut short');
  await expect(page.getByText('Your moves: 2')).toBeVisible();
  await expect(page.getByText('Your best')).toBeHidden();
});

test('a wasted move is reported, and the solution plays without replacing it', async ({ page }) => {
  await page.goto('?page=course/puzzles/lost-majority');
  await button(page, 'Deliver all').click();
  await expect(headline(page)).toContainText('x=pear is committed now');
  await expect(page.locator('.puzzle-goals [data-met="true"]')).toHaveCount(0);
  for (const number of [1, 2, 3]) await button(page, `Hint ${number} of 3`).click();
  await button(page, 'Show the solution').click();
  await expect(page.getByRole('list', { name: 'The solution’s moves' })).toContainText(
    'S2 receives',
  );
  await button(page, 'Back to your attempt').click();
  await expect(page.getByText('Your moves: 1')).toBeVisible();
  const note = page.getByRole('note').filter({ hasText: 'Hints describe the starting position.' });
  await note.getByRole('button', { name: 'Start over' }).click();
  await expect(page.getByText('Your moves: 0')).toBeVisible();
  await expect(note).toBeHidden();
});

test('a member pressed before the last move is drawn still opens its menu', async ({ page }) => {
  await page.goto(PUZZLE);
  await button(page, 'S1, follower').click();
  // Both clicks share a task, so the worker cannot answer in between.
  await button(page, 'Fire election timer').evaluate((move: HTMLElement) => {
    move.click();
    document.querySelector<HTMLElement>('.manual-target[data-id="S2"]')?.click();
  });
  await expect(headline(page)).toContainText('S1 is a candidate');
  await expect(page.getByRole('dialog', { name: 'S2, follower' })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a stale read shows both leaders, and all three clients fit', async ({ page }) => {
    const moves = 'isolate_S1,timeout_S2,deliver-all,write_S2,deliver-all,read_S1';
    await page.goto(`?page=course/puzzles/stale-read#moves=${moves}`);
    for (let move = 0; move < 6; move++) await button(page, 'Next move').press('Enter');
    const clients = page.getByRole('list', { name: 'Clients' });
    await expect(clients.locator('[data-outcome="stale"]')).toContainText('pear (stale)');
    expect(await clients.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0);
    await expect(page.locator('[data-member="S1"] .crown-hollow')).toHaveCount(1);
    await expect(page.locator('.member-place[data-member="S2"]')).not.toHaveClass(/dimmed/);
  });

  test("a teacher's file is checked, and played by touch", async ({ page }) => {
    await page.goto('?page=course/puzzles');
    const input = page.getByLabel('Open a puzzle file…');
    await input.setInputFiles({
      name: 'bad.puzzle',
      mimeType: 'text/plain',
      buffer: Buffer.from('oops'),
    });
    await expect(page.getByRole('alert')).toContainText('Cannot open bad.puzzle. Line 1');
    await input.setInputFiles('content/puzzles/two-leaders.puzzle');
    for (const name of ['S1, follower', 'Fire election timer', 'RequestVote from S1 to S3', 'Drop'])
      await button(page, name).tap();
    await expect(headline(page)).toHaveText('“RequestVote” from S1 to S3 is lost.');
    await expect(page.locator('.msg-mark')).toHaveCount(1);
    await expect(page.getByRole('group', { name: 'Raft log' })).toBeInViewport({ ratio: 1 });
  });
});
