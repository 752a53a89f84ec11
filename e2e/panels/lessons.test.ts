/**
 * Browser tests for the step card. The lessons themselves are verified without a browser in
 * src/runtime/lessons/lessons.test.ts.
 */
import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { findLayoutDefects } from '../support/geometry.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

const PHONE = { width: 390, height: 664 };
const SETUP = `play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s`;

const QUIZ = `lesson: A quiz
${SETUP}
predict: The <b>leader</b> dies. Is there a new one?
picture: roles
answer: Yes
  if: leader
answer: No
  if: not leader
  idea: Two members are a quorum.
again: terms-and-elections
play kill etcd-1
play until leader --within 10s
understand: Why did that work?
snippet-title: Formula
snippet: | quorum = n/2 + 1
sample-answer: Two of three members can elect a leader.`;

/** Double-clicks, with the second click just after the card has changed. */
async function clickAgainOnChange(button: Locator): Promise<void> {
  await expect(button).toBeEnabled();
  await button.evaluate(
    (element: HTMLElement) =>
      new Promise<void>((resolve) => {
        const card = element.closest('[data-phase]') ?? document.body;
        const state = () =>
          `${element.dataset['move']} ${card.querySelector('.lesson-text')?.textContent}`;
        const before = state();
        const observer = new MutationObserver(() => {
          if (state() === before) return;
          observer.disconnect();
          element.click();
          resolve();
        });
        observer.observe(card, {
          subtree: true,
          attributes: true,
          childList: true,
          characterData: true,
        });
        element.click();
      }),
  );
}

test.describe('the Course page', () => {
  // A reused page has a `scope` parameter, which would appear in the addresses checked here.
  test.use(LOADS_PAGE);

  test('opens a lesson, and saves and loads the progress', async ({ page }) => {
    const lesson = new LessonCard(page);
    await page.goto('?page=course');
    const chapter = page.getByRole('region', { name: /Leader election/ });
    const row = chapter.getByRole('link', { name: /^Terms and the first election/ });
    await expect(row).toHaveAttribute('href', '?lesson=terms-and-elections');
    await row.click();
    await lesson.advanceTo(2);
    await page.goBack();
    await expect(row).toContainText('step 2 of');
    expect(await axeViolations(page)).toEqual([]);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save progress' }).click();
    const file = await (await download).path();

    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(row).toHaveAttribute('href', '?lesson=terms-and-elections');
    await page.locator('input[type=file]').setInputFiles(file);
    await expect(row).toHaveAttribute('href', '?lesson=terms-and-elections&beat=2');
  });
});

