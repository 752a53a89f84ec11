/**
 * Actions for the course. The engine determines the correct answers, and the page only sends the
 * user's choice.
 */

import type { ActionContext } from '#web/store/actions/action-context.ts';
import { withAnswers } from '#web/store/saved/course-progress.ts';
import { SHOW_RUN, type PlaygroundState } from '#web/store/state.ts';
import type { LessonSummary } from '#protocol/lesson.ts';
import {
  COURSE_LESSONS,
  currentLessonName,
  lessonAfterOnPath,
  type PathId,
  RENAMED_LESSONS,
} from '#protocol/course/outline.ts';
import { exampleSectionOf } from '#protocol/examples.ts';

/** Returns the kind of item that the current question expects the user to click, if any. */
export const expectedClickTarget = ({ lesson }: PlaygroundState): 'member' | 'entry' | undefined =>
  lesson?.phase === 'asking' ? lesson.click : undefined;

/** Clears a lesson's first answers. Unlike going back to the first step, opening it starts over. */
const restarted = ({ course }: PlaygroundState, name: string): Partial<PlaygroundState> => ({
  firstAnswers: {},
  course: course.lessons[name]?.answers === undefined ? course : withAnswers(course, name, {}),
});

export function lessonActions(tools: ActionContext) {
  const { env, store, send } = tools;
  const { controller, lessons } = env;
  /** Otherwise a lesson that fails to load would keep all others from being opened. */
  const sendOpening = (opened: Promise<void>): void => {
    opened.catch(() => store.setState({ lessonOpening: undefined }));
    send(opened);
  };
  const open = async (
    title: string,
    name: string,
    text: string,
    beat: number,
    route = store.getState().route,
  ): Promise<void> => {
    const answer = await controller.openLesson(name, text, beat);
    const reason = {
      type: 'script',
      message: answer.type === 'ok' ? '' : `${title}:${answer.line}: ${answer.message}`,
    } as const;
    const unopened = answer.type === 'ok' ? undefined : { name: title, reason };
    if (answer.type === 'ok' && beat === 0) store.setState((state) => restarted(state, name));
    // The user may have moved to another page while the lesson was being prepared.
    const isAwaited = answer.type === 'ok' && store.getState().route === route;
    store.setState({
      unopened,
      lessonOpening: undefined,
      ...(isAwaited ? { ...SHOW_RUN, selected: undefined } : {}),
    });
  };
  const lessonSummaries = async (names: readonly string[]): Promise<readonly LessonSummary[]> => {
    const files = await Promise.all(
      names.map(async (name) => [name, (await lessons.text(name)) ?? ''] as const),
    );
    return controller.lessonSummaries(files);
  };
  const nameAfter = (name: string): string | undefined => {
    const names: readonly string[] = exampleSectionOf(name)?.examples ?? [];
    return names.includes(name)
      ? names[names.indexOf(name) + 1]
      : lessonAfterOnPath(name, store.getState().course.path);
  };
  const openLesson = (given = COURSE_LESSONS[0] ?? '', step?: number): void => {
    const name = currentLessonName(given);
    // The steps of a replaced lesson do not correspond to those of its successor.
    const beat = RENAMED_LESSONS.has(given) ? 0 : step;
    store.setState({ lessonOpening: name });
    const { course, route } = store.getState();
    const opened = lessons.text(name).then((text) => {
      if (text !== undefined)
        return open(name, name, text, beat ?? course.lessons[name]?.beat ?? 0, route);
      store.setState({
        lessonOpening: undefined,
        badParameter: { name: 'lesson', value: name, problem: 'lesson' },
      });
      return undefined;
    });
    sendOpening(opened);
  };
  return {
    /** Returns summaries of the named lessons. */
    lessonSummaries,
    /** Returns the next lesson's summary, or undefined after the last one. */
    lessonAfter: async (name: string) => {
      const next = nameAfter(name);
      return next === undefined ? undefined : (await lessonSummaries([next]))[0];
    },
    /** Returns a lesson's printable plan for teachers. */
    lessonSheet: async (name: string) =>
      controller.lessonSheet(name, (await lessons.text(name)) ?? ''),
    /**
     * Opens a lesson, by default the first. Resumes at the saved step unless a step index is given.
     */
    openLesson,
    /** Opens an imported lesson file. */
    openLessonText: (file: string, text: string) => {
      store.setState({ lessonOpening: file });
      sendOpening(open(file, '', text, 0));
    },
    answerLesson: (choice: string) => send(controller.answerLesson(choice)),
    /** Records the number of hands raised for an answer index. */
    countHands: (answer: number, count: number) => {
      store.setState(({ lesson, hands }) => ({
        hands: (lesson?.answers ?? []).map((_, i) => (i === answer ? count : (hands[i] ?? 0))),
      }));
    },
    /** Reveals the answer to the pending question in presentation mode. */
    revealAnswer: () => {
      const { hands } = store.getState();
      const most = Math.max(0, ...hands);
      // Submit the most popular answer, so the class sees the feedback for it.
      send(controller.answerLesson(most === 0 ? '' : `${hands.indexOf(most) + 1}`));
    },
    /** Shows the print view for the given lessons. */
    showSheets: (names: readonly string[]) => {
      store.setState({ printed: names, dialog: 'sheet' });
    },
    /** Returns the URL of a lesson at a step index. */
    lessonLink: (name: string, beat: number) =>
      `${env.addressWith('').replace(/#$/, '')}?lesson=${name}&beat=${beat + 1}`,
    /** Advances to the next step, or to the next lesson after the last step. */
    nextStep: () => {
      const { lesson, lessonOpening } = store.getState();
      if (lesson?.phase !== 'standing' || lessonOpening !== undefined) return;
      const isLast = lesson.beat + 1 === lesson.beats;
      const next = isLast ? nameAfter(lesson.name) : undefined;
      if (next !== undefined) openLesson(next, 0);
      else if (isLast && lesson.guided !== undefined && lesson.name !== '')
        store.setState({ route: { page: 'course' } });
      else send(controller.nextStep());
    },
    goToStep: (step: number) => send(controller.goToStep(step)),
    skipStep: () => send(controller.skipStep()),
    attemptTask: (lines: readonly string[]) => send(controller.attemptTask(lines)),
    showWay: () => send(controller.showWay()),
    /** Leaves the lesson, and saves its cluster in place of the user's previous one. */
    continueInPlayground: () => send(controller.keepLessonCluster()),
    leaveLesson: () => send(controller.leaveLesson()),
    /** Sets the path that Next follows. */
    choosePath: (path: PathId) => {
      store.setState(({ course }) => ({ course: { ...course, path } }));
    },
    /** Permanently dismisses the introduction. */
    declineCourse: () => {
      store.setState(({ course }) => ({ course: { ...course, declined: true } }));
    },
  };
}
