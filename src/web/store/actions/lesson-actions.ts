/**
 * Actions for the course. The engine determines the correct answers, and the page only sends the
 * user's choice.
 */

import { whileAddingRuns } from '#web/store/actions/adding-runs.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { pollAt, withPoll } from '#web/store/polls.ts';
import { endLookup, recordStartOver } from '#web/store/record-lesson.ts';
import { joinPuzzles, type PuzzleProgress } from '#web/store/saved/puzzle-progress.ts';
import { SHOW_RUN, type PlaygroundState } from '#web/store/state.ts';
import { beatOf } from '#protocol/course/beats.ts';
import type { AnimationCommand } from '#protocol/lesson-animation.ts';
import { placeIn, type Lecture, type LessonPosition } from '#protocol/course/lecture.ts';
import type { Notice } from '#protocol/controller.ts';
import { isRunLesson } from '#protocol/course/run-scene.ts';
import type { LessonSummary } from '#protocol/lesson.ts';
import type { AddedRuns } from '#protocol/shared-run.ts';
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

/** Returns whether a lesson is open, suspended or being opened. */
export const hasLesson = ({ lesson, detour, lessonOpening }: PlaygroundState): boolean =>
  (lesson ?? detour ?? lessonOpening) !== undefined;

/** Returns whether a lesson is being opened while none is shown. */
export const awaitsLesson = ({ lesson, lessonOpening }: PlaygroundState): boolean =>
  lessonOpening !== undefined && lesson === undefined;

export const awaitsLinkedLesson = (state: PlaygroundState): boolean =>
  state.isLessonLinked && awaitsLesson(state);

const hasFailed = ({ phase, notices }: PlaygroundState): boolean =>
  phase === 'failed' || notices.some(({ notice }) => notice.type === 'engine-failed');

interface LessonRequest {
  /** The name in error messages. */
  readonly title: string;
  /** The lesson's name in the course, or empty for an imported file. */
  readonly name: string;
  readonly text: string;
  readonly stepIndex: number;
  /** The route at the time of the request. */
  readonly route: Route;
  readonly isLookup?: boolean;
}

export interface OpenOptions {
  /** Whether the address or a lecture's link asks for the lesson. */
  readonly isLinked?: boolean;
  /** Whether the lesson is a search result. That ends a lecture, and saves no progress. */
  readonly isLookup?: boolean;
}

/** More notices would cover the lecture. */
const NAME_NOTICES_MAX = 3;

