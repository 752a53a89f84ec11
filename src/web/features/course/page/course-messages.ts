import { englishCourse } from '#i18n/en/course.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const useCourseMessages = (): typeof englishCourse => useNamespace('course', englishCourse);
