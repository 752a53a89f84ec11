/** Checks that each step's description agrees with the simulated members after that step. */
import { describe, expect, it } from 'vitest';

import { elementAt } from '#base/assert.ts';
import { EXAMPLES, sketchFromText } from '#analysis/reachability/examples.ts';
import { checkAndReplay } from '#analysis/reachability/play-command/replay.ts';
import type { ReplayedStep } from '#analysis/reachability/steps.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';

function stepsOf(text: string): readonly ReplayedStep[] {
  const result = checkAndReplay(sketchFromText(text));
  if (result.type !== 'possible') throw new Error(result.type);
  if (result.replay.type === 'error') throw new Error(result.replay.message);
  expect(result.bootstrap).toEqual({ entries: 0, terms: 0 });
  return result.replay.steps;
}

function expectAgreement({ step, before, after }: ReplayedStep): void {
  if (step.type === 'stop') {
    for (const member of step.members)
      expect(after[member]).toEqual({ ...before[member], role: 'down' });
    return;
  }
  const actor = elementAt(after, step.member);
  expect(actor.role).toBe(step.type === 'campaign' ? 'candidate' : 'leader');
  if (step.type === 'elect' || step.type === 'campaign') expect(actor.term).toBe(step.term);
  if (step.type === 'elect')
    for (const voter of step.voters) expect(after[voter]?.term).toBe(step.term);
  if (step.type === 'elect' || step.type === 'append') {
    expect(before[step.member]?.log).toHaveLength(step.from - 1);
    expect(actor.log).toHaveLength(step.to);
  }
  const followers = step.type === 'replicate' ? step.followers : [];
  for (const [member, { log }] of after.entries()) {
    if (step.type === 'replicate' && followers.includes(member))
      expect(log).toEqual(actor.log.slice(0, step.to));
    else if (member !== step.member) expect(log).toEqual(before[member]?.log);
  }
}

describe('the replay of a sketch', () => {
  it.each(
    sampleEvery(4, [
      ['figure 8', EXAMPLES['figure-8']],
      ['figure 7', EXAMPLES['figure-7']],
      ['two leaders', EXAMPLES['two-leaders']],
      ['members that are down', 'a leader 4: 1 2 4\nb term 6 dead: 1 2 4\nc dead term 3: 1 3'],
      ['a single sketched member', 'S1: 1 1 3 4'],
    ]),
  )('agrees with every step and ends in the sketched logs for %s', (_name, text) => {
    const steps = stepsOf(text);
    for (const step of steps) expectAgreement(step);
    const logs = sketchFromText(text).map(({ log }) => log);
    const last = elementAt(steps, steps.length - 1).after;
    expect(last.slice(0, logs.length).map(({ log }) => log)).toEqual(logs);
  });

  it.each(['figure-7', 'figure-8', 'two-leaders'] as const)(
    'needs no background clients and ends with a healed network for %s',
    FULL_RUN_ONLY,
    (name) => {
      const result = checkAndReplay(sketchFromText(EXAMPLES[name]));
      if (result.type !== 'possible') throw new Error(result.type);
      expect(result.lines.filter((line) => line.startsWith('&'))).toEqual([]);
      expect(result.lines.at(-1)).toBe('play heal');
    },
  );

  it('has no steps if a new cluster is already in the sketched state', () => {
    expect(stepsOf('a:\nb:\nc:')).toEqual([]);
  });
});
