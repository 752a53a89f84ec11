/** Controller methods for lessons. The lesson code is loaded on first use. */

import type { Session } from '#runtime/controller/session.ts';
import { startDetour } from '#runtime/course/detour.ts';
import type { StepGuide } from '#runtime/course/step-guide.ts';
import type { LessonControls } from '#protocol/controller.ts';

const loadLessonCode = () => import('#runtime/course/open-lesson.ts');

export function lessonControls(session: Session): LessonControls {
  let guide: StepGuide | undefined;
  /** Counts requests to open or leave a lesson, so that a slow one cannot undo a later one. */
  let requests = 0;
  /** Queues an action on the open lesson, if any. */
  const withGuide = (act: (open: StepGuide) => Promise<void>): Promise<void> =>
    session.turn(async () => {
      if (guide !== undefined && guide === session.guide) await act(guide);
    });

  return {
    lessonSummaries: async (files) => {
      const { summarizeLessons } = await loadLessonCode();
      return summarizeLessons(files);
    },
    lessonSheet: async (name, text) => {
      const { sheetFor } = await loadLessonCode();
      return sheetFor(session, name, text);
    },
    openLesson: async (name, text, stepIndex) => {
      const request = ++requests;
      const { openLesson } = await loadLessonCode();
      const opened = await openLesson(session, name, text, stepIndex);
      if (opened.type === 'error') return opened;
      await session.turn(async () => {
        if (request !== requests) return;
        session.endLesson();
        guide = opened.guide;
        session.guide = guide;
        await guide.begin(stepIndex);
      });
      return { type: 'ok' };
    },
    answerLesson: (choice) => withGuide(async (open) => open.choose?.(choice)),
    nextStep: (from) =>
      withGuide(async (open) => {
        if (await open.next(from)) await session.runs.returnFromLesson();
      }),
    goToStep: (step) => withGuide((open) => open.begin(step)),
    skipStep: () => withGuide((open) => open.skip()),
    controlAnimation: (command) => withGuide(async (open) => open.control?.(command)),
    attemptTask: (lines) => withGuide(async (open) => open.attempt?.(lines)),
    showWay: () => withGuide(async (open) => open.showWay?.()),
    keepLessonCluster: () => withGuide(() => session.runs.keepLessonRun()),
    toggleDetour: () =>
      session.turn(async () => {
        if (guide !== undefined && guide === session.guide) await startDetour(session, guide);
        else await session.guide?.endDetour?.();
      }),
    leaveLesson: () => {
      requests++;
      return session.turn(async () => {
        if (session.guide !== undefined) await session.runs.returnFromLesson();
        else if (!session.hasFailed) await session.runs.openDeferred();
      });
    },
  };
}
