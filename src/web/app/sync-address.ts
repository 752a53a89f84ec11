/**
 * Keeps the page and the lesson step in the address (`?page=course`,
 * `?lesson=quorum&beat=2`), so that they survive a reload, can be shared, and work with
 * the Back button. A lesson from a file has its step in the history entry instead.
 */

import { fieldsOf } from '#base/serializable.ts';
import { stepIndexOf } from '#protocol/course/beats.ts';
import { RENAMED_LESSONS } from '#protocol/course/outline.ts';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import {
  formatRoute,
  parseRoute,
  PLAYGROUND_ROUTE,
  runFragment,
  type Route,
} from '#web/store/navigation/route.ts';
import type { Playground } from '#web/store/playground.ts';
import { lessonNoteOf, noteFragment, noteInFragment } from '#web/store/run-note.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { numberParameter } from '#web/app/link-parameters.ts';
import {
  addressedFile,
  lessonFileId,
  loadAddressedFile,
  storeLessonFile,
  type FilePosition,
} from '#web/app/own-lessons.ts';
import { keepRunAddress } from '#web/app/run-address.ts';
import { currentAddress, currentEntry, pushEntry, updateEntry } from '#web/shared/history-entry.ts';

const currentParameters = (): URLSearchParams => currentAddress().searchParams;
const linkedLesson = (): string => currentParameters().get('lesson') ?? '';
const linksLookup = (): boolean => currentParameters().has('lookup');

/** A detour keeps its lesson's address, so that a reload returns to the step. */
const lessonOf = ({ lesson, detour }: PlaygroundState) => lesson ?? detour?.lesson;

/** Returns the step of the lesson file that is open. While a lesson opens, it is not known. */
function filePositionOf(state: PlaygroundState): FilePosition | undefined {
  const [lesson, { lessonFile, lessonOpening }] = [lessonOf(state), state];
  return lesson?.name === '' && lessonFile !== undefined && lessonOpening === undefined
    ? { id: lessonFileId(lessonFile), stepIndex: lesson.stepIndex }
    : undefined;
}

const selectsLesson = (): boolean => linkedLesson() !== '' || addressedFile() !== undefined;

const isAddressed = (file: FilePosition | undefined): boolean => file?.id === addressedFile()?.id;

/** Opens the lesson file of the history entry, or reports that it is gone. */
function openAddressedFile({ store, actions }: Playground, { stepIndex }: FilePosition): void {
  const file = loadAddressedFile();
  if (file !== undefined) return actions.openLessonText(file.name, file.text, stepIndex, true);
  updateEntry({ lessonFile: undefined });
  if (hasLesson(store.getState())) actions.leaveLesson();
  actions.setBadParameter({ name: 'lesson', value: '', problem: 'file' });
}

