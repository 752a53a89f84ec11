/**
 * Browser tests for twelve lessons. Two run in full, and the others start at a linked step. All
 * lessons are verified without a browser in src/runtime/lessons/lessons.test.ts.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { findLayoutDefects } from '../support/geometry.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

const PHONE = { width: 390, height: 844 };

/** Page object for the lesson panel. */
class LessonPanel {
  readonly #page: Page;
  readonly panel: Locator;

  constructor(page: Page) {
    this.#page = page;
    this.panel = page.getByRole('region', { name: 'Lesson' });
  }

  async open(name: string, beat = 1): Promise<void> {
    await this.#page.goto(`./?lesson=${name}&beat=${beat}`);
    await this.isAt(beat);
  }

  /**
   * Waits for a lesson step. The lesson is simulated in advance and steps vary in length, so the
   * timeout only catches hangs.
   */
  async isAt(beat: number): Promise<void> {
    await expect(this.panel).toContainText(new RegExp(`${beat} of \\d`), { timeout: 60_000 });
  }

  get next(): Locator {
    return this.panel.getByRole('button', { name: /^(Next|Finish)/ });
  }

  /** Waits until the current step has finished playing. */
  async isSeen(): Promise<void> {
    await expect(this.next).toBeEnabled({ timeout: 60_000 });
  }

  answer(text: string): Locator {
    return this.panel.getByRole('button', { name: text });
  }
}

test.describe('the Course page', () => {
  // A reused page has a `scope` parameter, which would appear in the addresses checked here.
  test.use(LOADS_PAGE);

  test('opens a lesson, and saves and loads the progress', async ({ page }) => {
    const lesson = new LessonPanel(page);
    await page.goto('?page=course');
    await expect(page.getByRole('link', { name: /^Start: One machine/ })).toBeVisible();
    const chapter = page.getByRole('region', { name: 'One leader' });
    const row = chapter.getByRole('link', { name: /^The leader dies/ });
    await expect(row).toHaveAttribute('href', '?lesson=04-leader-dies');
    await row.click();
    await lesson.isSeen();
    await lesson.next.click();
    await lesson.isAt(2);
    await page.goBack();
    await expect(row).toContainText('step 2 of');
    expect(await axeViolations(page)).toEqual([]);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save progress' }).click();
    const file = await (await download).path();

    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(row).toHaveAttribute('href', '?lesson=04-leader-dies');
    await page.locator('input[type=file]').setInputFiles(file);
    await expect(row).toHaveAttribute('href', '?lesson=04-leader-dies&beat=2');
  });
});

