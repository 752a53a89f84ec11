/** Where the course teaches each rule, from the `teaches:` lines of its lessons. */

import { COURSE_LESSONS, type PathId } from '#protocol/course/outline.ts';
import { RAFT_RULES, type RaftRule } from '#protocol/raft-rules.ts';
import { lessonsNamed, pathOf } from '#web/shared/course/course-catalog.ts';
import type { LessonRecords } from '#web/store/saved/course-progress.ts';
import { hasTaken } from '#web/store/saved/lesson-progress.ts';

/** Returns the steps that teach a rule, in course order. */
export const stepsTeaching = (rule: RaftRule) =>
  lessonsNamed(COURSE_LESSONS).flatMap(({ name, title, teaches }) => {
    const stepIndex = teaches?.[rule];
    return stepIndex === undefined ? [] : [{ name, title, stepIndex }];
  });

/** Leaves out the rules of the step that the learner is on, whose question may still be open. */
export const learnedRules = (lessons: LessonRecords['lessons']): readonly RaftRule[] =>
  RAFT_RULES.filter((rule) =>
    stepsTeaching(rule).some(({ name, stepIndex }) => {
      const progress = lessons[name];
      return (
        progress !== undefined &&
        (progress.done || (progress.stepIndex > stepIndex && hasTaken(progress, stepIndex)))
      );
    }),
  );

/** Returns the rules that a lesson builds on. A class and a linked lesson have no progress. */
export function rulesBefore(lesson: string, path: PathId): readonly RaftRule[] {
  const order = [pathOf(path).lessons, COURSE_LESSONS].find((each) => each.includes(lesson)) ?? [];
  const earlier = new Set(order.slice(0, order.indexOf(lesson)));
  return RAFT_RULES.filter((rule) => stepsTeaching(rule).some(({ name }) => earlier.has(name)));
}
