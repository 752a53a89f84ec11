/**
 * Keeps the lesson and step in the URL (`?lesson=03-first-election&beat=2`), so that they survive a
 * reload and can be shared.
 */

import type { Playground } from '#web/store/playground.ts';
import { numberParameter } from '#web/app/link-parameters.ts';

/** Opens the lesson in the URL and keeps the URL in sync afterward. */
export function syncLessonUrl({ store, actions }: Playground): void {
  const parameters = new URLSearchParams(location.search);
  const name = parameters.get('lesson');
  const beat = numberParameter(parameters, 'beat') ?? 1;
  if (name !== null) actions.openLesson(name, beat - 1);
  let isFirst = true;
  store.subscribe(({ lesson }, before) => {
    if (lesson === before.lesson) return;
    const isBeyondEnd = isFirst && lesson?.name === name && beat > lesson.beats;
    isFirst = false;
    if (isBeyondEnd) actions.setBadParameter({ name: 'beat', value: `${beat}`, problem: 'step' });
    // The user has found a lesson after all.
    else if (lesson !== undefined && lesson.name !== name) actions.setBadParameter(undefined);
    const address = new URL(location.href);
    address.searchParams.delete('lesson');
    address.searchParams.delete('beat');
    if (lesson !== undefined) address.hash = ''; // a lesson has its own run
    if (lesson !== undefined && lesson.name !== '') {
      address.searchParams.set('lesson', lesson.name);
      address.searchParams.set('beat', `${lesson.beat + 1}`);
    }
    if (address.href !== location.href) history.replaceState(history.state, '', address);
  });
}
