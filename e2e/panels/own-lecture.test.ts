/** A teacher prepares a demo by clicking, and teaches it on another computer. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { RunsTab, sharedFile } from '../support/runs-tab.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const RUN = 'Demo v1.2, **脑裂**';
const MARKS = ['Calm', 'The write is `stored`', 'etcd-3 is down. Who notices?', 'Another write'];
const QUESTION = 'Does the cluster still accept writes?';
const PERMISSIONS = ['clipboard-read', 'clipboard-write'];

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const asFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

async function saveNamedRuns(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, 'Save named runs').click();
  return readFile(await (await download).path(), 'utf8');
}

async function copiedLink(page: Page, within = page.getByRole('dialog')): Promise<string> {
  const read = () => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await within.getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(read).not.toBe('');
  return read();
}

/** Makes two branches with two bookmarks each, and returns the bookmarks' times in seconds. */
async function prepareDemo(tab: RunsTab): Promise<readonly number[]> {
  const { page, playground } = tab;
  const times: number[] = [];
  const mark = async (name: string): Promise<void> => {
    times.push(await playground.seconds());
    await playground.timeline.focus();
    await playground.bookmark(name);
  };
  const [calm = '', stored = '', down = '', other = ''] = MARKS;
  await playground.open();
  await tab.openFile('start.json', sharedFile(1));
  await expect.poll(() => playground.seconds()).toBe(5);
  await mark(calm);
  await tab.put('left');
  await mark(stored);
  await button(page, `${calm}: go to this bookmark`).dispatchEvent('click');
  await expect.poll(() => playground.seconds()).toBe(5);
  await playground.clickMemberAction('etcd-3', 'Kill');
  await playground.resume();
  await expect(playground.member('etcd-3')).toHaveAccessibleName(/down/i);
  await expect.poll(() => playground.seconds()).toBeGreaterThan(5);
  await playground.pause();
  await mark(down);
  await tab.put('right');
  await mark(other);
  await page.getByRole('button', { name: /\b4 bookmarks/ }).click();
  const row = page.getByRole('dialog').getByRole('listitem').filter({ hasText: other });
  await row.getByLabel('Question').fill(QUESTION);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await tab.showRuns();
  await tab.ownRow.getByRole('textbox').fill(RUN);
  await tab.ownRow.getByRole('textbox').press('Enter');
  await expect(tab.ownRow).toContainText(RUN);
  await page.keyboard.press('Escape');
  return times;
}

/** Presses the clicker until a step has ended. It checks and presses in one task. */
async function clickUntil(page: Page, text: string): Promise<void> {
  await page.waitForFunction(
    (wanted) => {
      const card = document.querySelector<HTMLElement>('.step-card');
      if (card?.textContent.includes(wanted) === true) {
        if (card.dataset['phase'] === 'standing') return true;
      }
      // A second Next must wait until the page has shown the effect of the first.
      const shown = `${location.search} ${card?.dataset['phase']}`;
      const { dataset } = document.body;
      const isSettled = card?.querySelector('[aria-busy=true]') === null;
      if (!isSettled || (dataset['pressed'] === shown && shown.endsWith('standing'))) return false;
      dataset['pressed'] = shown;
      // Another key in between saves waiting out the guard against double presses.
      for (const key of ['Shift', 'PageDown'])
        document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      return false;
    },
    text,
    { ...LESSON_PATIENCE, polling: 100 },
  );
}

