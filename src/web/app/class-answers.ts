/** Keeps a class's quiz answers in the history entry, because the saved ones may be another's. */

import { fieldsOf } from '#base/serializable.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Playground } from '#web/store/playground.ts';
import type { FirstAnswers } from '#web/store/saved/lesson-progress.ts';
import { currentAddress, currentEntry, updateEntry } from '#web/shared/history-entry.ts';

export function keepClassAnswers({ store }: Playground, ended: AbortSignal): void {
  let kept = fieldsOf(currentEntry()['classAnswers']);
  store.subscribe((state, before) => {
    const { lesson, classAnswers } = state;
    if (ended.aborted || lesson === undefined || classAnswers === before.classAnswers) return;
    const restored = kept[lesson.name] as FirstAnswers | undefined; // Written below.
    kept = {};
    if (restored !== undefined) return store.setState({ classAnswers: restored });
    const isOwnEntry = currentAddress().searchParams.get('lesson') === lesson.name;
    const isChanged = JSON.stringify(classAnswers) !== JSON.stringify(before.classAnswers);
    // Starting over must also clear a score after Present mode has ended.
    const hasClass = layoutOptionsOf(state).hasAudience || 'classAnswers' in currentEntry();
    if (!isOwnEntry || !isChanged || !hasClass) return;
    updateEntry({ classAnswers: { [lesson.name]: classAnswers } });
  });
}
