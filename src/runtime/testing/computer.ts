/** A teacher's browser profile, for tests that move runs and plans between computers. */

import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { Plan } from '#protocol/course/plan.ts';
import { isRunLesson, lessonNameOfRun } from '#protocol/course/run-scene.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import type { AddedRuns } from '#protocol/shared-run.ts';

export const DAY = 86_400_000;
const TODAY = Date.UTC(2027, 1, 1);

/** A run is edited by adding a bookmark, which is called a step here. */
export class Computer {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** @param days how far its clock is ahead */
  static async start(name: string, days = 0, storage = new FakeStorage()): Promise<Computer> {
    Object.assign(storage, { idPrefix: name, clockError: TODAY + days * DAY });
    return new Computer(await new Page(storage).boot());
  }

  async newTab(): Promise<Computer> {
    return new Computer(await new Page(this.page.storage).boot());
  }

  /** Returns the named runs that have a row of their own. */
  async runs(): Promise<readonly SavedRun[]> {
    const all = await this.page.controller.listRuns();
    return all.filter(({ name, standing }) => name !== '' && standing?.type !== 'earlier');
  }

  async names(): Promise<readonly string[]> {
    return (await this.runs()).map(({ name }) => name).toSorted();
  }

  async find(name = 'Demo'): Promise<SavedRun> {
    return assertDefined(
      (await this.runs()).find((run) => run.name === name),
      name,
    );
  }

  async show(name = 'Demo'): Promise<void> {
    await this.page.controller.openSavedRun((await this.find(name)).id);
  }

  async record(name: string, step: string): Promise<void> {
    const { controller } = this.page;
    await controller.newRun({});
    await controller.play();
    await this.page.run('play run 100ms');
    await controller.pause();
    await controller.renameRun(this.page.address?.id ?? '', name);
    await this.edit(step, name);
  }

  async edit(step: string, name = 'Demo'): Promise<void> {
    await this.show(name);
    await this.page.controller.bookmark(1000 * (1 + (this.page.bookmarks?.length ?? 0)), step);
  }

  async rename(name: string, to: string): Promise<boolean | 'taken'> {
    return this.page.controller.renameRun((await this.find(name)).id, to);
  }

  async delete(name: string): Promise<void> {
    await this.page.controller.deleteRun((await this.find(name)).id);
  }

  async backup(): Promise<string> {
    return (await this.page.controller.exportNamedRuns()).file;
  }

  async runFile(name = 'Demo'): Promise<string> {
    await this.show(name);
    return (await this.page.controller.share({ time: 'stands' }, true)).file;
  }

  /** Opens a backup or a run file, and returns what the page says about it. */
  async open(file: string): Promise<Partial<AddedRuns>> {
    const { controller, notices } = this.page;
    const before = notices.length;
    const result = await controller.openFile('a.json', utf8(file), 'main');
    if (result.type === 'runs') return result.runs;
    if (result.type !== 'ok') throw new Error(JSON.stringify(result));
    return {
      changes: notices.slice(before).flatMap((n) => (n.type === 'run-named' ? n.change : [])),
    };
  }

  /** Returns the steps that a lecture presents for a run's name. */
  steps(name = 'Demo'): Promise<string> {
    return this.#stepsOf(lessonNameOfRun(name));
  }

  async #stepsOf(scene: string): Promise<string> {
    const sheet = await this.page.controller.lessonSheet(scene, '');
    return (sheet?.steps ?? []).flatMap(({ text }) => Object.values(text)).join(' ');
  }

  /** Returns the most recently edited plan. */
  async plan(): Promise<Plan> {
    return assertDefined((await this.page.controller.listPlans())[0], 'a plan');
  }

  async makePlan(...runs: readonly string[]): Promise<void> {
    const id = this.page.tab.environment.newRunId();
    await this.page.controller.editPlan(id, { name: 'Week 1', scenes: runs.map(lessonNameOfRun) });
  }

  /** Returns the steps of each run that the plan plays. */
  async lecture(): Promise<readonly string[]> {
    const runs = (await this.plan()).scenes.filter(isRunLesson);
    return Promise.all(runs.map((scene) => this.#stepsOf(scene)));
  }
}