test(
  'a lecture with an own run moves to a fresh profile, and leaves the run unchanged @ci',
  FRESH_BROWSER,
  async ({ page, playground, browser, baseURL }) => {
    test.slow();
    await page.context().grantPermissions(PERMISSIONS);
    const times = await prepareDemo(new RunsTab(page));

    await playground.goTo('Course');
    await page.getByRole('link', { name: 'For teachers' }).click();
    const planner = page.getByRole('region', { name: 'Plan your own lecture' });
    await button(page, 'Add').click();
    await planner.getByLabel('Link to an example').fill('no link');
    await button(page, 'Add link').click();
    await expect(planner.getByRole('alert')).toContainText('not a link to an example');
    await planner.getByLabel('Link to an example').fill(`${baseURL}?lesson=leader-killed&beat=1`);
    await button(page, 'Add link').click();
    await button(page, 'Add run').click();
    await expect(planner.getByRole('rowheader')).toHaveText([/^1\. /, /^2\. Leader/, `3. ${RUN}`]);
    expect(await axeViolations(page)).toEqual([]);
    const link = await copiedLink(page, planner);
    const file = await saveNamedRuns(page);
    await planner.getByRole('button', { name: 'Plan and questions' }).click();
    const printed = page.getByRole('dialog').getByRole('article').nth(2);
    await expect(printed.getByRole('listitem')).toContainText(MARKS, LESSON_PATIENCE);
    await expect(page.locator('.step-picture[src]')).toHaveCount(2, LESSON_PATIENCE);
    await page.close();

    const options = { ...(baseURL && { baseURL }), permissions: PERMISSIONS };
    const classroom = await browser.newContext(options);
    const laptop = await classroom.newPage();
    const [projector, { card, text }] = [new Playground(laptop), new LessonCard(laptop)];
    await laptop.goto(link);
    await expect(laptop.getByRole('alert')).toContainText(`“${RUN}” is not in this browser`);
    await button(laptop, 'Present your plan').click();
    await clickUntil(laptop, 'Scene 2 of 3');
    await clickUntil(laptop, `“${RUN}” is not in this browser`);
    const input = card.locator('input[type=file]');
    await input.setInputFiles(asFile('letter.txt', 'Dear reader'));
    await expect(card.getByRole('alert')).toContainText('letter.txt was not added');
    await input.setInputFiles(asFile('other.json', sharedFile(2)));
    await expect(card.getByRole('alert')).toContainText('other.json has no usable run');
    await input.setInputFiles(asFile('runs.json', file));
    await expect(laptop.getByText('lecture plans are on the teachers’ page')).toBeVisible();

    const isAt = async (index: number): Promise<void> => {
      await expect(text).toContainText(`${MARKS[index]}`, LESSON_PATIENCE);
      await expect(card).toHaveAttribute('data-phase', 'standing', LESSON_PATIENCE);
      await expect(card.locator('.lesson-body')).toHaveAttribute('aria-busy', 'false');
      await expect.poll(() => projector.seconds()).toBe(times[index]);
    };
    const advanceTo = async (index: number): Promise<void> => {
      await clickUntil(laptop, `${MARKS[index]}`);
      await isAt(index);
    };
    await isAt(0);
    await advanceTo(1);
    await laptop.keyboard.press('d');
    await expect(laptop.locator('.detour-bar')).toContainText('Your run is unchanged.');
    await laptop.keyboard.type('1k');
    await expect(projector.member('etcd-1')).toHaveAccessibleName(/down/i);
    await laptop.keyboard.press('d');
    await isAt(1);
    await advanceTo(2);
    await laptop.reload();
    await isAt(2);
    await expect(text).toContainText('Branch 2');
    const [notes] = await Promise.all([laptop.waitForEvent('popup'), laptop.keyboard.press('n')]);
    await expect(notes.getByRole('heading')).toHaveText([RUN, 'Step 3 of 4']);
    await expect(notes.getByRole('listitem')).toContainText(`${MARKS[2]}`);
    await notes.close();
    await expect(projector.requestForm).toBeHidden();
    await laptop.keyboard.press('PageDown');
    await expect(text).toContainText(QUESTION);
    await laptop.reload();
    await expect(card).toHaveAttribute('data-phase', 'asking', LESSON_PATIENCE);
    await expect(card).not.toContainText(`${MARKS[3]}`);
    await advanceTo(3);
    await laptop.reload();
    await isAt(3);
    await expect(card).toContainText('End of the demo');
    await expect(button(laptop, 'The end')).toBeVisible();

    await laptop.keyboard.press('q');
    const moment = await copiedLink(laptop);
    const student = await browser.newContext({ viewport: { width: 390, height: 720 } });
    const phone = new Playground(await student.newPage());
    await phone.page.goto(moment);
    await expect.poll(() => phone.seconds()).toBe(times[3]);
    await expect(phone.member('etcd-3')).toHaveAccessibleName(/down/i);
    await expect(phone.member('etcd-1')).not.toHaveAccessibleName(/down/i);
    await test.step('the planner also opens the file', async () => {
      await phone.page.goto(link);
      await expect(phone.page.locator('.lecture-missing')).toBeVisible();
      await phone.page
        .locator('.lecture-pickers input[type=file]')
        .setInputFiles(asFile('runs.json', file));
      await expect(phone.page.getByRole('dialog')).toContainText('Added 1 run.');
      await expect(phone.page.locator('.lecture-missing')).toBeHidden();
    });
    await student.close();

    await laptop.keyboard.press('q');
    await laptop.keyboard.press('w');
    await button(laptop, 'Share').click();
    expect(await copiedLink(laptop)).toContain('#run=');

    await laptop.goto(link);
    expect(JSON.parse(await saveNamedRuns(laptop))).toEqual(JSON.parse(file));
    await classroom.close();
  },
);
