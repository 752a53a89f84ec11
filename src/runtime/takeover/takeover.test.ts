/**
 * While the user controls a member, playback waits for each decision. A correct decision changes
 * nothing, and a wrong one becomes part of the run.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';

const SECOND = 1_000_000;

/** Two of three members send RequestVote to etcd-3 in the same term. */
const SPLIT = `play new --nodes 3 --seed 7 --prevote=false
play run 20ms
play timeout etcd-1 etcd-2
play run 10s
`;

async function open(): Promise<Page> {
  const page = await new Page(new FakeStorage(), { readingMicros: 20 }).boot();
  expect(
    await page.controller.openFile('split.play', new TextEncoder().encode(SPLIT), 'main'),
  ).toEqual({ type: 'ok' });
  await page.controller.setSpeed({ type: 'fastest' });
  return page;
}

/** Waits for the next prompt and returns it. */
async function asked(page: Page): Promise<DecisionPrompt> {
  await page.until(() => page.takeover?.asked !== undefined && !page.frame.playing, 30 * SECOND);
  const question = page.takeover?.asked;
  if (question === undefined) throw new Error('nothing is asked');
  return question;
}

const answer = async (page: Page, decision: ManualAction): Promise<void> => {
  await page.controller.decide((await asked(page)).event, decision);
};

const ended = (page: Page): Promise<number> =>
  page.until(() => page.frame.now >= 3 * SECOND, 60 * SECOND);
const broken = (page: Page): readonly string[] =>
  page.frame.safety.flatMap(({ property, state }) => (state === 'violated' ? [property] : []));

describe('a manually controlled member', () => {
  it('pauses at each decision, then reports what Raft would have done and why', async () => {
    const page = await open();
    await page.controller.takeOver('etcd-3');
    const first = await asked(page);
    expect(first).toMatchObject({
      kind: 'vote',
      choices: [{ does: 'grant' }, { does: 'refuse' }, { does: 'ignore' }],
      self: { vote: undefined },
    });
    const { now } = page.frame;
    await page.controller.play();
    await page.tab.passUntil(() => false, SECOND);
    expect(page.frame.now - now).toBeLessThanOrEqual(1);
    await answer(page, { does: 'grant' });
    expect((await asked(page)).self.vote).toBe(first.from);
    expect(page.takeover?.last).toMatchObject({
      isRight: true,
      own: { does: 'grant' },
      reason: 'free',
      risk: undefined,
    });
    await answer(page, { does: 'grant' });
    expect(page.takeover).toMatchObject({
      answers: 2,
      last: {
        isRight: false,
        own: { does: 'refuse' },
        reason: 'voted-for-other',
        risk: 'election-safety',
      },
    });
  });

  it('leaves the run unchanged if every decision is correct', FULL_RUN_ONLY, async () => {
    const files: string[] = [];
    for (const member of ['etcd-3', undefined]) {
      const page = await open();
      if (member !== undefined) await page.controller.takeOver(member);
      const answers = new Set<number>();
      while (page.frame.now < 3 * SECOND) {
        await page.until(
          () => page.takeover?.asked !== undefined || page.frame.now >= 3 * SECOND,
          60 * SECOND,
        );
        const question = page.takeover?.asked;
        if (question === undefined) continue;
        answers.add(question.event);
        // With no choice, the member follows Raft.
        await page.controller.decide(question.event, undefined);
      }
      expect(answers.size > 2).toBe(member !== undefined);
      await page.controller.handBack();
      await page.controller.pause();
      await page.controller.seek(2 * SECOND);
      await page.controller.play();
      await page.controller.pause();
      files.push(JSON.stringify(JSON.parse((await page.controller.share()).file).commands));
      expect(await page.isReproducible()).toBe(true);
    }
    expect(files[0]).toBe(files[1]);
  });

  it('violates a guarantee after a wrong decision, also when the run is shared or reloaded', async () => {
    const page = await open();
    await page.controller.takeOver('etcd-3');
    await answer(page, { does: 'grant' });
    await asked(page);
    expect(broken(page)).toEqual([]);
    await answer(page, { does: 'grant' });
    await page.controller.handBack();
    await ended(page);
    expect(broken(page)).toEqual(expect.arrayContaining(['election-safety', 'monotone-vote']));
    expect(await page.isReproducible()).toBe(true);
    const reloaded = await page.reload();
    expect(broken(reloaded)).toContain('election-safety');
  });

  it('can be killed while a decision is pending', async () => {
    const page = await open();
    await page.controller.takeOver('etcd-3');
    await asked(page);
    await page.controller.execute('main', 'play kill etcd-3');
    expect(page.frame.members[2]?.life).toBe('dead');
  });

  it('is assigned by a lesson whose goals need only correct decisions', FULL_RUN_ONLY, async () => {
    const text = readFileSync(
      new URL('../../../testdata/lessons/22m-you-are-the-member.play', import.meta.url),
      'utf8',
    );
    const page = await new Page(new FakeStorage()).boot();
    expect(await page.controller.openLesson('22m-you-are-the-member', text, 0)).toEqual({
      type: 'ok',
    });
    const counts: number[] = [];
    for (const member of ['etcd-3', 'etcd-3', 'etcd-1']) {
      const stands = (): boolean => page.lesson?.phase === 'standing';
      for (let answers = 0; !stands(); answers++) {
        await page.until(() => page.takeover?.asked !== undefined || stands(), 300 * SECOND);
        expect(page.takeover?.member).toBe(member);
        counts[page.lesson?.stepIndex ?? 0] = answers;
        // Let the member follow Raft, which is the correct decision.
        if (page.takeover?.asked !== undefined)
          await page.controller.decide(page.takeover.asked.event, undefined);
      }
      expect(page.frame.safe).toBe(true);
      await page.controller.nextStep();
      await page.until(() => !stands() || page.lesson?.type === 'understand', 60 * SECOND);
    }
    expect(page.lesson?.type).toBe('understand');
    expect(page.takeover).toBeUndefined();
    // Few enough prompts to read, but enough to be useful.
    for (const count of counts) expect([1, 2, 3, 4, 5, 6, 7, 8]).toContain(count);
  });
});
