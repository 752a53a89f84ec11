/** Plays every course lesson through the controller, as a learner would. */
import { describe, expect, it } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { isBugReport } from '#protocol/bug-report.ts';
import { ruleQueryOf } from '#protocol/step-ending.ts';
import { endingProblems } from '#runtime/course/check-ending.ts';
import { solutionOf } from '#runtime/lessons/guided/attempt.ts';
import { COURSE_LESSONS, courseLesson, courseText } from '#node/cli/testing/course-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const WAIT_MAX = 8 * SECOND;

/** Fails if the learner has to wait too long. */
const waitForTurn = (page: Page) =>
  page.until(
    () =>
      page.takeover?.asked !== undefined ||
      (page.lesson?.phase !== 'playing' && !page.frame.playing),
    WAIT_MAX + (page.lesson?.animation?.readingMicros ?? 0),
  );

async function decideCorrectly(page: Page): Promise<number> {
  let decisions = 0;
  for (await waitForTurn(page); page.lesson?.phase === 'doing'; await waitForTurn(page)) {
    await page.controller.decide(page.takeover?.asked?.event ?? -1, undefined);
    expect(++decisions).toBeLessThan(10);
  }
  return decisions;
}

async function expectPromisedEnding(page: Page): Promise<void> {
  const guided = assertDefined(page.lesson?.guided, 'a guided step');
  const { recent } = await page.controller.ruleActivity(ruleQueryOf(guided.ending));
  expect(endingProblems(guided, page.frame, recent)).toEqual([]);
}

describe.each(sampleEvery(42, COURSE_LESSONS))('%s', (name) => {
  it('ends each step as it says, with no long wait and only after the right action', async () => {
    const lesson = courseLesson(name);
    const page = await new Page(new FakeStorage()).boot();
    const { controller } = page;
    expect(await controller.openLesson(name, courseText(name), 0)).toEqual({ type: 'ok' });
    for (const [stepIndex, step] of lesson.steps.entries()) {
      if (step.type === 'predict') await controller.answerLesson('');
      if (step.type === 'do') {
        await waitForTurn(page);
        await page.tab.passExactly(SECOND);
        expect(page.lesson).toMatchObject({ stepIndex, phase: 'doing' });
        expect(page.frame.playing).toBe(false);
      }
      if (step.type === 'do' && step.takes !== undefined)
        expect(await decideCorrectly(page)).toBeGreaterThan(0);
      else if (step.type === 'do') {
        const solution = solutionOf(lesson, stepIndex) ?? [];
        const wrong = step.actions.find((each) => each.idea && each !== solution[0]);
        await controller.attemptTask(wrong?.lines ?? []);
        await waitForTurn(page);
        expect(page.lesson).toMatchObject({
          phase: 'mistake',
          guided: { feedback: { type: 'mistake', text: wrong?.idea ?? {} } },
        });
        await controller.goToStep(stepIndex);
        for (const { lines } of solution) {
          expect(page.lesson).toMatchObject({ stepIndex, phase: 'doing' });
          await controller.attemptTask(lines);
          await waitForTurn(page);
        }
      }
      await waitForTurn(page);
      expect(page.lesson).toMatchObject({ stepIndex, phase: 'standing', isAnew: false });
      await expectPromisedEnding(page);
      await controller.nextStep();
    }
    expect(page.lesson).toBeUndefined();
    expect(page.notices.filter(isBugReport)).toEqual([]);
  });
});

it('reports a double vote in be-a-member as a violation of one vote per term', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('be-a-member', courseText('be-a-member'), 1);
  for (await waitForTurn(page); page.takeover?.asked?.kind === 'vote'; await waitForTurn(page))
    await page.controller.decide(page.takeover.asked.event, { does: 'grant' });
  await decideCorrectly(page);
  const violated = page.frame.safety.filter(({ state }) => state === 'violated');
  expect(violated.map(({ property }) => property)).toEqual(['monotone-vote']);
});

it('lets a member append after a mismatch, and so apply the wrong entry', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('be-a-member', courseText('be-a-member'), 3);
  await waitForTurn(page);
  expect(page.takeover?.asked?.choices).toContainEqual({ does: 'append' });
  await page.controller.decide(page.takeover?.asked?.event ?? -1, { does: 'append' });
  await waitForTurn(page);
  const violated = page.frame.safety.filter(({ state }) => state === 'violated');
  expect(violated.map(({ property }) => property)).toContain('state-machine-safety');
});

it('does not ask a member about entries from before its commit index', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('be-a-member', courseText('be-a-member'), 6);
  await waitForTurn(page);
  for (const does of ['step-down', 'refuse'] as const) {
    await page.controller.decide(page.takeover?.asked?.event ?? -1, { does });
    await waitForTurn(page);
  }
  expect(page.takeover?.asked).toMatchObject({ kind: 'append', place: { index: 1 } });
});

describe.each(sampleEvery(3, [1, 2, 3, 4, 5, 6]))('step index %i of be-a-member', (stepIndex) => {
  it('has no dead end for a learner who ignores messages and commits nothing', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openLesson('be-a-member', courseText('be-a-member'), stepIndex);
    await waitForTurn(page);
    for (let turn = 0; turn < 6 && page.takeover?.asked !== undefined; turn++) {
      const { event, kind, self } = page.takeover.asked;
      await page.controller.decide(
        event,
        kind === 'commit'
          ? { does: 'commit', index: self.commit }
          : { does: kind === 'votes' ? 'wait' : 'ignore' },
      );
      await waitForTurn(page);
    }
    expect(page.takeover?.asked !== undefined || page.lesson?.phase !== 'doing').toBe(true);
    if (stepIndex === 4) expect(page.lesson?.guided?.feedback).toEqual({ type: 'stalled' });
  });
});
