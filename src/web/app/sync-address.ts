/**
 * Keeps the page and the lesson step in the address (`?page=course`,
 * `?lesson=quorum&beat=2`), so that they survive a reload, can be shared, and work with
 * the Back button.
 */

import { fieldsOf } from '#base/serializable.ts';
import { stepIndexOf } from '#protocol/course/beats.ts';
import { RENAMED_LESSONS } from '#protocol/course/outline.ts';
import {
  formatRoute,
  parseRoute,
  PLAYGROUND_ROUTE,
  runFragment,
  type Route,
} from '#web/store/navigation/route.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { numberParameter } from '#web/app/link-parameters.ts';
import { loadTabRun } from '#web/app/tab-run.ts';

const currentParameters = (): URLSearchParams => new URLSearchParams(location.search);
const currentEntry = (): Readonly<Record<string, unknown>> => fieldsOf(history.state);

/** A detour keeps its lesson's address, so that a reload returns to the step. */
const lessonOf = ({ lesson, detour }: PlaygroundState) => lesson ?? detour?.lesson;

/** Opens the lesson in the address, and reports a step that it does not have. */
function openLinkedLesson({ store, actions }: Playground, name: string): void {
  const beat = numberParameter(currentParameters(), 'beat');
  const stepIndex = beat === undefined ? 0 : stepIndexOf(name, beat);
  actions.openLesson(name, stepIndex, true);
  let isFirst = true;
  const unsubscribe = store.subscribe(({ lesson }, before) => {
    if (lesson === before.lesson || lesson === undefined) return;
    const isBeyondEnd = isFirst && lesson.name === name && stepIndex >= lesson.stepCount;
    isFirst = false;
    if (isBeyondEnd)
      actions.setBadParameter({ name: 'beat', value: String(beat), problem: 'step' });
    if (lesson.name === name) return;
    // The user has found a lesson after all.
    unsubscribe();
    actions.setBadParameter(undefined);
  });
}

/** Replaces a link to a lesson of an earlier release with one to the start of its successor. */
function correctRenamedLesson(): void {
  const name = RENAMED_LESSONS.get(currentParameters().get('lesson') ?? '');
  if (name === undefined) return;
  const query = formatRoute(location.search, PLAYGROUND_ROUTE, { name, stepIndex: 0 });
  history.replaceState(history.state, '', `${query}${location.hash}`);
}

/** Presents the lecture in the address. Its code loads behind the status of an opening lesson. */
function openLinkedLecture(playground: Playground): void {
  const { store, actions } = playground;
  const { route } = store.getState();
  const parameters = currentParameters();
  store.setState({ lessonOpening: '', isLessonLinked: true });
  import('#web/features/course/lecture/lectures.ts').then(
    ({ openLectureLink }) =>
      store.getState().route === route
        ? openLectureLink(playground, parameters)
        : actions.leaveLesson(),
    () => store.setState({ lessonOpening: undefined, loadFailed: true }),
  );
}

/** Shows what the address selects. */
function followAddress(playground: Playground): void {
  const { store, actions } = playground;
  const route = parseRoute(currentParameters()) ?? PLAYGROUND_ROUTE;
  if (route.page === 'playground') correctRenamedLesson();
  const linked = currentParameters().get('lesson') ?? '';
  const state = store.getState();
  const open = state.lessonOpening ?? lessonOf(state)?.name ?? '';
  actions.navigate(route);
  if (route.page === 'playground' && route.lecture !== undefined)
    return openLinkedLecture(playground);
  if (route.page !== 'playground' || linked === open) return;
  if (linked === '') actions.leaveLesson();
  else openLinkedLesson(playground, linked);
}

/** Editing a lecture's plan or a worksheet's settings adds no history entries. */
const isEdit = (from: Route, to: Route): boolean =>
  to.lecture !== undefined || [from, to].every(({ path }) => path?.startsWith('worksheet'));

/**
 * Synchronizes the address and the store in both directions.
 * @param onOtherRun called when the address selects a run that this playground does not have
 */
export function syncAddress(
  playground: Playground,
  signal: AbortSignal,
  onOtherRun: () => void,
): void {
  // After a reload, the entries that were added before it still belong to this run.
  const saved = currentEntry();
  /** Marks this playground's history entries, whose fragments may differ. */
  const owner = saved['owner'] ?? `${performance.timeOrigin}+${performance.now()}`;
  /** The link that the run came from. Only the playground's own address includes it. */
  let fragment =
    typeof saved['fragment'] === 'string' ? saved['fragment'] : runFragment(location.hash);
  let isFollowing = false;
  const markEntry = (address?: string): void =>
    history.replaceState({ ...currentEntry(), owner, fragment }, '', address);
  const write = (state: PlaygroundState, isNewEntry: boolean): void => {
    const [{ route }, lesson] = [state, lessonOf(state)];
    if (lesson !== undefined) fragment = ''; // a lesson has its own run
    const lecture = route.page === 'playground' ? lesson && state.lecture?.id : route.lecture;
    const query = formatRoute(
      location.search,
      { ...route, lecture },
      lesson?.name === '' ? undefined : lesson,
    );
    const address = `${location.pathname}${query}${route.page === 'playground' ? fragment : ''}`;
    if (address === `${location.pathname}${location.search}${location.hash}`) return;
    if (!isNewEntry) return markEntry(address);
    history.pushState({ run: loadTabRun(), owner, fragment }, '', address);
    window.scrollTo(0, 0);
  };
  markEntry();
  followAddress(playground);
  playground.store.subscribe((state, before) => {
    if (isFollowing || signal.aborted) return;
    if (state.route !== before.route) write(state, !isEdit(before.route, state.route));
    else if (lessonOf(state) !== lessonOf(before)) write(state, false);
  });
  const onPopState = (): void => {
    const entryOwner = currentEntry()['owner'];
    // A new link has no owner yet, and is handled by `hashchange`.
    if (entryOwner === undefined && location.hash !== fragment) return;
    if (entryOwner !== undefined && entryOwner !== owner) return onOtherRun();
    markEntry();
    isFollowing = true;
    followAddress(playground);
    isFollowing = false;
  };
  const onHashChange = (): void => {
    if (currentEntry()['owner'] !== owner) onOtherRun();
  };
  window.addEventListener('popstate', onPopState, { signal });
  window.addEventListener('hashchange', onHashChange, { signal });
}
