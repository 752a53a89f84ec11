/** Finds and presents lectures, and derives their times and poll questions. */

import { elementAt } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { stepIndexOf } from '#protocol/course/beats.ts';
import type { PlannedLesson } from '#protocol/course/catalog.ts';
import type { SheetStep } from '#protocol/lesson.ts';
import { userText, type LessonText } from '#protocol/lesson-text.ts';
import {
  namedScenes,
  placeIn,
  type Lecture,
  type LessonPosition,
  type Scene,
} from '#protocol/course/lecture.ts';
import type { Plan } from '#protocol/course/plan.ts';
import { currentLessonName } from '#protocol/course/outline.ts';
import { isRunLesson, runNameOf } from '#protocol/course/run-scene.ts';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { parseMarkup } from '#web/shared/text/markup.ts';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import { loadPlans, shownPlans } from '#web/store/plans/plans.ts';
import type { Playground } from '#web/store/playground.ts';
import type { Polls } from '#web/store/polls.ts';
import { loadPolls, savePolls } from '#web/features/course/lecture/lecture-session.ts';
import { plannerRoute } from '#web/features/course/lesson-list.ts';
import catalog from '#web/features/course/lecture/catalog.json' with { type: 'json' };
import examples from '#web/features/course/lecture/examples.json' with { type: 'json' };

/** The build collects these from content/lectures. */
export const READY_LECTURES: readonly Lecture[] = catalog;

export const EXAMPLES: readonly PlannedLesson[] = examples;

/** A plan's link holds only a run's name, so every run gets the same time. */
const RUN_MINUTES = 5;

/** Unlike a comma, a period needs no escaping in an address. */
const SEPARATOR = '.';

export const lectureIdOf = (names: readonly string[]): string => names.join(SEPARATOR);

const READY_SCENES: ReadonlyMap<string, Scene> = new Map(READY_LECTURES.flatMap(namedScenes));

export const sceneName = (scene: Scene): string =>
  [...READY_SCENES].find(([, each]) => each === scene)?.[0] ?? scene.lesson;

function sceneNamed(name: string): Scene | undefined {
  if (isRunLesson(name)) {
    const title = userText(runNameOf(name));
    return { title, lesson: name, steps: [1], minutes: RUN_MINUTES, notes: [] };
  }
  const lesson = lessonsNamed([name])[0] ?? EXAMPLES.find((each) => each.name === name);
  if (lesson === undefined) return READY_SCENES.get(name);
  const steps = Array.from({ length: lesson.stepCount }, (_, i) => i + 1);
  return { title: lesson.title, lesson: name, steps, minutes: lesson.classMinutes, notes: [] };
}

const overlap = (a: Scene, b: Scene): boolean =>
  a.lesson === b.lesson && a.steps.some((step) => b.steps.includes(step));

/** Returns a lecture of the named lessons, examples, runs and scenes that repeat no step. */
export function lectureOf(names: readonly string[]): Lecture {
  const scenes = names
    .flatMap((name) => sceneNamed(name) ?? [])
    .filter((scene, at, all) => all.findIndex((each) => overlap(each, scene)) === at);
  return { id: lectureIdOf(scenes.map(sceneName)), scenes };
}

/** Returns the lecture with an ID, and the names in the ID that had to be left out. */
export function readLecture(id: string): {
  readonly lecture: Lecture;
  readonly unknown: readonly string[];
} {
  const ready = READY_LECTURES.find((each) => each.id === id);
  if (ready !== undefined) return { lecture: ready, unknown: [] };
  const names = id
    .split(SEPARATOR)
    .filter((name) => name !== '')
    .map(currentLessonName);
  return {
    lecture: lectureOf(names),
    unknown: names.filter((name) => sceneNamed(name) === undefined),
  };
}

