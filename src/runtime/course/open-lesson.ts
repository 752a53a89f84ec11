/** Parses and validates a lesson and creates its guide, without affecting the current run. */

import type { Session } from '#runtime/controller/session.ts';
import { guideOf } from '#runtime/course/guide-of.ts';
import type { StepGuide } from '#runtime/course/step-guide.ts';
import { LessonPlanner, planLesson } from '#runtime/course/plan-lesson.ts';
import { SkippingPlanner } from '#runtime/course/skipping-planner.ts';
import { isGuided, isQuiz, type LessonError } from '#runtime/lessons/lesson.ts';
import { sheetOf } from '#runtime/lessons/lesson-sheet.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { isRunLesson } from '#protocol/course/run-scene.ts';
import type { LessonSummary, LessonSheet } from '#protocol/lesson.ts';

/** A static import would move the code for run files here, and every page would wait for it. */
const loadRunGuide = () => import('#runtime/course/run-guide.ts');

/** @param name the lesson's name in the course, or empty */
export async function openLesson(
  session: Session,
  name: string,
  text: string,
  step: number,
): Promise<{ readonly type: 'ok'; readonly guide: StepGuide } | LessonError> {
  if (isRunLesson(name))
    return { type: 'ok', guide: await (await loadRunGuide()).openRunGuide(session, name) };
  const read = readLesson(text);
  if (read.type === 'error') return read;
  const { lesson } = read;
  // Tests cover the course, so its lessons open as soon as the requested step is ready.
  const isLazy = name !== '' && isGuided(lesson);
  const planner = new (isLazy ? SkippingPlanner : LessonPlanner)(lesson, session.environment);
  const played = await planner.through(isLazy ? Math.max(0, step) : Infinity);
  if (played.problem !== undefined) return played.problem;
  if (name === '') {
    const { checkPlayedLesson } = await import('#runtime/course/check-played-lesson.ts');
    const steps = played.steps.filter((each) => each !== undefined);
    const [problem] = await checkPlayedLesson(lesson, { steps, problem: undefined });
    if (problem !== undefined) return problem;
  }
  return { type: 'ok', guide: new (guideOf(lesson))(session, name, lesson, planner) };
}

/** See `lessonSheet` in protocol/controller.ts. */
export async function sheetFor(
  session: Session,
  name: string,
  text: string,
): Promise<LessonSheet | undefined> {
  if (isRunLesson(name)) return (await loadRunGuide()).runSheetFor(session, name);
  const read = readLesson(text);
  if (read.type === 'error') return undefined;
  const played = await planLesson(read.lesson, session.environment);
  return played.problem === undefined ? sheetOf(name, read.lesson, played) : undefined;
}

/** See `lessonSummaries` in protocol/controller.ts. */
export const summarizeLessons = (
  files: readonly (readonly [name: string, text: string])[],
): readonly LessonSummary[] =>
  files.flatMap(([name, text]) => {
    const read = readLesson(text);
    if (read.type === 'error') return [];
    const { title, chapter, steps } = read.lesson;
    return [{ name, title, chapter, stepCount: steps.length, isQuiz: isQuiz(read.lesson) }];
  });