test.describe('a question', () => {
  test('marks the answers, explains the mistake and keeps the explanation in view @ci', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height: 600 });
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    await expect(lesson.card.locator('.lesson-question')).toHaveText(
      'When does the client get its OK?',
    );
    await expect(lesson.next).toBeHidden();
    await lesson.button('Only when both').click();
    await lesson.isSeen();
    await expect(lesson.button('Only when both')).toHaveAccessibleName(
      /^Wrong answer:.*your answer$/,
    );
    await expect(lesson.button('As soon as one follower')).toHaveAccessibleName(/^Correct answer:/);
    await expect(lesson.result).toHaveAttribute('aria-live', 'polite');
    await expect(lesson.result).toContainText(
      /Not quite\..*one slow follower.*now committed.*Raft §5\.3/,
    );
    await expect(lesson.result.getByText('If the leader waited for both')).toBeInViewport();
    await expect(lesson.next).toBeInViewport({ ratio: 1 });
    await lesson.card.getByText('Why the other answer is wrong').click();
    await expect(lesson.card.getByText('it would have the only copy')).toBeInViewport();
    expect(await axeViolations(page)).toEqual([]);
  });

  test('shows its explanation after a double click on Skip', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    await clickAgainOnChange(lesson.button('Skip'));
    await lesson.isSeen();
    await lesson.isAt(2);
    await expect(lesson.result).toContainText('it will never be undone');
  });

  test('advances by one step after a double click on Next', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('what-is-etcd', 3);
    await lesson.finishStep();
    await lesson.isSeen();
    // Step 4 has nothing to play, so the button reads Next again at once.
    await clickAgainOnChange(lesson.next);
    await lesson.isSeen();
    await lesson.isAt(4);
  });

  test('waits for the show of hands in presentation mode, and follows a clicker', async ({
    page,
  }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    await page.keyboard.press('w');
    const votes = (answer: number) =>
      lesson.card.getByRole('spinbutton', { name: `Votes for answer ${answer}` });
    await votes(2).fill('14');
    await votes(2).blur();
    await page.keyboard.press('1');
    await page.keyboard.type('9');
    await expect(votes(1)).toHaveValue('9');
    await expect(lesson.card).not.toContainText('Correct');
    // The clicker works while a count has the focus.
    await page.keyboard.press('PageDown');
    await lesson.isSeen();
    await expect(lesson.card.getByRole('listitem').filter({ hasText: 'Correct.' })).toContainText(
      'As soon as one follower',
    );
    await page.keyboard.press('PageDown');
    await lesson.isAt(3);
    await page.keyboard.press('PageUp');
    await lesson.isAt(2);
    await expect(lesson.button('Reveal result')).toBeVisible();
  });

  test("keeps a second class's score in a quiz through a reload", async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('quiz-elections');
    await lesson.button(/^Elect a leader with all four/).click();
    await lesson.advanceTo(2);
    await lesson.open('quiz-elections');
    await page.keyboard.press('w');
    await lesson.card.getByRole('spinbutton', { name: 'Votes for answer 1' }).fill('9');
    await lesson.button('Reveal result').click();
    await lesson.advanceTo(2);
    await page.reload();
    await lesson.isAt(2);
    await page.getByRole('button', { name: 'Steps of this lesson' }).click();
    await page.getByRole('dialog').getByRole('listitem').last().getByRole('button').click();
    await lesson.isAt(7);
    await expect(lesson.card).toContainText('All 1 correct on the first try.');
    await page.keyboard.press('w');
    await expect(lesson.card).toContainText('0 of 1 correct on the first try.');
  });
});

test.describe('a task', () => {
  test('explains a wrong action, and can be tried again in the right order', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 6);
    const [put, kill] = [lesson.button('Put x'), lesson.button('Kill etcd-3')];
    await expect(put).toContainText('etcdctl put x kiwi');
    await expect(kill).not.toContainText('play');
    await put.click();
    await expect(lesson.result).toContainText('proves nothing', LESSON_PATIENCE);
    await expect(kill).toBeDisabled();
    await expect(put).toHaveAccessibleName(/^Wrong action:/);
    await lesson.button('Try again').click();
    await expect(lesson.text).toBeFocused();
    await kill.click();
    await expect(lesson.result).toContainText('The task needs another action.', LESSON_PATIENCE);
    await expect(kill).toBeDisabled();
    await put.click();
    await lesson.isSeen();
    await expect(lesson.result).toContainText('That’s still a majority');
  });

  test('marks the actions of the solution after Skip', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 6);
    await lesson.finishStep();
    await expect(lesson.button(/^Done:/)).toHaveCount(2);
  });

  test('has a hint, reports an invalid command and accepts a typed solution', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('what-is-etcd', 2);
    await lesson.button('Hint').click();
    await expect(lesson.card.getByText('command-line client')).toBeVisible();
    await lesson.button('Type a command').click();
    await page.keyboard.type('play kil leader\n');
    await expect(lesson.result).toContainText('The command was not run', LESSON_PATIENCE);
    await page.keyboard.type('etcdctl put x fig\n');
    await lesson.isSeen();
    // The field is gone, but the focus stays in the card.
    await expect(lesson.card).toBeFocused();
    await page.keyboard.press('Enter');
    await lesson.isAt(3);
  });
});

