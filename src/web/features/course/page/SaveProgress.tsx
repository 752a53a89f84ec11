import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { UnsavedWarning } from '#web/shared/components/UnsavedWarning.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { progressToFile } from '#web/store/saved/progress-file.ts';

export function SaveProgress(): JSX.Element {
  const messages = useMessages(englishCourse);
  const progress = useAppState((state) => state.course);
  return (
    <Button onClick={() => saveFile('course.json', progressToFile(progress), 'application/json')}>
      {messages.saveProgress}
    </Button>
  );
}

/** Offers the export while the browser cannot store the progress in lessons and puzzles. */
export function UnsavedProgress(): JSX.Element | undefined {
  const messages = useMessages(englishCourse);
  if (!useAppState((state) => state.isProgressUnsaved)) return undefined;
  return (
    <UnsavedWarning text={messages.unsaved}>
      <SaveProgress />
    </UnsavedWarning>
  );
}
