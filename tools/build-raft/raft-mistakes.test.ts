import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { formatFailureFile, parseFailureFile } from '#protocol/build-raft/failure-file.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { BUGS } from './raft-bugs.ts';
import { failureOf, judge, MISTAKES } from './raft-mistakes.ts';

async function failureNamed(name: string): Promise<Failure> {
  const mistake = assertDefined(
    MISTAKES.find((one) => one.name === name),
    name,
  );
  return assertDefined(await failureOf(mistake), 'failure');
}

it(
  'points to four in five ordinary mistakes, and never only to innocent lines',
  FULL_RUN_ONLY,
  async () => {
    const { languageService } = await import('./raft-language.ts');
    let found = 0;
    for (const mistake of MISTAKES) {
      const { blame, violation } = await failureNamed(mistake.name);
      const outcomes = [
        languageService.warnings(mistake.source).map(({ line }) => line),
        blame?.lines ?? [violation.problem?.line ?? []].flat(),
      ].map((lines) => judge(mistake, lines));
      expect.soft(outcomes, mistake.name).not.toContain('innocent');
      if (outcomes.includes('found')) found++;
    }
    expect(found / MISTAKES.length).toBeGreaterThanOrEqual(0.8);
  },
);

it('marks a write in a helper with its call and condition, also in a saved failure', async () => {
  const failure = await failureNamed('steps down in the same term');
  expect(failure.blame).toMatchObject({ action: 'set', subject: 'votedFor', value: 'null' });
  expect(failure.blame?.lines).toHaveLength(3);
  expect(parseFailureFile(formatFailureFile({ failure }))).toMatchObject({
    failure: { blame: failure.blame },
  });
});

it('names an ignored term, and marks nothing if no code adopts terms', async () => {
  const { violation, blame } = await failureNamed('never steps down');
  expect(violation.facts.at(-1)?.kind).toBe('term-ignored');
  expect(blame).toBeUndefined();
});

it('does not mark a reply that relied on a wrong confirmation', FULL_RUN_ONLY, async () => {
  const name = 'step5-stale-rejection-confirms-read';
  const { source } = assertDefined(
    BUGS.find((bug) => bug.name === name),
    name,
  );
  const failure = await failureOf({ name, source, firstStep: 5, isValid: true, faulty: [] });
  expect(failure?.violation.facts.at(-1)?.kind).toBe('read-from-old-leader');
  expect(failure?.blame).toBeUndefined();
});

it('blames the commit, not the reply, if each reply comes too late', FULL_RUN_ONLY, async () => {
  const { violation } = await failureNamed('commit loop stops early');
  expect(violation.facts.at(-1)?.kind).toBe('replicated-not-committed');
});
