import { englishLessonPanels } from '#web/i18n/en/learning/lesson-panels.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const usePanelMessages = (): typeof englishLessonPanels =>
  useNamespace('lessonPanels', englishLessonPanels);
