import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const usePanelMessages = (): typeof englishLessonPanels =>
  useNamespace('lessonPanels', englishLessonPanels);
