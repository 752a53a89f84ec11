/** Page object for moving between runs, and for reading the keys on their branches. */
import type { Locator, Page } from '@playwright/test';
import {
  keysIn,
  nameIn,
  type Keys,
  type Opening,
  type ShownRun,
  type WholeRun,
} from '#runtime/testing/run-walk/walked-tab.ts';
import { leavePlayground } from '../released/storage.ts';
import { defaultRunOptions, newRunSpec, runToFile, traceUntil } from './engine.ts';
import { LessonCard, LESSON_PATIENCE } from './lesson-card.ts';
import { etcdctlAt, pausedLink } from './paused-link.ts';
import { expect, Playground } from './playground.ts';
import { caughtUp } from './random-journey.ts';

/** Where the sender of a link or a run file paused, in µs. */
const SHARED_AT = 5_000_000;

const sentRun = (seed: number) => ({
  ...newRunSpec(seed, defaultRunOptions()),
  commands: [etcdctlAt(4_000_000, 'put', 'sent', '1')],
});

export const sharedLink = (seed: number): string => pausedLink(sentRun(seed), SHARED_AT, {});

export function sharedFile(seed: number, at = SHARED_AT): string {
  const spec = sentRun(seed);
  const view = { at: String(at), time: 'stands' };
  return runToFile(spec, { head: { at, trace: traceUntil(spec, at) }, view });
}

/** Opens a tab with another tab's address and history entry. */
export async function duplicateTab(page: Page): Promise<Page> {
  const duplicate = await page.context().newPage();
  await leavePlayground(duplicate);
  const entry = await page.evaluate(() => ({
    state: history.state as unknown,
    url: location.href,
  }));
  await duplicate.evaluate(({ state, url }) => history.replaceState(state, '', url), entry);
  await duplicate.reload();
  return duplicate;
}

export class RunsTab {
  readonly page: Page;
  readonly playground: Playground;

  constructor(page: Page) {
    this.page = page;
    this.playground = new Playground(page);
  }

  get log(): Locator {
    return this.page.locator('.log-card');
  }

  /** The rows of the open Runs dialog. */
  get rows(): Locator {
    return this.page.getByRole('dialog', { name: 'Runs' }).getByRole('listitem');
  }

  get branchesButton(): Locator {
    return this.page.getByRole('button', { name: /^\d+ branches/ });
  }

  /** The row of this tab's run. */
  get ownRow(): Locator {
    return this.rows.filter({ hasText: 'open in this tab' });
  }

  async showRuns(): Promise<void> {
    await this.page.getByRole('button', { name: 'Runs', exact: true }).click();
    await expect(this.rows.first()).toBeVisible();
  }

  async openFile(name: string, text: string | Uint8Array): Promise<void> {
    await this.page.getByRole('button', { name: 'Share' }).click();
    await this.page
      .getByRole('dialog')
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    await expect(this.page.getByRole('dialog')).toBeHidden();
  }

  /** Shows an example or a lesson, and returns its card. */
  async showLesson(what: 'example' | 'lesson'): Promise<LessonCard> {
    await this.playground.goTo(what === 'example' ? 'Examples' : 'Course');
    const name = what === 'example' ? 'leader-killed' : 'what-is-etcd';
    await this.page.locator(`a[href*="lesson=${name}"]:visible`).first().click();
    const lesson = new LessonCard(this.page);
    await expect(lesson.button('Open in the playground')).toBeVisible(LESSON_PATIENCE);
    return lesson;
  }

  async open(what: Opening): Promise<void> {
    if (what === 'example' || what === 'lesson') {
      const lesson = await this.showLesson(what);
      await lesson.button('Open in the playground').click();
      return expect(lesson.card).toBeHidden();
    }
    // The seed tells the opened run from the one before it.
    const [shown = ''] = await this.playground.runLine.allTextContents();
    const seed = shown.includes('seed 101 ') ? 102 : 101;
    if (what === 'newCluster') await this.playground.type(`play new --seed ${seed}`);
    else if (what === 'scenario') await this.openFile('demo.play', `play new --seed ${seed}\n`);
    else if (what === 'runFile') await this.openFile('sent.json', sharedFile(seed));
    else await this.page.goto(`./#${sharedLink(seed)}`);
    await expect(this.playground.runLine).toContainText(`seed ${seed} `);
    if (what === 'link' || what === 'runFile')
      await expect.poll(() => this.playground.seconds()).toBe(SHARED_AT / 1e6);
  }

