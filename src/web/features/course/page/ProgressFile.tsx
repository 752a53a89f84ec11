import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { SaveProgress } from '#web/features/course/page/SaveProgress.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Exports and imports course progress. */
export function ProgressFile(): JSX.Element {
  const messages = useMessages(englishCourse);
  const isUnsaved = useAppState((state) => state.isProgressUnsaved);
  return (
    <Row wrap className="course-progress">
      {/* Otherwise, the warning has this button. */}
      {!isUnsaved && <SaveProgress />}
      <FileButton label={messages.loadProgress} />
      {!isUnsaved && <p>{messages.progress}</p>}
    </Row>
  );
}
