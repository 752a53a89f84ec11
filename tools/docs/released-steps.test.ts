/** Checks that `beats` in content/course.json keeps the released step numbers valid. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { beatOf, stepIndexOf } from '#protocol/course/beats.ts';

import { OUTLINE, readCourseLesson } from './course-catalog.ts';

/** The type of each released step, in the order of their beats. */
const RELEASED = JSON.parse(
  readFileSync('testdata/progress/released-steps.json', 'utf8'),
) as Record<string, string>;

it.each(Object.entries(RELEASED))(
  'released links to %s open the same step, or the next if it was cut',
  (name, list) => {
    const released = list.split(' ');
    const steps = readCourseLesson(name)?.steps ?? [];
    const beats = OUTLINE.beats[name] ?? released.map((_, i) => i + 1);
    expect(beats, 'list the steps under "beats" in content/course.json').toHaveLength(steps.length);
    expect(steps.map((_, i) => beatOf(name, i))).toEqual(beats);
    expect(beats.map((beat) => stepIndexOf(name, beat))).toEqual([...steps.keys()]);
    for (const [i, type] of released.entries()) {
      const opened = steps[stepIndexOf(name, i + 1)];
      expect(opened).toBeDefined();
      // A question or task may become a demonstration, which ignores saved answers.
      if (beats.includes(i + 1)) expect([type, 'see'], `beat ${i + 1}`).toContain(opened?.type);
      else expect(opened).toBe(steps[stepIndexOf(name, i) + Number(beats.includes(i))]);
    }
    expect(stepIndexOf(name, Math.max(...beats) + 1)).toBe(steps.length);
  },
);

it('opens the step that replaced cut ones', () => {
  expect([8, 9, 10].map((beat) => stepIndexOf('election-restriction', beat))).toEqual([7, 7, 8]);
});
