/**
 * Uses each page while the browser translates it. The `playground` fixture fails on a crash, and on
 * the errors that the emulation logs. `ALL_LESSONS=1` plays every lesson.
 */
import type { Page } from '@playwright/test';
import { COURSE_LESSONS, courseLesson } from '#node/cli/testing/course-files.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';
import { emulateTranslation, movedByWrappers } from '../support/translation.ts';
import { stopPainting } from '../support/without-painting.ts';

const LESSONS = process.env['ALL_LESSONS'] === '1' ? COURSE_LESSONS : ['terms-and-elections'];

async function translate(page: Page): Promise<void> {
  await stopPainting(page);
  await page.evaluate(emulateTranslation);
}

async function open(page: Page, path: string): Promise<void> {
  await page.goto(`./?page=${path}`);
  await translate(page);
}

/** Waits for translated text in a view, then checks the page's layout. */
async function expectTranslated(page: Page, view: string, hasText = ''): Promise<void> {
  await expect(page.locator(view, { hasText }).locator('font').first()).toBeAttached();
  expect.soft(await page.evaluate(movedByWrappers), view).toEqual([]);
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name }).first().click();

test.describe('under page translation', FRESH_BROWSER, () => {
  test('the playground stays current, and its data is left alone', async ({ playground, page }) => {
    const expectLiteralData = (): Promise<void> =>
      expect(page.locator('font', { hasText: /^(?:fruit|apple)$|^etcdctl / })).toHaveCount(0);
    await playground.openCluster(7);
    await translate(page);
    await playground.request('watch', 'fruit');
    await expect(await playground.request('put', 'fruit', { value: 'apple' })).toContainText('OK');
    await expectLiteralData();
    await playground.type('etcdctl get fruit');
    await expect(playground.output).toContainText('apple');
    await expect(playground.output.locator('font')).toHaveCount(0);

    const first = await playground.waitForLeader();
    await playground.clickMemberAction(first.leader, 'Kill');
    const { leader } = await playground.waitForLeader({ after: first.term });
    await playground.pause();
    await expectTranslated(page, '.headline', `${leader} is leader`);
    await playground.openPanel('Details');
    await expectTranslated(page, '.event');
    await press(page, `Why is ${leader} the leader?`);
    await expectTranslated(page, '.reasons');
    for (const name of ['Member', 'Safety', 'Data']) {
      await page.getByRole('tab', { name, exact: true }).click();
      await expectTranslated(page, '[role=tabpanel]');
    }
    await expect(page.locator('.key-value')).toHaveText('apple');
    await expectLiteralData();
    for (const name of ['Share', 'New cluster']) {
      await press(page, name);
      await expectTranslated(page, 'dialog[open]');
      await page.keyboard.press('Escape');
    }
    await playground.timeline.press('Home');
    await expect(playground.headline).not.toContainText('is leader');
  });

  for (const name of LESSONS)
    test(`${name} plays to its end`, async ({ playground: { page } }) => {
      const card = new LessonCard(page);
      await card.open(name);
      await translate(page);
      for (const step of courseLesson(name).steps.keys()) {
        if (step > 0) await page.keyboard.press('Enter');
        await card.isAt(step + 1);
        await card.finishStep();
        await expectTranslated(page, '.lesson-text');
      }
    });

  test('a puzzle and a practice problem can be solved', async ({ playground: { page } }) => {
    await open(page, 'course/puzzles/two-leaders');
    for (const name of ['S1', 'S2']) {
      await press(page, `${name}, follower`);
      await press(page, 'Fire election timer');
      await expectTranslated(page, '[role=status]', `${name} is a candidate`);
    }
    await press(page, 'Deliver all');
    await expectTranslated(page, '[role=status]', 'You broke Raft!');

    await open(page, 'course/practice/election-1-0');
    await page.getByRole('checkbox', { name: 'S3' }).press('Space');
    await press(page, /^Check$/);
    await expectTranslated(page, 'main', 'S1 wins');
  });

  test('the other pages show their results', async ({ playground, page }) => {
    await open(page, 'analyze/logs');
    await press(page, 'Try the sample logs');
    await expectTranslated(page, '.incident-legend');
    await playground.goTo('Examples');
    await expectTranslated(page, '.example-footer');
    await playground.goTo('Course');
    await expectTranslated(page, '.course-chapter');
    await playground.goTo('Docs');
    await page.locator('.docs-index a').first().click();
    await expectTranslated(page, '.docs-article');
    await expect(page.locator('pre font')).toHaveCount(0);
    await playground.goTo('Build Raft');
    await press(page, /^Run tests/);
    await expectTranslated(page, '.raft-tests [role=status]', 'failed');
  });
});
