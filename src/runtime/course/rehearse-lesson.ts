/** Plays a lesson with the page's own guide, to check that the page can play it too. */

import { errorMessage } from '#base/error-message.ts';
import { explainer } from '#runtime/controller/explainer.ts';
import { Session } from '#runtime/controller/session.ts';
import { endingProblems } from '#runtime/course/check-ending.ts';
import type { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { guideOf } from '#runtime/course/guide-of.ts';
import { LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { lessonError, type Lesson, type LessonError } from '#runtime/lessons/lesson.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { ruleQueryOf } from '#protocol/step-ending.ts';

/** A tab without workers or storage. Its clock stands still, so no work is put off. */
export const BARE_TAB: WorkerEnvironment = {
  now: () => 0,
  after: (millis, run) => {
    const timer = setTimeout(run, millis);
    return () => clearTimeout(timer);
  },
  memberKind: ETCD_KIND,
  programs: PROGRAMS,
  shell: () => SHELL,
  loadCommands: () => Promise.resolve(),
  date: () => 0,
  storageOf: () => {
    throw new Error('a rehearsal stores nothing');
  },
  newRunId: () => 'rehearsal',
  newSeed: () => 1,
};

async function finishStep(guide: LessonGuide): Promise<void> {
  if (guide.view.phase !== 'standing') await guide.skip();
  if (guide.view.phase !== 'standing') throw new Error('the step does not end');
}

async function checkEnding(session: Session, guide: LessonGuide): Promise<readonly string[]> {
  const [{ guided }, { run }] = [guide.view, session];
  if (guided === undefined || run === undefined) return [];
  const { recent } = await explainer(session).ruleActivity(ruleQueryOf(guided.ending));
  return endingProblems(guided, await session.updates.pausedFrame(run), recent);
}

/**
 * Reaches each step from the one before it, and then directly, as a link does.
 * @returns the first step that the page cannot play or that does not end as it says, if any
 */
export async function rehearseLesson(lesson: Lesson): Promise<readonly LessonError[]> {
  const session = new Session(BARE_TAB);
  const guide = new (guideOf(lesson))(session, '', lesson, new LessonPlanner(lesson, BARE_TAB));
  session.guide = guide;
  for (const isDirect of [false, true])
    for (const [step, { line }] of lesson.steps.entries())
      try {
        await (isDirect || step === 0 ? guide.begin(step) : guide.next());
        await finishStep(guide);
        const problems = await checkEnding(session, guide);
        if (problems.length > 0) return problems.map((problem) => lessonError(line, problem));
      } catch (error) {
        const reason = errorMessage(error);
        return [lessonError(line, `the page cannot play this step: ${reason}`)];
      }
  return [];
}
