/** Plays a lesson with the page's own guide, to check that the page can play it too. */

import { errorMessage } from '#base/error-message.ts';
import { Session } from '#runtime/controller/session.ts';
import type { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { guideOf } from '#runtime/course/open-lesson.ts';
import { LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { lessonError, type Lesson, type LessonError } from '#runtime/lessons/lesson.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

/** A tab without workers or storage. Its clock stands still, so no work is put off. */
const BARE_TAB: WorkerEnvironment = {
  now: () => 0,
  after: (millis, run) => {
    const timer = setTimeout(run, millis);
    return () => clearTimeout(timer);
  },
  memberKind: ETCD_KIND,
  programs: PROGRAMS,
  shell: () => SHELL,
  loadCommands: () => Promise.resolve(),
  openStorage: () => Promise.resolve({ type: 'second-tab' }),
  deleteStored: () => Promise.resolve(),
  newSeed: () => 1,
};

async function finishStep(guide: LessonGuide): Promise<void> {
  if (guide.view.phase !== 'standing') await guide.skip();
  if (guide.view.phase !== 'standing') throw new Error('the step does not end');
}

/**
 * Reaches each step from the one before it, and then directly, as a link does.
 * @returns the first step that the page cannot play, if any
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
      } catch (error) {
        const reason = errorMessage(error);
        return [lessonError(line, `the page cannot play this step: ${reason}`)];
      }
  return [];
}
