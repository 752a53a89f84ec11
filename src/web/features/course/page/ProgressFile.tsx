import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { progressToFile } from '#web/store/saved/progress-file.ts';

/** Exports and imports course progress. */
export function ProgressFile(): JSX.Element {
  const messages = useMessages(englishCourse);
  const progress = useAppState((state) => state.course);
  return (
    <Row wrap className="course-progress">
      <Button onClick={() => saveFile('course.json', progressToFile(progress), 'application/json')}>
        {messages.saveProgress}
      </Button>
      <FileButton label={messages.loadProgress} />
      <p>{messages.progress}</p>
    </Row>
  );
}
