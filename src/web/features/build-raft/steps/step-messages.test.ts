import { describe, expect, it } from 'vitest';
import { STAGES } from '#web/features/build-raft/saved/saved-work.ts';
import { FINAL_HINTS } from '#web/features/build-raft/steps/final-hints.ts';
import { STEP_LESSONS } from '#web/features/build-raft/steps/step-resources.ts';
import { parseMarkup } from '#web/shared/text/markup.ts';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import { messages as chineseSteps } from '#i18n/zh-CN/build-raft-steps.ts';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';

/** Replaces each text with the parts that a translation must keep: its code and paper sections. */
function structureOf(value: unknown): unknown {
  if (typeof value === 'function') return value.length;
  if (typeof value === 'string') {
    const code = parseMarkup(value).flatMap(({ type, text }) => (type === 'code' ? [text] : []));
    return [...new Set([...code, ...(value.match(/§[\d.]+/g) ?? [])])].sort();
  }
  return Object.entries(value as object).map(([key, each]) => [key, structureOf(each)]);
}

it('has the same structure, code and paper sections in both languages', () => {
  expect(structureOf(chineseSteps)).toEqual(structureOf(englishSteps));
});

describe.each(STAGES)('stage %s', (step) => {
  it('has four to six hints, starting with a question', () => {
    const { hints } = englishSteps.briefs[step];
    expect([4, 5, 6]).toContain(hints.length + 1);
    expect([englishSteps.finalHints[step], FINAL_HINTS[step]]).not.toContain(undefined);
    expect(hints[0]).toMatch(/\?$/);
  });

  it('links only to lessons of the course', () => {
    expect(lessonsNamed(STEP_LESSONS[step]).map(({ name }) => name)).toEqual(STEP_LESSONS[step]);
  });
});