test.describe('a lesson', () => {
  test('disproves a wrong prediction and keeps the explanation in view', async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    const lesson = new LessonPanel(page);
    await lesson.open('03-first-election', 3);
    await expect(lesson.next).toBeDisabled();
    await lesson.answer('All five must vote').click();
    await lesson.isSeen();
    await expect(lesson.answer('All five must vote')).toContainText('Not quite.');
    await expect(lesson.answer('Three of five')).toContainText('Correct.');
    await expect(lesson.panel.getByText('Three of five is more than half.')).toBeInViewport({
      ratio: 1,
    });
    await lesson.next.click();
    await lesson.isAt(4);
  });

  test('links to the next lesson from its last step', async ({ page }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('05-split-vote', 5);
    await lesson.isSeen();
    await expect(lesson.panel.getByRole('link', { name: 'All lessons' })).toBeVisible();
    await lesson.panel.getByRole('button', { name: 'Next: How many members?' }).click();
    await expect(lesson.panel).toContainText('Two machines, two copies of everything', {
      timeout: 60_000,
    });
  });

  test('can be answered by keyboard and resumes at the same step after a reload', async ({
    playground,
    page,
  }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('04-leader-dies', 4);
    await page.keyboard.press('3');
    await lesson.isSeen();
    await expect(lesson.panel).toContainText('Correct.');
    await page.reload();
    await lesson.isAt(4);
    await page.keyboard.press('1');
    await lesson.isSeen();
    await page.keyboard.press('Enter');
    await lesson.isAt(5);
    const { leader } = await playground.waitForLeader();
    await page.keyboard.press(leader.replace('etcd-', ''));
    await lesson.isSeen();
    await expect(lesson.panel).toContainText(`You chose ${leader}. Correct.`);
  });

  // Keys to press at each step. Enter advances to the next step.
  for (const { name, title, beats } of [
    {
      name: '01-one-is-not-enough',
      title: 'Why the waiting time is random',
      beats: ['', '1k', '2', '', '3k', '2', '3r', ''],
    },
    {
      name: '02-random-timeouts',
      title: 'The first election',
      beats: ['', '2', '2', 'leader', ''],
    },
  ])
    test(`can be completed by keyboard alone: ${name}`, async ({ playground, page }) => {
      const lesson = new LessonPanel(page);
      await lesson.open(name);
      for (const [at, keys] of beats.entries()) {
        await lesson.isAt(at + 1);
        if (keys === 'leader') {
          const { leader } = await playground.waitForLeader();
          await page.keyboard.press(leader.replace('etcd-', ''));
          await page.keyboard.press('k');
        } else for (const key of keys) await page.keyboard.press(key);
        await lesson.isSeen();
        if (/^\d$/.test(keys)) await expect(lesson.panel).toContainText('Correct.');
        await page.keyboard.press('Enter');
      }
      await expect(lesson.panel).toContainText(title, { timeout: 60_000 });
    });

  test('accepts a typed solution to a drill and shows the result', async ({ playground, page }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('33-remove-the-leader', 3);
    await playground.type('etcdctl move-leader 72ab37cc61e2023b');
    await expect(lesson.panel).toContainText('Your solution: one command', { timeout: 60_000 });
    await expect(lesson.panel).toContainText('Shortest known: one command');
  });

  for (const { name, beat, choice, because } of [
    {
      name: '09-any-member-will-do',
      beat: 2,
      choice: 'etcd-2 passes it on',
      because: 'The write took one step more',
    },
    {
      name: '15-shorter-log-cannot-win',
      beat: 3,
      choice: 'No. Its own log has more.',
      because: 'A member gives its vote only to somebody',
    },
  ])
    test(`announces the outcome to screen readers: ${name}`, async ({ page }) => {
      const lesson = new LessonPanel(page);
      await lesson.open(name, beat);
      const told = lesson.panel.locator('[aria-live="polite"]');
      const answers = told.getByRole('list', { name: 'Answers' });
      await expect(told.getByRole('heading', { level: 2 })).toBeVisible();
      await answers.getByRole('button', { name: choice }).press('Enter');
      await lesson.isSeen();
      await expect(
        answers.getByRole('button', { name: choice, pressed: true }),
      ).toHaveAccessibleName(/Correct\.$/);
      await expect(told).toContainText(because);
    });

  for (const { name, beat, choice } of [
    { name: '08-one-put', beat: 2, choice: 'When two of the three have it.' },
    { name: '13-unknown-outcome', beat: 2, choice: 'The value 1, on every member.' },
    { name: '23-old-answers', beat: 3, choice: 'Still nothing.' },
  ])
    test(`fits the cluster view and the question on a phone: ${name}`, async ({ page }) => {
      await page.setViewportSize(PHONE);
      const lesson = new LessonPanel(page);
      await lesson.open(name, beat);
      await expect(page.getByRole('button', { name: /^etcd-1, / })).toBeInViewport({ ratio: 1 });
      await expect(lesson.panel.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
      await lesson.answer(choice).click();
      await lesson.isSeen();
      await expect(lesson.panel.locator('.lesson-because')).toBeInViewport();
    });

  test("shows a client's response in full", async ({ page }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('17-older-term', 2);
    await lesson.isSeen();
    await expect(lesson.panel.getByText('transport is closing')).toBeVisible();
    // The command may be truncated, but the response must wrap.
    expect((await findLayoutDefects(page)).filter((fault) => fault.includes('Error:'))).toEqual([]);
  });

  test('includes a black-on-white QR code in the printable plan', async ({ page }) => {
    await page.goto('?page=course');
    await page.getByRole('button', { name: 'Print lesson plan' }).first().click();
    await expect(page.getByRole('heading', { name: /One machine is not enough/ })).toBeVisible({
      timeout: 60_000,
    });
    const code = page.getByRole('img', { name: /QR code/ }).first();
    await expect(code.locator('rect')).toHaveCSS('fill', 'rgb(255, 255, 255)');
    await expect(code.locator('path')).toHaveCSS('fill', 'rgb(0, 0, 0)');
  });

  test('fits a short window', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 600 });
    const lesson = new LessonPanel(page);
    await lesson.open('12-taken-back', 4);
    await lesson.answer('large, on every member.').click();
    await lesson.isSeen();
    await expect(lesson.panel.getByText('The old leader sees a newer term')).toBeInViewport();
    await expect(lesson.next).toBeInViewport({ ratio: 1 });
  });

  test('ends its chapter with a quiz that suggests lessons to review', async ({ page }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('07q-one-leader', 5);
    await lesson.answer('The old leader. It never stopped.').click();
    await lesson.isSeen();
    await lesson.next.click();
    await lesson.isAt(6);
    await expect(lesson.panel).toContainText('0 of 1 correct on the first try.', {
      timeout: 30_000,
    });
    await lesson.panel.getByRole('button', { name: '4 The leader dies' }).first().click();
    await expect(lesson.panel).toContainText('The leader dies', { timeout: 60_000 });
  });

  test('waits for the show of hands in presentation mode', async ({ page }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('08-one-put', 2);
    await page.keyboard.press('w');
    await page.keyboard.press('1');
    await page.keyboard.type('9');
    await lesson.panel.getByRole('spinbutton', { name: 'Votes for answer 2' }).fill('14');
    await expect(lesson.panel).not.toContainText('Correct.');
    await lesson.panel.getByRole('button', { name: 'Reveal result' }).click();
    await expect(lesson.panel).toContainText('Correct.', { timeout: 60_000 });
  });

  test('can be left at any step, keeping the cluster and offering a way back', async ({
    playground,
    page,
  }) => {
    const lesson = new LessonPanel(page);
    await lesson.open('04-leader-dies', 4);
    await lesson.panel.getByRole('button', { name: /^Exit lesson/ }).click();
    await expect(lesson.panel).toBeHidden();
    await expect(page.getByText('3 members · seed 7')).toBeVisible();
    await playground.waitForLeader();
    await page.getByRole('link', { name: 'Course', exact: true }).click();
    await page.getByRole('link', { name: 'Continue: The leader dies' }).click();
    await lesson.isAt(4);
  });

  test('reports the line of an error in its file and leaves the cluster unchanged', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const run = (await playground.runLine.textContent()) ?? '';
    const file = join(mkdtempSync(join(tmpdir(), 'lesson-')), 'mine.play');
    const beat = 'see: Look\nplay kill etcd-9\n';
    writeFileSync(file, `lesson: Mine\nplay new --nodes 3\n${beat}`);
    await page.getByRole('button', { name: 'Share' }).click();
    await page.locator('input[type=file]').setInputFiles(file);
    await expect(page.getByText(/mine\.play:4: /)).toBeVisible({ timeout: 30_000 });
    await expect(playground.runLine).toHaveText(run);
    writeFileSync(file, `lesson: Mine\nplay new --nodes 1\n${beat.replace('etcd-9', 'default')}`);
    await page.locator('input[type=file]').setInputFiles(file);
    await new LessonPanel(page).isAt(1);
  });
});