  async visitExample(): Promise<void> {
    const lesson = await this.showLesson('example');
    await this.playground.goTo('Playground');
    await expect(lesson.card).toBeHidden();
  }

  /** Leaves the run paused. */
  async put(key: string): Promise<void> {
    const { playground } = this;
    await playground.pause();
    await playground.setSpeed('2×');
    await playground.resume();
    await playground.waitForLeader();
    await expect(await playground.request('put', key, { value: '1' })).toContainText('OK');
    await playground.pause();
  }

  async undo(): Promise<void> {
    await this.playground.timeline.press('Control+z');
  }

  /** Passes over the entries of other pages and of lessons. */
  async back(): Promise<void> {
    while (await this.page.evaluate<boolean>('navigation.canGoBack')) {
      await this.page.goBack();
      if (!/[?&](?:page|lesson)=/.test(this.page.url())) break;
    }
    await expect(new LessonCard(this.page).card).toBeHidden();
  }

  async reload(): Promise<void> {
    await this.page.reload();
  }

  close(): Promise<void> {
    return this.page.close();
  }

  async look(): Promise<ShownRun> {
    await expect(this.playground.runLine).toBeVisible();
    await caughtUp(this.playground);
    await expect(this.log).toBeVisible();
    await this.playground.drawn();
    const [branches = '1'] = await this.branchesButton.allInnerTexts();
    return {
      name: nameIn(await this.page.title()),
      keys: keysIn(await this.log.innerText()),
      branches: Number.parseInt(branches),
    };
  }

  /** Returns the keys on each branch of the shown run, from the first branch. */
  async readBranches(): Promise<readonly Keys[]> {
    const { keys, branches } = await this.look();
    if (branches === 1) return [keys];
    const found: Keys[] = [];
    for (let index = 0; index < branches; index++) {
      await this.branchesButton.click();
      const row = await this.branchRow(index);
      if ((await row.getAttribute('aria-current')) === 'true')
        await this.page.keyboard.press('Escape');
      else await row.getByRole('button', { name: /^Switch/ }).click();
      await expect(this.page.getByRole('dialog')).toBeHidden();
      found.push((await this.look()).keys);
    }
    return found;
  }

  /** Returns a row of the open list of branches, by the order in which they were made. */
  async branchRow(index: number): Promise<Locator> {
    const rows = this.page.getByRole('dialog').locator('li.branch');
    await expect(rows.first()).toBeVisible();
    const numberOf = (title: string): number => Number(/\d+/.exec(title)?.[0]);
    const numbers = (await rows.locator('strong').allInnerTexts()).map(numberOf);
    return rows.nth(numbers.indexOf(numbers.toSorted((a, b) => a - b).at(index) ?? NaN));
  }

  /** Renames each run that it has read, because the list changes its order. */
  async readAllRuns(): Promise<readonly WholeRun[]> {
    const runs: WholeRun[] = [];
    const unread = this.rows.filter({ hasNotText: 'Was read' });
    for (;;) {
      const branches = await this.readBranches();
      await this.showRuns();
      const name = this.ownRow.getByRole('textbox');
      runs.push({ name: await name.inputValue(), branches });
      // Two runs cannot have the same name.
      await name.fill(`Was read ${runs.length}`);
      await name.press('Enter');
      await expect(this.ownRow).toContainText('Was read');
      // An earlier version leaves its run's row when it is renamed.
      const versions = this.rows.locator('summary').first();
      if ((await unread.count()) === 0 && (await versions.count()) === 0) return runs;
      if ((await unread.count()) === 0) await versions.click();
      await unread.first().getByRole('button', { name: 'Open', exact: true }).click();
    }
  }
}
