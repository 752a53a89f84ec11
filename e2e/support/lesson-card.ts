import { readFileSync } from 'node:fs';
import { beatOf } from '#protocol/course/beats.ts';
import { expect, type Locator, type Page } from '@playwright/test';

/** Lessons are simulated in advance and steps vary in length, so this only catches hangs. */
export const LESSON_PATIENCE = { timeout: 60_000 };

/** Page object for the step card of a lesson. */
export class LessonCard {
  readonly #page: Page;
  readonly card: Locator;

  constructor(page: Page) {
    this.#page = page;
    this.card = page.getByRole('region', { name: 'Lesson', exact: true });
  }

  /** @param step the position in the lesson, from 1 */
  async open(name: string, step = 1): Promise<void> {
    await this.#page.goto(`./?lesson=${name}&beat=${beatOf(name, step - 1)}`);
    await this.isAt(step);
  }

  /** Opens a lesson file from the playground's Share dialog. */
  async import(text: string): Promise<void> {
    const input = this.#page.locator('input[type=file]');
    if ((await input.count()) === 0)
      await this.#page.getByRole('button', { name: 'Share' }).click();
    await input.setInputFiles({
      name: 'mine.play',
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    });
  }

  /** Imports an unguided lesson and goes to its first task, in which the cluster runs freely. */
  async importUnguidedTask(): Promise<void> {
    await this.import(readFileSync('testdata/lessons/04-leader-dies.play', 'utf8'));
    await this.isAt(1);
    await this.advanceTo(2);
  }

  get text(): Locator {
    return this.card.locator('.lesson-text');
  }

  /** The live region with the feedback and the explanation. */
  get result(): Locator {
    return this.card.locator('.lesson-result');
  }

  get next(): Locator {
    return this.card.getByRole('button', { name: /^(Next|Next lesson|Next example|Finish)$/ });
  }

  button(name: string | RegExp): Locator {
    return this.card.getByRole('button', { name });
  }

  async isAt(step: number): Promise<void> {
    await expect(this.text).toContainText(`Step ${step} of `, LESSON_PATIENCE);
    await expect(this.card.locator('.lesson-body')).toHaveAttribute('aria-busy', 'false');
  }

  /** On a phone, this button replaces Skip and Next while part of the step is below the fold. */
  get more(): Locator {
    return this.card.getByRole('button', { name: /^(More|\d+ more choices?)$/ });
  }

  /** Waits until the current step has finished playing, and scrolls to its end on a phone. */
  async isSeen(): Promise<void> {
    // More and Next are one element, so it is checked and clicked in a single task.
    const scrollOn = (): Promise<boolean> =>
      this.card.locator('.lesson-next').evaluate(async (button: HTMLElement) => {
        await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
        // Presses Play now, because a test needs no time to read.
        document.querySelector<HTMLElement>('button:has(.lesson-countdown)')?.click();
        const { move } = button.dataset;
        if (move === 'more') button.click();
        return move === 'next' && button.ariaDisabled === 'false';
      });
    await expect.poll(scrollOn, { ...LESSON_PATIENCE, intervals: [100, 250] }).toBe(true);
  }

  /** Skips to the end of the current step, without waiting for the button's double-click guard. */
  async finishStep(): Promise<void> {
    await expect(async () => {
      await this.card.evaluate((card: HTMLElement) => {
        // Checked in the same task as the key press, which would otherwise mean Next.
        if (card.dataset['phase'] !== 'standing')
          card.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      });
      await expect(this.card).toHaveAttribute('data-phase', 'standing', { timeout: 1000 });
    }).toPass(LESSON_PATIENCE);
  }

  /** Goes to the next step, skipping the rest of this one. */
  async advanceTo(step: number): Promise<void> {
    await this.finishStep();
    await this.isSeen();
    await this.next.click();
    await this.isAt(step);
  }
}
