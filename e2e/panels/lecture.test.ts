/** Gives the ready-made lecture as a lecturer would. */
import { readFileSync } from 'node:fs';
import { elementAt } from '#base/assert.ts';
import { beatOf } from '#protocol/course/beats.ts';
import { placeIn, type Lecture } from '#protocol/course/lecture.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const LECTURE = JSON.parse(
  new TextDecoder().decode(readFileSync('content/lectures/raft.json')),
) as Lecture;
const { steps } = placeIn(LECTURE, undefined);

test.use({ serviceWorkers: 'allow', viewport: { width: 1024, height: 768 } });

test(
  'a clicker gives the whole lecture offline, with a detour',
  FRESH_BROWSER,
  async ({ page, playground }) => {
    test.slow();
    const lesson = new LessonCard(page);
    const click = async (key: 'PageDown' | 'PageUp', focused = page): Promise<void> => {
      // Another key in between saves waiting out the guard against double presses.
      await focused.keyboard.press('Shift');
      await focused.keyboard.press(key);
    };
    const isAt = async (at: number): Promise<void> => {
      const { name, stepIndex } = elementAt(steps, at);
      await page.waitForURL(
        `**/?lesson=${name}&beat=${beatOf(name, stepIndex)}&lecture=raft`,
        LESSON_PATIENCE,
      );
      await lesson.isAt(stepIndex + 1);
    };
    /** Checks and presses in one task, because the key means Next once an animation has ended. */
    const playOut = () =>
      page.waitForFunction(
        () => {
          if (document.querySelector('.step-card[data-phase="standing"]') !== null) return true;
          for (const key of ['Shift', 'PageDown'])
            document.activeElement?.dispatchEvent(
              new KeyboardEvent('keydown', { key, bubbles: true }),
            );
          return false;
        },
        undefined,
        { ...LESSON_PATIENCE, polling: 100 },
      );
    const advance = async (from: number, to: number): Promise<void> => {
      for (let at = from; at < to; at++) {
        await playOut();
        await click('PageDown');
        await isAt(at + 1);
      }
    };

    await playground.open();
    await playground.clickMemberAction('etcd-3', 'Kill');
    await expect(playground.member('etcd-3')).toHaveAccessibleName(/down/i);
    await playground.pause();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await playground.goOffline();
    await playground.goTo('Course');
    await page.getByRole('link', { name: 'For teachers' }).click();
    await page.getByRole('button', { name: 'Start presenting' }).click();
    await isAt(0);
    await click('PageUp');

    await test.step('the notes follow in a second window, where the clicker also works', async () => {
      const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
      await expect(notes.getByRole('main')).toContainText('State the failure model');
      await expect(page.getByText('State the failure model')).toHaveCount(0);
      await advance(0, 1);
      await expect(notes.getByRole('heading', { level: 1 })).toHaveText('Why replicate?');
      await click('PageUp', notes);
      await isAt(0);
      await notes.keyboard.press('q');
      await expect(page.getByRole('dialog')).toBeVisible();
      await click('PageDown', notes);
      await expect(page.getByRole('dialog')).toBeHidden();
      await notes.close();
    });

    const task = steps.findIndex(({ name, stepIndex }) => name === 'partitions' && stepIndex === 1);
    const poll = steps.findIndex(({ name }) => name === 'terms-and-elections') - 1;
    await advance(0, poll);
    await test.step('polls keep their counts and results, even across scenes', async () => {
      const votes = lesson.card.getByRole('spinbutton', { name: 'Votes for answer 2' });
      await votes.fill('7');
      await advance(poll, poll + 3);
      await votes.fill('9');
      await playOut();
      await expect(votes).toBeVisible();
      for (const at of [poll + 2, poll + 1, poll]) {
        await click('PageUp');
        await isAt(at);
      }
      await expect(lesson.card).toContainText('Correct.');
      await expect(votes).toHaveValue('7');
      await advance(poll, poll + 3);
      await expect(lesson.card).toContainText('Correct.');
      await expect(votes).toHaveValue('9');
    });
    await advance(poll + 3, task);
    await test.step('a detour and a reload both return to the same step', async () => {
      await page.keyboard.press('d');
      await expect(page.locator('.detour-bar')).toBeVisible();
      await page.keyboard.type('1k');
      await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/i);
      await page.keyboard.press('d');
      await isAt(task);
      await page.reload();
      await isAt(task);
      await expect(lesson.card).toContainText('Scene 7 of 12');
    });

    const last = steps.length - 1;
    await advance(task, last);
    await playOut();
    await expect(lesson.button('The end')).toBeDisabled();
    await click('PageDown');
    // Going back crosses two scenes, to a question that has been answered.
    for (const back of [1, 2, 3]) {
      await click('PageUp');
      await isAt(last - back);
    }
    await expect(lesson.card).toContainText('Correct.');

    await page.keyboard.press('w');
    await playground.goTo('Playground');
    await expect(lesson.card).toBeHidden();
    await expect(playground.member('etcd-3')).toHaveAccessibleName(/down/i);
    await expect(playground.member('etcd-1')).not.toHaveAccessibleName(/down/i);
  },
);
