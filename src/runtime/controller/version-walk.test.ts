/**
 * Three computers with wrong clocks edit, rename, delete, return and exchange backups at random.
 * The checks use only what the page lists and presents.
 */

import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { Computer, DAY } from '#runtime/testing/computer.ts';
import { isRunLesson, runNameOf } from '#protocol/course/run-scene.ts';

const MOVES = 16;

/** Returns the steps of all stored versions. */
async function storedSteps(computer: Computer): Promise<readonly string[]> {
  const versions = (await computer.runs()).flatMap((run) => [run, ...(run.earlier ?? [])]);
  const steps = await Array.fromAsync(versions, ({ name }) => computer.steps(name));
  return steps.flatMap((text) => text.split(' '));
}

async function planSteps({ page }: Computer): Promise<readonly string[]> {
  const plans = await page.controller.listPlans();
  return plans.flatMap(({ scenes }) => scenes.filter((scene) => !isRunLesson(scene)));
}

/** @param takesTurns whether each computer has the others' edits before it makes its own */
async function walk(seed: number, takesTurns: boolean): Promise<void> {
  const random = createPrng(seed, 'versions');
  const choose = <T>(all: readonly T[]): T => elementAt(all, random.nextBelow(all.length));
  const computers = await Array.fromAsync(['a', 'b', 'c'], (name) =>
    Computer.start(name, choose([-400, -1, 0, 1, 400])),
  );
  let last = elementAt(computers, 0);
  await last.record('Demo', 'first');
  await last.makePlan('Demo');
  const files = [await last.backup()];
  for (const computer of computers) await computer.open(elementAt(files, 0));
  const steps = new Set(['first']);
  const scenes: string[] = [];
  let recorded = 1;

  for (let move = 0; move < MOVES; move++) {
    const at = choose(computers);
    const { controller, storage } = at.page;
    if (takesTurns) for (const other of computers) await at.open(await other.backup());
    last = at;
    storage.clockError += choose([-DAY, 0, DAY]);
    const [run, plan] = [choose(await at.runs()), await at.plan()];
    const played = runNameOf(elementAt(plan.scenes, 0));
    const step = `step${move}`;
    const kind = choose(['edit', 'edit', 'rename', 'return', 'replace', 'plan', 'move', 'old']);
    const had = await storedSteps(at);
    if (kind === 'edit') {
      await at.edit(step, run.name);
      steps.add(step);
    } else if (kind === 'rename') await at.rename(run.name, `Demo ${move}`);
    else if (kind === 'return')
      await controller.returnToVersion(choose([run, ...(run.earlier ?? [])]).id);
    else if (kind === 'plan') {
      await controller.editPlan(plan.id, { scenes: [...plan.scenes, step] });
      scenes.push(step);
    } else if (kind === 'replace') {
      await at.delete(played);
      if (!(await at.names()).includes(played)) {
        await at.record(played, step);
        steps.add(step);
        recorded++;
      }
      const left = new Set((await Array.fromAsync(computers, storedSteps)).flat());
      for (const each of had) if (!left.has(each)) steps.delete(each);
    } else {
      if (kind === 'move') files.push(await choose(computers).backup());
      await at.open(kind === 'move' ? elementAt(files, files.length - 1) : choose(files));
    }
    if (kind !== 'replace')
      expect(await storedSteps(at), kind).toEqual(expect.arrayContaining([...had]));
    if (takesTurns) expect((await at.runs()).length).toBeLessThanOrEqual(recorded);
  }

  const rehearsed = await last.lecture();
  for (let round = 0; round < 2; round++)
    for (const from of computers) {
      const file = await from.backup();
      for (const to of computers) if (to !== from) await to.open(file);
    }
  const kept = (await Array.fromAsync(computers, storedSteps)).flat();
  expect(kept).toEqual(expect.arrayContaining([...steps]));
  const lecture = takesTurns ? rehearsed : await last.lecture();
  expect(lecture).not.toEqual(['']);
  for (const computer of computers) {
    expect(await computer.lecture()).toEqual(lecture);
    expect(await planSteps(computer)).toEqual(expect.arrayContaining(scenes));
    expect((await computer.runs()).length).toBe((await last.runs()).length);
    if (takesTurns) expect(await computer.page.controller.listPlans()).toHaveLength(1);
  }
}

describe.each(sampleEvery(20, seedRange('VERSION_SEEDS', '1-20')))('seed %i', (seed) => {
  it('loses no edit, and ends with the same demo everywhere', () => walk(seed, false));

  it('lists nothing twice without separate edits', () => walk(seed, true));
});
