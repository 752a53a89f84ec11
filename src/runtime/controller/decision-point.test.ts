/** Tests decision point analysis ("Find the point of no return") through the controller. */
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { findDecisionPoints } from '#runtime/controller/decision-point.ts';
import type { QueriedOutcome, DecisionPointResult } from '#protocol/explain/decision-point.ts';

const SECOND = 1_000_000;

/** Starts a seeded cluster and waits for a leader. */
async function begin(line = 'play new --nodes 3 --seed 7'): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.execute('main', line);
  await page.until(() => page.frame.run.generation === 2 && page.leader !== undefined, 60 * SECOND);
  await page.controller.setSpeed({ type: 'fixed', rate: 100 });
  return page;
}

async function ask(page: Page, asked: QueriedOutcome): Promise<DecisionPointResult> {
  const run = await page.controller.replayed(asked, page.frame.now);
  if (run === undefined) throw new Error('nothing is known of it');
  return findDecisionPoints(structuredClone(run), () => undefined);
}

describe('decision point analysis', () => {
  it('replays a late election from a checkpoint shortly before it', FULL_RUN_ONLY, async () => {
    const page = await begin();
    await page.until(() => page.frame.now > 120 * SECOND, 60 * SECOND);
    const { leader } = page;
    await page.controller.execute('main', 'play kill leader');
    await page.until(() => page.leader !== undefined && page.leader !== leader, 60 * SECOND);
    await page.controller.pause();
    const asked = { type: 'leader', member: page.leader ?? '', term: 3 } as const;
    expect((await page.controller.replayed(asked, page.frame.now))?.base).toBeDefined();
    const answer = await ask(page, asked);
    expect(answer.type === 'decided' && answer.steps[0]).toMatchObject({
      commands: ['play kill leader'],
      from: 0,
      to: 1,
    });
    expect(answer.type === 'decided' && answer.curves[0]?.points[0]?.at).toBeGreaterThan(
      60 * SECOND,
    );
  });

  it('identifies a failed request by its process instead of its call', FULL_RUN_ONLY, async () => {
    const page = await begin();
    await page.run('play kill followers');
    await page.run('etcdctl --command-timeout=1s put a 1', 60 * SECOND);
    const [request] = await page.controller.requests();
    expect(request?.label).toContain('put a');
    const answer = await ask(page, { type: 'request', id: request?.id ?? 0, label: '' });
    expect(answer.type === 'decided' && answer.steps[0]).toMatchObject({
      commands: ['play kill followers'],
      from: 0,
      to: 1,
    });
  });

  it('returns nothing for an outcome that is no longer retained', FULL_RUN_ONLY, async () => {
    const page = await begin();
    expect(
      await page.controller.replayed({ type: 'request', id: 5, label: '' }, 0),
    ).toBeUndefined();
  });
});