/** Opens the lesson in the address, and reports a step that it does not have. */
function openLinkedLesson({ store, actions }: Playground, name: string): void {
  const beat = numberParameter(currentParameters(), 'beat');
  const stepIndex = beat === undefined ? 0 : stepIndexOf(name, beat);
  actions.openLesson(name, stepIndex, { isLinked: true, isLookup: linksLookup() });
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
  const name = RENAMED_LESSONS.get(linkedLesson());
  if (name === undefined) return;
  const { search, hash } = currentAddress();
  updateEntry({}, `${formatRoute(search, PLAYGROUND_ROUTE, { name, stepIndex: 0 })}${hash}`);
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

/** Takes a lesson's notes from its link, and from the history entry of the user who wrote one. */
function readLessonNote({ store }: Playground, lesson: string): void {
  const kept = fieldsOf(currentEntry()['lessonNote']);
  const own =
    kept['lesson'] === lesson && typeof kept['own'] === 'string' ? kept['own'] : undefined;
  const received = noteInFragment(currentAddress().hash);
  if ((own ?? received) !== undefined) store.setState({ lessonNote: { lesson, received, own } });
}

/**
 * Shows what the address selects.
 * @param isLeaving whether the lesson in the store is about to close
 */
function followAddress(playground: Playground, isLeaving = false): void {
  const { store, actions } = playground;
  const addressed = parseRoute(currentParameters()) ?? PLAYGROUND_ROUTE;
  const { plan } = currentEntry();
  const route = typeof plan === 'string' ? { ...addressed, plan } : addressed;
  if (route.page === 'playground') correctRenamedLesson();
  const linked = linkedLesson();
  const state = store.getState();
  const open = state.lessonOpening ?? lessonOf(state)?.name ?? '';
  actions.navigate(route);
  if (route.page !== 'playground') return;
  readLessonNote(playground, linked);
  if (route.lecture !== undefined) return openLinkedLecture(playground);
  // A lookup has its own entry, even within the open lesson.
  const isOpen = linked === open && (linked === '' || !(state.isLookup || linksLookup()));
  if (isOpen && isAddressed(filePositionOf(state)) && !isLeaving) return;
  const file = addressedFile();
  if (file !== undefined) openAddressedFile(playground, file);
  else if (linked === '') actions.leaveLesson();
  else openLinkedLesson(playground, linked);
}

/** Replacing a route, editing a lecture's plan or redirecting a bad lecture link adds no entry. */
const isEdit = (from: Route, to: Route): boolean =>
  to.replaces === from ||
  (to.lecture !== undefined && (from.path === to.path || from.lecture !== undefined));

/** Returns the ID of the lecture, unless another lesson has arrived and is about to end it. */
const lectureIdOf = (state: PlaygroundState): string | undefined =>
  state.lecture?.scenes.some((scene) => scene.lesson === lessonOf(state)?.name)
    ? state.lecture.id
    : undefined;

/** A lookup, and the lesson after one, get their entries when they have opened. */
const defersEntry = ({ isLookup, lessonOpening }: PlaygroundState): boolean =>
  isLookup && lessonOpening !== undefined;

/** Returns whether the user chose the lesson that has arrived, not an address or lecture. */
const isChosen = (state: PlaygroundState): boolean =>
  state.lessonOpening !== undefined && !state.isLessonLinked && lectureIdOf(state) === undefined;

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
  /** The link of a run that is still unchanged. Only the playground's own address includes it. */
  let fragment =
    typeof saved['fragment'] === 'string' ? saved['fragment'] : runFragment(currentAddress().hash);
  let isFollowing = false;
  /** Whether this entry is for the user's own cluster, while the store still has a lesson. */
  let isLeaving = false;
  const markEntry = (address?: string, marks?: object): void =>
    updateEntry({ owner, fragment, ...marks }, address);
  const writeRunAddress = keepRunAddress(
    playground,
    signal,
    () => currentEntry()['owner'] === owner,
  );
  /** Drops a link that no longer opens the run, so that following it again shows the sender's. */
  const dropOutdatedLink = (): void => {
    const { address } = playground.store.getState();
    if (fragment === '' || address === undefined || `#${address.source}` === fragment) return;
    const { pathname, search, hash } = currentAddress();
    const kept = hash === fragment ? '' : hash;
    fragment = '';
    if (currentEntry()['owner'] === owner) markEntry(`${pathname}${search}${kept}`);
  };
  const write = (state: PlaygroundState, isNewEntry: boolean): void => {
    const [{ route }, lesson] = [state, lessonOf(state)];
    if (lesson !== undefined) fragment = ''; // a lesson has its own run
    const named = lesson?.name === '' ? undefined : lesson;
    const lecture = route.page === 'playground' ? lectureIdOf(state) : route.lecture;
    const { pathname, search, hash } = currentAddress();
    const query = formatRoute(search, { ...route, lecture }, named, state.isLookup);
    const lessonFile = route.page === 'playground' ? filePositionOf(state) : undefined;
    const end = fragment || noteFragment(lessonNoteOf(state)?.received);
    const address = `${pathname}${query}${route.page === 'playground' ? end : ''}`;
    const isHere = address === `${pathname}${search}${hash}` && isAddressed(lessonFile);
    const marks = { lessonFile, plan: route.plan };
    const isMarked =
      lessonFile?.stepIndex === addressedFile()?.stepIndex && route.plan === currentEntry()['plan'];
    if (isHere && isMarked) return;
    if (isHere || !isNewEntry) return markEntry(address, marks);
    const entry = { address: currentEntry()['address'], owner, fragment, ...marks };
    // An iframe shares its host's history.
    if (currentParameters().has('embed')) markEntry(address, marks);
    else pushEntry(entry, address);
    writeRunAddress();
    window.scrollTo(0, 0);
  };
  const writeRoute = (state: PlaygroundState, before: PlaygroundState): void => {
    const isReturn = state.route.page === 'playground' && before.route.page !== 'playground';
    if (isReturn) isLeaving = lessonOf(state) !== undefined && before.lessonOpening === undefined;
    write(state, !isEdit(before.route, state.route));
  };
  const writeLesson = (state: PlaygroundState, before: PlaygroundState): void => {
    const name = lessonOf(state)?.name;
    if (name === lessonOf(before)?.name) {
      // After Back, the lesson that was left can still send updates.
      const isShown = name === '' ? addressedFile() !== undefined : name === linkedLesson();
      if (isShown && isAddressed(filePositionOf(state))) write(state, false);
      return;
    }
    const isNewEntry = name === undefined ? !isLeaving && selectsLesson() : isChosen(state);
    // A lesson can arrive after Back has canceled it.
    isLeaving = name !== undefined && state.lessonOpening === undefined;
    // Another page's address has no lesson, and its fragment may hold shared code or moves.
    if (state.route.page !== 'playground') return;
    // A file gets its entry when it has opened.
    if ((name ?? '') !== '' || state.lessonOpening === undefined) write(state, isNewEntry);
  };
  markEntry();
  followAddress(playground);
  playground.store.subscribe((state, before) => {
    if (isFollowing || signal.aborted) return;
    if (state.address !== before.address) dropOutdatedLink();
    const file = state.lessonFile === before.lessonFile ? undefined : state.lessonFile;
    if (file !== undefined && state.mode !== 'embed') storeLessonFile(file);
    if (state.route !== before.route) writeRoute(state, before);
    else if (file !== undefined && state.route.page === 'playground') write(state, true);
    else if (defersEntry(state)) isLeaving = false;
    else if (defersEntry(before) && state.route.page === 'playground')
      write(state, !state.isLessonLinked);
    else if (lessonOf(state) !== lessonOf(before)) writeLesson(state, before);
    else if (state.lessonNote !== before.lessonNote) {
      write(state, false);
      updateEntry({ lessonNote: state.lessonNote });
    }
  });
  const onPopState = (): void => {
    const { owner: entryOwner, fragment: entryFragment } = currentEntry();
    // A new link has no owner yet, and is handled by `hashchange`.
    if (entryOwner === undefined && currentAddress().hash !== fragment) return;
    if (entryOwner !== undefined && entryOwner !== owner) return onOtherRun();
    if (typeof entryFragment === 'string') fragment = entryFragment;
    markEntry();
    dropOutdatedLink();
    writeRunAddress();
    isFollowing = true;
    followAddress(playground, isLeaving);
    isFollowing = false;
    const state = playground.store.getState();
    if (state.route.page === 'playground')
      isLeaving = !selectsLesson() && lessonOf(state) !== undefined;
  };
  const onHashChange = (): void => {
    if (currentEntry()['owner'] !== owner) onOtherRun();
  };
  window.addEventListener('popstate', onPopState, { signal });
  window.addEventListener('hashchange', onHashChange, { signal });
}
