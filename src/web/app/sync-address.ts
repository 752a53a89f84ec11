/**
 * Keeps the page and the lesson step in the address (`?page=course`,
 * `?lesson=03-first-election&beat=2`), so that they survive a reload, can be shared, and work with
 * the Back button.
 */

import { fieldsOf } from '#base/serializable.ts';
import { formatRoute, parseRoute, PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { numberParameter } from '#web/app/link-parameters.ts';

const currentParameters = (): URLSearchParams => new URLSearchParams(location.search);

/** Opens the lesson in the address, and reports a step that it does not have. */
function openLinkedLesson({ store, actions }: Playground, name: string): void {
  const beat = numberParameter(currentParameters(), 'beat') ?? 1;
  actions.openLesson(name, beat - 1);
  let isFirst = true;
  const unsubscribe = store.subscribe(({ lesson }, before) => {
    if (lesson === before.lesson || lesson === undefined) return;
    const isBeyondEnd = isFirst && lesson.name === name && beat > lesson.beats;
    isFirst = false;
    if (isBeyondEnd) actions.setBadParameter({ name: 'beat', value: `${beat}`, problem: 'step' });
    if (lesson.name === name) return;
    // The user has found a lesson after all.
    unsubscribe();
    actions.setBadParameter(undefined);
  });
}

/** Shows what the address selects. */
function followAddress(playground: Playground): void {
  const { store, actions } = playground;
  const route = parseRoute(currentParameters()) ?? PLAYGROUND_ROUTE;
  const linked = currentParameters().get('lesson') ?? '';
  const open = store.getState().lesson?.name ?? '';
  actions.navigate(route);
  if (route.page !== 'playground' || linked === open) return;
  if (linked === '') actions.leaveLesson();
  else openLinkedLesson(playground, linked);
}

/**
 * Synchronizes the address and the store in both directions.
 * @param onOtherRun called when the address selects a run that this playground does not have
 */
export function syncAddress(
  playground: Playground,
  signal: AbortSignal,
  onOtherRun: () => void,
): void {
  /** Marks this playground's history entries, whose fragments may differ. */
  const owner = `${performance.timeOrigin}+${performance.now()}`;
  const isOwnEntry = (): boolean => fieldsOf(history.state)['owner'] === owner;
  /** The link that the run came from. Only the playground's own address includes it. */
  let fragment = location.hash;
  let isFollowing = false;
  const write = ({ route, lesson }: PlaygroundState, isNewEntry: boolean): void => {
    if (lesson !== undefined) fragment = ''; // a lesson has its own run
    const query = formatRoute(location.search, route, lesson?.name === '' ? undefined : lesson);
    const address = `${location.pathname}${query}${route.page === 'playground' ? fragment : ''}`;
    if (address === `${location.pathname}${location.search}${location.hash}`) return;
    if (!isNewEntry) return history.replaceState(history.state, '', address);
    const entry = { ...fieldsOf(history.state), owner };
    history.replaceState(entry, '');
    history.pushState(entry, '', address);
  };
  followAddress(playground);
  playground.store.subscribe((state, before) => {
    if (isFollowing || signal.aborted) return;
    if (state.route !== before.route) write(state, true);
    else if (state.lesson !== before.lesson) write(state, false);
  });
  const onPopState = (): void => {
    if (!isOwnEntry() && location.hash !== fragment) return;
    isFollowing = true;
    followAddress(playground);
    isFollowing = false;
  };
  window.addEventListener('popstate', onPopState, { signal });
  window.addEventListener('hashchange', () => isOwnEntry() || onOtherRun(), { signal });
}
