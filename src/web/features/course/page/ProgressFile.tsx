import { useRef, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { progressToFile } from '#web/store/saved/progress-file.ts';

/** Exports and imports course progress. */
export function ProgressFile(): JSX.Element {
  const messages = useMessages(englishCourse);
  const progress = useAppState((state) => state.course);
  const input = useRef<HTMLInputElement>(null);
  return (
    <Row wrap className="course-progress">
      <Button onClick={() => saveFile('course.json', progressToFile(progress), 'application/json')}>
        {messages.saveProgress}
      </Button>
      <Button onClick={() => input.current?.click()}>{messages.loadProgress}</Button>
      <FileInput input={input} label={messages.loadProgress} />
      <p>{messages.progress}</p>
    </Row>
  );
}