export function lessonActions(tools: ActionContext) {
  const { env, store, send } = tools;
  const { controller, lessons } = env;
  /** Counts requests to open or leave a lesson. Only the latest one may change the page. */
  let requests = 0;
  /** The step that the address selected. */
  let linked: LessonPosition | undefined;
  /** @param work is given a function that returns whether its request is still the latest */
  const startOpening = (
    title: string,
    isLessonLinked: boolean,
    work: (isLatest: () => boolean) => Promise<void>,
  ): void => {
    const request = ++requests;
    const isLatest = (): boolean => request === requests;
    store.setState({ lessonOpening: title, isLessonLinked });
    const opened = work(isLatest);
    // Otherwise a lesson that fails to load would keep all others from being opened.
    opened.catch(() => isLatest() && store.setState({ lessonOpening: undefined }));
    send(opened);
  };
  /** Waits for a lesson's first update, which a busy page receives after the call's result. */
  const arrivalOf = (name: string, isLatest: () => boolean): Promise<void> =>
    new Promise((resolve) => {
      const check = (state: PlaygroundState): void => {
        if (isLatest() && state.lesson?.name !== name && !hasFailed(state)) return;
        unsubscribe();
        resolve();
      };
      const unsubscribe = store.subscribe(check);
      check(store.getState());
    });
  /** Shows the result again when a lecture returns to a question that the room has answered. */
  const restoreAnswer = (step: LessonPosition): void => {
    const { lecture, polls } = store.getState();
    const { revealed } = pollAt(polls, step);
    if (lecture === undefined || revealed === undefined) return;
    send(controller.answerLesson(revealed));
    send(controller.skipStep());
  };
  const open = async (
    { title, name, text, stepIndex, route, isLookup }: LessonRequest,
    isLatest: () => boolean,
  ): Promise<void> => {
    const answer = await controller.openLesson(name, text, stepIndex);
    if (!isLatest()) return;
    if (answer.type !== 'ok') {
      const [where, { mistake }] = [`${title}:${answer.line}`, answer];
      const reason =
        mistake === undefined
          ? ({ type: 'script', message: `${where}: ${answer.message}` } as const)
          : ({ type: 'lesson', where, mistake } as const);
      const unopened = { name: title, reason };
      return store.setState({ unopened, lessonOpening: undefined });
    }
    // All files share the empty name, but not their answers.
    if (name === '') store.setState({ firstAnswers: {}, classAnswers: {} });
    restoreAnswer({ name, stepIndex });
    await arrivalOf(name, isLatest);
    if (!isLatest()) return;
    const state = store.getState();
    // The user may have begun a search, or moved to another page, while the lesson was loading.
    const dialog = state.dialog === 'palette' ? state.dialog : undefined;
    store.setState({
      unopened: undefined,
      lessonOpening: undefined,
      ...(name === '' ? { lessonFile: { name: title, text }, badParameter: undefined } : {}),
      ...(state.route === route ? { ...SHOW_RUN, dialog, selected: undefined } : {}),
      // Until now, a lesson that was looked up before could still send updates.
      ...(isLookup ? {} : endLookup(state, { name, stepIndex })),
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
  const openLesson = (
    given = COURSE_LESSONS[0] ?? '',
    step?: number,
    { isLinked = false, isLookup = false }: OpenOptions = {},
  ): void => {
    const name = currentLessonName(given);
    const { course, route } = store.getState();
    // The steps of a replaced lesson do not correspond to those of its successor.
    const stepIndex = RENAMED_LESSONS.has(given)
      ? 0
      : (step ?? course.lessons[name]?.stepIndex ?? 0);
    if (isLinked) linked = { name, stepIndex };
    if (isLookup) store.setState({ isLookup, lecture: undefined });
    startOpening(name, isLinked, async (isLatest) => {
      const text = isRunLesson(name) ? '' : await lessons.text(name);
      if (!isLatest()) return;
      if (text !== undefined)
        return open({ title: name, name, text, stepIndex, route, isLookup }, isLatest);
      store.setState({
        lessonOpening: undefined,
        badParameter: { name: 'lesson', value: name, problem: 'lesson' },
      });
    });
  };
  /** Moves one step in the lecture, and stops at either end. */
  const moveIn = (lecture: Lecture, by: 1 | -1): void => {
    const { lesson } = store.getState();
    const { steps, at } = placeIn(lecture, lesson);
    const stepIndex = (lesson?.stepIndex ?? 0) + by;
    const isWithinRun = lesson?.run !== undefined && stepIndex >= 0 && stepIndex < lesson.stepCount;
    const to = isWithinRun ? { name: lesson.name, stepIndex } : steps[at + by];
    if (to === undefined) return;
    // Going back enters a run at its last bookmark, whichever that is.
    if (to.name !== lesson?.name)
      return openLesson(to.name, by < 0 && isRunLesson(to.name) ? Infinity : to.stepIndex);
    if (to.stepIndex === lesson.stepIndex + 1) send(controller.nextStep(lesson.stepIndex));
    else send(controller.goToStep(to.stepIndex));
    restoreAnswer(to);
  };
  const startLessonOver = (): void => {
    const { lesson, detour } = store.getState();
    const name = (lesson ?? detour?.lesson)?.name;
    if (name === undefined) return;
    store.setState((state) => recordStartOver(state, name));
    // A lesson from a file has no name to open it by.
    if (name === '') send(controller.goToStep(0));
    else openLesson(name, 0);
  };
  const leaveLesson = (): void => {
    requests++;
    store.setState({ lessonOpening: undefined });
    send(controller.leaveLesson());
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
    /** Restarts the open lesson, at the linked step if the address selected it. */
    restartLesson: () => {
      const { lesson: shown, detour } = store.getState();
      const name = (shown ?? detour?.lesson)?.name;
      if (linked !== undefined && linked.name === name && linked.stepIndex > 0)
        openLesson(name, linked.stepIndex);
      else startLessonOver();
    },
    /** Clears the open lesson's place and first answers, and goes to its first step. */
    startLessonOver,
    /** Opens an imported lesson file. */
    openLessonText: (file: string, text: string, stepIndex = 0, isLinked = false) => {
      const request = { title: file, name: '', text, stepIndex, route: store.getState().route };
      startOpening(file, isLinked, (isLatest) => open(request, isLatest));
    },
    /**
     * Stores a file's runs, and opens the lecture's missing run again.
     * @param onDone is given undefined if the file has no runs
     */
    addLectureRuns: (file: File, onDone: (runs: AddedRuns | undefined) => void) => {
      const name = store.getState().lesson?.name;
      const add = async (): Promise<void> => {
        const { addRunFiles } = await import('#web/store/actions/add-run-files.ts');
        const { runs } = await whileAddingRuns(tools, (onProgress) =>
          addRunFiles(tools, [file], onProgress),
        );
        if (runs?.added || runs?.plans?.length) env.persistStorage?.();
        const { lesson, lessonOpening, notices } = store.getState();
        const news: Notice[] = (runs?.changes ?? [])
          .slice(0, NAME_NOTICES_MAX)
          .map((change) => ({ type: 'run-named', change }));
        if (runs?.plans?.length)
          news.push({
            type: 'plans-restored',
            isSaved: runs.plans.every(({ type }) => type !== 'unsaved'),
          });
        const told = news.map((notice, i) => ({ id: (notices.at(-1)?.id ?? 0) + 1 + i, notice }));
        if (told.length > 0) store.setState({ notices: [...notices, ...told] });
        const isStillShown = lesson?.name === name && lessonOpening === undefined;
        if (runs !== undefined && isStillShown) openLesson(name, 0);
        onDone(runs);
      };
      send(add());
    },
    answerLesson: (choice: string) => send(controller.answerLesson(choice)),
    /** Records the number of hands raised for an answer index. */
    countHands: (answer: number, count: number) => {
      const { lesson, polls } = store.getState();
      if (lesson === undefined) return;
      const before = pollAt(polls, lesson).hands;
      const hands = (lesson.memberChoices ?? lesson.answers).map((_, i) =>
        i === answer ? count : (before[i] ?? 0),
      );
      store.setState({ polls: withPoll(polls, lesson, { hands }) });
    },
    /** Reveals the answer to the pending question in presentation mode. */
    revealAnswer: () => {
      const { lesson, polls } = store.getState();
      const { hands } = pollAt(polls, lesson);
      const most = Math.max(0, ...hands);
      const at = hands.indexOf(most);
      // Submit the most popular answer, so the class sees the feedback for it.
      send(controller.answerLesson(most === 0 ? '' : (lesson?.memberChoices?.[at] ?? `${at + 1}`)));
    },
    /** Shows the print view for a lecture or a named lesson. */
    showSheets: (printed: Lecture | string) => {
      store.setState({ printed, dialog: 'sheet' });
    },
    /** Returns the URL of a lesson at a step index. */
    lessonLink: (name: string, stepIndex: number) =>
      `${env.addressWith('').replace(/#$/, '')}?lesson=${name}&beat=${beatOf(name, stepIndex)}`,
    /** Advances to the next step, or to the next lesson after the last step. */
    nextStep: () => {
      const { lesson, lessonOpening, lecture, course } = store.getState();
      if (lesson?.phase !== 'standing' || lessonOpening !== undefined) return;
      if (lecture !== undefined) return moveIn(lecture, 1);
      // Going on from a step that the learner had reached leaves no steps out.
      if (lesson.stepIndex <= (course.lessons[lesson.name]?.stepIndex ?? 0))
        store.setState((state) => endLookup(state, lesson));
      const isLast = lesson.stepIndex + 1 === lesson.stepCount;
      const next = isLast ? nameAfter(lesson.name) : undefined;
      if (next !== undefined) openLesson(next, 0, { isLookup: store.getState().isLookup });
      else if (isLast && lesson.guided !== undefined && lesson.name !== '')
        store.setState({ route: { page: 'course' } });
      else send(controller.nextStep(lesson.stepIndex));
    },
    previousStep: () => {
      const { lesson, lessonOpening, lecture } = store.getState();
      if (lesson === undefined || lessonOpening !== undefined) return;
      if (lecture !== undefined) moveIn(lecture, -1);
      else if (lesson.stepIndex > 0) send(controller.goToStep(lesson.stepIndex - 1));
    },
    goToStep: (step: number) => {
      const { lesson, polls } = store.getState();
      // A question that is asked again must still be open after a reload.
      if (lesson?.stepIndex === step)
        store.setState({ polls: withPoll(polls, lesson, { revealed: undefined }) });
      send(controller.goToStep(step));
    },
    skipStep: () => send(controller.skipStep()),
    /** Resolves once the command has been handled, or its failure has been reported. */
    controlAnimation: (command: AnimationCommand) => {
      const handled = controller.controlAnimation(command);
      send(handled);
      return handled.catch(() => undefined);
    },
    attemptTask: (lines: readonly string[]) => send(controller.attemptTask(lines)),
    showWay: () => send(controller.showWay()),
    toggleDetour: () => send(controller.toggleDetour()),
    /** Leaves the lesson, and saves its cluster in place of the user's previous one. */
    continueInPlayground: () => send(controller.keepLessonCluster()),
    /** Returns to the user's own cluster, and cancels a lesson that is being opened. */
    leaveLesson,
    /** Follows a link to a page. A link to the playground leads to the user's own cluster. */
    openPage: (route: Route) => {
      navigationActions(tools).navigate(route);
      if (route.page === 'playground' && hasLesson(store.getState())) leaveLesson();
    },
    /** Sets the path that Next follows. */
    choosePath: (path: PathId) => {
      store.setState(({ course }) => ({ course: { ...course, path } }));
    },
    savePuzzle: (id: string, progress: PuzzleProgress) => {
      store.setState(({ course }) => ({
        course: { ...course, puzzles: joinPuzzles({ [id]: progress }, course.puzzles) },
      }));
    },
    /** Permanently dismisses the introduction. */
    declineCourse: () => {
      store.setState(({ course }) => ({ course: { ...course, declined: true } }));
    },
  };
}