/** Returns the name of the lesson or example that a pasted link opens. */
export function nameInLink(link: string): string | undefined {
  const [, query] = /\?([^#\s]*)/.exec(link) ?? [];
  const name = currentLessonName(new URLSearchParams(query).get('lesson') ?? '');
  return sceneNamed(name) && name;
}

/** Opens a lecture in presentation mode. It ends when the teacher leaves its page or its lesson. */
export function presentLecture(
  { store, actions, plans }: Playground,
  lecture: Lecture,
  from?: LessonPosition,
  polls: Polls = {},
): void {
  const { steps, at } = placeIn(lecture, from);
  const { name, stepIndex } = from && at >= 0 ? from : elementAt(steps, 0);
  store.setState({ lecture, polls, mode: 'room', openPanels: {} });
  savePolls(lecture.id, polls);
  actions.openLesson(name, stepIndex, { isLinked: true });
  let shown = lecture;
  let plan: Plan | undefined;
  /** Plays the runs that the plan has now, whatever their names. The open scene waits. */
  const followPlan = (): void => {
    plan ??= shownPlans(plans).find(({ scenes }) => lectureIdOf(scenes) === lecture.id);
    const latest = shownPlans(plans).find(({ id }) => id === plan?.id);
    if (latest === undefined || latest.editedAt !== plan?.editedAt) return;
    const { lesson, detour, lessonOpening, polls } = store.getState();
    const open = new Set([(lesson ?? detour?.lesson)?.name, lessonOpening]);
    const names = shown.scenes.map(sceneName);
    const next = lectureOf(
      names.map((own, i) => (open.has(own) ? own : (latest.scenes[i] ?? own))),
    );
    if (next.id === shown.id || next.scenes.length !== names.length) return;
    shown = next;
    store.setState({ lecture: shown });
    savePolls(shown.id, polls);
  };
  followPlan();
  const stopFollowing = plans.store.subscribe(followPlan);
  if (lecture.scenes.some(({ lesson }) => isRunLesson(lesson))) void loadPlans(plans);
  const unsubscribe = store.subscribe((state, before) => {
    const hasLeft = state.route !== before.route && state.route.page !== 'playground';
    const isInOtherLesson =
      state.lesson !== undefined &&
      state.lessonOpening === undefined &&
      shown.scenes.every((scene) => scene.lesson !== state.lesson?.name);
    if (store.getState().lecture !== shown) {
      stopFollowing();
      return unsubscribe();
    }
    if (state.polls !== before.polls) savePolls(shown.id, state.polls);
    if (!hasLesson(state) || hasLeft || isInOtherLesson)
      store.setState({ lecture: undefined, mode: hasLeft ? 'page' : state.mode });
    else if (state.lesson?.name !== before.lesson?.name) followPlan();
  });
}

/** Returns a step, or the one in its place if the lecture shows its lesson without it. */
function nearestShown(lecture: Lecture, wanted: LessonPosition): LessonPosition {
  const { steps, at } = placeIn(lecture, wanted);
  const isInLesson = sceneNamed(wanted.name)?.steps.includes(wanted.stepIndex + 1) === true;
  if (at >= 0 || !isInLesson) return wanted;
  const own = steps.filter(({ name }) => name === wanted.name);
  return own.find(({ stepIndex }) => stepIndex > wanted.stepIndex) ?? own.at(-1) ?? wanted;
}

/** Presents the lecture in an address. A bad link opens the planner, which shows the error. */
export function openLectureLink(playground: Playground, parameters: URLSearchParams): void {
  const { actions } = playground;
  const id = parameters.get('lecture') ?? '';
  const { lecture, unknown } = readLecture(id);
  if (unknown.length > 0 || lecture.scenes.length === 0) {
    actions.leaveLesson();
    return actions.navigate(plannerRoute(id));
  }
  const [name, step] = [parameters.get('lesson'), parameters.get('beat') ?? '1'];
  const from =
    name === null
      ? undefined
      : nearestShown(lecture, { name, stepIndex: stepIndexOf(name, Number(step)) });
  // A reloaded address names a step. A link to the start begins a new class.
  presentLecture(playground, lecture, from, from === undefined ? {} : loadPolls(lecture.id));
  if (from !== undefined && placeIn(lecture, from).at < 0)
    actions.setBadParameter({ name: 'lesson', value: `${name}&beat=${step}`, problem: 'step' });
}

export const totalMinutes = (scenes: readonly Scene[]): number =>
  scenes.reduce((sum, { minutes }) => sum + minutes, 0);

/** Returns the minutes of the lecture at which a scene starts and ends, such as `4–7`. */
export function timeSlotOf({ scenes }: Lecture, scene: Scene): string {
  const start = totalMinutes(scenes.slice(0, scenes.indexOf(scene)));
  return `${start}–${start + scene.minutes}`;
}

/** Returns the questions as plain text, with one choice per line and no hint of the right one. */
export function pollText(
  steps: readonly SheetStep[],
  localize: (text: LessonText) => string,
): string {
  const plain = (text: LessonText): string => toPlainText(parseMarkup(localize(text)));
  return steps
    .filter(({ type }) => type === 'predict')
    .map(({ text, answers, clickable }) =>
      [plain(text), ...answers.map((answer) => plain(answer.text)), ...clickable].join('\n'),
    )
    .join('\n\n');
}