test.describe('a guided lesson', () => {
  test('can be completed by keyboard alone, and leads to the next lesson', async ({ page }) => {
    test.slow();
    const lesson = new LessonCard(page);
    await lesson.open('what-is-etcd');
    for (const [at, key] of ['', '1', '1', '', '2', '', '1', '3', ''].entries()) {
      await lesson.isAt(at + 1);
      await expect(lesson.text).toBeFocused();
      if (key !== '') await page.keyboard.press(key);
      await lesson.isSeen();
      if (at === 8) await expect(lesson.card).toContainText(/Summary.*Up next: /);
      await page.keyboard.press('Enter');
    }
    await lesson.isAt(1);
    await expect(page).not.toHaveURL(/what-is-etcd/);
  });

  test('pauses and scrubs an animation, but only after the answer', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    const scrubber = lesson.card.getByRole('slider', { name: 'Position' });
    await expect(scrubber).toBeHidden();
    await lesson.finishStep();
    const picture = page.locator('.lesson-picture');
    await expect(picture).toContainText('OK');
    await lesson.button('Slow').click();
    await page.keyboard.press('Shift+Tab');
    await scrubber.press('Home');
    await scrubber.press('ArrowRight');
    await expect(picture).not.toContainText('OK');
    await expect(scrubber).toHaveValue('1');
    for (const label of [/^Pause/, /^Play/]) {
      await page.keyboard.press('Space');
      await expect(lesson.button(label)).toBeVisible();
    }
    await expect(lesson.result).toContainText('it will never be undone');
    await page.keyboard.press('Enter');
    await lesson.isAt(3);
    await expect(lesson.text).toBeFocused();
  });

  test('takes a double press of the right arrow for a single one', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('terms-and-elections');
    await lesson.isSeen();
    // Both presses are created first, so their timestamps do not depend on the machine's speed.
    const presses = await page.evaluateHandle(() =>
      [1, 2].map(() => new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true })),
    );
    for (const at of [0, 1]) {
      await presses.evaluate((all, i) => all[i] && document.body.dispatchEvent(all[i]), at);
      await lesson.isAt(2);
    }
    await page.keyboard.press('2');
    await lesson.isSeen();
    await expect(lesson.result).toContainText('You chose etcd-2.');
  });

  test('goes back, replays, and resumes at the same step after a reload', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('terms-and-elections', 2);
    await page.keyboard.press('2');
    await lesson.isSeen();
    await expect(lesson.result).toContainText('You chose etcd-2. The answer is etcd-1.');
    await lesson.button('Replay').click();
    await expect(lesson.result).toBeEmpty();
    await page.keyboard.press('ArrowRight');
    await expect(lesson.result).toContainText('The answer is etcd-1.');
    await page.reload();
    await lesson.isAt(2);
    await page.keyboard.press('ArrowLeft');
    await lesson.isAt(1);
    await lesson.button('Back').click();
    await expect(page).toHaveURL(/page=course/);
  });

  test("ignores the playground's shortcuts", async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('terms-and-elections', 3);
    await lesson.isSeen();
    for (const key of ['1', 'k', 'Space', '.', 'Home', 't', 'p', 'm', 'B', 'Control+z'])
      await page.keyboard.press(key);
    await expect(page.getByRole('dialog').or(page.getByRole('menu'))).toBeHidden();
    await page.keyboard.press('Enter');
    await lesson.isAt(4);
    // The lesson reports when it has to replace a cluster that the learner changed.
    await expect(lesson.card).not.toContainText('fresh cluster');
    await page.keyboard.press('?');
    await expect(page.getByRole('heading', { name: 'Shortcuts in a lesson' })).toBeVisible();
  });

  test('defines a bold term on hover and on focus', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('terms-and-elections');
    const term = (name: string) => lesson.text.locator('dfn:has(strong)', { hasText: name });
    await term('candidate').hover();
    await expect(page.locator('.word-card strong')).toHaveText(/^candidate$/i);
    await term('leader').focus();
    await expect(page.locator('.word-card strong')).toHaveText(/^leader$/i);
    // This is all that a term gets when it appears under a resting pointer.
    await term('candidate').dispatchEvent('pointerover');
    await expect(page.locator('.word-card')).toBeHidden();
  });

  test('starts each step at its first line on a phone, and scrolls to the result', async ({
    page,
  }) => {
    await page.setViewportSize(PHONE);
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    await expect(lesson.text.locator('p').first()).toBeInViewport({ ratio: 1 });
    const answers = lesson.card.getByRole('list', { name: 'Answers' }).getByRole('button');
    await expect(answers.last()).toBeInViewport({ ratio: 1 });
    await lesson.button('Only when both').click();
    await expect(lesson.result.getByText('Not quite.')).toBeInViewport({
      ratio: 1,
      ...LESSON_PATIENCE,
    });
    await expect(answers).toHaveCount(2);
    await expect(lesson.result.getByText('If the leader waited for both')).toBeInViewport({
      ratio: 1,
    });
    await lesson.isSeen();
    await lesson.next.click();
    await lesson.isAt(3);
    await expect(lesson.text).toBeInViewport({ ratio: 1 });
  });

  test('counts the choices that do not fit, and shows the explanation before Next', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 320, height: 568 });
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 2);
    await expect(lesson.more).toHaveText(/^\d more choice/);
    await lesson.button('Only when both').click();
    await expect(lesson.result).toContainText('Not quite.', LESSON_PATIENCE);
    await expect(lesson.more).toBeVisible();
    await lesson.isSeen();
    await expect(lesson.result.getByText('it will never be undone')).toBeInViewport();
  });

  test('scores the first answers of a quiz, and shows snippets and sample answers', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const lesson = new LessonCard(page);
    await lesson.import(QUIZ);
    await lesson.isAt(1);
    await expect(lesson.text).toContainText('The <b>leader</b> dies.');
    for (const answer of [/^No/, /^Yes/]) {
      await lesson.button('Replay').click();
      await lesson.button(answer).click();
      await lesson.isSeen();
    }
    await lesson.advanceTo(2);
    await expect(lesson.card).toContainText('0 of 1 correct on the first try.');
    await expect(lesson.card.getByRole('figure')).toContainText(/Formula.*quorum = n\/2 \+ 1/);
    await lesson.card.getByRole('textbox', { name: /^Your explanation/ }).fill('Quorum');
    await expect(lesson.card.getByText('can elect a')).toBeHidden();
    await lesson.card.getByText('Compare with a sample answer').click();
    await expect(lesson.card.getByText('can elect a')).toBeVisible();
    await lesson.card.getByRole('link', { name: 'Terms and the first election' }).click();
    await expect(lesson.text).toContainText('one of three roles', LESSON_PATIENCE);
  });

  test('has a printable plan with its actions, notes and a QR code', async ({ page }) => {
    await new LessonCard(page).open('what-is-etcd');
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Print lesson plan' }).click();
    const plan = page.getByRole('dialog').getByRole('article');
    await expect(plan).toContainText('✓ Put x etcdctl put x fig', LESSON_PATIENCE);
    await expect(plan).toContainText('get only reads');
    await expect(plan).toContainText('In real etcd: Production clusters');
    await expect(plan).not.toContainText(/\*\*|`/);
    const code = plan.getByRole('img', { name: /QR code/ });
    await expect(code.locator('rect')).toHaveCSS('fill', 'rgb(255, 255, 255)');
    await expect(code.locator('path')).toHaveCSS('fill', 'rgb(0, 0, 0)');
  });
});

test.describe('continuing in the playground', () => {
  test.use(LOADS_PAGE);

  test('keeps the cluster across a reload, and the place in the lesson', async ({ page }) => {
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 4);
    await lesson.button('Open in the playground').click();
    await expect(lesson.card).toBeHidden();
    await expect(page).not.toHaveURL(/lesson=|beat=/);
    await page.reload();
    await expect(page.locator('.log-card')).toContainText('fig', LESSON_PATIENCE);
    await page.getByRole('link', { name: 'Course', exact: true }).click();
    await page.locator('a[href*="replicating-a-write"][href*="beat=4"]').first().click();
    await lesson.isAt(4);
  });

  test('keeps the cluster across a reload in a second tab', async ({ playground, context }) => {
    await playground.open();
    const second = await context.newPage();
    const lesson = new LessonCard(second);
    await lesson.open('replicating-a-write', 4);
    await lesson.button('Open in the playground').click();
    await expect(second).not.toHaveURL(/lesson=/);
    await second.reload();
    await expect(second.locator('.log-card')).toContainText('fig', LESSON_PATIENCE);
  });

  test("returns to the user's own cluster through the Playground link", async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.waitForLeader();
    await playground.type('etcdctl put mine 1');
    const log = page.locator('.log-card');
    await expect(log).toContainText('mine', LESSON_PATIENCE);
    await playground.goTo('Course');
    await page.locator('a[href*="lesson=partitions"]').first().click();
    await expect(new LessonCard(page).card).toBeVisible(LESSON_PATIENCE);
    await playground.goTo('Playground');
    await expect(log).toContainText('mine', LESSON_PATIENCE);
    await playground.type('etcdctl put later 2');
    await expect(log).toContainText('later', LESSON_PATIENCE);
    await page.reload();
    await expect(log).toContainText('later', LESSON_PATIENCE);
  });

  test('offers to restore a cluster that had work in it', async ({ playground, page }) => {
    await playground.open();
    await playground.waitForLeader();
    await playground.type('etcdctl put mine 1');
    await expect(page.locator('.log-card')).toContainText('mine', LESSON_PATIENCE);
    const lesson = new LessonCard(page);
    await lesson.open('replicating-a-write', 4);
    await lesson.button('Open in the playground').click();
    await expect(page.locator('.log-card')).toContainText('fig');
    await page.getByRole('button', { name: 'Restore previous cluster' }).click();
    await expect(page.locator('.log-card')).toContainText('mine');
  });
});

test.describe("a user's lesson without a picture", () => {
  test('keeps its text literal, and accepts a solution from the terminal', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const lesson = new LessonCard(page);
    const task = 'do: Put **a** with `put`.\ngoal: key "a" exists on leader\nkeep: data';
    await lesson.import(`lesson: Mine\n${SETUP}\n${task}\netcdctl put a 1\nplay run 100ms`);
    await lesson.isAt(1);
    await expect(lesson.text).toContainText('Put **a** with `put`.');
    await playground.type('etcdctl put a 2');
    await expect(lesson.result).toContainText('Your solution: one command', LESSON_PATIENCE);
    await expect(lesson.result).toContainText('Shortest known: one command');
  });

  test('links an ID of an earlier release in `again:` to the lesson that replaced it @ci', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const lesson = new LessonCard(page);
    await lesson.import(`lesson: My quiz
${SETUP}
predict: Is there a leader?
again: 06-how-many
answer: Yes
  if: leader
answer: No
  if: not leader
play run 10ms
understand: The end.`);
    await lesson.button(/^No/).click(LESSON_PATIENCE);
    await lesson.advanceTo(2);
    const link = lesson.card.getByRole('link', { name: 'Quorum and cluster size' });
    await expect(link).toHaveAttribute('href', /[?&]lesson=quorum$/);
    await link.click();
    await expect(lesson.text).toContainText('How many failures', LESSON_PATIENCE);
  });

  test("shows a client's response in full", async ({ playground, page }) => {
    await playground.open();
    const lesson = new LessonCard(page);
    await lesson.import(readFileSync('testdata/lessons/17-older-term.play', 'utf8'));
    await lesson.isAt(1);
    await lesson.advanceTo(2);
    await lesson.isSeen();
    await expect(lesson.card.getByText('error reading from server: EOF')).toBeVisible();
    // The command may be truncated, but the response must wrap.
    expect((await findLayoutDefects(page)).filter((fault) => fault.includes('Error:'))).toEqual([]);
  });

  test('reports the line of an error and leaves the cluster unchanged', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const run = (await playground.runLine.textContent()) ?? '';
    const lesson = new LessonCard(page);
    await lesson.import('lesson: Mine\nplay new --nodes 3\nsee: Look\nplay kill etcd-9\n');
    await expect(page.getByText(/mine\.play:4: /)).toBeVisible({ timeout: 30_000 });
    await expect(playground.runLine).toHaveText(run);
    await lesson.import('lesson: Mine\nplay new --nodes 1\nsee: Look\nplay kill default\n');
    await lesson.isAt(1);
  });
});
